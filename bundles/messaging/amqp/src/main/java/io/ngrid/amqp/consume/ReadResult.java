package io.ngrid.amqp.consume;

import io.ngrid.amqp.message.Message;
import io.ngrid.api.Delivery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one read from a queue.
 *
 * @param exhausted whether the queue had nothing more for the link
 */
record ReadResult(List<Item> items, boolean exhausted) {
    static final ReadResult NOTHING = new ReadResult(List.of(), true);

    /** The result of a read that was stopped, or that has only passed over elements. */
    static final ReadResult AGAIN = new ReadResult(List.of(), false);

    /** The action that the dispatcher takes for an element. */
    enum Fate {
        SEND,
        /** The element returns to the queue for another consumer. */
        RELEASE,
        /** The element is removed, because it has entered a subscription whose selector it does not match. */
        DISCARD,
        EXPIRE
    }

    /**
     * An element that was read.
     *
     * @param delivery null for a browser
     */
    record Item(Fate fate, Message message, @Nullable Delivery<byte[]> delivery) {}
}
