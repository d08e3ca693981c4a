package io.ngrid.amqp.transaction;

import io.ngrid.amqp.link.Client;
import io.ngrid.spi.Digests;
import io.ngrid.spi.gateway.Mark;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts what NGrid's connection factory uses to identify a send or commit: a stream of 16 bytes, and a sequence of 8. */
public final class Marks {
    static final int BYTES = 24;

    private Marks() {}

    static byte[] encode(UUID stream, long sequence) {
        return ByteBuffer.allocate(BYTES)
                .putLong(stream.getMostSignificantBits())
                .putLong(stream.getLeastSignificantBits())
                .putLong(sequence)
                .array();
    }

    /** Returns null if the bytes are no mark. The stream includes the user, so that no other one can fence it or learn its outcomes. */
    public static @Nullable Mark decode(byte[] bytes, Client client) {
        if (bytes.length != BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        UUID stream = Digests.of(new UUID(in.getLong(), in.getLong()) + client.user());
        long sequence = in.getLong();
        return sequence > 0 ? new Mark(stream, sequence) : null;
    }
}
