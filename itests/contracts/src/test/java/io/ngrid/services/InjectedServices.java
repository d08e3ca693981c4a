package io.ngrid.services;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import java.time.Duration;
import java.util.List;

/** The service objects that a container injects into a bundle, without an OSGi framework. */
public final class InjectedServices implements AutoCloseable {
    private final CurrentNode nodes = new CurrentNode();

    public void bind(NGridNode node, Duration operationTimeout) {
        nodes.bind(node, operationTimeout);
    }

    public void unbind(NGridNode node) {
        nodes.unbind(node);
    }

    public <E> DistributedQueue<E> queue(QueueSettings settings) {
        return service(ObjectKind.QUEUE, settings);
    }

    public <E> DistributedTopic<E> topic(TopicSettings settings) {
        return service(ObjectKind.TOPIC, settings);
    }

    public <K, V> DistributedMap<K, V> map(MapSettings settings) {
        return service(ObjectKind.MAP, settings);
    }

    @SuppressWarnings("unchecked")
    private <S, T> T service(ObjectKind<S> kind, S settings) {
        GridObject<S> object = new GridObject<>(kind, kind.name(settings));
        object.declare(new FileVersion<>(settings, List.of(), object.name() + ".cfg", () -> settings, List.of(), true));
        return (T) new GridServiceFactory(object, nodes)
                .serviceFor(new ClientBundle("shop [7]", getClass().getClassLoader()));
    }

    @Override
    public void close() {
        nodes.close();
    }
}
