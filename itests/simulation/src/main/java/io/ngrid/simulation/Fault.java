package io.ngrid.simulation;

/** The kinds of fault that the simulator injects. */
enum Fault {
    /** A node is killed as by kill -9. Its operating system survives. */
    KILL(50, 1),
    /** A node loses power, and with it some or all data that was not fsynced. */
    POWER_CUT(50, 1),
    /** All nodes lose power simultaneously. */
    POWER_CUT_OF_ALL(25, 3),
    /** A node crashes in the middle of a disk operation. */
    CRASH_DURING_IO(40, 1),
    /** A node is paused for a while, as by SIGSTOP. */
    PAUSE(35, 1),
    /** The link between two nodes is cut in one direction. */
    CUT_ONE_WAY(35, 1),
    /** The cluster is partitioned into two groups. */
    PARTITION(35, 1),
    /** The links between random pairs of nodes are cut. */
    PARTIAL_MESH(25, 1),
    /** The leader is isolated. */
    ISOLATED_LEADER(35, 1),
    /** All connections of the leader break without the leader noticing. */
    DEAF_LEADER(25, 1),
    /** Messages to or from the leader are delayed, possibly until it has stepped down. */
    LATE_LEADER(20, 1),
    /** A fetch response arrives after the requester has started to follow another leader. */
    LATE_FETCH_RESPONSE(60, 1),
    /** The target of a leadership transfer crashes or loses connectivity during the transfer. */
    DISRUPTED_TRANSFER(40, 1),
    /** A connection breaks, and the messages in flight are lost. */
    SEVERED(40, 1),
    /** A link has very high latency. */
    SLOW_LINK(30, 1),
    /** A link drops and duplicates messages within a connection. */
    LOSSY_LINK(15, 1),
    /** Fsyncs are very slow. */
    SLOW_DISK(30, 1),
    /** The rate of a monotonic clock changes. */
    DRIFT(20, 1),
    /** A monotonic clock jumps forward, as it may after a machine was suspended. */
    CLOCK_JUMP(15, 2),
    /** A write to any file fails, possibly after writing part of the data. */
    WRITE_ERROR(20, 2),
    /** An fsync of any file or directory fails. */
    FORCE_ERROR(20, 2),
    /** A read fails. */
    READ_ERROR(10, 2),
    /** A disk is full for a while. */
    FULL_DISK(15, 2),
    /** A bit flips in data that was already durable. */
    BIT_ROT(15, 3),
    /** A node restarts with an empty disk. */
    WIPE(10, 4),
    /** An operator changes W. */
    CHANGED_QUORUM(15, 1),
    /** An operator removes a node and lets it rejoin later. */
    REMOVAL(15, 2),
    /** All nodes are down for up to three days. */
    DOWNTIME(20, 2),
    /** A wall clock is set forwards or backwards by up to two months. */
    WALL_CLOCK_JUMP(40, 2);

    /** Percentage of runs that include this fault. */
    final int percent;

    /** Factor applied to the mean interval between two occurrences. */
    final int rarity;

    Fault(int percent, int rarity) {
        this.percent = percent;
        this.rarity = rarity;
    }
}
