package io.ngrid.management.jmx;

import static io.ngrid.spi.Units.bytes;
import static io.ngrid.spi.Units.count;
import static io.ngrid.spi.Units.duration;

import io.ngrid.api.Printable;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.ConnectionDetail;
import io.ngrid.spi.admin.ConnectionSummary;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.KeyBacklogs;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.ScheduleFormat;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.ScheduleView;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats results for people. JConsole shows composite data one row at a time, but an array of strings at once. It
 * cuts off long lines, so the most important figures come first.
 */
final class Lines {
    private Lines() {}

    static String of(Finding finding) {
        return Printable.of(finding.severity() + ": " + finding.summary()
                + (finding.summary().endsWith(".") ? " " : ". ") + finding.advice());
    }

    static String of(NodeSummary node) {
        StringJoiner line = new StringJoiner("; ", node.node() + ": ", "");
        line.add(node.state()
                + (node.unreachableMillis() < 0 ? "" : " for " + duration(node.unreachableMillis()))
                + (node.reason().isEmpty() ? "" : " (" + node.reason() + ")"));
        addP99(line, "fsync", node.fsyncs());
        addP99(line, "ack", node.acks());
        addP99(line, "write", node.writes());
        addP99(line, "read", node.reads());
        if (node.lagEntries() > 0) {
            line.add("lag " + count(node.lagEntries()));
        }
        if (!node.disk().toString().isEmpty()) {
            line.add("disk " + node.disk()
                    + (node.diskFreeBytes() < 0 ? "" : ", " + bytes(node.diskFreeBytes()) + " free"));
        }
        if (node.certificateExpiryMillis() != 0) {
            line.add("certificate expires " + OpenData.time(node.certificateExpiryMillis()));
        }
        return Printable.of(line);
    }

    static String of(QueueSummary queue) {
        StringJoiner line = new StringJoiner(
                "; ",
                OpenData.plain(queue.displayName()) + ": ",
                queue.displayName().equals(queue.name()) ? "" : "; name " + queue.name());
        if (queue.paused()) {
            line.add("PAUSED");
        }
        line.add(count(queue.ready()) + " ready");
        addCount(line, queue.blocked(), "blocked");
        addCount(line, queue.delayed() - queue.blocked(), "scheduled");
        addCount(line, queue.inFlight(), "in flight");
        addCount(line, queue.dead(), "dead");
        line.add(
                queue.temporary()
                        ? "lease ends in " + duration(queue.remainingMillis())
                        : queue.consumers() == 0 ? "no consumer" : count(queue.consumers(), "consumer"));
        line.add(String.format(
                Locale.ROOT, "in %,.1f/s, out %,.1f/s", queue.offeredPerSecond(), queue.takenPerSecond()));
        if (queue.oldestMillis() > 0) {
            line.add("oldest " + duration(queue.oldestMillis()));
        }
        if (!queue.topic().isEmpty()) {
            addCount(line, queue.dropped(), "dropped");
            line.add("topic " + queue.topic() + (queue.filter().isEmpty() ? "" : " with " + queue.filter()));
        }
        return Printable.of(line);
    }

    /** The totals come first, because Swing would render a text that begins with a key as HTML. */
    static List<String> of(KeyBacklogs keys) {
        return Stream.concat(Stream.of(keys.summary()), keys.largest().stream().map(Lines::of))
                .toList();
    }

    private static String of(KeyBacklogs.Backlog key) {
        StringJoiner line = new StringJoiner("; ", key.keyText() + ": ", "");
        line.add(count(key.elements(), "element"));
        addCount(line, key.inFlight(), "in flight");
        line.add("sequence " + key.sequence());
        line.add("held back by " + key.causeText()
                + (key.remainingMillis() < 0 ? "" : " for " + Units.rounded(key.remainingMillis())));
        return Printable.of(line);
    }

