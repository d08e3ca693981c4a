package io.ngrid.amqp.transaction;

import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.qpid.protonj2.types.Binary;

/**
 * Issues transaction IDs that are unique in the cluster. Each coordinator link borrows a stream of them. The cluster remembers one mark for
 * each stream, so reusing them keeps that state small. Thread-safe.
 */
public final class TransactionIds {
    private final Deque<Stream> idle = new ConcurrentLinkedDeque<>();

    /** The IDs of one link at a time. */
    static final class Stream {
        private final UUID id = UUID.randomUUID();
        private long sequence;

        Binary next() {
            return new Binary(Marks.encode(id, ++sequence));
        }
    }

    Stream borrow() {
        Stream stream = idle.pollFirst();
        return stream != null ? stream : new Stream();
    }

    /** Takes back a stream about whose transactions no client is going to ask. */
    void release(Stream stream) {
        idle.addFirst(stream);
    }
}
