package io.ngrid.spi.admin;

import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds what applications call the queues and topics in events, which have only the stored names.
 *
 * @since 1.10
 */
public final class DisplayNames {
    private static final Pattern NAME = Pattern.compile("[\\w.-]*[\\w-]");

    private DisplayNames() {}

    /** Returns the names that differ, by stored name. That of a deleted queue is derived from its stored name, like a topic's. */
    public static Map<String, String> in(List<ClusterEvent> events, NodeStatus status) {
        Map<String, String> names = new TreeMap<>();
        events.stream()
                .flatMap(event ->
                        NAME.matcher(event.target() + " " + event.result()).results())
                .forEach(word -> names.computeIfAbsent(word.group(), TopicSummary::displayName));
        status.queues().forEach(queue -> names.computeIfPresent(queue.name(), (name, derived) -> queue.displayName()));
        names.entrySet().removeIf(name -> name.getKey().equals(name.getValue()));
        return names;
    }

    /** Replaces the stored names in the target or result of an event, with those that {@link #in} has returned. */
    public static String translate(ClusterEvent event, String text, Map<String, String> names) {
        return event.action().matches("(map|lock)-.*")
                ? text
                : NAME.matcher(text)
                        .replaceAll(word -> Matcher.quoteReplacement(names.getOrDefault(word.group(), word.group())));
    }
}
