package io.ngrid.metrics;

import io.ngrid.api.Names;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeStatus.MapView;
import io.ngrid.spi.view.NodeStatus.QueueView;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.QueueResources.Usage;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metrics of queues, topics, maps and schedules. Dead-letter queues appear only as the state {@code dead} of their source, and temporary queues only in counts. */
final class DataMetrics {
    private record Elements(String queue, String state, long count) {}

    private record Subscription(TopicSummary topic, String queue) {}

    private DataMetrics() {}

    static void collect(Monitoring monitoring, NodeStatus status, Families out) {
        List<QueueSummary> queues = monitoring.queues().stream()
                .filter(queue -> queue.source().isEmpty())
                .toList();
        queueGauges(queues, out);
        // Prometheus takes a lower value for a reset, and would count the whole value again when the replay has ended.
        boolean counts = !status.activity().stability().replaying();
        Set<String> names = queues.stream().map(QueueSummary::name).collect(Collectors.toSet());
        queueCounters(
                status.queues().stream()
                        .filter(queue -> counts && names.contains(queue.name()))
                        .toList(),
                out);
        resources(status.applied().queueResources(), out);
        out.gauge(
                "temporary_queues",
                "Temporary queues, including temporary subscriptions.",
                status.temporaryQueues().size());
        topics(monitoring.topics(), counts, out);
        maps(status, counts, out);
        out.each(monitoring.schedules(), schedule -> Labels.of("schedule", schedule.name()))
                .gauge(
                        "schedule_last_run_timestamp_seconds",
                        "When the schedule last offered an element; 0 if it never has.",
                        schedule -> schedule.lastRunMillis() / 1e3);
    }

    private static void resources(QueueResources resources, Families out) {
        out.gauge("queues_memory_bytes", "Memory used by all queues.", resources.memoryBytes());
        out.gauge("queues_memory_limit_bytes", "The memory budget of all queues.", resources.budgetBytes());
        out.flag(
                "node_memory_too_small",
                "Whether this node's heap or memory limit is too small.",
                !resources.problem().isEmpty());
        Families.Series<Usage> largest = out.each(
                resources.largest().stream()
                        .filter(usage -> !usage.topic() && !Names.isTemporary(usage.queue()))
                        .toList(),
                usage -> Labels.of(
                        "queue",
                        usage.queue(),
                        "resource",
                        usage.resource().name().toLowerCase(Locale.ROOT)));
        largest.gauge("queue_usage_bytes", "Memory or disk space of a queue that is among the largest.", Usage::bytes);
        largest.gauge(
                "queue_pressure",
                "The used fraction of the memory or disk space of all queues, for a queue that is among the largest.",
                Usage::ratio);
    }

    private static void queueGauges(List<QueueSummary> all, Families out) {
        List<Elements> elements = all.stream()
                .flatMap(queue -> Stream.of(
                        new Elements(queue.name(), "ready", queue.ready()),
                        new Elements(queue.name(), "delayed", queue.delayed()),
                        new Elements(queue.name(), "in_flight", queue.inFlight()),
                        new Elements(queue.name(), "dead", queue.dead())))
                .toList();
        out.each(elements, each -> Labels.of("queue", each.queue(), "state", each.state()))
                .gauge("queue_elements", "Elements in the queue, by state.", Elements::count);
        Function<QueueSummary, Labels> name = queue -> Labels.of("queue", queue.name());
        Families.Series<QueueSummary> queues = out.each(all, name);
        queues.gauge(
                "queue_blocked_elements",
                "The delayed elements that wait only for an earlier one with their ordering key.",
                QueueSummary::blocked);
        queues.gauge(
                "queue_oldest_age_seconds",
                "Age of the oldest element that is not scheduled for the future.",
                queue -> queue.oldestMillis() / 1e3);
        queues.gauge(
                "queue_consumers",
                "Bundles and remote consumers on all connected nodes that consume the queue.",
                QueueSummary::consumers);
        queues.gauge("queue_paused", "Whether consumption is paused.", queue -> queue.paused() ? 1 : 0);
        out.each(
                        all.stream()
                                .filter(queue -> !queue.limitedBy().isEmpty())
                                .toList(),
                        queue -> Labels.of("queue", queue.name(), "limit", queue.limitedBy()))
                .gauge(
                        "queue_limited",
                        "Is 1 while the setting or the release in the label limit holds all ready elements back.",
                        queue -> 1);
        out.each(all.stream().filter(queue -> queue.capacity() >= 0).toList(), name)
                .gauge("queue_capacity_elements", "The capacity of a bounded queue.", QueueSummary::capacity);
    }

