package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Refusal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.types.transport.LinkError;
import org.jspecify.annotations.Nullable;

/** Assembles the transfers of a link into messages, within the size limit and the budget. */
final class TransferAssembler {
    /** The budget counts this overhead for each transfer, so that many tiny transfers cannot exceed it. */
    private static final int CHUNK_OVERHEAD = 32;

    private final int maxSize;
    private final Memory.Account budget;
    private final List<byte[]> chunks = new ArrayList<>();
    private int size;
    private boolean discarding;

    TransferAssembler(int maxSize, Memory.Account budget) {
        this.maxSize = maxSize;
        this.budget = budget;
    }

    /**
     * Reads the available bytes of a delivery, and returns the message once it is complete.
     *
     * @param discard whether the rest of a message that is too large is discarded before it is refused
     * @throws Refusal if the message is too large
     */
    byte @Nullable [] read(IncomingDelivery delivery, boolean discard) {
        int available = delivery.available();
        if (discarding || available > maxSize - size) {
            clear();
            var _ = delivery.readAll();
            discarding = discard && delivery.isPartial();
            if (discarding) {
                return null;
            }
            throw new Refusal(
                    LinkError.MESSAGE_SIZE_EXCEEDED,
                    "A message is larger than message.size.max (" + maxSize + " bytes): send less, or raise it");
        }
        byte[] chunk = new byte[available];
        try (ProtonBuffer payload = delivery.readAll()) {
            if (payload != null) {
                payload.readBytes(chunk, 0, available);
            }
        }
        if (!delivery.isPartial() && chunks.isEmpty()) {
            return chunk;
        }
        chunks.add(chunk);
        size += available;
        budget.add(available + (long) CHUNK_OVERHEAD);
        if (delivery.isPartial()) {
            return null;
        }
        ByteBuffer message = ByteBuffer.allocate(size);
        chunks.forEach(message::put);
        clear();
        return message.array();
    }

    boolean isWithinMessage() {
        return discarding || !chunks.isEmpty();
    }

    void clear() {
        discarding = false;
        if (!chunks.isEmpty()) {
            budget.release(size + (long) CHUNK_OVERHEAD * chunks.size());
            budget.messageEnded();
            chunks.clear();
            size = 0;
        }
    }
}
