package io.ngrid.management.status;

import io.ngrid.api.HeaderFilter;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Joins this node's status with the reports of all nodes. */
public final class Summaries {
    public static final String UNREACHABLE = "UNREACHABLE";

    private Summaries() {}

    public static List<NodeSummary> nodes(NodeStatus status, List<NodeReport> reports) {
        Map<String, NodeReport> current = currentReports(status, reports);
        NodeReport leader =
                status.leader() == null ? null : current.get(status.leader().value());
        Map<String, Latency> acks = leader == null ? Map.of() : leader.acks();
        Map<NodeId, NodeSummary> nodes = new TreeMap<>();
        // A voter that has never connected has no entry among the peers.
        for (NodeId voter : status.voters()) {
            nodes.put(
                    voter,
                    node(
                            status,
                            new Known(voter, "", UNREACHABLE, "", MemberRole.VOTER, "", DiskHealth.UNKNOWN, -1, -1),
                            null,
                            acks));
        }
        for (NodeStatus.PeerView peer : status.peers()) {
            NodeReport report = current.get(peer.node().value());
            String state = !peer.connected() ? UNREACHABLE : report == null ? "CONNECTED" : state(report, status);
            long lag = Math.max(peer.lagEntries(), report == null ? -1 : report.lagEntries());
            nodes.put(
                    peer.node(),
                    node(
                            status,
                            new Known(
                                    peer.node(),
                                    peer.address(),
                                    state,
                                    report == null ? "" : report.reason(),
                                    peer.role(),
                                    peer.version(),
                                    peer.disk(),
                                    lag,
                                    peer.connected() ? -1 : peer.silentMillis()),
                            report,
                            acks));
        }
        NodeReport own = current.get(status.node().value());
        long lag = Math.max(status.log().lagEntries(), own == null ? 0 : own.lagEntries());
        nodes.put(
                status.node(),
                node(
                        status,
                        new Known(
                                status.node(),
                                status.address(),
                                status.state().name(),
                                status.reason(),
                                status.role(),
                                status.version(),
                                status.disk().health(),
                                lag,
                                -1),
                        own,
                        acks));
        List<NodeSummary> all = List.copyOf(nodes.values());
        return all.stream()
                .map(node -> (node.disk() == DiskHealth.FINE || node.disk() == DiskHealth.UNKNOWN)
                                && SlowNodes.hasSlowDisk(node, all)
                        ? withSlowDisk(node)
                        : node)
                .toList();
    }

    /** A node reports its disk as slow only when that endangers its leadership, which is much later than an operator needs to know. */
    private static NodeSummary withSlowDisk(NodeSummary node) {
        return new NodeSummary(
                node.node(),
                node.local(),
                node.address(),
                node.state(),
                node.reason(),
                node.leader(),
                node.role(),
                node.version(),
                node.lagEntries(),
                DiskHealth.SLOW,
                node.reportAgeMillis(),
                node.writes(),
                node.reads(),
                node.fsyncs(),
                node.acks(),
                node.diskFreeBytes(),
                node.diskTotalBytes(),
                node.certificateExpiryMillis(),
                node.consumers(),
                node.unreachableMillis(),
                node.integrity(),
                node.backups());
    }

    /** A report can be a second old, which would show two leaders after a transfer. */
    private static String state(NodeReport report, NodeStatus status) {
        NodeId leader = status.leader();
        if (leader == null || (report.state() != NodeState.LEADER && report.state() != NodeState.FOLLOWER)) {
            return report.state().name();
        }
        return (leader.value().equals(report.node()) ? NodeState.LEADER : NodeState.FOLLOWER).name();
    }

    /** The part of a summary that is known without a report. */
    private record Known(
            NodeId id,
            String address,
            String state,
            String reason,
            MemberRole role,
            String version,
            DiskHealth disk,
            long lagEntries,
            long unreachableMillis) {}

    private static NodeSummary node(
            NodeStatus status, Known node, @Nullable NodeReport received, Map<String, Latency> acks) {
        String id = node.id().value();
        NodeReport report = received != null
                ? received
                : new NodeReport(
                        id,
                        -1,
                        NodeState.STARTING,
                        "",
                        Latency.NONE,
                        Latency.NONE,
                        Latency.NONE,
                        Map.of(),
                        -1,
                        -1,
                        -1,
                        0,
                        List.of(),
                        List.of(),
                        List.of(),
                        "",
                        NodeReport.NO_UPGRADE,
                        Impairments.NONE,
                        Integrity.NONE,
                        List.of(),
                        BackupStatus.OFF);
        return new NodeSummary(
                id,
                node.id().equals(status.node()),
                node.address(),
                node.state(),
                node.reason(),
                node.id().equals(status.leader()),
                node.role(),
                node.version(),
                node.lagEntries(),
                node.disk(),
                report.ageMillis(),
                report.writes(),
                report.reads(),
                report.fsyncs(),
                acks.getOrDefault(id, Latency.NONE),
                report.diskFreeBytes(),
                report.diskTotalBytes(),
                report.certificateExpiryMillis(),
                count(report.consumers()),
                node.unreachableMillis(),
                report.integrity(),
                report.backups());
    }

