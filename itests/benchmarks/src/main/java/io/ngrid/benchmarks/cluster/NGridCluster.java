package io.ngrid.benchmarks.cluster;

import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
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

/** NGrid with its default settings, but room for a map of a million entries. */
final class NGridCluster extends CollectionsCluster<NGridNode> {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long MAPS = 512L << 20;

    private final NGridNode caller;
    private final NGridNode leading;

    /** Waits until the node with the highest ID leads, since the leadership would be handed to it during the work. */
    NGridCluster(Path directory, int[] ports) {
        this(ports, number -> NGridNodes.start(config(directory, ports, number)));
    }

    private NGridCluster(int[] ports, IntFunction<NGridNode> starter) {
        super(ports.length, starter);
        caller = nodes().get(0);
        leading = nodes().get(ports.length - 1);
        await("all nodes follow " + leading.id()).atMost(LIMIT).until(this::isSteady);
        open(leading, node -> {
            DistributedQueue<byte[]> queue = node.queue("bench", Codecs.bytes());
            return new OfCollections(queue, node.map("bench", Codecs.string(), Codecs.bytes()), queue::offerAsync);
        });
    }

    private boolean isSteady() {
        return nodes().stream().allMatch(node -> node.leader().equals(Optional.of(leading.id())));
    }

    /** A queue as a follower's program sees it. */
    DistributedQueue<byte[]> queue(String name) {
        return caller.queue(name, Codecs.bytes());
    }

    /** A map as a follower's program sees it. */
    Map<String, byte[]> map(String name) {
        return caller.map(name, Codecs.string(), Codecs.bytes());
    }

    /** What a node is started with. */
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
                .mapsMemoryMax(MAPS);
    }

    /** The same with other settings. */
    static NGridCluster with(Path directory, int[] ports, UnaryOperator<NGridConfig.Builder> settings) {
        return new NGridCluster(
                ports,
                number -> NGridNodes.start(
                        settings.apply(builder(directory, ports, number)).build()));
    }

    /** The same with TLS. */
    static NGridCluster withTls(Path directory, int[] ports) {
        Path made = directory.resolve("certificates");
        new CertificateAuthority().generate(made, List.of("all@127.0.0.1"));
        Path own = made.resolve("all");
        return with(
                directory,
                ports,
                all -> all.tlsCertificate(own.resolve("certificate.pem"))
                        .tlsKey(own.resolve("key.pem"))
                        .tlsTrusted(own.resolve("trusted.pem")));
    }

    @Override
    void stop(NGridNode node) {
        node.close();
    }

    @Override
    public String complaint() {
        if (!isSteady()) {
            return leading.id() + " leads no longer";
        }
        return nodes().stream()
                .filter(node -> !node.reason().isEmpty())
                .map(node -> node.id() + " " + node.state() + ": " + node.reason())
                .collect(Collectors.joining(", "));
    }

    /** The nodes publish their status a little later than they apply the last entry. */
    @Override
    public void verify() {
        try {
            await().atMost(LIMIT)
                    .until(() -> complaint().isEmpty()
                            && states().stream().distinct().count() == 1);
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException(
                    "NGrid's nodes do not have one state " + LIMIT.toSeconds() + " s after the last call: " + states()
                            + " " + complaint(),
                    e);
        }
    }

    private List<String> states() {
        return nodes().stream()
                .map(node -> ((NodeView) node).status().applied())
                .map(applied -> applied.index() + " " + applied.hash())
                .toList();
    }
}
