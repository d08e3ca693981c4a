package io.ngrid.spi.admin;

import io.ngrid.api.Printable;
import io.ngrid.spi.settings.Escapes;
import java.util.List;

/**
 * The current figures of a topic.
 *
 * @param published the publications since it was created
 * @param subscriptions the durable ones by name, followed by the temporary ones
 * @param fullSubscriptions the names of those whose capacity refuses publications
 * @param unrouted the publications that have reached no subscription; counted from feature level 11
 * @since 1.5
 */
public record TopicSummary(
        String name,
        String codec,
        long published,
        double publishedPerSecond,
        List<QueueSummary> subscriptions,
        List<String> fullSubscriptions,
        long unrouted) {
    /** The subscriptions that are not temporary. */
    public List<QueueSummary> durableSubscriptions() {
        return subscriptions.stream().filter(queue -> !queue.temporary()).toList();
    }

    /** What applications call it, as printable text. As a getter, it is also a member of the JSON form. */
    public String getDisplayName() {
        return displayName(name);
    }

    /** Returns what applications call a topic. Commands and programs need the stored name. */
    public static String displayName(String topic) {
        return Printable.of(Escapes.toAddress(topic));
    }

    /** The number of temporary subscriptions. */
    public long temporaryCount() {
        return subscriptions.stream().filter(QueueSummary::temporary).count();
    }
}
