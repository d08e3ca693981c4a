package io.ngrid.management.service;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Severity;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.GatewaySummary;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.OverdueSingleton;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Determines what needs an operator's attention. The conditions are listed in docs/operate/findings.md. Thread-safe. */
final class Findings {
    static final double NEARLY_FULL = 0.9;

    /**
     * The order within a severity: what endangers the cluster, what is about to refuse writes, what keeps messages from their consumers,
     * and what is slow. Other codes follow in alphabetical order.
     */
    private static final List<String> URGENT = List.of("""
            forming no-leader writes-refused node-degraded node-refused storage-unrepairable element-damaged disk-full shortage subscription-full
            link-broken node-unreachable node-not-serving voter-behind disk-replaced storage-damaged files-kept membership peers-outdated elections gateway realm-unavailable
            disk-low node-memory queue-memory queue-disk maps-memory queue-full copy-too-large backup-failed backup-overdue
            codec-missing component-failed listener-refused listener-failing handler-hung key-blocked not-selected retrying stalled singleton-overdue schedule-blocked schedule-overdue schedule-dropped no-consumer messages-missed
            leases-endangered writes-throttled learner-behind node-lagging disk-slow node-slow certificate""".split("\\s"));

    /** There can be many of these, and they can wait. */
    private static final List<String> LAST = List.of("paused", "dead-letters");

    static final Comparator<Finding> BY_URGENCY = Comparator.comparing(Finding::severity)
            .thenComparingInt(finding -> rank(finding.code()))
            .thenComparing(Finding::code);

    private final StuckQueues stuck;
    private final Disruptions disruptions;
    private long observedMillis;

    Findings(Thresholds thresholds) {
        stuck = new StuckQueues(thresholds);
        disruptions = new Disruptions(thresholds);
    }

    /** Must be called regularly, because some conditions are defined by their duration. */
    synchronized void observe(NodeStatus status, List<ConsumerReport> consumers) {
        if (status.activity().uptimeMillis() >= observedMillis) { // another thread may have brought a later status
            observedMillis = status.activity().uptimeMillis();
            stuck.observe(status, consumers);
            disruptions.observe(status);
        }
    }

    synchronized List<Finding> of(
            NodeStatus status,
            List<NodeReport> reports,
            List<String> refusedFiles,
            List<GatewaySummary> gateways,
            long nowMillis) {
        List<ConsumerReport> consumers = Summaries.consumers(status, reports);
        observe(status, consumers);
        List<NodeSummary> nodes = Summaries.nodes(status, reports);
        List<QueueSummary> queues = Summaries.queues(status, consumers);
        Map<String, Long> deadDropped = status.queues().stream()
                .filter(queue -> queue.deliveries().deadDropped() > 0)
                .collect(Collectors.toMap(
                        NodeStatus.QueueView::name, queue -> queue.deliveries().deadDropped()));
        List<Finding> found = new ArrayList<>();
        cluster(status, found);
        disruptions.elections().ifPresent(found::add);
        nodes.forEach(node -> new NodeFindings(node, nodes, disruptions.stalledFraction(node.node()), found)
                .check(status, nowMillis));
        Collection<NodeReport> current = new TreeMap<>(Summaries.currentReports(status, reports)).values();
        found.addAll(ImpairmentFindings.of(current));
        found.addAll(DamageFindings.of(status.leader(), status.featureLevel(), current, nodes));
        found.addAll(BackupFindings.of(status, nodes));
        found.addAll(SetupFindings.of(current, nodes.size()));
        found.addAll(ConventionFindings.of(status, current, consumers));
        for (NodeReport report : current) {
            report.overdueSingletons().forEach(singleton -> found.add(overdue(report.node(), singleton)));
        }
        for (String reason : refusedFiles) {
            boolean listener = reason.startsWith(RefusedFiles.LISTENER);
            found.add(new Finding(
                    Severity.WARNING,
                    listener ? "listener-refused" : "file-refused",
                    Subject.NODE,
                    status.node().value(),
                    reason,
                    adviceOnRefusal(reason)));
        }
        gateways.forEach(
                gateway -> found.addAll(GatewayFindings.of(status.node().value(), gateway, nowMillis)));
        found.addAll(ResourceFindings.of(status.node().value(), status.applied().queueResources(), queues));
        Set<String> full = subscriptions(status, queues, found);
        stuckQueues(status, areConsumersKnown(nodes, current), found);
        queues.stream()
                .filter(queue -> queue.source().isEmpty())
                .forEach(queue ->
                        queue(queue, full.contains(queue.name()), deadDropped.getOrDefault(queue.name(), 0L), found));
        found.sort(BY_URGENCY);
        return List.copyOf(found);
    }

    private static int rank(String code) {
        int rank = URGENT.indexOf(code);
        return rank >= 0 ? rank : URGENT.size() + 1 + LAST.indexOf(code);
    }

