package io.ngrid.amqp.destination;

import io.ngrid.amqp.message.Message;
import io.ngrid.api.AtomicPart;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A queue or topic to which a client may send. Thread-safe. No method waits for the cluster. */
public interface Target {
    /** Returns the address as clients write it. */
    String address();

    /** Returns the name of the queue or topic in the cluster, without {@code topic:}. */
    String name();

    /** Returns the name by which a step addresses it: that of a queue, or the qualified one of a topic. */
    String destination();

    /** Returns whether this is a topic. */
    boolean isTopic();

    /**
     * Returns the part that adds a message, or omits it if it is a duplicate. A connection's loop may call it only if {@link #isQuick}.
     *
     * @param codecs the codec of each destination of the step; this one's is added if it is missing
     * @throws io.ngrid.amqp.link.Refusal if the destination cannot hold the message
     */
    AtomicPart part(GatewayNode node, Message message, Map<String, String> codecs);

    /** Returns whether {@link #part} evaluates no selector, and visits only a few subscriptions. */
    boolean isQuick(GatewayNode node);

    /** Returns whether a node's replica lacks the destination. That is certain only after {@link GatewayNode#catchUp}. */
    default boolean isMissing(GatewayNode node) {
        return node.queueSettings(destination()).isEmpty();
    }

    /**
     * Asks the cluster whether the destination still exists, which explains why a step was not executed.
     *
     * @return a future that completes on any thread, and fails with a {@code Refusal} if the destination is gone
     */
    CompletableFuture<?> verify();
}
