package io.ngrid.services;

import static io.ngrid.services.TestFiles.file;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A real single-node cluster that provides its queues and maps both directly and as service proxies. */
final class SingleNodeFixture implements AutoCloseable {
    private final Path directory;
    private final CurrentNode nodes = new CurrentNode();
    private NGridNode node;

    SingleNodeFixture(Path directory) {
        this.directory = directory;
        startNode();
    }

    void startNode() {
        startNode(started -> {});
    }

    /** Starts a node, and lets an action use it before the services can. */
    void startNode(Consumer<NGridNode> first) {
        node = NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(directory)
                .durability(Durability.OS)
                .build());
        first.accept(node);
        nodes.bind(node, Timeouts.HANG);
    }

    void stopNode() {
        nodes.unbind(node);
        node.close();
    }

    /** Restarts the node without draining the workers of the services. */
    void replaceNode() {
        stopNode();
        startNode();
    }

    NGridNode node() {
        return node;
    }

    CodecRegistry codecs() {
        return nodes.codecs();
    }

    DistributedQueue<String> queue(String name) {
        return node.queue(name, Codecs.string());
    }

    DistributedMap<String, String> map(String name) {
        return node.map(name, Codecs.string(), Codecs.string());
    }

    DistributedQueue<String> queueService(String name) {
        return service(ObjectKind.QUEUE, name, QueueSettings.of(name, "string"));
    }

    <V> DistributedMap<String, V> mapService(String name, String valueCodec) {
        return service(ObjectKind.MAP, name, MapSettings.of(name, "string", valueCodec));
    }

    @SuppressWarnings("unchecked")
    <S, T> T service(ObjectKind<S> kind, String name, S settings) {
        GridObject<S> object = new GridObject<>(kind, name);
        object.declare(file(settings, name + ".cfg"));
        return (T) new GridServiceFactory(object, nodes)
                .serviceFor(new ClientBundle("consumer", SingleNodeFixture.class.getClassLoader()));
    }

    @Override
    public void close() {
        nodes.close();
        node.close();
    }
}
