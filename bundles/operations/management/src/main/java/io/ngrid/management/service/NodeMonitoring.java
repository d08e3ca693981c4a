package io.ngrid.management.service;

import io.ngrid.api.NodeState;
import io.ngrid.management.findings.FileChecks;
import io.ngrid.management.findings.Findings;
import io.ngrid.management.findings.LocalConditions;
import io.ngrid.management.findings.ScheduleFindings;
import io.ngrid.management.findings.Thresholds;
import io.ngrid.management.status.Gateways;
import io.ngrid.management.status.InitialCatchUp;
import io.ngrid.management.status.QueueHistory;
import io.ngrid.management.status.Summaries;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.GatewaySummary;
import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.Sample;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.settings.RefusedFiles.Cause;
import io.ngrid.spi.settings.RefusedFiles.Refusal;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Figure;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.ScheduleView;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Implements {@link Monitoring} from the node's published status and its peers' reports. */
final class NodeMonitoring implements Monitoring {
    private static final Set<String> READINESS_CHECKS = Set.of("state", "leader");

    private final NodeAdmin view;
    private final Supplier<List<Refusal>> refusedFiles;
    private final FileChecks fileChecks;
    private final Gateways gateways;
    private final Clock clock;
    private final QueueHistory history = new QueueHistory();
    private final InitialCatchUp catchUp = new InitialCatchUp();
    private final Findings findings;

    NodeMonitoring(
            NodeAdmin view,
            Supplier<List<Refusal>> refusedFiles,
            FileChecks fileChecks,
            Gateways gateways,
            Clock clock) {
        this(view, refusedFiles, fileChecks, gateways, clock, Thresholds.DEFAULT);
    }

    NodeMonitoring(
            NodeAdmin view,
            Supplier<List<Refusal>> refusedFiles,
            FileChecks fileChecks,
            Gateways gateways,
            Clock clock,
            Thresholds thresholds) {
        this.findings = new Findings(thresholds, view::keyWaits);
        this.view = view;
        this.refusedFiles = refusedFiles;
        this.fileChecks = fileChecks;
        this.gateways = gateways;
        this.clock = clock;
    }

    void sample() {
        NodeStatus status = status();
        List<ConsumerReport> consumers = Summaries.consumers(status, view.reports());
        history.add(clock.millis(), Summaries.queues(status, consumers, Map.of()));
        findings.observe(status, consumers);
        catchUp.check(status); // so that its rounds advance without probes
    }

    @Override
    public NodeStatus status() {
        return view.status();
    }

    @Override
    public NodeStatus statusNow() {
        fileChecks.refresh();
        return view.statusNow();
    }

    @Override
    public Map<Figure, Long> figures() {
        return view.figures();
    }

    @Override
    public List<HealthCheck> checks() {
        List<String> refused = refusedFiles();
        HealthCheck files = new HealthCheck(
                refused.isEmpty(), "files", refused.isEmpty() ? "accepted" : String.join("; ", refused));
        List<HealthCheck> checks = new ArrayList<>(HealthCheck.of(status()));
        checks.add(files);
        List<GatewaySummary> all = gateways();
        if (!all.isEmpty()) {
            checks.add(new HealthCheck(
                    all.stream().allMatch(gateway -> gateway.problem().isEmpty()),
                    "gateways",
                    all.stream().map(GatewaySummary::describe).collect(Collectors.joining("; "))));
        }
        return List.copyOf(checks);
    }

    /** Like {@link NGridNode#canServe}: a cluster that rejects writes for lack of space must stay reachable, so that consumers can drain it. */
    @Override
    public List<HealthCheck> readiness() {
        NodeStatus status = status();
        NodeStatus.QuorumView quorums = status.quorums();
        HealthCheck quorum = new HealthCheck(
                quorums.writesAllowed() || quorums.isEnough(),
                "quorum",
                quorums.heard() + " of " + status.voters().size() + " voters heard");
        return Stream.concat(
                        HealthCheck.of(status).stream().filter(check -> READINESS_CHECKS.contains(check.name())),
                        Stream.of(quorum, catchUp.check(status)))
                .toList();
    }

    @Override
    public HealthCheck mayStop() {
        Optional<String> obstacle = view.whyNeeded();
        return new HealthCheck(obstacle.isEmpty(), "stop", obstacle.orElse("the cluster does not need this node"));
    }

    @Override
    public String olderNodes() {
        return view.olderNodes();
    }