    private static void queueCounters(List<QueueView> all, Families out) {
        Families.Series<QueueView> queues = out.each(all, queue -> Labels.of("queue", queue.name()));
        queues.counter("queue_offered", "Elements offered.", QueueView::offered);
        queues.counter("queue_polled", "Elements removed by a poll.", QueueView::polled);
        queues.counter(
                "queue_acknowledged",
                "Deliveries acknowledged.",
                queue -> queue.deliveries().acked());
        queues.counter(
                "queue_redelivered",
                "Repeated deliveries.",
                queue -> queue.deliveries().redelivered());
        queues.counter(
                "queue_expired",
                "Elements whose time to live ended.",
                queue -> queue.deliveries().expired());
        queues.counter(
                "queue_dropped",
                "Elements purged, or dropped for newer ones.",
                queue -> queue.deliveries().dropped());
        List<QueueView> limited = all.stream()
                .filter(queue -> Settings.DEAD_LETTERS_MAX.get(queue.settings()) != null)
                .toList();
        out.each(limited, queue -> Labels.of("queue", queue.name()))
                .counter(
                        "queue_dead_letters_dropped",
                        "Dead letters dropped at dead.letters.max.",
                        queue -> queue.deliveries().deadDropped());
    }

    private static void topics(List<TopicSummary> all, boolean counts, Families out) {
        Families.Series<TopicSummary> topics = out.each(all, topic -> Labels.of("topic", topic.name()));
        if (counts) {
            topics.counter(
                    "topic_published", "Publications, without duplicates and refused ones.", TopicSummary::published);
            topics.counter("topic_unrouted", "Publications that have reached no subscription.", TopicSummary::unrouted);
        }
        topics.gauge(
                "topic_temporary_subscriptions", "Temporary subscriptions of the topic.", TopicSummary::temporaryCount);
        List<Subscription> durable = all.stream()
                .flatMap(topic ->
                        topic.durableSubscriptions().stream().map(queue -> new Subscription(topic, queue.name())))
                .toList();
        out.each(durable, each -> Labels.of("topic", each.topic().name(), "queue", each.queue()))
                .gauge(
                        "subscription_full",
                        "Whether the capacity of a durable subscription refuses publications.",
                        each -> each.topic().fullSubscriptions().contains(each.queue()) ? 1 : 0);
    }

    private static void maps(NodeStatus status, boolean counts, Families out) {
        Families.Series<MapView> maps = out.each(status.maps(), map -> Labels.of("map", map.name()));
        maps.gauge("map_entries", "Entries in the map.", MapView::size);
        maps.gauge("map_size_bytes", "Size of the map's keys and values.", MapView::bytes);
        maps.gauge("map_memory_bytes", "Memory of the map that counts against the limit.", MapView::memoryBytes);
        if (counts) {
            maps.counter("map_puts", "Entries written.", MapView::puts);
            maps.counter("map_removes", "Entries removed.", MapView::removes);
        }
        out.gauge(
                "maps_memory_bytes",
                "Memory used by all maps.",
                status.applied().mapsBytes());
        out.gauge(
                "maps_memory_limit_bytes",
                "The limit on the memory of all maps.",
                status.applied().mapsMaxBytes());
    }
}
