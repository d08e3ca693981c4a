package io.ngrid.management.jmx;

import io.ngrid.management.CauseInfo;
import io.ngrid.management.ConnectionInfo;
import io.ngrid.management.ConsumerInfo;
import io.ngrid.management.ElementInfo;
import io.ngrid.management.ElementPageInfo;
import io.ngrid.management.EntryInfo;
import io.ngrid.management.EventInfo;
import io.ngrid.management.FindingInfo;
import io.ngrid.management.LatencyInfo;
import io.ngrid.management.LinkInfo;
import io.ngrid.management.LockInfo;
import io.ngrid.management.NodeInfo;
import io.ngrid.management.PolicyChangeInfo;
import io.ngrid.management.QueueInfo;
import io.ngrid.management.ScheduleInfo;
import io.ngrid.management.SearchInfo;
import io.ngrid.spi.admin.ConnectionDetail;
import io.ngrid.spi.admin.ConnectionSummary;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.admin.PolicyOperations;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.ScheduleFormat;
import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.ScheduleView;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts the results of the management service to the records that the MXBeans expose as composite data. */
final class OpenData {
    private static final String HTML = "<html>";

    private OpenData() {}

    static LatencyInfo of(Latency latency) {
        return new LatencyInfo(
                latency.samples(), latency.p50Micros(), latency.p90Micros(), latency.p99Micros(), latency.maxMicros());
    }

    static FindingInfo of(Finding finding) {
        return new FindingInfo(
                finding.severity().name(),
                finding.code(),
                finding.subject().name(),
                finding.name(),
                plain(finding.summary()),
                plain(finding.advice()),
                finding.sequence());
    }

    static NodeInfo of(NodeSummary node) {
        return new NodeInfo(
                node.node(),
                node.address(),
                node.state(),
                plain(node.reason()),
                node.leader(),
                node.role().toString(),
                node.version(),
                node.lagEntries(),
                node.disk().toString(),
                node.reportAgeMillis(),
                of(node.writes()),
                of(node.reads()),
                of(node.fsyncs()),
                of(node.acks()),
                node.diskFreeBytes(),
                node.diskTotalBytes(),
                time(node.certificateExpiryMillis()),
                node.consumers(),
                node.unreachableMillis());
    }

    static QueueInfo of(QueueSummary queue) {
        return new QueueInfo(
                queue.name(),
                queue.source(),
                queue.codec(),
                queue.paused(),
                queue.ready(),
                queue.delayed(),
                queue.inFlight(),
                queue.dead(),
                queue.offeredPerSecond(),
                queue.takenPerSecond(),
                queue.oldestMillis(),
                queue.consumers(),
                queue.handlingP99Micros(),
                queue.blocked());
    }

    static ConsumerInfo of(ConsumerReport consumer) {
        return new ConsumerInfo(
                consumer.queue(),
                consumer.node(),
                plain(consumer.bundle()),
                consumer.idleMillis(),
                of(consumer.handling()),
                consumer.remote(),
                consumer.held(),
                consumer.longestSequence(),
                consumer.longestMillis());
    }

    static ConnectionInfo of(ConnectionSummary connection) {
        return new ConnectionInfo(
                connection.id(),
                plain(connection.clientId()),
                plain(connection.user()),
                plain(connection.remoteAddress()),
                plain(connection.product()),
                connection.ageMillis(),
                connection.producers(),
                connection.consumers(),
                connection.browsers(),
                connection.blockedProducers(),
                connection.unsettled(),
                connection.openTransactions());
    }

    static LinkInfo of(ConnectionDetail.Link link) {
        return new LinkInfo(
                link.role().name(),
                plain(link.address()),
                link.queue(),
                link.topic(),
                plain(link.selector()),
                link.credit(),
                link.unsettled(),
                plain(link.blocked()));
    }

    static ScheduleInfo of(ScheduleView schedule) {
        return new ScheduleInfo(
                plain(schedule.name()),
                ScheduleFormat.state(schedule),
                schedule.cron(),
                schedule.zone(),
                plain(schedule.target()),
                schedule.missed(),
                ScheduleFormat.time(schedule, schedule.lastDueMillis()),
                ScheduleFormat.time(schedule, schedule.lastRunMillis()),
                ScheduleFormat.time(schedule, schedule.nextMillis()),
                schedule.nodes());
    }

