package io.ngrid.storage;

/**
 * An element of an {@link NQueue}.
 *
 * @param sequence the sequence number; sequence numbers start at 1 and increase
 * @param time the local wall-clock time of the append, in milliseconds since the Unix epoch
 * @param body the payload
 */
public record Element(long sequence, long time, byte[] body) {}
