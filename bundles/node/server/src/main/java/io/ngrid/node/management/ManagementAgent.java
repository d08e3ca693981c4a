package io.ngrid.node.management;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.Printable;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.metrics.Consumers;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Holder;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.OverdueSingleton;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges notices with the peers, and passes each to its owner. It needs neither the log nor a quorum. One thread exchanges messages and another
 * accesses the disk, so that a node with a hung disk still reports.
 */
public final class ManagementAgent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagementAgent.class);
    private static final long REPORT_MILLIS = 1_000;
    private static final long STALE_MILLIS = 30_000;

    private record Received(NodeReport report, List<NodeCondition> conditions, long nanos) {}

    public final LeaderCalls leader;
    public final Consumers consumers = new Consumers();
    public final AuditTrail auditTrail;
    public final OwnReport ownReport;
    public final OwnConditions ownConditions = new OwnConditions();

    private final NodeEngine engine;
    private final NGridConfig config;
    private final Scheduler scheduler;
    private final NoticeSender sender;
    private final PeerCalls peers;
    private final KeptFilesCleaner keptFiles;
    private final FormerData formerData;
    private final CopyQueries copyQueries;
    private final VoterAddresses addresses;
    private final NoticeBacklog backlog = new NoticeBacklog();
    private final Map<NodeId, Received> reports = new ConcurrentHashMap<>();
    private final TaskTimer exchange;
    private final TaskTimer disk;

    private volatile boolean started;
    private volatile UnaryOperator<String> answers = question -> "";
    private @Nullable NodeStatus observed;

    /** @param mayHaveContent tells whether a former data directory may have elements or entries */
    public ManagementAgent(
            NGridConfig config,
            NodeEngine engine,
            EventLoopClient client,
            Supplier<List<OverdueSingleton>> overdueSingletons,
            Scheduler scheduler,
            Supplier<BackupStatus> backups,
            Predicate<Path> mayHaveContent,
            boolean savesEvents) {
        this.config = config;
        this.engine = engine;
        this.scheduler = scheduler;
        sender = new NoticeSender(engine);
        leader = new LeaderCalls(engine);
        peers = new PeerCalls(engine, consumers);
        formerData = new FormerData(config.nodeId(), config.dataDirectory(), mayHaveContent);
        keptFiles = new KeptFilesCleaner(config.nodeId(), engine, client, formerData);
        copyQueries = new CopyQueries(engine, client);
        addresses = new VoterAddresses(config, engine);
        auditTrail =
                new AuditTrail(config.nodeId(), sender, savesEvents ? new EventFile(config.dataDirectory()) : null);
        ownReport = new OwnReport(engine, consumers, overdueSingletons, keptFiles::report, backups);
        ownConditions.add(addresses::conditions);
        ownConditions.add(LaggingLearners::of);
        ownConditions.add(StalledOutboxes::of);
        ownConditions.add(status -> formerData.conditions().stream());
        exchange = executor("management");
        disk = executor("management-disk");
    }

    private TaskTimer executor(String role) {
        return new TaskTimer("ngrid-" + config.nodeId() + "-" + role);
    }

    /** Starts once the node has locked its data directory. */
    public void start() {
        auditTrail.load();
        addresses.load(status());
        engine.onManagement(this::submit);
        auditTrail.audit(Actor.CLUSTER, "node-started", config.nodeId().value(), true, "version " + status().version());
        statusChanged();
        exchange.repeat(TimeUnit.MILLISECONDS.toNanos(REPORT_MILLIS), logged(this::report));
        disk.repeat(TimeUnit.MILLISECONDS.toNanos(REPORT_MILLIS), logged(this::accessDisk));
        disk.repeat(TimeUnit.MILLISECONDS.toNanos(REPORT_MILLIS), logged(keptFiles::tick));
        started = true;
    }

    /** Records the cluster events that the latest status implies. */
    public synchronized void statusChanged() {
        NodeStatus status = engine.status();
        if (status != null && !exchange.isClosed()) {
            StatusEvents.between(observed, status, auditTrail::audit);
            observed = status;
        }
    }

    /** See {@link io.ngrid.spi.admin.NodeAdmin#conditions}. */
    public Map<String, List<NodeCondition>> conditions() {
        return reports.values().stream()
                .collect(Collectors.toMap(received -> received.report().node(), Received::conditions));
    }

    /** See {@link NodeAdmin#reports}. */
    public List<NodeReport> reports() {
        long now = System.nanoTime();
        return reports.values().stream()
                .map(received -> received.report()
                        .withAge(
                                received.report().node().equals(config.nodeId().value())
                                        ? 0
                                        : (now - received.nanos()) / 1_000_000))
                .toList();
    }

    /** The bundles that count as consumers of a queue, on this node and on the nodes whose reports are current. */
    public Stream<String> consumingBundles(String queue) {
        return Stream.concat(
                consumers.bundles(queue, System.nanoTime()).stream(),
                reports().stream()
                        .filter(report ->
                                !report.node().equals(config.nodeId().value()) && report.ageMillis() < STALE_MILLIS)
                        .flatMap(report -> report.consumers().stream())
                        .filter(consumer -> consumer.queue().equals(queue) && consumer.remote() == 0)
                        .map(ConsumerReport::bundle));
    }

    /** See {@link NodeAdmin#holders}. */
    public Map<Long, Holder> holders(String node, String queue, List<Long> sequences) {
        if (node.equals(config.nodeId().value())) {
            return consumers.holders(queue, sequences, System.nanoTime());
        }
        return status().peers().stream()
                .filter(peer -> peer.node().value().equals(node))
                .findAny()
                .map(peer -> peers.holders(peer.node(), queue, sequences))
                .orElse(Map.of());
    }

    /** See {@link NodeAdmin#answerPeers}. */
    public void answerPeers(UnaryOperator<String> source) {
        answers = source;
    }

    /** See {@link NodeAdmin#askPeer}. */
    public CompletableFuture<String> askPeer(NodeId peer, String question) {
        if (status().peers().stream().noneMatch(each -> each.node().equals(peer) && each.connected())) {
            return CompletableFuture.failedFuture(new NotExecutedException("it is unreachable"));
        }
        return peers.ask(peer, question);
    }

    public List<LatencyHistogram> histograms() {
        return Stream.concat(engine.meters().histograms().stream(), consumers.histograms().stream())
                .toList();
    }

    private void report() {
        statusChanged();
        NodeStatus status = status();
        Set<NodeId> known =
                status.peers().stream().map(NodeStatus.PeerView::node).collect(Collectors.toSet());
        auditTrail.observe(status, known);
        copyQueries.retain(known);
        reports.keySet().removeIf(node -> !known.contains(node) && !node.equals(status.node()));

        long now = System.nanoTime();
        List<NodeCondition> conditions = ownConditions.withoutManagement(status);
        NodeReport report = ownReport.build(status, conditions, now);
        reports.put(status.node(), new Received(report, conditions, now));
        sender.broadcast(new Notice.Report(report, ownConditions.withManagement(conditions), auditTrail.digest()));
        sender.broadcast(new Notice.Clock(scheduler.clock().ownMillis()));
        sender.broadcast(new Notice.RunningSchedules(scheduler.report()));
    }

    private void received(NodeId from, Notice notice) {
        switch (notice) {
            case Notice.Report report -> onReport(from, report);
            case Notice.Clock clock -> scheduler.clock().received(from, clock.epochMillis());
            case Notice.RunningSchedules running -> scheduler.peers().received(from.value(), running.report());
            case Notice.Events more -> auditTrail.merge(more.entries());
            case Notice.CopyQuery query -> copyQueries.received(from, query);
            case Notice.CopyVerified answer -> keptFiles.received(from, answer);
            case Notice.Call call -> leader.received(from, call);
            case Notice.Reply reply -> leader.received(reply);
            case Notice.HolderQuery query -> peers.received(from, query);
            case Notice.Holders reply -> peers.replied(reply.id(), reply);
            case Notice.Question question ->
                sender.send(from, new Notice.Answer(question.id(), answers.apply(question.text())));
            case Notice.Answer reply -> peers.replied(reply.id(), reply);
        }
    }

    private void onReport(NodeId from, Notice.Report report) {
        if (report.report().node().equals(from.value())) {
            long now = System.nanoTime();
            reports.put(from, new Received(report.report(), report.conditions(), now));
            auditTrail.compare(from, report.digest(), now);
        }
    }

    private void accessDisk() {
        ownReport.measureDisk();
        auditTrail.save();
        addresses.save(status());
    }

    private void submit(NodeId from, byte[] body) {
        if (backlog.add(body.length)) {
            exchange.schedule(0, logged(() -> {
                backlog.remove(body.length);
                received(from, NoticeCodec.decode(body));
            }));
        }
    }

    private Runnable logged(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.warn(
                        "node={} ignores a failed management task: {}",
                        config.nodeId(),
                        Printable.message(e.toString()));
            }
        };
    }

    private NodeStatus status() {
        return Objects.requireNonNull(engine.status());
    }

    /** Saves the events. Must precede the engine's close, which unlocks the data directory. */
    @Override
    public void close() {
        try {
            if (started && !disk.isClosed()) {
                disk.schedule(0, logged(this::accessDisk));
                CountDownLatch drained = new CountDownLatch(2);
                disk.schedule(0, drained::countDown);
                exchange.schedule(0, drained::countDown);
                if (!drained.await(2, TimeUnit.SECONDS)) {
                    LOG.warn("node={} could not save its events in time; the other nodes have copies", config.nodeId());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            exchange.close();
            disk.shutdown(); // an interrupt would close the file that it is writing [D4]
            synchronized (this) {
                observed = null; // it refers to the node's state
            }
        }
    }
}
