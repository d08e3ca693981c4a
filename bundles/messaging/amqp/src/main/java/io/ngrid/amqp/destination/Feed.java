package io.ngrid.amqp.destination;

import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueElement;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The queue from which one link of a client reads. Thread-safe. No method waits for the cluster. */
public interface Feed {
    /** Returns the address as clients write it. */
    String address();

    /** Returns the name of the queue. For a topic, it is that of the subscription. */
    String name();

    /** Returns the name of the topic, or an empty string for a queue. */
    String topic();

    /** Returns a handle for the queue, which stays the same for one node. */
    DistributedQueue<byte[]> queue(GatewayNode node);

    /** Returns the name of the queue's codec. */
    String codec();

    /** Returns the settings that the queue has now, as far as the node knows. */
    DeliverySettings deliveries();

    /** Returns what a message must match to be delivered. */
    Selector selector();

    /**
     * Returns whether elements that do not match are removed, as in a subscription. Remove one only if a {@link #verify} that
     * began after it was leased has succeeded, because the subscription may have got another selector.
     */
    boolean discardsUnmatched();

    /** Returns whether the queue is the dead-letter queue of another. */
    boolean holdsDeadLetters();

    /** Converts a listed element to the message that its next delivery would be. */
    Message message(QueueElement<byte[]> element);

    /** Converts leased elements, in their order. The future is complete unless they are dead letters, whose reasons the cluster has. */
    CompletableFuture<List<Message>> messages(List<Delivery<byte[]>> deliveries);

    /** Returns null unless this is a non-durable subscription of the link. */
    @Nullable
    Lag lag();

    /** Returns whether the client only browses. */
    boolean isBrowsing();

    /** Returns whether an element is known to have the {@link #codec}. Otherwise deliver it only after a {@link #verify}. */
    boolean isCurrent(DeliveryId delivery);

    /**
     * Asks the cluster whether the queue still exists, with the same codec and selector.
     *
     * @return a future that completes on any thread, and fails with a {@code Refusal} if it does not
     */
    CompletableFuture<?> verify();
}