    static EntryInfo of(MapOperations.Entry entry) {
        return new EntryInfo(
                plain(entry.key()),
                entry.version(),
                plain(entry.value().text()),
                entry.value().truncated(),
                entry.ttlMillis(),
                plain(entry.holder()),
                entry.node());
    }

    static LockInfo of(LockView lock) {
        return new LockInfo(
                lock.name(),
                lock.token(),
                lock.node(),
                plain(lock.owner()),
                lock.leaseMillis(),
                lock.remainingMillis(),
                lock.broken());
    }

    static PolicyChangeInfo of(PolicyOperations.Change change) {
        return new PolicyChangeInfo(
                change.queue(),
                plain(change.policy()),
                change.differences(),
                change.expiring(),
                plain(change.effects()),
                change.skipped());
    }

    static EventInfo of(ClusterEvent event) {
        return new EventInfo(
                Instant.ofEpochMilli(event.timeMillis()).toString(),
                event.node(),
                plain(event.user()),
                event.channel().name(),
                event.action(),
                plain(event.target()),
                event.succeeded(),
                plain(event.result()));
    }

    static ElementInfo of(ElementView element) {
        Content content = plain(element.content());
        return new ElementInfo(
                element.sequence(),
                element.state().name(),
                element.attempts(),
                element.ageMillis(),
                element.remainingMillis(),
                element.node(),
                plain(element.reason()),
                content.format().name(),
                content.text(),
                content.sizeBytes(),
                content.truncated(),
                content.note(),
                plain(element.orderingKey()),
                plain(element.headers()),
                element.priority(),
                element.ttlMillis(),
                element.blockedBy(),
                plain(element.holder()),
                element.heldMillis(),
                plain(element.jobId()));
    }

    static ElementPageInfo of(QueueOperations.Page page) {
        return new ElementPageInfo(page.elements().stream().map(OpenData::of).toList(), page.next());
    }

    static SearchInfo of(SearchOperations.Status status) {
        return new SearchInfo(
                status.id(),
                status.phase().name(),
                status.scanned(),
                status.total(),
                status.matches(),
                status.truncated(),
                status.changed(),
                status.skipped(),
                status.elapsedMillis(),
                plain(status.message()));
    }

    static CauseInfo of(SearchOperations.Cause cause) {
        return new CauseInfo(SearchFormat.id(cause), plain(cause.cause()), cause.count(), cause.example());
    }

    /** An ISO 8601 time to the second; empty for 0. */
    static String time(long epochMillis) {
        return epochMillis == 0 ? "" : Instant.ofEpochSecond(epochMillis / 1000).toString();
    }

    /** The whole days until a time; null for 0, which means none. */
    static @Nullable Long daysLeft(long epochMillis) {
        return epochMillis == 0
                ? null
                : Math.floorDiv(
                        epochMillis - System.currentTimeMillis(),
                        Duration.ofDays(1).toMillis());
    }

    /** JConsole renders an item of composite data that starts like this as HTML, which can load remote images. */
    private static boolean isMarkup(String text) {
        return text.regionMatches(true, 0, HTML, 0, HTML.length());
    }

    /** Markup that already follows a space gets one too, so that different keys and header names stay different. */
    static String plain(String text) {
        return isMarkup(text.stripLeading()) ? " " + text : text;
    }

    private static Map<String, String> plain(Map<String, String> headers) {
        Map<String, String> plain = new TreeMap<>();
        headers.forEach((name, value) -> plain.put(plain(name), plain(value)));
        return plain;
    }

    /** Content must stay exact, so it changes its format instead. */
    private static Content plain(Content content) {
        if (!isMarkup(content.text())) {
            return content;
        }
        String hex = "0x" + HexFormat.of().formatHex(content.text().getBytes(StandardCharsets.UTF_8));
        return new Content(
                Content.Format.HEX,
                hex,
                content.sizeBytes(),
                content.truncated(),
                "JConsole would render this text as HTML; showElement shows it as text");
    }
}