    private static void cluster(NodeStatus status, List<Finding> found) {
        NodeStatus.QuorumView quorums = status.quorums();
        String reason = status.reason().isEmpty() ? "." : ": " + status.reason() + ".";
        switch (status.state()) {
            case FORMING ->
                found.add(cluster(
                        Severity.CRITICAL,
                        "forming",
                        "This node has not joined a cluster yet" + reason,
                        "Start every node named in peers, and check that they can reach each other."));
            case ELECTING ->
                found.add(cluster(
                        Severity.CRITICAL,
                        "no-leader",
                        (brokenLinks(status).isEmpty() ? "There is" : "This node has")
                                + " no leader, so calls wait and then fail" + reason,
                        noLeaderAdvice(status)));
            case LEADER, FOLLOWER -> {
                if (!quorums.writesAllowed()) {
                    found.add(cluster(
                            Severity.CRITICAL,
                            "writes-refused",
                            "Writes are refused" + reason,
                            quorums.isEnough()
                                    ? "Free disk space on the nodes whose disks are full."
                                    : "Start or reconnect the missing nodes."));
                }
            }
            // NodeFindings reports these, for peers as well.
            case STARTING, REFUSED, DEGRADED, CLOSED -> {}
        }
        if (!quorums.warning().isEmpty()) {
            found.add(cluster(Severity.WARNING, "membership", "The membership needs a decision.", quorums.warning()));
        }
        MapsMemoryFinding.of(status).ifPresent(found::add);
    }

    private static List<String> brokenLinks(NodeStatus status) {
        return status.activity().stability().impairments().brokenLinks();
    }

    private static String noLeaderAdvice(NodeStatus status) {
        if (!brokenLinks(status).isEmpty()) {
            return "Repair the network between " + status.node() + " and " + String.join(", ", brokenLinks(status))
                    + ".";
        }
        return status.quorums().isEnough()
                ? "An election normally takes seconds. If this persists, check the network and the logs of all nodes."
                : "Start or reconnect the missing nodes. Only if their disks are lost, see ngrid:force-recover.";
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
                found.add(new Finding(
                        Severity.CRITICAL,
                        "subscription-full",
                        Subject.QUEUE,
                        queue.name(),
                        "Subscription " + queue.displayName() + " is full with " + Units.count(queue.size(), "element")
                                + ", so topic " + TopicSummary.displayName(queue.topic())
                                + " refuses the publications that match it, for all subscriptions.",
                        "Consume, purge or delete it, or raise its "
                                + (queue.size() == queue.capacity() ? "capacity" : "capacity.bytes")
                                + ". With full.policy = drop-oldest, it drops ready elements instead."));
            } else if (!queue.topic().isEmpty() && !topics.contains(queue.topic())) {
                found.add(warning(
                        "no-topic",
                        queue,
                        "subscribes to topic " + TopicSummary.displayName(queue.topic()) + ", which does not exist.",
                        "Create the topic or start its publisher, or correct the queue's setting topic."));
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
                .filter(finding -> finding.code().equals(SetupFindings.CODEC_MISSING))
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
                    "paused",
                    queue,
                    "is paused with " + Units.count(queue.ready(), "ready element") + ".",
                    "Resume it when its consumers may continue. The events show who paused it."));
        }
        if (queue.dead() > 0) {
            found.add(warning(
                    "dead-letters",
                    queue,
                    "has " + Units.count(queue.dead(), "dead letter")
                            + (deadDropped == 0 ? "." : ", and has dropped " + deadDropped + " at dead.letters.max."),
                    "Read the reasons and fix the cause; then retry or delete them."));
        }
        long size = queue.size();
        if (!reportedFull && queue.capacity() > 0 && size >= NEARLY_FULL * queue.capacity()) {
            found.add(warning(
                    "queue-full",
                    queue,
                    "holds " + size + " of at most " + Units.count(queue.capacity(), "element") + ".",
                    "Add consumers or raise its capacity. A full queue rejects "
                            + (topic.isEmpty() ? "offers" : "the publications of topic " + topic)
                            + " or drops its oldest elements."));
        }
    }

    private static Finding overdue(String node, OverdueSingleton singleton) {
        return new Finding(
                Severity.WARNING,
                "singleton-overdue",
                Subject.NODE,
                node,
                "Singleton " + singleton.name() + " has been stopping on " + node + " for "
                        + Units.rounded(singleton.stoppingMillis()) + ", longer than its grace period.",
                "That node's log shows where it is blocked. While it holds its lock, no other instance starts; to start"
                        + " one regardless, run ngrid:lock-break " + shellWord(singleton.name()));
    }

    /** Uses backslashes, because Karaf's shell cannot parse every text between either kind of quotes. */
    static String shellWord(String name) {
        return name.replaceAll("[\\p{Punct}\\p{Z}&&[^:._/-]]", "\\\\$0");
    }

    private static Finding cluster(Severity severity, String code, String summary, String advice) {
        return new Finding(severity, code, Subject.CLUSTER, "", summary, advice);
    }

    private static Finding warning(String code, QueueSummary queue, String predicate, String advice) {
        return new Finding(
                Severity.WARNING,
                code,
                Subject.QUEUE,
                queue.name(),
                "Queue " + queue.displayName() + " " + predicate,
                advice);
    }

    private static String adviceOnRefusal(String reason) {
        if (reason.startsWith(RefusedFiles.LISTENER)) {
            return "Correct its service properties, or its topic or queue. Publishers do not notice that it is missing.";
        } else if (reason.startsWith(RefusedFiles.TWO_RELEASES)) {
            return "Finish the upgrade before Karaf restarts.";
        }
        return reason.contains(RefusedFiles.DELETED)
                ? "Run that config:delete command, or put the file back."
                : "Correct the file before the node restarts.";
    }
}
