package io.ngrid.amqp.destination;

import io.ngrid.amqp.message.Messages;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.gateway.GatewayNode;

/**
 * A temporary topic is an empty temporary queue with the codec {@value #MARKER}, which shows all nodes that it exists. Its messages
 * pass through one internal topic, with a header that names it.
 */
final class TemporaryTopics {
    static final String MARKER = "amqp-topic";
    static final String CARRIER = Catalog.INTERNAL + "temporary";

    private static final String HEADER = Catalog.INTERNAL + "topic";

    private TemporaryTopics() {}

    static boolean isMarker(QueueSettings queue) {
        return Names.isTemporary(queue.name()) && queue.codec().equals(MARKER);
    }

    /** Creates the internal topic, even if an operator has deleted it. Blocks. */
    static void createCarrier(GatewayNode node) {
        if (node.queueSettings(Names.ofTopic(CARRIER)).isEmpty()) {
            node.createTopic(TopicSettings.of(CARRIER, Messages.AMQP));
        }
    }

    static HeaderFilter filter(String topic) {
        return HeaderFilter.ALL.with(HEADER, topic);
    }

    /** Addresses a publication. The internal topic remembers the deduplication keys of all temporary topics. */
    static OfferOptions addressed(OfferOptions options, String topic) {
        OfferOptions addressed = options.withHeader(HEADER, topic);
        return options.deduplicationKey()
                .map(key -> addressed.withDeduplicationKey(topic + " " + key))
                .orElse(addressed);
    }
}
