package io.ngrid.storage.segment;

/**
 * Creates an element from a segment record.
 *
 * @param <E> the element type
 */
@FunctionalInterface
public interface ElementFactory<E> {
    /** Creates an element. {@code time} is the time of the append, in milliseconds since the Unix epoch. */
    E create(long sequence, long time, byte[] body);
}
