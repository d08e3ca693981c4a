package io.ngrid.simulation;

/** Unusual but legal conditions of a run, as opposed to faults. */
enum Variation {
    /** Send and fetch limits are small enough to be reached. */
    SMALL_BOUNDS(30),
    /** The state has deadlines [R6]. */
    DEADLINES(30),
    /** Leaders append configuration entries, some of which express the same quorums differently [E7]. */
    CONFIGURATIONS(30),
    /** Some values exceed the limits for sending, caching, comparing and buffering. */
    LARGE_VALUES(15),
    /** A node that no other node lists as a peer tries to join [M1]. */
    UNLISTED_NODE(15),
    /** Settled requests are replayed after the request that settled them [S1]. Real connections never do this. */
    SETTLED_REQUESTS(15),
    /** Nodes begin a graceful shutdown before they are killed: they reject new calls and wait for pending writes. */
    CLOSED_FIRST(25),
    /** Nodes use {@code durability = os}, so a power cut may lose acknowledged entries. */
    OS_DURABILITY(12),
    /** With {@link #OS_DURABILITY}, power cuts are replaced by kills, so nothing may be lost. */
    STEADY_POWER(40),
    /** Nodes are upgraded one at a time, and the feature level rises [U1]. */
    UPGRADE(12),
    /** Disks are rolled back to older copies [M8]. */
    ROLLBACKS(25),
    /** Clients start many calls concurrently, so that operations share log entries. */
    BURSTS(15),
    /** Some clients lease elements, and may or may not acknowledge them. */
    CONSUMERS(40),
    /** Clients make calls back to back, like threads with a backlog of writes. */
    BUSY_CALLERS(25),
    /** With {@link #CONSUMERS}, operators change single elements and pause queues [Q23] [Q24]. */
    OPERATORS(60);

    /** Percentage of runs that include this variation. */
    final int percent;

    Variation(int percent) {
        this.percent = percent;
    }
}