    static String of(TopicSummary topic) {
        StringJoiner line = new StringJoiner("; ", OpenData.plain(topic.getDisplayName()) + ": ", "");
        if (!topic.fullSubscriptions().isEmpty()) {
            line.add("FULL: " + String.join(", ", topic.fullSubscriptions()));
        }
        line.add(String.format(Locale.ROOT, "%,d published, %,.1f/s", topic.published(), topic.publishedPerSecond()));
        line.add(count(topic.durableSubscriptions().size(), "durable subscription"));
        addCount(line, topic.temporaryCount(), "temporary");
        addCount(line, topic.unrouted(), "unrouted");
        return line.toString();
    }

    static String of(ConsumerReport consumer) {
        StringJoiner line = new StringJoiner("; ", consumer.queue() + ": ", "");
        line.add((consumer.bundle().isEmpty() ? "plain Java" : consumer.bundle()) + " on " + consumer.node());
        addCount(line, consumer.held(), "held");
        if (consumer.longestSequence() >= 0) {
            line.add("handling " + consumer.longestSequence() + " for " + duration(consumer.longestMillis()));
        }
        addP99(line, "handling", consumer.handling());
        if (consumer.idleMillis() >= 0) {
            line.add("idle " + duration(consumer.idleMillis()));
        }
        return Printable.of(line);
    }

    static String of(ConnectionSummary connection) {
        StringJoiner line = new StringJoiner("; ", connection.id() + ": ", "");
        line.add("user " + connection.user() + " from " + connection.remoteAddress());
        addText(line, "client ID ", connection.clientId());
        addText(line, "", connection.product());
        line.add("open for " + duration(connection.ageMillis()));
        line.add(count(connection.producers(), "producer"));
        addCount(line, connection.blockedProducers(), "BLOCKED");
        line.add(count(connection.consumers(), "consumer"));
        addCount(line, connection.unsettled(), "unsettled");
        if (connection.openTransactions() > 0) {
            line.add(count(connection.openTransactions(), "open transaction"));
        }
        return Printable.of(line);
    }

    static String of(ConnectionDetail.Link link) {
        StringJoiner line = new StringJoiner("; ", link.role().name().toLowerCase(Locale.ROOT) + ": ", "");
        line.add(link.address().isEmpty() ? "any address" : link.address());
        addText(line, "topic ", link.topic());
        addText(line, "queue ", link.queue());
        addText(line, "selector ", link.selector());
        line.add("credit " + count(link.credit()));
        addCount(line, link.unsettled(), "unsettled");
        addText(line, "BLOCKED: ", link.blocked());
        return Printable.of(line);
    }

    static String of(LockView lock) {
        return Printable.of(lock.name() + ": held on " + lock.node() + "; token " + lock.token() + "; "
                + duration(lock.remainingMillis()) + " of " + duration(lock.leaseMillis()) + " left"
                + (lock.broken() ? "; broken" : "")
                + (lock.owner().isEmpty() ? "" : "; " + lock.owner()));
    }

    static String of(ScheduleView schedule) {
        StringJoiner line = new StringJoiner("; ", OpenData.plain(schedule.name()) + ": ", "");
        line.add(ScheduleFormat.state(schedule));
        addText(line, "next ", ScheduleFormat.time(schedule, schedule.nextMillis()));
        addText(line, "last ", ScheduleFormat.time(schedule, schedule.lastRunMillis()));
        line.add(ScheduleFormat.cron(schedule) + " in " + schedule.zone());
        line.add("to " + schedule.target());
        return Printable.of(line);
    }

    static String of(ClusterEvent event) {
        String actor =
                event.channel() == Actor.Channel.CLUSTER ? "" : " by " + event.user() + " via " + event.channel();
        return Printable.of(OpenData.time(event.timeMillis()) + " " + event.action() + " " + event.target() + actor
                + " on " + event.node() + (event.succeeded() ? "" : " FAILED")
                + (event.result().isEmpty() ? "" : ": " + event.result()));
    }

    static String of(ElementView element) {
        Content content = element.content();
        return "sequence " + element.sequence() + ": " + facts(element) + "\ncontent: " + Printable.of(content.text())
                + (content.truncated() ? "..." : "");
    }

