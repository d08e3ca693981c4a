package io.ngrid.spi.gateway;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** ActiveMQ's convention by which the queue {@code Consumer.NAME.VirtualTopic.X} subscribes to the topic {@code VirtualTopic.X}. */
public final class VirtualTopics {
    private static final Pattern CONSUMER_QUEUE =
            Pattern.compile("(?s)Consumer\\.[^.]++\\.(VirtualTopic\\..+)(?<!\\.dlq)");

    private VirtualTopics() {}

    /** Returns the address of the topic, if the given address is that of a consumer queue. */
    public static Optional<String> topicOf(String queue) {
        Matcher matcher = CONSUMER_QUEUE.matcher(queue);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