    @Override
    public HealthCheck liveness() {
        NodeStatus status = status();
        boolean stopped = status.state() == NodeState.DEGRADED
                || status.state() == NodeState.REFUSED
                || status.state() == NodeState.CLOSED;
        return new HealthCheck(
                !stopped, "state", status.state() + (status.reason().isEmpty() ? "" : ": " + status.reason()));
    }

    @Override
    public List<String> refusedFiles() {
        return refusals().stream().map(Refusal::reason).toList();
    }

    private List<Refusal> refusals() {
        Stream<Refusal> files = Stream.concat(view.refusedFiles().stream(), fileChecks.refusals().stream())
                .map(reason -> new Refusal(Cause.FILE, reason));
        return Stream.concat(refusedFiles.get().stream(), files).toList();
    }

    /** What this service adds to the node's own conditions. */
    List<NodeCondition> localConditions() {
        return LocalConditions.of(status(), refusals(), fileChecks, gateways, clock.millis());
    }

    /** The conditions of this node and its connected peers, by node ID. */
    private Map<String, List<NodeCondition>> conditions(NodeStatus status, List<NodeReport> reports) {
        Map<String, List<NodeCondition>> byNode = new HashMap<>(view.conditions());
        byNode.keySet().retainAll(Summaries.currentReports(status, reports).keySet());
        byNode.merge(
                status.node().value(),
                localConditions(),
                (own, local) -> Stream.concat(own.stream(), local.stream()).toList());
        return byNode;
    }

    @Override
    public List<Finding> findings() {
        return Finding.limited(allFindings());
    }

    @Override
    public List<Finding> allFindings() {
        NodeStatus status = status();
        List<NodeReport> reports = view.reports();
        Map<String, List<NodeCondition>> conditions = conditions(status, reports);
        return Stream.of(
                        findings.of(status, reports, conditions, clock.millis()),
                        ScheduleFindings.of(conditions, overdueSchedules(status)),
                        ScheduleFindings.ofDrops(schedules()))
                .flatMap(List::stream)
                .sorted(Finding.BY_URGENCY)
                .toList();
    }

    /** During an outage, or in a replica that is still catching up, any schedule can look overdue. */
    private List<ScheduleView> overdueSchedules(NodeStatus status) {
        List<ScheduleView> overdue =
                schedules().stream().filter(ScheduleView::overdue).toList();
        return overdue.isEmpty()
                        || (status.quorums().writesAllowed()
                                && readiness().stream().allMatch(HealthCheck::ok))
                ? overdue
                : List.of();
    }

    /** Each node counts from its own start at the earliest, and any of them may become the leader. */
    @Override
    public Optional<Duration> timeToUpgrade() {
        return Summaries.currentReports(status(), view.reports()).values().stream()
                .filter(report -> report.upgradeMillis() != NodeReport.NO_UPGRADE)
                .map(report -> Duration.ofMillis(Math.max(0, report.upgradeMillis() - report.ageMillis())))
                .min(Duration::compareTo);
    }

    @Override
    public List<NodeSummary> nodes() {
        return Summaries.nodes(status(), view.reports());
    }

    @Override
    public List<QueueSummary> queues() {
        NodeStatus status = status();
        return Summaries.queues(status, Summaries.consumers(status, view.reports()), view.reachedLimits());
    }

    @Override
    public List<QueueSummary> temporaryQueues() {
        NodeStatus status = status();
        return Summaries.temporaryQueues(status, Summaries.consumers(status, view.reports()), view.reachedLimits());
    }

    @Override
    public List<TopicSummary> topics() {
        NodeStatus status = status();
        return Summaries.topics(status, Summaries.consumers(status, view.reports()), view.reachedLimits());
    }

    @Override
    public List<GatewaySummary> gateways() {
        return gateways.summaries();
    }

    @Override
    public List<MapSummary> maps() {
        return Summaries.maps(status(), view.managedNode().maps());
    }

    @Override
    public List<ConsumerReport> consumers() {
        return Summaries.consumers(status(), view.reports());
    }

    @Override
    public List<Sample> history(String queue) {
        return history.of(queue);
    }

    @Override
    public List<Sample> history() {
        return history.total();
    }

    @Override
    public List<LatencyHistogram> histograms() {
        return view.histograms();
    }

    @Override
    public List<ClusterEvent> events(int max) {
        if (max < 1) {
            throw new IllegalArgumentException("the maximum number of events must be at least 1, but is " + max);
        }
        return view.events().stream().limit(max).toList();
    }

    @Override
    public List<LockView> locks() {
        return view.locks();
    }

    @Override
    public List<ScheduleView> schedules() {
        return view.schedules().list();
    }
}
