package io.ngrid.api;

/** Determines when a node considers a log entry durably stored. */
public enum Durability {
    /** An entry is durable after an fsync. */
    FSYNC,
    /**
     * An entry is durable once it has been written to the operating system. A process crash loses nothing, but a power
     * failure on even one node can lose acknowledged writes: in a three-node cluster, that node and a node that never
     * received the writes can elect a leader while the only node that still has them is unavailable.
     */
    OS
}
