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

    /** What is to be done with an element. */
    enum Fate {
        SEND,
        /** It is for another consumer. */
        RELEASE,
        /** It has entered a subscription although it does not match. */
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
