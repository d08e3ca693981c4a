package io.ngrid.amqp.destination;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.settings.Settings;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/**
 * The links of {@code ngrid-move-backlog}, which deletes the originals of what it sends. Their targets must not discard messages, and
 * their messages are not deduplicated by ID, because a rehearsal has used the same IDs.
 */
final class Lossless {
    /** Precedes the address of such a link. Older servers refuse it, so a failover cannot end the protection unnoticed. */
    static final String PREFIX = Catalog.INTERNAL + "lossless.";

    private Lossless() {}

    /** Refuses a destination whose current settings allow it to discard messages to make room. */
    static void check(GatewayNode node, QueueSettings resolved) {
        QueueSettings queue = node.queueSettings(resolved.name()).orElse(resolved);
        if (Names.isTopic(queue.name()) || Names.isTemporary(queue.name())) {
            throw new Refusal(AmqpError.NOT_ALLOWED, queue.name() + " can discard messages: name a durable queue.");
        }
        if (node.origin(queue.name()).isPresent() && Settings.DEAD_LETTERS_MAX.get(queue.deliveries()) != null) {
            throw new Refusal(
                    AmqpError.NOT_ALLOWED,
                    "The queue " + queue.name()
                            + " drops its oldest dead letters. Remove dead.letters.max from its source queue for the move.");
        }
        boolean bounded =
                queue.capacity() < Long.MAX_VALUE || queue.deliveries().capacityBytes() != null;
        if (bounded && queue.fullPolicy() == FullPolicy.DROP_OLDEST) {
            throw new Refusal(
                    AmqpError.NOT_ALLOWED,
                    "The queue " + queue.name()
                            + " discards its oldest messages when it is full. Set its full.policy to reject for the move.");
        }
    }
}
