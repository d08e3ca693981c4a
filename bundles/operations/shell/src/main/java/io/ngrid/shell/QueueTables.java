package io.ngrid.shell;

import static io.ngrid.shell.Column.WIDE_ONLY;
import static io.ngrid.shell.Column.name;
import static io.ngrid.shell.Column.number;
import static io.ngrid.shell.Column.text;
import static io.ngrid.shell.Formats.DASH;
import static io.ngrid.shell.Formats.duration;
import static io.ngrid.shell.Formats.join;
import static io.ngrid.shell.Formats.latency;
import static io.ngrid.shell.Formats.orDash;
import static io.ngrid.shell.Formats.rate;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The tables of queues and their consumers. */
final class QueueTables {
    private QueueTables() {}

    /** Scripts depend on the positions of the columns. */
    static Table list(NodeStatus status, List<QueueSummary> summaries) {
        Map<String, Integer> consumers =
                summaries.stream().collect(Collectors.toMap(QueueSummary::name, QueueSummary::consumers));
        Set<String> limited = summaries.stream()
                .filter(queue -> !queue.limitedBy().isEmpty())
                .map(QueueSummary::name)
                .collect(Collectors.toSet());
        boolean anyBlocked =
                status.queues().stream().anyMatch(queue -> queue.deliveries().blocked() > 0);
        boolean anyRenamed =
                status.queues().stream().anyMatch(queue -> !queue.displayName().equals(queue.name()));
        List<Column> columns = new ArrayList<>(List.of(
                name("Queue", 0),
                name("Codec", 5),
                number("Size", 0),
                number("Capacity", 6),
                name("Full", 13),
                number("Offered", 7),
                number("Polled", 12),
                number("Waiters", 14),
                number("In flight", 0),
                number("Delayed", anyBlocked ? 0 : 2),
                number("Dead", 0),
                number("Acked", 8),
                number("Redelivered", 9),
                number("Expired", 10),
                number("Oldest", 0),
                name("Oldest at", 11),
                number("In/s", 3),
                number("Out/s", 4),
                number("Consumers", 1).notScripted(),
                name("Paused", WIDE_ONLY).notScripted(),
                number("Blocked", WIDE_ONLY).notScripted(),
                number("Scheduled", WIDE_ONLY).notScripted()));
        if (anyRenamed) {
            columns.add(name("Also known as", 15).notScripted());
        }
        Table table = new Table(columns.toArray(Column[]::new));
        for (NodeStatus.QueueView queue : status.queues()) {
            NodeStatus.DeliveryView deliveries = queue.deliveries();
            List<Object> row = new ArrayList<>(List.of(
                    new Cell(
                            queue.name(),
                            queue.displayName()
                                    + (queue.paused()
                                            ? " (paused)"
                                            : limited.contains(queue.name()) ? " (limited)" : "")),
                    queue.codec(),
                    queue.size(),
                    queue.capacity() == Long.MAX_VALUE ? "-" : queue.capacity(),
                    queue.fullPolicy(),
                    queue.offered(),
                    queue.polled(),
                    queue.waiters(),
                    deliveries.inFlight(),
                    delayed(deliveries),
                    deliveries.dead(),
                    deliveries.acked(),
                    deliveries.redelivered(),
                    deliveries.expired(),
                    duration(deliveries.oldestMillis()),
                    orDash(deliveries.oldestHolder()),
                    rate(queue.offeredPerSecond()),
                    rate(queue.takenPerSecond()),
                    consumers.getOrDefault(queue.name(), 0),
                    queue.paused(),
                    deliveries.blocked(),
                    deliveries.delayed() - deliveries.blocked()));
            if (anyRenamed) { // each reader gets the name that the first column lacks
                row.add(queue.displayName().equals(queue.name()) ? DASH : new Cell(queue.displayName(), queue.name()));
            }
            table.row(row.toArray());
        }
        return table.whenEmpty("no queues");
    }

    private static Cell delayed(NodeStatus.DeliveryView deliveries) {
        String all = String.valueOf(deliveries.delayed());
        return new Cell(all, deliveries.blocked() == 0 ? all : all + " (" + deliveries.blocked() + " blocked)");
    }

