package io.ngrid.amqp.message;

import io.ngrid.spi.selector.Publication;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What an element needs besides its payload to become the message again. This is a stored format:
 *
 * <pre>
 * byte     0xa1, which marks this format
 * byte     flags: 1 = an origin follows, 2 = the payload is the whole message, and nothing else follows
 * 16 bytes the digest of the origin
 * int      the number of gaps; without any, the payload is not needed
 * int, int for each gap, its offset in the message and its length
 * bytes    the message without the gaps, which the payload fills in order
 * </pre>
 */
@SuppressWarnings("ByteBufferBackingArray") // Every buffer is allocated here, with the exact size.
final class Attachment {
    private static final byte FORMAT = Publication.MESSAGE_ATTACHMENT;
    private static final int HAS_ORIGIN = 1;
    private static final int WHOLE = 2;

    /** A range of a message that is stored in the payload. */
    record Gap(int offset, int length) {}

    /** A message as it was sent. */
    record Restored(Sections sections, @Nullable UUID origin) {}

    private Attachment() {}

    /** For a payload that is the whole message. */
    static byte[] ofWhole(@Nullable UUID origin) {
        return start(WHOLE, origin, 0).array();
    }

    /** For a payload that consists of the gaps. */
    static byte[] around(byte[] message, List<Gap> gaps, @Nullable UUID origin) {
        ByteBuffer out = start(0, origin, 4 + 8 * gaps.size() + message.length - length(gaps));
        out.putInt(gaps.size());
        gaps.forEach(gap -> out.putInt(gap.offset()).putInt(gap.length()));
        int position = 0;
        for (Gap gap : gaps) {
            out.put(message, position, gap.offset() - position);
            position = gap.offset() + gap.length();
        }
        return out.put(message, position, message.length - position).array();
    }

    /** The contents of the gaps. */
    static byte[] payload(byte[] message, List<Gap> gaps) {
        ByteBuffer out = ByteBuffer.allocate(length(gaps));
        gaps.forEach(gap -> out.put(message, gap.offset(), gap.length()));
        return out.array();
    }

    private static int length(List<Gap> gaps) {
        int length = 0;
        for (Gap gap : gaps) {
            length += gap.length();
        }
        return length;
    }

    private static ByteBuffer start(int flags, @Nullable UUID origin, int rest) {
        if (origin == null) {
            return ByteBuffer.allocate(2 + rest).put(FORMAT).put((byte) flags);
        }
        return ByteBuffer.allocate(18 + rest)
                .put(FORMAT)
                .put((byte) (flags | HAS_ORIGIN))
                .putLong(origin.getMostSignificantBits())
                .putLong(origin.getLeastSignificantBits());
    }

    /** Returns null if the attachment is another program's, or does not fit the payload: any application can offer one. */
    static @Nullable Restored restore(byte[] attachment, byte[] payload) {
        ByteBuffer in = ByteBuffer.wrap(attachment);
        try {
            if (in.get() != FORMAT) {
                return null;
            }
            int flags = in.get();
            UUID origin = (flags & HAS_ORIGIN) == 0 ? null : new UUID(in.getLong(), in.getLong());
            return new Restored(Sections.of((flags & WHOLE) == 0 ? fill(in, payload) : payload), origin);
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return null;
        }
    }

    private static byte[] fill(ByteBuffer in, byte[] payload) {
        int gaps = in.getInt();
        if (gaps < 0 || gaps > in.remaining() / 8) {
            throw new IllegalArgumentException("wrong number of gaps");
        }
        ByteBuffer rest = in.duplicate().position(in.position() + 8 * gaps);
        ByteBuffer content = ByteBuffer.wrap(payload, 0, gaps == 0 ? 0 : payload.length);
        byte[] message = new byte[rest.remaining() + content.remaining()];
        int position = 0;
        for (int i = 0; i < gaps; i++) {
            int offset = in.getInt();
            int length = in.getInt();
            rest.get(message, position, offset - position);
            content.get(message, offset, length);
            position = offset + length;
        }
        rest.get(message, position, message.length - position);
        return message;
    }
}
