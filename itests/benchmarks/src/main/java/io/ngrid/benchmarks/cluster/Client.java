package io.ngrid.benchmarks.cluster;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A product's queue and map, as seen by an application on one of its nodes. Thread-safe. */
interface Client {
    /** Batch size of {@link #fill}. */
    int BATCH = 1_000;

    /** Appends an element to the queue asynchronously. */
    CompletableFuture<?> offer(byte[] element) throws Exception;

    /** Appends an element and waits for the acknowledgement. */
    default void offerOne(byte[] element) throws Exception {
        offer(element).get();
    }

    /** Appends elements in one call. */
    void offerAll(List<byte[]> elements) throws Exception;

    /** Removes and returns the head, or null if the queue is empty. */
    @Nullable
    Object poll() throws Exception;

    /** Leases the head and acknowledges it immediately. */
    default void receiveAndAck() throws Exception {
        throw new UnsupportedOperationException("leases are not supported");
    }

    @Nullable
    Object put(String key, byte[] value) throws Exception;

    /** A linearizable read. */
    @Nullable
    Object get(String key) throws Exception;

    void clear() throws Exception;

    /** Appends this many elements of 100 B. */
    default void fill(int count) throws Exception {
        for (int left = count; left > 0; left -= BATCH) {
            offerAll(Collections.nCopies(Math.min(left, BATCH), new byte[100]));
        }
    }
}
