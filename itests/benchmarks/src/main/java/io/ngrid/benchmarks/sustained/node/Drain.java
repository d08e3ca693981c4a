package io.ngrid.benchmarks.sustained.node;

/** The ways to consume a filled queue. */
public enum Drain {
    /** One thread calls {@code poll}. */
    POLL,
    /** 16 threads call {@code poll}. */
    POLL_16,
    /** One thread calls {@code pollBatch(100)}. */
    BATCHES,
    /** A worker with default settings. */
    WORKER,
    /** A worker that prefetches. */
    PREFETCHING_WORKER
}
