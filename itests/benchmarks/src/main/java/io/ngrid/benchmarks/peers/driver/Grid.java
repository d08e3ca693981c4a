package io.ngrid.benchmarks.peers.driver;

import org.jspecify.annotations.Nullable;

/** A map, a counter and a lock of one system. All calls block, and are thread-safe. */
interface Grid {
    void put(String key, byte[] value) throws Exception;

    byte @Nullable [] get(String key) throws Exception;

    /** Adds 1 to the counter, and returns its new value. */
    long increment() throws Exception;

    /** Acquires the lock for the thread with this index. Closing the result releases it. */
    AutoCloseable lock(int thread) throws Exception;
}
