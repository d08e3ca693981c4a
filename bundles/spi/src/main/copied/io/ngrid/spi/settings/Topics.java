package io.ngrid.spi.settings;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;

/** The state stores a topic as a queue that has its qualified name and never has elements [Q36]. */
public final class Topics {
    private Topics() {}

    /**
     * Converts the settings of a topic to their stored form.
     *
     * @param topic the settings
     * @return the stored form
     */
    public static QueueSettings asQueue(TopicSettings topic) {
        return QueueSettings.of(Names.ofTopic(topic.name()), topic.codec())
                .withClasses(topic.classes())
                .with(DeliverySettings.UNSET.withDedupWindow(topic.dedupWindow()));
    }

    /**
     * Converts the stored form to the settings of a topic.
     *
     * @param stored the stored form
     * @return the settings
     */
    public static TopicSettings fromQueue(QueueSettings stored) {
        return new TopicSettings(
                Names.unqualified(stored.name()),
                stored.codec(),
                stored.classes(),
                stored.deliveries().dedupWindow());
    }

    /**
     * Names the queue of a durable subscription.
     *
     * @param topic the name of the topic
     * @param subscription the name of the subscription
     * @return {@code TOPIC.SUBSCRIPTION}
     * @throws io.ngrid.api.ConfigurationException if that is not a valid name
     */
    public static String queueName(String topic, String subscription) {
        return Names.check("queue", Names.check("topic", topic) + "." + Names.check("subscription", subscription));
    }
}
