package io.ngrid.node.loop.leader;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.command.Envelope;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.BodyFilter;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.FrozenBodies;
import io.ngrid.spi.storage.StorageException;
import java.util.HashMap;
import java.util.Map;

/** A stub that stores nothing and synthesizes bodies. The first byte of each is the low byte of its sequence. */
public final class MemoryBodies implements Bodies {
    boolean lost;
    boolean corrupt;
    boolean inMemory = true;
    int size = 1;
    long last = Long.MAX_VALUE;
    long bytesRead;
    int pagesRead;

    /** The bodies that were copied into pages. */
    long copied;

    /** Gives each body the last digit of its sequence as its priority. */
    boolean prioritized;

    /** What {@link #memoryBytes} reports, and what each new body adds to it. */
    public long memoryBytes;

    public long bytesPerPut;

    /** How many more bodies can be put before an OutOfMemoryError. */
    public long room = Long.MAX_VALUE;

    @Override
    public void put(long queue, long sequence, byte[] body) {
        if (room-- <= 0) {
            throw new OutOfMemoryError("injected");
        }
        memoryBytes += bytesPerPut;
    }

    @Override
    public void release(long queue, long first, long last) {}

    @Override
    public byte[] read(long queue, long sequence) {
        if (lost) {
            throw new StorageException("no body " + sequence, null);
        }
        if (corrupt) {
            throw new CorruptionException("segment", 0, "no valid record");
        }
        bytesRead += size;
        return body(sequence);
    }

    private byte[] body(long sequence) {
        byte[] body = new byte[size];
        body[0] = (byte) sequence;
        return prioritized ? Envelope.wrap(body, OfferOptions.NONE.withPriority((int) (sequence % 10))) : body;
    }

    @Override
    public Map<Long, byte[]> readAhead(long queue, long fromSequence, long maxBytes, BodyFilter filter) {
        Map<Long, byte[]> page = new HashMap<>();
        long count = lost || corrupt ? 0 : Math.max(1, maxBytes / (size + 56));
        for (long sequence = fromSequence; page.size() < count && sequence <= last; sequence++) {
            byte[] body = body(sequence);
            if (filter.selects(body, 0, body.length)) {
                page.put(sequence, body);
                copied++;
            }
        }
        pagesRead++;
        return page;
    }

    @Override
    public boolean inMemory(long queue, long sequence) {
        return inMemory;
    }

    @Override
    public FrozenBodies freeze(long index, long epoch, long time) {
        return () -> index;
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }
}
