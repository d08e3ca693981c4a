package io.ngrid.benchmarks;

import java.util.List;
import java.util.function.Consumer;

/** A store of byte arrays under test, opened in its own directory. Thread-safe. */
public interface Store extends AutoCloseable {
    /**
     * Appends an element. On return it is as durable as the contender guarantees.
     *
     * @param body the element, which the caller does not modify afterwards
     * @throws Exception if the store fails
     */
    void append(byte[] body) throws Exception;

    /**
     * Appends several elements with the store's batch API.
     *
     * @param bodies the elements
     * @throws Exception if the store fails
     */
    void appendAll(List<byte[]> bodies) throws Exception;

    /**
     * Reads all elements of a newly opened store in order.
     *
     * @param each receives each element
     * @throws Exception if the store fails
     */
    void scan(Consumer<byte[]> each) throws Exception;

    /**
     * Counts the fsyncs made by native code, which the JVM cannot observe.
     *
     * @return the number so far
     */
    default long nativeSyncs() {
        return 0;
    }

    @Override
    void close() throws Exception;
}
