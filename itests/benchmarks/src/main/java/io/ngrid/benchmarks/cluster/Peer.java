package io.ngrid.benchmarks.cluster;

import io.ngrid.api.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The products and configurations under test. */
public enum Peer {
    /** Acknowledges once two of three disks have a write. */
    NGRID("NGrid", NGridCluster::new),
    /** Like {@link #NGRID}, over TLS. */
    NGRID_TLS("NGrid with TLS", NGridCluster::withTls),
    /** Acknowledges once all three disks have a write. */
    NGRID_ALL(
            "NGrid with replication.quorum = 3",
            (directory, ports) -> NGridCluster.with(directory, ports, all -> all.replicationQuorum(3))),
    /** Does not wait for fsync. */
    NGRID_OS(
            "NGrid with durability = os",
            (directory, ports) -> NGridCluster.with(directory, ports, all -> all.durability(Durability.OS))),
    /** Checks its files so often that the cost of a pass can be measured. */
    NGRID_CHECK(
            "NGrid with storage.check.interval = 10s",
            (directory, ports) ->
                    NGridCluster.with(directory, ports, all -> all.option("storage.check.interval", "10s"))),
    /** Like {@link #NGRID}, with the jars of that release. */
    NGRID_RELEASE("release 1.9.0", NGridCluster::new),
    /** Acknowledges once a write is on the primary's disk and in the backup's memory. */
    ARTEMIS("Artemis, replicated pair", ArtemisCluster::new),
    /** Waits for two of three disks, but has no elections, state, sessions or recovery. */
    BARE("bare log", BareCluster::new);

    private static final Path RELEASE_JARS = Path.of("itests/processes/src/test/resources/level-12-8f113909e/jars");

    @FunctionalInterface
    interface Starter {
        /** Starts one node on each port. */
        Cluster start(Path directory, int[] ports) throws Exception;
    }

    private final String title;
    private final Starter starter;

    Peer(String title, Starter starter) {
        this.title = title;
        this.starter = starter;
    }

    Cluster start(Path directory, int[] ports) throws Exception {
        return starter.start(directory, ports);
    }

    /** The jars that take precedence over the build's classes. */
    public List<Path> jars() throws IOException {
        if (this != NGRID_RELEASE) {
            return List.of();
        }
        if (!Files.isDirectory(RELEASE_JARS)) {
            throw new IllegalStateException(RELEASE_JARS + " is missing; run the benchmark in the repository's root");
        }
        try (Stream<Path> jars = Files.list(RELEASE_JARS)) {
            return jars.sorted().toList();
        }
    }

    /** Whether this is another configuration or release of NGrid, which is measured only if selected by name. */
    boolean isVariant() {
        return this != NGRID && name().startsWith(NGRID.name());
    }

    @Override
    public String toString() {
        return title;
    }
}
