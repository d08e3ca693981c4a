package io.ngrid.jms.provider;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.WrappedAsyncResult;
import org.jspecify.annotations.Nullable;

/**
 * A send that carries a mark, by which the cluster stores it once however often a failover repeats it. A mark is the next number of a
 * stream. The cluster remembers each stream, so all connections of this JVM reuse them, each for one send at a time.
 */
final class MarkedSend extends WrappedAsyncResult {
    private static final Deque<Stream> IDLE = new ConcurrentLinkedDeque<>();
    private static final byte[] KEY = "x-opt-ngrid-send".getBytes(StandardCharsets.US_ASCII);
    private static final int MARK_BYTES = 24;

    // The encodings of AMQP 1.0.
    private static final int HEADER = 0x005370;
    private static final int DELIVERY_ANNOTATIONS = 0x005371;
    private static final int LIST0 = 0x45;
    private static final int LIST8 = 0xc0;
    private static final int MAP8 = 0xc1;
    private static final int VBIN8 = 0xa0;
    private static final int SYM8 = 0xa3;

    private static final class Stream {
        final UUID id = UUID.randomUUID();
        long sequence;
    }

    private final AtomicReference<@Nullable Stream> borrowed;

    /** Adds the mark to the envelope's payload. */
    MarkedSend(JmsOutboundMessageDispatch envelope, AsyncResult request) {
        super(request);
        Stream stream = Objects.requireNonNullElseGet(IDLE.pollFirst(), Stream::new);
        borrowed = new AtomicReference<>(stream);
        ByteBuf message = (ByteBuf) envelope.getPayload();
        int start = message.readerIndex();
        int afterHeader = skip(message, start, HEADER);
        int rest = skip(message, afterHeader, DELIVERY_ANNOTATIONS);
        envelope.setPayload(Unpooled.buffer(message.readableBytes() + 64)
                .writeBytes(message, start, afterHeader - start)
                .writeMedium(DELIVERY_ANNOTATIONS)
                .writeByte(MAP8)
                .writeByte(1 + 2 + KEY.length + 2 + MARK_BYTES)
                .writeByte(2)
                .writeByte(SYM8)
                .writeByte(KEY.length)
                .writeBytes(KEY)
                .writeByte(VBIN8)
                .writeByte(MARK_BYTES)
                .writeLong(stream.id.getMostSignificantBits())
                .writeLong(stream.id.getLeastSignificantBits())
                .writeLong(++stream.sequence)
                .writeBytes(message, rest, message.writerIndex() - rest));
    }

    /** Returns the index after a section, if that starts at the given one. */
    private static int skip(ByteBuf message, int index, int descriptor) {
        if (message.getUnsignedMedium(index) != descriptor) {
            return index;
        }
        int size = index + 4;
        return switch (message.getUnsignedByte(index + 3)) {
            case LIST0 -> size;
            case LIST8, MAP8 -> size + 1 + message.getUnsignedByte(size);
            default -> size + 4 + message.getInt(size);
        };
    }

    @Override
    public void onSuccess() {
        release();
        super.onSuccess();
    }

    @Override
    public void onFailure(ProviderException cause) {
        release();
        super.onFailure(cause);
    }

    private void release() {
        Stream stream = borrowed.getAndSet(null);
        if (stream != null) {
            IDLE.addFirst(stream);
        }
    }
}
