package io.ngrid.node.management;

import io.ngrid.api.NodeState;
import io.ngrid.api.Printable;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.metrics.Consumers;
import io.ngrid.node.metrics.NodeMeters;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.KeptFiles;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.OverdueSingleton;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Assembles this node's {@link NodeReport}. Thread-safe. */
public final class OwnReport {
    /** The characters that the descriptions of all consumers in a report share. */
    private static final int MAX_DESCRIPTIONS = 100 * NodeReport.MAX_CONSUMERS;

    private final NodeEngine engine;
    private final Consumers consumers;
    private final Supplier<List<OverdueSingleton>> overdueSingletons;
    private final Supplier<List<KeptFiles>> keptFiles;
    private final Supplier<BackupStatus> backups;

    private volatile Supplier<String> policies = () -> "";
    private volatile UnaryOperator<List<ConsumerReport>> consumerCompletion = UnaryOperator.identity();
    private volatile long freeBytes = -1;
    private volatile long totalBytes = -1;

    OwnReport(
            NodeEngine engine,
            Consumers consumers,
            Supplier<List<OverdueSingleton>> overdueSingletons,
            Supplier<List<KeptFiles>> keptFiles,
            Supplier<BackupStatus> backups) {
        this.engine = engine;
        this.consumers = consumers;
        this.overdueSingletons = overdueSingletons;
        this.keptFiles = keptFiles;
        this.backups = backups;
    }

    /** See {@link NodeAdmin#completeConsumers}. */
    public void completeConsumers(UnaryOperator<List<ConsumerReport>> completion) {
        consumerCompletion = completion;
    }

    /** See {@link NodeAdmin#reportPolicies}. */
    public void reportPolicies(Supplier<String> digest) {
        policies = digest;
    }

    /** Blocks on the disk, so the thread that builds the reports must not call it. */
    void measureDisk() {
        try {
            totalBytes = engine.disk().totalBytes();
            freeBytes = engine.disk().usableBytes();
        } catch (IOException e) { // the report shows the space as unknown
            freeBytes = -1;
            totalBytes = -1;
        }
    }

    NodeReport build(NodeStatus status, List<NodeCondition> conditions, long now) {
        NodeMeters meters = engine.meters();
        String self = status.node().value();
        GridState state = engine.state();
        consumers.forgetTemporary(name -> state != null && state.queue(name) != null);
        return new NodeReport(
                self,
                0,
                status.state(),
                Printable.message(status.reason()),
                meters.writes.recent(now),
                meters.reads.recent(now),
                meters.fsyncs.recent(now),
                status.state() == NodeState.LEADER ? meters.acks(now) : Map.of(),
                Math.max(
                        status.log().lagEntries(),
                        status.log().commitIndex() - status.applied().index()),
                freeBytes,
                totalBytes,
                engine.certificateExpiryMillis(),
                shortened(consumerCompletion.apply(consumers.report(self, now))),
                overdueSingletons.get(),
                conditions.stream()
                        .flatMap(condition -> ReleasedProblems.toProblem(condition).stream())
                        .toList(),
                policies.get(),
                engine.upgradeMillis(),
                status.activity().stability().impairments(),
                engine.integrity(),
                keptFiles.get(),
                backups.get());
    }

    /** Shortens descriptions instead of omitting more consumers, because their queues would appear to have none. */
    private static List<ConsumerReport> shortened(List<ConsumerReport> all) {
        int count = Math.min(all.size(), NodeReport.MAX_CONSUMERS);
        return all.stream()
                .limit(count)
                .map(each -> each.withBundle(Texts.bounded(each.bundle(), MAX_DESCRIPTIONS / count)))
                .toList();
    }
}
