package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.spi.ReplayLevels;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replicated operation.
 *
 * <p>To add one, declare its record in the interface of its family, and add an {@link Opcode}. The compiler then requires
 * the decoder in {@link ActionCodec} and a case in the state machine. The methods that limits depend on deliberately have
 * no default.
 */
public sealed interface Action
        permits CatalogAction,
                DeclarationAction,
                QueueAction,
                DeliveryAction,
                ElementAction,
                LockAction,
                MapAction,
                CompositeAction,
                RestoreAction {
    /** The feature level that introduced {@link QueueAction.Move} and the actions that delete or redefine queues and maps. */
    int SECOND_LEVEL = 1;

    /** Maximum total size of the elements, keys and values in one action. */
    int MAX_BYTES = 8 << 20;

    Opcode opcode();

    /** Total size of the elements, keys and values that this action carries. */
    long bytes();

    /** The bounded resources that this action would use if it were executed on the given state. */
    Footprint footprint(StateView state);

    /** Writes the fields that follow the opcode, in the order in which {@link ActionCodec} reads them. */
    void encodeFields(ByteWriter out);

    default void encode(ByteWriter out) {
        out.u8(opcode().code);
        encodeFields(out);
    }

    /**
     * The length of its encoding, which is far more than {@link #bytes} if it has many small parts.
     *
     * @throws IllegalArgumentException if it cannot be encoded
     */
    default int encodedBytes() {
        return ByteWriter.size(this::encode);
    }

    /** The minimum feature level. Below it, every release rejects the action in the same way [U1]. */
    default int level() {
        return opcode().level;
    }

    /** Whether this action may be batched with other operations in one entry. */
    default boolean isBatchable() {
        return opcode().batchable;
    }

    /** Whether this action may be the only step of a batch, from {@link ReplayLevels#SHARED_WRITES} even if it is not batchable. */
    default boolean isShareable() {
        return switch (opcode()) {
            case ATOMICALLY, IDEMPOTENT, OFFER_EACH, PUT_ALL, PUT_WITH_TTL, PUT_WITH_EXPIRY -> true;
            default -> isBatchable();
        };
    }

    /**
     * The queue that this action consumes from, if that is its only effect; otherwise null. While that queue has no ready
     * element, the leader can serve the action as a read [L1].
     */
    default @Nullable String sourceQueue() {
        return null;
    }

    static long totalBytes(List<byte[]> parts) {
        long bytes = 0;
        for (int i = 0, count = parts.size(); i < count; i++) { // on the hot path, so avoid an iterator
            bytes += parts.get(i).length;
        }
        return bytes;
    }
}
