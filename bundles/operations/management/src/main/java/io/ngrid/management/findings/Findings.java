package io.ngrid.management.findings;

import io.ngrid.management.status.Summaries;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.KeyWaits;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.OverdueSingleton;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Determines what needs an operator's attention. {@link FindingType} declares the findings. Thread-safe. */
public final class Findings {
    static final double NEARLY_FULL = 0.9;

    private final StuckQueues stuck;
    private final Disruptions disruptions;
    private final Supplier<Map<String, KeyWaits>> keyWaits;
    private long observedMillis;

    /** @param keyWaits see {@link io.ngrid.spi.admin.NodeAdmin#keyWaits} */
    public Findings(Thresholds thresholds, Supplier<Map<String, KeyWaits>> keyWaits) {
        this.keyWaits = keyWaits;
        stuck = new StuckQueues(thresholds);
        disruptions = new Disruptions(thresholds);
    }

    /** Must be called regularly, because some conditions are defined by their duration. */
    public synchronized void observe(NodeStatus status, List<ConsumerReport> consumers) {
        if (status.activity().uptimeMillis() >= observedMillis) { // another thread may have brought a later status
            observedMillis = status.activity().uptimeMillis();
            stuck.observe(status, consumers, keyWaits.get());
            disruptions.observe(status);
        }
    }

    /** @param conditions those of this node and its connected peers, by node ID */
    public synchronized List<Finding> of(
            NodeStatus status, List<NodeReport> reports, Map<String, List<NodeCondition>> conditions, long nowMillis) {
        List<ConsumerReport> consumers = Summaries.consumers(status, reports);
        observe(status, consumers);
        List<NodeSummary> nodes = Summaries.nodes(status, reports);
        List<QueueSummary> queues = Summaries.queues(status, consumers, Map.of());
        Map<String, Long> deadDropped = status.queues().stream()
                .filter(queue -> queue.deliveries().deadDropped() > 0)
                .collect(Collectors.toMap(
                        NodeStatus.QueueView::name, queue -> queue.deliveries().deadDropped()));
        List<Finding> found = new ArrayList<>();
        cluster(status, found);
        disruptions.elections().ifPresent(found::add);
        for (NodeSummary node : nodes) {
            boolean hasShortage = conditions.getOrDefault(node.node(), List.of()).stream()
                    .anyMatch(condition -> condition.is(FindingType.SHORTAGE));
            new NodeFindings(node, nodes, disruptions.stalledFraction(node.node()), hasShortage, found)
                    .check(status, nowMillis);
        }
        Collection<NodeReport> current = new TreeMap<>(Summaries.currentReports(status, reports)).values();
        found.addAll(ImpairmentFindings.of(current));
        found.addAll(DamageFindings.of(status.leader(), current, nodes));
        found.addAll(BackupFindings.of(status, nodes));
        found.addAll(ReportedFindings.of(status.node().value(), conditions, nodes.size()));
        found.addAll(ConventionFindings.of(status, current, consumers));
        for (NodeReport report : current) {
            report.overdueSingletons().forEach(singleton -> found.add(overdue(report.node(), singleton)));
        }
        found.addAll(ResourceFindings.ofMemory(status));
        Set<String> full = subscriptions(status, queues, found);
        stuckQueues(status, areConsumersKnown(nodes, current), found);
        queues.stream()
                .filter(queue -> queue.source().isEmpty())
                .forEach(queue ->
                        queue(queue, full.contains(queue.name()), deadDropped.getOrDefault(queue.name(), 0L), found));
        found.sort(Finding.BY_URGENCY);
        return List.copyOf(found);
    }

    private static void cluster(NodeStatus status, List<Finding> found) {
        NodeStatus.QuorumView quorums = status.quorums();
        String reason = status.reason().isEmpty() ? "." : ": " + status.reason() + ".";
        switch (status.state()) {
            case FORMING -> found.add(cluster(FindingType.FORMING, "This node has not joined a cluster yet" + reason));
            case ELECTING -> found.add(noLeader(status, reason));
            case LEADER, FOLLOWER -> {
                if (!quorums.writesAllowed()) {
                    Finding refused = cluster(FindingType.WRITES_REFUSED, "Writes are refused" + reason);
                    found.add(
                            quorums.isEnough()
                                    ? refused.withAdvice("Free disk space on the nodes whose disks are full.")
                                    : refused);
                }
            }
            // NodeFindings reports these, for peers as well.
            case STARTING, REFUSED, DEGRADED, CLOSED -> {}
        }
        MapsMemoryFinding.of(status).ifPresent(found::add);
    }

    private static Finding noLeader(NodeStatus status, String reason) {
        List<String> brokenLinks = status.activity().stability().impairments().brokenLinks();
        Finding finding = cluster(
                FindingType.NO_LEADER,
                (brokenLinks.isEmpty() ? "There is" : "This node has") + " no leader, so calls wait and then fail"
                        + reason);
        if (!brokenLinks.isEmpty()) {
            return finding.withAdvice(
                    "Repair the network between " + status.node() + " and " + String.join(", ", brokenLinks) + ".");
        }
        return status.quorums().isEnough()
                ? finding
                : finding.withAdvice(
                        "Start or reconnect the missing nodes. Only if their disks are lost, see ngrid:force-recover.");
    }

