package io.ngrid.node.management;

/** Counts the messages that wait for the management thread. Those beyond its limits are dropped: reports and events are repeated, and a call times out. Thread-safe. */
final class NoticeBacklog {
    private static final int MAX_MESSAGES = 1_000;
    private static final int MAX_BYTES = 4 * NoticeCodec.MAX_BYTES;

    private int messages;
    private long bytes;

    /** Returns false if the message must be dropped. */
    synchronized boolean add(int size) {
        if (messages == MAX_MESSAGES || bytes + size > MAX_BYTES) {
            return false;
        }
        messages++;
        bytes += size;
        return true;
    }

    synchronized void remove(int size) {
        messages--;
        bytes -= size;
    }
}
