package io.ngrid.spi.admin;

import java.util.Map;

/**
 * Operations on topics. They reflect earlier changes made on any node. A subscription is a queue; see {@link QueueOperations}.
 *
 * <p>Settings use the keys and value syntax of a topic's configuration file, without {@code name}.
 *
 * @since 1.5
 */
public interface TopicOperations {
    /** The current figures. */
    TopicSummary summary(String topic);
    /** The settings in effect, with defaults filled in. */
    Map<String, String> settings(String topic);
    /** Creates a topic, even if it was deleted. */
    ChangeResult create(String topic, Map<String, String> settings);
    /** Changes the given settings and keeps the others. */
    ChangeResult set(String topic, Map<String, String> settings);
    /** Deletes a topic and its subscriptions; without {@code force}, only if none of them is durable. */
    void delete(String topic, boolean force);
    /** Publishes a text with the options of {@link QueueOperations#offer(String, String, Map)}. Returns {@code published} or {@code duplicate}. */
    String publish(String topic, String text, Map<String, String> options);
    /** Creates the queue {@code TOPIC.NAME} as a durable subscription, with the topic's codec and further settings of a queue, such as {@code filter}. */
    ChangeResult subscribe(String topic, String name, Map<String, String> settings);
}