    private static int count(List<ConsumerReport> consumers) {
        return consumers.stream().mapToInt(ConsumerReport::count).sum();
    }

    public static List<ConsumerReport> consumers(NodeStatus status, List<NodeReport> reports) {
        return currentReports(status, reports).values().stream()
                .flatMap(report -> report.consumers().stream())
                .sorted(Comparator.comparing(ConsumerReport::queue)
                        .thenComparing(ConsumerReport::node)
                        .thenComparing(ConsumerReport::bundle))
                .toList();
    }

    /** The last report of a disconnected node would show consumers and singletons that may be gone. */
    public static Map<String, NodeReport> currentReports(NodeStatus status, List<NodeReport> reports) {
        Set<String> connected = new HashSet<>(Set.of(status.node().value()));
        status.peers().stream()
                .filter(NodeStatus.PeerView::connected)
                .forEach(peer -> connected.add(peer.node().value()));
        return reports.stream()
                .filter(report -> connected.contains(report.node()))
                .collect(Collectors.toMap(NodeReport::node, Function.identity()));
    }

    public static List<QueueSummary> queues(
            NodeStatus status, List<ConsumerReport> consumers, Map<String, String> limits) {
        Map<String, List<ConsumerReport>> byQueue =
                consumers.stream().collect(Collectors.groupingBy(ConsumerReport::queue));
        Map<String, String> sources = new HashMap<>();
        status.queues().forEach(queue -> sources.put(queue.deliveries().deadLetters(), queue.name()));
        return status.queues().stream()
                .map(queue -> queue(
                        queue,
                        sources.getOrDefault(queue.name(), ""),
                        byQueue.getOrDefault(queue.name(), List.of()),
                        -1,
                        limits))
                .sorted(Comparator.comparing(QueueSummary::name))
                .toList();
    }

    public static List<QueueSummary> temporaryQueues(
            NodeStatus status, List<ConsumerReport> consumers, Map<String, String> limits) {
        Map<String, List<ConsumerReport>> byQueue =
                consumers.stream().collect(Collectors.groupingBy(ConsumerReport::queue));
        return status.temporaryQueues().stream()
                .map(temporary -> queue(
                        temporary.queue(),
                        "",
                        byQueue.getOrDefault(temporary.queue().name(), List.of()),
                        temporary.remainingMillis(),
                        limits))
                .sorted(Comparator.comparing(QueueSummary::name))
                .toList();
    }

    public static List<TopicSummary> topics(
            NodeStatus status, List<ConsumerReport> consumers, Map<String, String> limits) {
        if (status.topics().isEmpty()) {
            return List.of();
        }
        Map<String, List<QueueSummary>> byTopic = Stream.concat(
                        queues(status, consumers, limits).stream(), temporaryQueues(status, consumers, limits).stream())
                .collect(Collectors.groupingBy(QueueSummary::topic));
        return status.topics().stream()
                .map(topic -> new TopicSummary(
                        topic.name(),
                        topic.codec(),
                        topic.published(),
                        topic.publishedPerSecond(),
                        byTopic.getOrDefault(topic.name(), List.of()),
                        topic.fullSubscriptions(),
                        topic.unrouted()))
                .sorted(Comparator.comparing(TopicSummary::name))
                .toList();
    }

    private static QueueSummary queue(
            NodeStatus.QueueView queue,
            String source,
            List<ConsumerReport> consumers,
            long remainingMillis,
            Map<String, String> limits) {
        HeaderFilter filter = Objects.requireNonNullElse(queue.settings().filter(), HeaderFilter.ALL);
        NodeStatus.DeliveryView deliveries = queue.deliveries();
        String limitedBy = limits.getOrDefault(queue.name(), "");
        return new QueueSummary(
                queue.name(),
                source,
                queue.codec(),
                queue.paused(),
                queue.size(),
                deliveries.delayed(),
                deliveries.inFlight(),
                deliveries.dead(),
                queue.capacity() == Long.MAX_VALUE ? -1 : queue.capacity(),
                queue.offeredPerSecond(),
                queue.takenPerSecond(),
                deliveries.oldestMillis(),
                count(consumers),
                consumers.stream()
                        .mapToLong(consumer -> consumer.handling().p99Micros())
                        .max()
                        .orElse(0),
                Objects.requireNonNullElse(queue.settings().topic(), ""),
                filter.equals(HeaderFilter.ALL) ? "" : filter.toString(),
                deliveries.dropped(),
                remainingMillis,
                deliveries.blocked(),
                queue.displayName(),
                limitedBy,
                queue.settings().options().getOrDefault(limitedBy, ""));
    }

    public static List<MapSummary> maps(NodeStatus status, List<MapSettings> settings) {
        Map<String, Long> ttls = new HashMap<>();
        for (MapSettings map : settings) {
            Duration ttl = map.ttl();
            ttls.put(map.name(), ttl == null ? 0 : ttl.toMillis());
        }
        return status.maps().stream()
                .map(map -> new MapSummary(
                        map.name(),
                        map.keyCodec(),
                        map.valueCodec(),
                        map.size(),
                        map.bytes(),
                        ttls.getOrDefault(map.name(), 0L),
                        map.memoryBytes()))
                .sorted(Comparator.comparing(MapSummary::name))
                .toList();
    }
}
