package io.ngrid.transport.wire;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Keeps the leader from sending a follower's large batches back to it. Both ends of one connection retain the bodies of
 * large requests, and an entry whose payload is such an array travels as a number. The follower discards a body only when
 * the leader has released it, so every reference resolves. Thread-safe.
 */
public final class RetainedBodies {
    /** 1.5 MiB, which leaves room for the names and headers in a write of 1 MiB. */
    static final int MAX_BODY_BYTES = 3 << 19;

    static final long MAX_RECEIVED_BYTES = 2L * MAX_BODY_BYTES;

    /** Leaves room for a proxy's full window beside the bodies that the leader retains although they never became entries. */
    static final long MAX_SENT_BYTES = 12 << 20;

    private static final byte[] OMITTED = {};

    private final Window sent = new Window();
    private final Window received = new Window();
    private long announcedRelease;

    /**
     * Passes the frame for a message to {@code out}, which queues frames in order or returns false.
     *
     * @return the result of {@code out}
     */
    public synchronized boolean send(Message message, Predicate<Frame> out) {
        if (message instanceof ClientRequest request && mayRetain(request.body().length)) {
            // Retained first: if the heap is full, the peer must not get a body that this end lacks.
            sent.add(sent.last + 1, request.body());
            boolean queued = out.test(new RetainedRequest(sent.last, request.body()));
            if (!queued) {
                sent.remove(sent.last);
            }
            return queued;
        }
        if (message instanceof ReplicationRequest request && received.last > announcedRelease) {
            AbridgedReplication abridged = abridge(request);
            if (abridged.released() > announcedRelease) {
                boolean queued = out.test(abridged);
                announcedRelease = queued ? abridged.released() : announcedRelease;
                return queued;
            }
        }
        return out.test(new Frame.Payload(message));
    }

    private boolean mayRetain(int bytes) {
        return bytes >= ClientRequest.LARGE_BYTES && bytes <= MAX_BODY_BYTES && sent.bytes + bytes <= MAX_SENT_BYTES;
    }

    private AbridgedReplication abridge(ReplicationRequest request) {
        List<Long> references = new ArrayList<>();
        List<LogEntry> entries = new ArrayList<>();
        for (LogEntry entry : request.entries()) {
            long number = entry.payload().length < ClientRequest.LARGE_BYTES ? 0 : received.numberOf(entry.payload());
            received.release(number); // requests become entries in order, so earlier ones are not needed either
            references.add(number);
            entries.add(number == 0 ? entry : withPayload(entry, OMITTED));
        }
        return new AbridgedReplication(received.released, references, withEntries(request, entries));
    }

    /**
     * Reverses {@link #send}, and returns other frames unchanged.
     *
     * @throws FrameException if a number is invalid
     */
    public synchronized Frame receive(Frame frame) {
        if (frame instanceof RetainedRequest request) {
            if (request.number() <= received.last || request.body().length < ClientRequest.LARGE_BYTES) {
                throw new FrameException("request " + request.number() + " of " + request.body().length
                        + " bytes cannot be retained after request " + received.last);
            }
            received.add(request.number(), request.body());
            while (received.bytes > MAX_RECEIVED_BYTES) {
                received.release(received.bodies.firstKey());
            }
            return new Frame.Payload(new ClientRequest(request.body()));
        }
        return frame instanceof AbridgedReplication abridged ? new Frame.Payload(restore(abridged)) : frame;
    }

    private ReplicationRequest restore(AbridgedReplication abridged) {
        List<LogEntry> entries = new ArrayList<>(abridged.request().entries());
        if (abridged.references().size() != entries.size()) {
            throw new FrameException(abridged.references().size() + " references for " + entries.size() + " entries");
        }
        for (int i = 0; i < entries.size(); i++) {
            long number = abridged.references().get(i);
            if (number != 0) {
                entries.set(i, withPayload(entries.get(i), sent.remove(number)));
            }
        }
        sent.release(abridged.released());
        return withEntries(abridged.request(), entries);
    }

    private static LogEntry withPayload(LogEntry entry, byte[] payload) {
        return new LogEntry(entry.index(), entry.epoch(), entry.time(), entry.kind(), payload);
    }

    private static ReplicationRequest withEntries(ReplicationRequest request, List<LogEntry> entries) {
        return new ReplicationRequest(request.epoch(), request.previous(), request.commitIndex(), entries);
    }

    /** The retained bodies of one direction. */
    private static final class Window {
        final TreeMap<Long, byte[]> bodies = new TreeMap<>();
        long bytes;
        long last;
        long released;

        void add(long number, byte[] body) {
            bodies.put(number, body);
            bytes += body.length;
            last = number;
        }

        byte[] remove(long number) {
            byte[] body = bodies.remove(number);
            if (body == null) {
                throw new FrameException("an entry refers to request " + number + ", which is not retained");
            }
            bytes -= body.length;
            return body;
        }

        void release(long upTo) {
            while (!bodies.isEmpty() && bodies.firstKey() <= upTo) {
                remove(bodies.firstKey());
            }
            released = Math.max(released, upTo);
        }

        /** Returns 0 unless this very array is retained. */
        long numberOf(byte[] payload) {
            for (Map.Entry<Long, byte[]> body : bodies.entrySet()) {
                if (body.getValue() == payload) {
                    return body.getKey();
                }
            }
            return 0;
        }
    }
}
