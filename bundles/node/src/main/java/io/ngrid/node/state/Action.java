package io.ngrid.node.state;

import java.util.List;

/**
 * A replicated operation. The methods that limits and compatibility depend on have no default, so an action that omits one does not
 * compile.
 */
public sealed interface Action
        permits CatalogAction, QueueAction, DeliveryAction, MapAction, CompositeAction, RestoreAction {
    /** The feature level that brought {@link QueueAction.Move}, and the actions that delete and redefine queues and maps. */
    int SECOND_LEVEL = 1;

    /** Maximum size of the elements, keys and values of one action. */
    int MAX_BYTES = 8 << 20;

    /**
     * Size of the elements, keys and values that it brings.
     *
     * @return the size in bytes; 0 if it brings none
     */
    long bytes();

    /** The feature level from which it is executed. Below that level, every version refuses it in the same way [U1]. */
    int level();

    /** The bounded resources that it would use if it were executed on the given state. */
    Footprint footprint(GridState state);

    /** Writes its opcode and fields, as {@link ActionCodec#read} reads them. */
    void encode(ByteWriter out);

    /** Applies it as a part of a log entry. */
    Result execute(Execution execution);

    /** The queue that it only takes elements from, so that a read can answer it while none is ready [L1]; otherwise empty. */
    default String takesFrom() {
        return "";
    }

    /** Whether it may be batched with other operations in one entry. */
    default boolean mayShareAnEntry() {
        return false;
    }

    static long total(List<byte[]> parts) {
        long bytes = 0;
        for (int i = 0, count = parts.size(); i < count; i++) { // every write comes here, so without an iterator
            bytes += parts.get(i).length;
        }
        return bytes;
    }
}
