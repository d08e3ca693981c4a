package io.ngrid.spi.gateway;

import java.util.Optional;

/** ActiveMQ's convention by which the queue {@code Consumer.NAME.VirtualTopic.X} subscribes to the topic {@code VirtualTopic.X}. */
public final class VirtualTopics {
    private static final String PREFIX = "Consumer.";

    private VirtualTopics() {}

    /** Returns the address of the topic, if the given address is that of a consumer queue. */
    public static Optional<String> topicOf(String queue) {
        int end = queue.startsWith(PREFIX) && !queue.endsWith(".dlq")
                ? queue.indexOf(".VirtualTopic.", PREFIX.length())
                : -1;
        return end < 0 ? Optional.empty() : Optional.of(queue.substring(end + 1));
    }
}