    /** The settings and statistics of one queue. */
    static Table details(NodeStatus.QueueView queue) {
        Table table = Table.properties();
        DeliverySettings settings = queue.settings();
        NodeStatus.DeliveryView deliveries = queue.deliveries();
        table.row("Codec", queue.codec());
        table.row("Classes", queue.classes().isEmpty() ? "-" : join(queue.classes()));
        table.row("Capacity", queue.capacity() == Long.MAX_VALUE ? "-" : queue.capacity());
        table.row("Capacity in bytes", Objects.toString(settings.capacityBytes(), DASH));
        table.row("When full", queue.fullPolicy());
        table.row("Time to live", Formats.ttl(settings.elementTtl()));
        table.row("Most deliveries", maxDeliveries(settings));
        table.row("Order", Settings.orderText(settings));
        table.row("Dead letters in", orDash(deliveries.deadLetters()));
        table.row("Ready", queue.size());
        table.row("In flight", deliveries.inFlight());
        table.row("Delayed", delayed(deliveries));
        table.row("Dead", deliveries.dead());
        table.row("Offered", queue.offered());
        table.row("Polled", queue.polled());
        table.row("Acknowledged", deliveries.acked());
        table.row("Expired", deliveries.expired());
        table.row("Dropped", deliveries.dropped());
        table.row("Redelivered", deliveries.redelivered());
        table.row("Oldest", duration(deliveries.oldestMillis()));
        table.row("Oldest at", orDash(deliveries.oldestHolder()));
        table.row("In", rate(queue.offeredPerSecond()) + " elements/s");
        table.row("Out", rate(queue.takenPerSecond()) + " elements/s");
        table.row("Waiters here", queue.waiters());
        if (settings.dedupWindow() != null) {
            table.row("Deduplication window", Formats.ttl(settings.dedupWindow()));
        }
        if (settings.topic() != null) {
            table.row("Topic", settings.topic());
            table.row("Filter", Objects.requireNonNullElse(settings.filter(), HeaderFilter.ALL));
        }
        // The rows above cover the settings that have an option.
        QueueSettings optional = Settings.QUEUE.defaults(queue.name()).with(settings);
        for (Setting<QueueSettings, ?> setting : Settings.QUEUE.optional()) {
            if (setting.option() == null && setting.get(optional) != null) {
                table.row(setting.key(), setting.text(optional));
            }
        }
        if (deliveries.deadDropped() > 0) {
            table.row("Dead dropped", deliveries.deadDropped());
        }
        if (deliveries.blocked() > 0) {
            table.row("Scheduled", deliveries.delayed() - deliveries.blocked());
            table.row("Blocked", deliveries.blocked());
        }
        NodeStatus.Blocker blocker = deliveries.blocker();
        if (blocker != null) {
            table.row(
                    "Blocker",
                    new Cell(
                            String.valueOf(blocker.sequence()),
                            "element " + blocker.sequence() + ", " + Units.count(blocker.attempts(), "attempt")
                                    + (blocker.inFlight() ? ", in flight" : "")));
        }
        if (!queue.displayName().equals(queue.name())) {
            table.row("Also known as", queue.displayName());
        }
        if (queue.paused()) {
            table.row("Paused", new Cell("true", "yes: nothing is delivered until ngrid:queue-resume " + queue.name()));
        }
        return table;
    }

    private static Object maxDeliveries(DeliverySettings settings) {
        Integer maxDeliveries = settings.maxDeliveries();
        return maxDeliveries == null
                ? DeliverySettings.DEFAULT_MAX_DELIVERIES
                : maxDeliveries == 0 ? "-" : maxDeliveries;
    }

    static Table consumers(List<ConsumerReport> consumers, List<QueueSummary> queues) {
        Map<String, String> names =
                queues.stream().collect(Collectors.toMap(QueueSummary::name, QueueSummary::displayName));
        boolean anyHeld = consumers.stream().anyMatch(consumer -> consumer.held() > 0);
        Table table = new Table(
                name("Queue", 0),
                name("Node", 0),
                text("Bundle", 0),
                number("Idle", 0),
                number("Handled/min", 2),
                number("p50", 4),
                number("p99", 0),
                number("Max", 5),
                number("Held", anyHeld ? 0 : 3).notScripted(),
                number("Longest", anyHeld ? 0 : 6).notScripted(),
                number("Element", anyHeld ? 1 : 6).notScripted());
        for (ConsumerReport consumer : consumers) {
            Latency handling = consumer.handling();
            table.row(
                    new Cell(consumer.queue(), names.getOrDefault(consumer.queue(), consumer.queue())),
                    consumer.node(),
                    orDash(consumer.bundle()),
                    duration(consumer.idleMillis()),
                    handling.samples(),
                    latency(handling, handling.p50Micros()),
                    latency(handling, handling.p99Micros()),
                    latency(handling, handling.maxMicros()),
                    consumer.held(),
                    duration(consumer.longestMillis()),
                    orDash(consumer.longestSequence()));
        }
        return table.whenEmpty("no consumers");
    }
}
