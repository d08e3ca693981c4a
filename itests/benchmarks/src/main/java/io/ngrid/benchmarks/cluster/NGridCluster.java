package io.ngrid.benchmarks.cluster;

import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.view.NodeView;
import io.ngrid.transport.tls.CertificateAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/** NGrid with default settings, except for enough map memory for a million entries. */
final class NGridCluster extends CollectionsCluster<NGridNode> {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long MAP_MEMORY_BYTES = 512L << 20;

    private final NGridNode followerNode;
    private final NGridNode leaderNode;

    /**
     * Waits until the node with the highest ID is the leader, so that leadership is not transferred during a
     * measurement.
     */
    NGridCluster(Path directory, int[] ports) {
        this(ports, number -> NGridNodes.start(config(directory, ports, number)));
    }

    private NGridCluster(int[] ports, IntFunction<NGridNode> starter) {
        super(ports.length, starter);
        followerNode = nodes().get(0);
        leaderNode = nodes().get(ports.length - 1);
        await("all nodes follow " + leaderNode.id()).atMost(TIMEOUT).until(this::isSteady);
        open(leaderNode, node -> {
            DistributedQueue<byte[]> queue = node.queue("bench", Codecs.bytes());
            return new CollectionsClient(queue, node.map("bench", Codecs.string(), Codecs.bytes()), queue::offerAsync);
        });
    }

    private boolean isSteady() {
        return nodes().stream().allMatch(node -> node.leader().equals(Optional.of(leaderNode.id())));
    }

    /** A queue, opened on a follower. */
    DistributedQueue<byte[]> queue(String name) {
        return followerNode.queue(name, Codecs.bytes());
    }

    /** A topic, opened on a follower. */
    DistributedTopic<byte[]> topic(String name) {
        return followerNode.topic(name, Codecs.bytes());
    }

    /** A map, opened on a follower. */
    Map<String, byte[]> map(String name) {
        return followerNode.map(name, Codecs.string(), Codecs.bytes());
    }

    static NGridConfig config(Path directory, int[] ports, int number) {
        return builder(directory, ports, number).build();
    }

    private static NGridConfig.Builder builder(Path directory, int[] ports, int number) {
        String id = "node-" + (number + 1);
        return NGridConfig.builder()
                .nodeId(id)
                .port(ports[number])
                .peers(Arrays.stream(ports)
                        .mapToObj(port -> "127.0.0.1:" + port)
                        .toArray(String[]::new))
                .dataDirectory(directory.resolve(id))
                .mapsMemoryMax(MAP_MEMORY_BYTES);
    }

    /** Starts a cluster with modified settings. */
    static NGridCluster with(Path directory, int[] ports, UnaryOperator<NGridConfig.Builder> settings) {
        return new NGridCluster(
                ports,
                number -> NGridNodes.start(
                        settings.apply(builder(directory, ports, number)).build()));
    }

    /** Starts a cluster with TLS. */
    static NGridCluster withTls(Path directory, int[] ports) {
        Path certificates = directory.resolve("certificates");
        new CertificateAuthority().generate(certificates, List.of("all@127.0.0.1"));
        Path credentials = certificates.resolve("all");
        return with(
                directory,
                ports,
                all -> all.tlsCertificate(credentials.resolve("certificate.pem"))
                        .tlsKey(credentials.resolve("key.pem"))
                        .tlsTrusted(credentials.resolve("trusted.pem")));
    }

    @Override
    void stop(NGridNode node) {
        node.close();
    }

    @Override
    public String healthProblem() {
        if (!isSteady()) {
            return leaderNode.id() + " is no longer the leader";
        }
        return nodes().stream()
                .filter(node -> !node.reason().isEmpty())
                .map(node -> node.id() + " " + node.state() + ": " + node.reason())
                .collect(Collectors.joining(", "));
    }

    /** Polls, because nodes publish their status shortly after they apply the last entry. */
    @Override
    public void verify() {
        try {
            await().atMost(TIMEOUT)
                    .until(() -> healthProblem().isEmpty()
                            && states().stream().distinct().count() == 1);
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException(
                    "NGrid's nodes still differ " + TIMEOUT.toSeconds() + " s after the last call: " + states() + " "
                            + healthProblem(),
                    e);
        }
    }

    private List<String> states() {
        return nodes().stream()
                .map(node -> ((NodeView) node).status().applied())
                .map(applied -> applied.index() + " " + applied.hash())
                .toList();
    }

    void deleteQueue(String name) {
        followerNode.deleteQueue(name, true);
    }

    void deleteTopic(String name) {
        followerNode.deleteTopic(name, true);
    }
}
