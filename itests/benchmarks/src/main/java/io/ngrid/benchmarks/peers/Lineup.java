package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.cluster.Pace;
import io.ngrid.benchmarks.cluster.WarmUp;
import io.ngrid.benchmarks.peers.driver.Row;
import java.util.EnumSet;
import java.util.List;

/** Where NGrid's application runs. That determines the rows, and the systems with which it is compared. */
public enum Lineup {
    /** Inside a follower. The clients of the other systems are connected to their leaders. */
    EMBEDDED,
    /** In a client of a follower. Every client has the addresses of all nodes. */
    CLIENTS,
    /** Like {@link #CLIENTS}, but NGrid's clients are connected to the leader. */
    CLIENTS_ON_LEADER;

    /** The default pace. The limit of the warm-up applies to the maps, and again to the queues. */
    public Pace pace() {
        return isRemote() ? new Pace(7, 800, 120_000) : new Pace(9, 800, WarmUp.LIMIT_MILLIS);
    }

    boolean isRemote() {
        return this != EMBEDDED;
    }

    /** The system to which all ratios refer. */
    Contender subject() {
        return contenders().getFirst();
    }

    List<Contender> contenders() {
        return List.copyOf(
                isRemote()
                        ? EnumSet.of(
                                Contender.CLIENT,
                                Contender.JMS,
                                Contender.ETCD,
                                Contender.HAZELCAST_CLIENT,
                                Contender.KAFKA_SYNCED)
                        : EnumSet.complementOf(EnumSet.of(Contender.CLIENT, Contender.HAZELCAST_CLIENT)));
    }

    List<Row> rows() {
        return List.copyOf(
                isRemote()
                        ? EnumSet.of(
                                Row.GET,
                                Row.GET_16,
                                Row.PUT,
                                Row.PUT_16,
                                Row.SEND,
                                Row.SEND_16,
                                Row.FIRST_RESULT,
                                Row.IDLE)
                        : EnumSet.complementOf(EnumSet.of(Row.FIRST_RESULT, Row.IDLE)));
    }

    /** The node to which NGrid's clients are connected. */
    int node(NGridTargets nodes) {
        return this == CLIENTS_ON_LEADER ? nodes.leader() : NGridTargets.FOLLOWER;
    }

    String describeNode() {
        return "NGrid's clients are connected to " + (this == CLIENTS_ON_LEADER ? "the leader" : "a follower");
    }

    /** The name of the report, and of the directory of the nodes. */
    String fileName() {
        return isRemote() ? "clients" : "peers";
    }
}