    /** Returns the subscriptions that it has reported as full. */
    private static Set<String> subscriptions(NodeStatus status, List<QueueSummary> queues, List<Finding> found) {
        Set<String> topics = new HashSet<>();
        Set<String> full = new HashSet<>();
        for (NodeStatus.TopicView topic : status.topics()) {
            topics.add(topic.name());
            full.addAll(topic.fullSubscriptions());
        }
        for (QueueSummary queue : queues) {
            if (full.contains(queue.name())) {
                found.add(Finding.of(
                        FindingType.SUBSCRIPTION_FULL,
                        Subject.QUEUE,
                        queue.name(),
                        "Subscription " + queue.displayName() + " is full with " + Units.count(queue.size(), "element")
                                + ", so topic " + TopicSummary.displayName(queue.topic())
                                + " refuses the publications that match it, for all subscriptions.",
                        Map.of("limit", queue.size() == queue.capacity() ? "capacity" : "capacity.bytes")));
            } else if (!queue.topic().isEmpty() && !topics.contains(queue.topic())) {
                found.add(warning(
                        FindingType.NO_TOPIC,
                        queue,
                        "subscribes to topic " + TopicSummary.displayName(queue.topic()) + ", which does not exist.",
                        Map.of()));
            }
        }
        return full;
    }

    /** A connected node may have unreported consumers if its report is missing or full. */
    private static boolean areConsumersKnown(List<NodeSummary> nodes, Collection<NodeReport> reports) {
        boolean allReport = nodes.stream()
                .allMatch(node -> node.reportAgeMillis() >= 0 || node.state().equals(Summaries.UNREACHABLE));
        return allReport
                && reports.stream().allMatch(report -> report.consumers().size() < NodeReport.MAX_CONSUMERS);
    }

    private void stuckQueues(NodeStatus status, boolean consumersKnown, List<Finding> found) {
        if (status.leader() == null) { // nothing can be consumed
            return;
        }
        Set<String> withoutCodec = found.stream()
                .filter(finding -> finding.is(FindingType.CODEC_MISSING))
                .map(finding -> finding.subject() == Subject.TOPIC ? "topic:" + finding.name() : finding.name())
                .collect(Collectors.toSet());
        Set<String> deadLetterQueues = status.queues().stream()
                .map(queue -> queue.deliveries().deadLetters())
                .collect(Collectors.toSet());
        for (NodeStatus.QueueView queue : status.queues()) {
            Optional<Finding> hung = stuck.hung(queue);
            hung.ifPresent(found::add);
            if (!queue.paused() && !deadLetterQueues.contains(queue.name())) {
                boolean lacksCodec = withoutCodec.contains(queue.name())
                        || withoutCodec.contains("topic:" + queue.settings().topic());
                stuck.cause(queue, hung.isPresent() || lacksCodec, consumersKnown && !lacksCodec)
                        .ifPresent(found::add);
            }
        }
    }

    private static void queue(QueueSummary queue, boolean reportedFull, long deadDropped, List<Finding> found) {
        String topic = TopicSummary.displayName(queue.topic());
        if (queue.paused()) {
            found.add(warning(
                    FindingType.PAUSED,
                    queue,
                    "is paused with " + Units.count(queue.ready(), "ready element") + ".",
                    Map.of()));
        }
        if (queue.dead() > 0) {
            found.add(warning(
                    FindingType.DEAD_LETTERS,
                    queue,
                    "has " + Units.count(queue.dead(), "dead letter")
                            + (deadDropped == 0 ? "." : ", and has dropped " + deadDropped + " at dead.letters.max."),
                    Map.of()));
        }
        long size = queue.size();
        if (!reportedFull && queue.capacity() > 0 && size >= NEARLY_FULL * queue.capacity()) {
            found.add(warning(
                    FindingType.QUEUE_FULL,
                    queue,
                    "holds " + size + " of at most " + Units.count(queue.capacity(), "element") + ".",
                    Map.of("rejected", topic.isEmpty() ? "offers" : "the publications of topic " + topic)));
        }
    }

    private static Finding overdue(String node, OverdueSingleton singleton) {
        return Finding.of(
                FindingType.SINGLETON_OVERDUE,
                Subject.NODE,
                node,
                "Singleton " + singleton.name() + " has been stopping on " + node + " for "
                        + Units.rounded(singleton.stoppingMillis()) + ", longer than its grace period.",
                Map.of("lock", shellWord(singleton.name())));
    }

    /** Uses backslashes, because Karaf's shell cannot parse every text between either kind of quotes. */
    static String shellWord(String name) {
        return name.replaceAll("[\\p{Punct}\\p{Z}&&[^:._/-]]", "\\\\$0");
    }

    private static Finding cluster(FindingType type, String summary) {
        return Finding.of(type, Subject.CLUSTER, "", summary);
    }

    private static Finding warning(FindingType type, QueueSummary queue, String predicate, Map<String, String> values) {
        return Finding.of(type, Subject.QUEUE, queue.name(), "Queue " + queue.displayName() + " " + predicate, values);
    }
}
