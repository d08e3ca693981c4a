package io.ngrid.benchmarks.cluster;

import io.ngrid.api.Durability;
import java.nio.file.Path;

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
    /** Acknowledges once two of three nodes have synced their log. */
    JGROUPS_RAFT("JGroups-RAFT, fsync", JGroupsCluster::new),
    /** Acknowledges once a write is on the primary's disk and in the backup's memory. */
    ARTEMIS("Artemis, replicated pair", ArtemisCluster::new),
    /** Waits for two of three disks, but has no elections, state, sessions or recovery. */
    BARE("bare log", BareCluster::new),
    /** Uses no disk: a write is in the memory of two of the three nodes. */
    HAZELCAST("Hazelcast, in memory", HazelcastCluster::new);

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

    /** Whether this is a non-default NGrid configuration, which is measured only if selected by name. */
    boolean isVariant() {
        return this != NGRID && name().startsWith(NGRID.name());
    }

    @Override
    public String toString() {
        return title;
    }
}
