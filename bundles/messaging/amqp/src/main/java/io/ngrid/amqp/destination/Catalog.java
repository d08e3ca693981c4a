package io.ngrid.amqp.destination;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.Optional;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/** Looks up and opens the queues and topics of the cluster. A topic is represented by the settings of {@code topic:NAME}. */
final class Catalog {
    /** The start of the names that the server keeps for itself. */
    static final String INTERNAL = "ngrid.amqp.";

    private static final String DEAD_LETTERS = ".dlq";

    private Catalog() {}

    /** Returns the current settings of a queue or topic that has existed. Blocks. */
    static QueueSettings require(GatewayNode node, String name) {
        node.catchUp();
        return node.queueSettings(name).orElseThrow(() -> Refusals.gone(name));
    }

    /** Creates a queue or topic, unless it has been deleted. Returns the settings that have won if others create it too. Blocks. */
    static QueueSettings create(GatewayNode node, QueueSettings settings) {
        String name = settings.name();
        try {
            var _ = node.queue(settings, Codecs.bytes()).sizeAsLong();
        } catch (ConfigurationException e) {
            node.catchUp();
            return node.queueSettings(name)
                    .orElseThrow(() -> new Refusal(AmqpError.NOT_FOUND, String.valueOf(e.getMessage()), e));
        }
        return require(node, name);
    }

    static DistributedQueue<byte[]> open(GatewayNode node, QueueSettings queue) {
        return node.queue(QueueSettings.of(queue.name(), queue.codec()), Codecs.bytes());
    }

    /** Returns the text of a subscription's selector. */
    static Optional<String> selector(QueueSettings queue) {
        return Optional.ofNullable(queue.deliveries().filter()).flatMap(HeaderFilter::selector);
    }

    /** Returns the queue for which a name is the default name of the dead-letter queue. */
    static Optional<String> impliedOrigin(String name) {
        return Optional.of(name)
                .filter(letters -> !Names.isTopic(letters) && letters.endsWith(DEAD_LETTERS))
                .map(letters -> letters.substring(0, letters.length() - DEAD_LETTERS.length()))
                .filter(origin -> !origin.isEmpty());
    }
}