    static List<String> settings(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> Printable.of(setting.getKey() + " = " + setting.getValue()))
                .toList();
    }

    /** An element with all of its content, on several lines. */
    static String text(ElementView element) {
        return text(
                "sequence " + element.sequence() + ", " + element.state() + "\n" + facts(element), element.content());
    }

    /** The paragraph that follows the content of a dead letter; empty if it has no stack trace. */
    static String stackTrace(String trace) {
        return trace.isEmpty()
                ? ""
                : trace.lines().map(Printable::of).collect(Collectors.joining("\n", "\n\nstack trace:\n", ""));
    }

    static String text(MapOperations.Entry entry) {
        return text("key " + Printable.value(entry.key()) + facts(entry), entry.value());
    }

    static String of(MapOperations.Entry entry) {
        return Printable.of('"' + entry.key() + '"' + facts(entry) + ": "
                + entry.value().text() + (entry.value().truncated() ? "..." : ""));
    }

    private static String facts(MapOperations.Entry entry) {
        return ", version " + entry.version()
                + (entry.ttlMillis() < 0 ? "" : ", expires in " + Units.duration(entry.ttlMillis()))
                + (entry.node().isEmpty() ? "" : ", held by " + Printable.of(entry.heldBy()));
    }

    private static String text(String heading, Content content) {
        String form = bytes(content.sizeBytes()) + ", shown as " + content.format()
                + (content.truncated() ? ", truncated" : "")
                + (content.note().isEmpty() ? "" : "\n" + Printable.of(content.note()));
        // The content is not wrapped, so that it can be copied.
        return Dialog.of(List.of(heading, form)) + "\n\n"
                + content.text().lines().map(Printable::of).collect(Collectors.joining("\n"));
    }

    private static String facts(ElementView element) {
        StringJoiner lines = new StringJoiner("\n");
        lines.add(facts(
                element.attempts(), element.ageMillis(), element.remainingMillis(), element.node(), element.reason()));
        if (element.blockedBy() >= 0) {
            lines.add("blocked by sequence " + element.blockedBy());
        }
        if (element.heldMillis() >= 0) {
            lines.add("held for " + duration(element.heldMillis())
                    + (element.holder().isEmpty() ? "" : " by " + Printable.of(element.holder())));
        }
        if (element.hasPriority()) {
            lines.add("priority: " + element.priority());
        }
        if (element.ttlMillis() >= 0) {
            lines.add("time to live: "
                    + (element.ttlMillis() < 1_000 ? element.ttlMillis() + " ms" : duration(element.ttlMillis())));
        }
        if (!element.orderingKey().isEmpty()) {
            lines.add((element.waitsForKey() ? "waits for its key: " : "ordering key: ")
                    + Printable.of(element.orderingKey()));
        }
        addText(lines, "job ID: ", Printable.of(element.jobId()));
        addText(lines, "message type: ", element.messageType());
        new TreeMap<>(element.headers())
                .forEach((name, value) -> lines.add(Printable.of("header " + element.typed(name) + ": " + value)));
        return lines.toString();
    }

    private static String facts(int attempts, long ageMillis, long remainingMillis, String node, String reason) {
        StringJoiner facts = new StringJoiner("; ");
        facts.add(count(attempts, "attempt") + (node.isEmpty() ? "" : (attempts > 1 ? ", last on " : " on ") + node));
        if (ageMillis >= 0) {
            facts.add("age " + duration(ageMillis));
        }
        if (remainingMillis >= 0) {
            facts.add(duration(remainingMillis) + " left");
        }
        return Printable.of(facts) + (reason.isEmpty() ? "" : "\nreason: " + Printable.of(reason));
    }

    private static void addP99(StringJoiner line, String label, Latency latency) {
        if (latency.samples() > 0) {
            line.add(String.format(Locale.ROOT, "%s p99 %,.1f ms", label, latency.p99Micros() / 1000.0));
        }
    }

    private static void addText(StringJoiner line, String label, String text) {
        if (!text.isEmpty()) {
            line.add(label + text);
        }
    }

    private static void addCount(StringJoiner line, long count, String label) {
        if (count > 0) {
            line.add(count(count) + " " + label);
        }
    }
}
