package io.ngrid.node.management;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.Printable;
import io.ngrid.api.consumer.ContainerProblem;
import io.ngrid.node.client.map.KeyChecks;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.metrics.Consumers;
import io.ngrid.node.metrics.NodeMeters;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Holder;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.OverdueSingleton;
import io.ngrid.spi.view.SetupProblem;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares this node's report and the audit events with its peers. It needs neither the log nor a quorum. One thread exchanges messages and another accesses the disk, so that a node with a hung disk still reports.
 */
public final class ManagementAgent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagementAgent.class);
    private static final Logger AUDIT = LoggerFactory.getLogger("io.ngrid.audit");
    private static final long REPORT_MILLIS = 1_000;
    private static final long STALE_MILLIS = 30_000;
    private static final long RESEND_NANOS = 3_000_000_000L;
    private static final int MAX_RESULT = 500;
    private static final int MAX_ACTION = 64;

    /** The characters that the descriptions of all consumers in a report share. */
    private static final int MAX_DESCRIPTIONS = 100 * NodeReport.MAX_CONSUMERS;

    private static final int MAX_PROBLEMS = 100;
    private static final int MAX_DETAIL = 1_000;

    private record Received(NodeReport report, long nanos) {}

    public final LeaderCalls leader;
    public final Consumers consumers = new Consumers();
    private final PeerCalls peers;
    private final KeptFilesCleaner keptFiles;
    private final CopyQueries copyQueries;
    private final NodeEngine engine;
    private final NGridConfig config;
    private final Supplier<List<OverdueSingleton>> overdueSingletons;
    private final ListenerThreads listeners;
    private final KeyChecks keyChecks;
    private final Scheduler scheduler;
    private final Supplier<BackupStatus> backups;
    private final NoticeBacklog backlog = new NoticeBacklog();
    private final EventLog events = new EventLog();
    private final OutageEvents outages = new OutageEvents(events, this::audit);
    private final @Nullable EventFile file;
    private final VoterAddresses addresses;
    private final TaskTimer exchange;
    private final TaskTimer disk;
    private volatile boolean started;
    private volatile Supplier<List<ContainerProblem>> problems = List::of;
    private volatile Supplier<String> policies = () -> "";
    private volatile UnaryOperator<String> answers = question -> "";
    private volatile UnaryOperator<List<ConsumerReport>> consumerCompletion = UnaryOperator.identity();
    private final Map<NodeId, Received> reports = new ConcurrentHashMap<>();
    private final Map<NodeId, Long> eventsSentNanos = new HashMap<>();
    private final AtomicLong eventIds =
            new AtomicLong(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2));
    private final AtomicBoolean unsaved = new AtomicBoolean();
    private volatile long freeBytes = -1;
    private volatile long totalBytes = -1;
    private @Nullable NodeStatus observed;

    public ManagementAgent(
            NGridConfig config,
            NodeEngine engine,
            EventLoopClient client,
            Supplier<List<OverdueSingleton>> overdueSingletons,
            ListenerThreads listeners,
            KeyChecks keyChecks,
            Scheduler scheduler,
            Supplier<BackupStatus> backups,
            boolean savesEvents) {
        this.backups = backups;
        this.scheduler = scheduler;
        this.listeners = listeners;
        this.keyChecks = keyChecks;
        this.config = config;
        this.engine = engine;
        this.overdueSingletons = overdueSingletons;
        leader = new LeaderCalls(engine);
        peers = new PeerCalls(engine, consumers);
        keptFiles = new KeptFilesCleaner(config.nodeId(), engine, client);
        copyQueries = new CopyQueries(engine, client);
        file = savesEvents ? new EventFile(config.dataDirectory()) : null;
        addresses = new VoterAddresses(config, engine);
        exchange = executor("management");
        disk = executor("management-disk");
    }

    private TaskTimer executor(String role) {
        return new TaskTimer("ngrid-" + config.nodeId() + "-" + role);
    }

    /** Starts once the node has locked its data directory. */
    public void start() {
        if (file != null) {
            events.merge(file.read());
        }
        addresses.load(status());
        engine.onManagement(this::submit);
        audit(Actor.CLUSTER, "node-started", config.nodeId().value(), true, "version " + status().version());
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
            StatusEvents.between(observed, status, this::audit);
            observed = status;
        }
    }

    /** See {@link NodeView#audit}. */
    public void audit(Actor actor, String action, String target, boolean succeeded, String result) {
        ClusterEvent event = new ClusterEvent(
                System.currentTimeMillis(),
                config.nodeId().value(),
                bounded(actor.user(), Printable.MAX_VALUE),
                actor.channel(),
                bounded(action, MAX_ACTION),
                bounded(target, Printable.MAX_VALUE),
                succeeded,
                bounded(result, MAX_RESULT));
        AUDIT.info(
                "node={} user={} channel={} action={} target={} succeeded={} result={}",
                event.node(),
                quoted(event.user()),
                event.channel(),
                event.action(),
                quoted(event.target()),
                succeeded,
                quoted(event.result()));
        List<EventLog.Entry> added = List.of(new EventLog.Entry(eventIds.incrementAndGet(), event));
        merge(added);
        broadcast(new Notice.Events(added));
    }

    private static String bounded(String text, int max) {
        String printable = Printable.message(text);
        return printable.length() <= max
                ? printable
                : printable.substring(0, printable.offsetByCodePoints(0, printable.codePointCount(0, max) - 1)) + "...";
    }

    /** Quotes a value, so that it cannot imitate the fields that follow it. */
    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    public List<ClusterEvent> events() {
        return events.entries().stream().map(EventLog.Entry::event).toList();
    }

    /** See {@link NodeView#reports}. */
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

    /** See {@link NodeView#completeConsumers}. */
    public void completeConsumers(UnaryOperator<List<ConsumerReport>> completion) {
        consumerCompletion = completion;
    }

    /** See {@link NodeView#reportPolicies}. */
    public void reportPolicies(Supplier<String> digest) {
        policies = digest;
    }

    /** See {@link io.ngrid.api.consumer.BundleAware#reportProblems}. */
    public void reportProblems(Supplier<List<ContainerProblem>> source) {
        problems = source;
    }

    private Stream<SetupProblem> containerProblems() {
        return problems.get().stream()
                .limit(MAX_PROBLEMS)
                .map(problem -> new SetupProblem(
                        SetupProblem.Kind.valueOf(problem.kind().name()),
                        problem.subject(),
                        Printable.value(problem.name()),
                        bounded(problem.detail(), MAX_DETAIL)));
    }

    /** See {@link NodeView#holders}. */
    public Map<Long, Holder> holders(String node, String queue, List<Long> sequences) {
        if (node.equals(config.nodeId().value())) {
            return consumers.holders(queue, sequences, System.nanoTime());
        }
        return status().peers().stream()
                .filter(peer -> peer.node().value().equals(node) && engine.level() >= FeatureLevel.REPORT_DETAILS)
                .findAny()
                .map(peer -> peers.holders(peer.node(), queue, sequences))
                .orElse(Map.of());
    }

    /** See {@link NodeView#answerPeers}. */
    public void answerPeers(UnaryOperator<String> source) {
        answers = source;
    }

    /** See {@link NodeView#askPeer}. */
    public CompletableFuture<String> askPeer(NodeId peer, String question) {
        if (status().peers().stream().noneMatch(each -> each.node().equals(peer) && each.connected())) {
            return CompletableFuture.failedFuture(new NotExecutedException("it is unreachable"));
        }
        return engine.level() >= FeatureLevel.PEER_QUESTIONS
                ? peers.ask(peer, question)
                : CompletableFuture.failedFuture(
                        new NotExecutedException("nodes cannot ask each other below feature level "
                                + FeatureLevel.PEER_QUESTIONS + ", so use that node"));
    }

    public List<LatencyHistogram> histograms() {
        return Stream.concat(engine.meters().histograms().stream(), consumers.histograms().stream())
                .toList();
    }

    private void report() {
        statusChanged();
        NodeStatus status = status();
        outages.observe(status);
        NodeMeters meters = engine.meters();
        long now = System.nanoTime();
        String self = status.node().value();
        GridState state = engine.state();
        consumers.forgetTemporary(name -> state != null && state.queue(name) != null);
        NodeReport report = new NodeReport(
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
                Stream.of(
                                containerProblems(),
                                addresses.problems(status),
                                LaggingLearners.of(status),
                                FailingListeners.of(listeners),
                                keyChecks.problems().limit(MAX_PROBLEMS),
                                scheduler.problems().limit(MAX_PROBLEMS))
                        .flatMap(each -> each)
                        .toList(),
                policies.get(),
                engine.upgradeMillis(),
                status.activity().stability().impairments(),
                engine.integrity(),
                keptFiles.report(),
                backups.get());
        reports.put(status.node(), new Received(report, now));
        Set<NodeId> known =
                status.peers().stream().map(NodeStatus.PeerView::node).collect(Collectors.toSet());
        reports.keySet().removeIf(node -> !known.contains(node) && !node.equals(status.node()));
        eventsSentNanos.keySet().retainAll(known);
        copyQueries.retain(known);
        broadcast(new Notice.Report(
                engine.level() >= FeatureLevel.REPORT_DETAILS ? report : withoutDetails(report), events.digest()));
        if (engine.level() >= FeatureLevel.SCHEDULES) {
            broadcast(new Notice.Clock(scheduler.clock().ownMillis()));
        }
        if (engine.level() >= FeatureLevel.SCHEDULE_HISTORY) {
            broadcast(new Notice.RunningSchedules(scheduler.report()));
        }
    }

    /** Shortens descriptions instead of omitting more consumers, because their queues would appear to have none. */
    private static List<ConsumerReport> shortened(List<ConsumerReport> all) {
        int count = Math.min(all.size(), NodeReport.MAX_CONSUMERS);
        return all.stream()
                .limit(count)
                .map(each -> each.withBundle(bounded(each.bundle(), MAX_DESCRIPTIONS / count)))
                .toList();
    }

    private static NodeReport withoutDetails(NodeReport report) {
        return new NodeReport(
                report.node(),
                report.ageMillis(),
                report.state(),
                report.reason(),
                report.writes(),
                report.reads(),
                report.fsyncs(),
                report.acks(),
                report.lagEntries(),
                report.diskFreeBytes(),
                report.diskTotalBytes(),
                report.certificateExpiryMillis(),
                report.consumers().stream().map(each -> each.withHeld(0, -1, 0)).toList(),
                report.overdueSingletons(),
                List.of(),
                "",
                report.upgradeMillis(),
                report.impairments(),
                report.integrity(),
                report.keptFiles(),
                report.backups());
    }

    private void received(NodeId from, Notice notice) {
        if (notice instanceof Notice.Report report && report.report().node().equals(from.value())) {
            long now = System.nanoTime();
            reports.put(from, new Received(report.report(), now));
            if (report.digest() != events.digest()
                    && now - eventsSentNanos.getOrDefault(from, now - RESEND_NANOS) >= RESEND_NANOS) {
                eventsSentNanos.put(from, now);
                var unused = engine.operations().send(from, NoticeCodec.encode(new Notice.Events(events.entries())));
            }
        } else if (notice instanceof Notice.Clock clock) {
            scheduler.clock().received(from, clock.epochMillis());
        } else if (notice instanceof Notice.RunningSchedules running) {
            scheduler.peers().received(from.value(), running.report());
        } else if (notice instanceof Notice.Events more) {
            merge(more.entries());
        } else if (notice instanceof Notice.CopyQuery query) {
            copyQueries.received(from, query);
        } else if (notice instanceof Notice.CopyVerified answer) {
            keptFiles.received(from, answer);
        } else if (notice instanceof Notice.Call call) {
            leader.received(from, call);
        } else if (notice instanceof Notice.Reply reply) {
            leader.received(reply);
        } else if (notice instanceof Notice.HolderQuery query) {
            peers.received(from, query);
        } else if (notice instanceof Notice.Holders reply) {
            peers.replied(reply.id(), reply);
        } else if (notice instanceof Notice.Question question) {
            Notice answer = new Notice.Answer(question.id(), answers.apply(question.text()));
            var unused = engine.operations().send(from, NoticeCodec.encode(answer));
        } else if (notice instanceof Notice.Answer reply) {
            peers.replied(reply.id(), reply);
        }
    }

    private void merge(List<EventLog.Entry> entries) {
        if (events.merge(entries)) {
            unsaved.set(true);
        }
    }

    /** Peers that miss a notice, or do not support it, are skipped; the next report repairs the difference. */
    private void broadcast(Notice notice) {
        byte[] body = NoticeCodec.encode(notice);
        for (NodeStatus.PeerView peer : status().peers()) {
            if (peer.connected()) {
                var unused = engine.operations().send(peer.node(), body);
            }
        }
    }

    private void accessDisk() {
        try {
            totalBytes = engine.disk().totalBytes();
            freeBytes = engine.disk().usableBytes();
        } catch (IOException e) { // the report shows the space as unknown
            freeBytes = -1;
            totalBytes = -1;
        }
        if (file != null && unsaved.getAndSet(false) && !file.write(events.entries())) {
            unsaved.set(true);
        }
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
