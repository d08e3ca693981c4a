package io.ngrid.node.client.remote;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Splits a stream into the frames of {@link FrameCodec}. It holds only the bytes that have arrived, whatever length a frame announces. */
public final class FrameAssembler {
    private static final int NO_LENGTH = -1;

    private final int maxFrameBytes;
    private final Deque<ByteBuffer> chunks = new ArrayDeque<>();
    private long buffered;
    private int length = NO_LENGTH;

    public FrameAssembler(int maxFrameBytes) {
        this.maxFrameBytes = maxFrameBytes;
    }

    /** Takes ownership of the next bytes. */
    public void add(byte[] chunk) {
        ByteBuffer last = chunks.peekLast();
        buffered += chunk.length;
        // The objects of a chunk take about 100 bytes, so a sender of single bytes must not get one for each.
        if (last != null && last.remaining() + chunk.length <= 1 << 10) {
            chunks.add(ByteBuffer.allocate(last.remaining() + chunk.length)
                    .put(chunks.removeLast())
                    .put(chunk)
                    .flip());
        } else {
            chunks.add(ByteBuffer.wrap(chunk));
        }
    }

    /**
     * Returns the next frame without its length, or null if it is incomplete.
     *
     * @throws IllegalArgumentException if its length is not allowed
     */
    public byte @Nullable [] next() {
        if (length == NO_LENGTH && buffered >= Integer.BYTES) {
            int announced = ByteBuffer.wrap(take(Integer.BYTES)).getInt();
            if (announced < 1 || announced > maxFrameBytes) {
                throw new IllegalArgumentException(
                        "a frame of " + announced + " bytes; allowed: 1 to " + maxFrameBytes);
            }
            length = announced;
        }
        if (length == NO_LENGTH || buffered < length) {
            return null;
        }
        byte[] frame = take(length);
        length = NO_LENGTH;
        return frame;
    }

    private byte[] take(int count) {
        byte[] bytes = new byte[count];
        for (int done = 0; done < count; ) {
            ByteBuffer first = chunks.getFirst();
            int part = Math.min(count - done, first.remaining());
            first.get(bytes, done, part);
            done += part;
            if (!first.hasRemaining()) {
                chunks.removeFirst();
            }
        }
        buffered -= count;
        return bytes;
    }

    /** The length of the incomplete frame, or 0 if it is not known yet. */
    public int awaitedLength() {
        return Math.max(0, length);
    }

    public long buffered() {
        return buffered;
    }
}
