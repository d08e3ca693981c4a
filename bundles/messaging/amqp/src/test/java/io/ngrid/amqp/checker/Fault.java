package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Host.Timing;

/** A fault of the cluster, which the scenarios of a batch share. Unless stated otherwise, it strikes one node, the victim. */
enum Fault {
    NONE,
    RESTART_SERVER,
    /** The server keeps its connections. */
    RESTART_NODE,
    /** The server and then the node stop in an orderly way. */
    STOP,
    /** The connections end, and the server cannot return their messages. */
    KILL,
    /** Like a kill, but the connections stay open. */
    FREEZE,
    /** All disks are slow. No rule makes an allowance for that. */
    SLOW_DISKS,
    /** The node and its server pause for longer than their lease and an election, and then continue. */
    PAUSE,
    /** All nodes pause beyond the lease, more often than a message may lose its holder for free. */
    REPEATED_PAUSES,
    /** The other nodes pause for longer than the victim's lease and its {@code operation.timeout}. */
    LOST_QUORUM;

    /** Whether the victim stays away until the batch has ended. */
    boolean isLasting() {
        return this == STOP || this == KILL || this == FREEZE;
    }

    boolean pauses(boolean isVictim) {
        return this == REPEATED_PAUSES || this == (isVictim ? PAUSE : LOST_QUORUM);
    }

    boolean mayEndConnections(boolean isVictim) {
        return this != NONE && this != SLOW_DISKS && (isVictim || pauses(false));
    }

    /** A node has short timeouts only if the fault must outlast them, because a busy machine can reach them too. */
    Timing timing(boolean isVictim) {
        if (this == LOST_QUORUM) {
            return isVictim ? Timing.HALVED : Timing.NORMAL;
        }
        return pauses(isVictim) ? Timing.SHORT_LEASE : Timing.NORMAL;
    }
}
