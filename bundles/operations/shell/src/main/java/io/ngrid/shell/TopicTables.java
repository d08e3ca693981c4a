package io.ngrid.shell;

import static io.ngrid.shell.Column.name;
import static io.ngrid.shell.Column.number;
import static io.ngrid.shell.Column.text;
import static io.ngrid.shell.Formats.duration;
import static io.ngrid.shell.Formats.join;
import static io.ngrid.shell.Formats.orDash;
import static io.ngrid.shell.Formats.rate;

import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicSummary;
import java.util.List;
import java.util.Map;

/** The tables of topics, their subscriptions and temporary queues. */
final class TopicTables {
    private TopicTables() {}

    static Table list(List<TopicSummary> topics) {
        Table table = new Table(
                name("Topic", 0),
                name("Codec", 2),
                number("Published", 0),
                number("In/s", 1),
                number("Durable", 0),
                number("Temporary", 0),
                text("Full", 0),
                number("Unrouted", 0).notScripted());
        for (TopicSummary topic : topics) {
            table.row(
                    new Cell(topic.name(), topic.getDisplayName()),
                    topic.codec(),
                    topic.published(),
                    rate(topic.publishedPerSecond()),
                    topic.durableSubscriptions().size(),
                    topic.temporaryCount(),
                    orDash(join(topic.fullSubscriptions())),
                    topic.unrouted());
        }
        return table.whenEmpty("no topics");
    }

    static Table details(TopicSummary topic, Map<String, String> settings) {
        Table table = Table.properties();
        settings.forEach((key, value) -> table.row(key, orDash(value)));
        return table.row("Published", topic.published())
                .row("In", rate(topic.publishedPerSecond()) + " elements/s")
                .row("Full", orDash(join(topic.fullSubscriptions())))
                .row("Unrouted", topic.unrouted());
    }

    static Table subscriptions(TopicSummary topic) {
        Table table = new Table(
                name("Subscription", 0),
                text("Filter", 0),
                number("Elements", 0),
                number("Dead", 2),
                number("Dropped", 0),
                number("Oldest", 3),
                number("Consumers", 1));
        for (QueueSummary queue : topic.subscriptions()) {
            table.row(
                    new Cell(queue.name(), queue.displayName()),
                    orDash(queue.filter()),
                    queue.size(),
                    queue.dead(),
                    queue.dropped(),
                    duration(queue.oldestMillis()),
                    queue.consumers());
        }
        return table.whenEmpty("no subscriptions");
    }

    static Table temporaryQueues(List<QueueSummary> queues) {
        Table table = new Table(
                name("Queue", 0),
                name("Topic", 0),
                number("Elements", 0),
                number("Dropped", 1),
                number("Lease ends in", 0));
        for (QueueSummary queue : queues) {
            table.row(
                    queue.name(),
                    orDash(queue.topic()),
                    queue.size(),
                    queue.dropped(),
                    duration(queue.remainingMillis()));
        }
        return table.whenEmpty("no temporary queues");
    }
}
