package io.ngrid.node;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.backup.Recovery;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.node.client.queue.ReplicaKeys;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.NodeOperations;
import io.ngrid.node.management.LeaderCalls;
import io.ngrid.node.schedule.ScheduleState;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.node.state.ElementStamps;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.BundleWrites;
import io.ngrid.runtime.ContainerProblem;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.SettingsDeclaration;
import io.ngrid.runtime.worker.Workers;
import io.ngrid.spi.admin.KeyBacklogs;
import io.ngrid.spi.admin.KeyWaits;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.BrokenLock;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.Figure;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.Holder;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.Schedules;
import io.ngrid.spi.view.Selection;
import io.ngrid.spi.view.Transferred;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node with its administrative interface. */
final class RunningNode extends NodeHandle implements NodeAdmin, ListenerHost, BundleAware, Scheduler.Host {
    /** Maximum time that {@link #statusNow} waits for an up-to-date status. */
    private static final long STATUS_TIMEOUT_NANOS = 1_000_000_000L;

    /** Additional time for the event loop to respond after that timeout. Only a stuck event loop needs longer. */
    private static final long GRACE_NANOS = 500_000_000L;

    RunningNode(NGridConfig config, NodeDependencies dependencies) {
        this(new NodeParts(config, dependencies), "");
    }

    RunningNode(NodeParts parts, String bundle) {
        super(parts, parts.application("", bundle), bundle, true);
    }

    void start() {
        parts.start();
    }

    @Override
    public NodeStatus statusNow() {
        long end = System.nanoTime() + STATUS_TIMEOUT_NANOS;
        NodeStatus last = status();
        long index = 0;
        if (last.leader() != null && last.state() != NodeState.DEGRADED) {
            CompletableFuture<GridClient.ReadResult> read = parts.client.readIndex(STATUS_TIMEOUT_NANOS);
            parts.client.awaited(read);
            GridClient.ReadResult result = getOrNull(read, end);
            index = result == null ? 0 : result.index(); // covers every write that any node has acknowledged
        }
        NodeStatus current = getOrNull(parts.engine.operations().status(index, end - System.nanoTime()), end);
        return current == null ? status() : current;
    }

    @Override
    public Optional<String> whyNeeded() {
        return new StopCheck(parts.engine.operations(), parts.config.heartbeat(), this::reports).whyNeeded();
    }

    @Override
    public Map<Figure, Long> figures() {
        return parts.engine.figures();
    }

    @Override
    public Map<String, String> reachedLimits() {
        return parts.engine.reachedLimits();
    }

    @Override
    public Map<String, KeyWaits> keyWaits() {
        return parts.engine.keyWaits();
    }

    @Override
    public KeyBacklogs keyBacklogs(String queue, int max) {
        return ReplicaKeys.list(atLogTime(trusted()), queue, max, parts.engine.replica());
    }

    @Override
    public String olderNodes() {
        return parts.engine.olderNodes();
    }

    /** Returns null on failure or timeout, so that the caller can fall back to the last known status. */
    private static <T> @Nullable T getOrNull(CompletableFuture<T> future, long endNanos) {
        try {
            return future.get(endNanos - System.nanoTime() + GRACE_NANOS, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            return null;
        }
    }

    @Override
    public StorageReport verify() {
        return LeaderCalls.await(parts.engine.operations().verify(), "while verifying the files");
    }

    @Override
    public Transferred transferLeadership(@Nullable NodeId to) {
        return parts.management.leader.transferLeadership(to);
    }

    @Override
    public String upgrade(boolean withoutAbsent) {
        return parts.management.leader.upgrade(withoutAbsent);
    }

    @Override
    public long beginInstallation(String version) {
        return parts.locks.acquireUnrenewed(LockView.INSTALLATION, "installation of " + version);
    }

    @Override
    public void endInstallation(long token) {
        parts.locks.release(LockView.INSTALLATION, token);
    }

    @Override
    public List<String> refusedFiles() {
        String reason = parts.engine.refusedCredentials();
        return reason.isEmpty() ? List.of() : List.of(reason);
    }

    @Override
    public String promote(NodeId node) {
        return parts.management.leader.promote(node);
    }

    @Override
    public String remove(NodeId node) {
        return parts.management.leader.remove(node);
    }

    @Override
    public String replicationQuorum(int value) {
        return parts.management.leader.replicationQuorum(value);
    }

    @Override
    public String forceRecover(boolean really) {
        NodeOperations.RecoveryMarker marker =
                (last, epoch) -> Recovery.request(parts.storage, parts.config.dataDirectory(), last, epoch);
        return LeaderCalls.await(
                parts.engine.operations().forceRecover(really ? marker : null), "while inspecting the voters");
    }

    @Override
    public String deleteKeptFiles(String directory) {
        return LeaderCalls.await(
                parts.engine.operations().deleteKeptCopies(List.of(directory)), "while deleting the kept files");
    }

    @Override
    public List<ElementStore.Stamped> damagedElements(String queue) {
        GridState state = applied();
        ReadOnlyQueue found = state.queue(queue);
        if (found == null) {
            return List.of();
        }
        return Stream.concat(damaged(found), damaged(state.deadLettersOf(found)))
                .distinct() // a queue without a separate dead-letter queue is asked twice
                .sorted(Comparator.comparingLong(ElementStore.Stamped::sequence))
                .toList();
    }

    private static Stream<ElementStore.Stamped> damaged(ReadOnlyQueue queue) {
        return LongStream.iterate(
                        queue.damagedFrom(0), next -> next != Long.MAX_VALUE, next -> queue.damagedFrom(next + 1))
                .mapToObj(sequence -> new ElementStore.Stamped(sequence, ElementStamps.of(queue.record(sequence))));
    }

    @Override
    public List<HeldElement> held(String queue) {
        return parts.definitions.held(queue);
    }

    @Override
    public String stackTrace(String queue, long sequence) {
        return parts.definitions.stackTrace(queue, sequence);
    }

    @Override
    public String backup(Path directory, Consumer<String> progress) {
        return parts.backups.write(directory, progress);
    }

    @Override
    public String restore(Path backup, Selection selection, boolean append, Consumer<String> progress) {
        return parts.backups.restore(backup, selection, append, progress);
    }

    @Override
    public String importLines(Path file, boolean append, Consumer<String> progress) {
        return parts.backups.importLines(file, append, progress);
    }

    @Override
    public long raiseTokens(long floor) {
        return parts.definitions.raiseTokens(floor);
    }

    @Override
    public Optional<BrokenLock> breakLock(String name, long token) {
        return parts.locks.breakLock(name, token);
    }

    @Override
    public List<LockView> locks() {
        GridState last = applied();
        if (last.locks().byName().isEmpty()) {
            return List.of();
        }
        GridState state = atLogTime(last);
        return state.locks()
                .byName()
                .toJavaStream()
                .filter(entry -> state.isHeld(entry._2()))
                .map(entry -> view(entry._1(), entry._2(), state.time()))
                .toList();
    }

    /** Locks expire and rates recover without an entry, so the time of the last entry may be long past. */
    private GridState atLogTime(GridState last) {
        Long logTime = getOrNull(parts.engine.operations().logTime(), System.nanoTime());
        return logTime == null ? last : last.at(logTime);
    }

    private static LockView view(String name, LockState lock, long logTime) {
        return new LockView(
                name,
                lock.token(),
                lock.node(),
                lock.owner(),
                TimeUnit.NANOSECONDS.toMillis(lock.leaseNanos()),
                TimeUnit.NANOSECONDS.toMillis(Math.max(0, lock.deadline() - logTime)),
                lock.broken());
    }

    @Override
    public NGridNode node() {
        return this;
    }

    @Override
    public NGridNode managedNode() {
        return new NodeHandle(parts, Application.UNTRACKED, "", false);
    }

    @Override
    public NGridNode forBundle(String bundle) {
        return new NodeHandle(parts, parts.application(bundle, bundle), bundle, false);
    }

    @Override
    public SettingsDeclaration declare(Object settings, List<String> keys, String declarer, String source) {
        return parts.client.declarations().declare(settings, keys, declarer, source);
    }

    @Override
    public void ensureSubscription(QueueSettings settings) {
        parts.definitions.subscribe(settings);
    }

    @Override
    public EntryLeases entryLeases() {
        return parts.leases;
    }

    @Override
    public Scheduler scheduler() {
        return parts.scheduler;
    }

    @Override
    public Schedules schedules() {
        return parts.scheduler.admin();
    }

    @Override
    public boolean canReadSchedule(String name, byte[] state) {
        try {
            ScheduleState.decode(name, state);
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    @Override
    public void awaitCatalog() {
        var _ = statusNow();
    }

    @Override
    public void reportProblems(Supplier<List<ContainerProblem>> problems) {
        parts.management.ownConditions.setContainer(problems);
    }

    @Override
    public void reportConditions(Supplier<List<NodeCondition>> source) {
        parts.management.ownConditions.setManagement(source);
    }

    @Override
    public Map<String, List<NodeCondition>> conditions() {
        return parts.management.conditions();
    }

    @Override
    public Map<Long, Holder> holders(String node, String queue, List<Long> sequences) {
        return parts.management.holders(node, queue, sequences);
    }

    @Override
    public CompletableFuture<String> askPeer(NodeId peer, String question) {
        return parts.management.askPeer(peer, question);
    }

    @Override
    public void answerPeers(UnaryOperator<String> answers) {
        parts.management.answerPeers(answers);
    }

    @Override
    public List<NodeReport> reports() {
        return parts.management.reports();
    }

    @Override
    public void completeConsumers(UnaryOperator<List<ConsumerReport>> completion) {
        parts.management.ownReport.completeConsumers(completion);
    }

    @Override
    public void reportPolicies(Supplier<String> digest) {
        parts.management.ownReport.reportPolicies(digest);
    }

    @Override
    public List<LatencyHistogram> histograms() {
        return parts.management.histograms();
    }

    @Override
    public List<ClusterEvent> events() {
        return parts.management.auditTrail.events();
    }

    @Override
    public void audit(Actor actor, String action, String target, boolean succeeded, String result) {
        parts.management.auditTrail.audit(actor, action, target, succeeded, result);
    }

    @Override
    public Optional<String> describeElement(String queue, byte[] body) {
        ReadOnlyQueue found = applied().queue(queue);
        if (found == null) {
            return Optional.empty();
        }
        String codec = found.settings().codec();
        String source = Objects.requireNonNullElse(found.origin(), queue);
        return parts.codecs
                .describe("queue", source, codec, body)
                .or(() -> parts.codecs.describe(
                        "queue", Objects.requireNonNullElse(found.deadLetters(), queue), codec, body))
                .or(() -> Optional.ofNullable(applied().queue(source))
                        .map(subscription ->
                                subscription.settings().deliveries().topic())
                        .flatMap(topic -> parts.codecs.describe("queue", Names.ofTopic(topic), codec, body)));
    }

    @Override
    public Optional<String> describeValue(String map, byte[] value) {
        MapState found = applied().map(map);
        return found == null
                ? Optional.empty()
                : parts.codecs.describe("map", map, found.settings().valueCodec(), value);
    }

    @Override
    public void closeListeners(Predicate<Class<?>> selected) {
        parts.listenerThreads.closeIf(selected);
        parts.workers.close(selected);
    }

    @Override
    public NGridNode withLocksOf(String bundle) {
        return new RunningNode(parts, bundle);
    }

    @Override
    public void closeLocks(String bundle) {
        parts.scheduler.bundleStopped(bundle);
        parts.client.declarations().bundleStopped(bundle);
        parts.locks.bundleStopped(bundle);
        parts.temporaries.bundleStopped(bundle);
        parts.clients.bundleStopped(bundle);
    }

    @Override
    public void bundleUninstalled(String bundle) {
        parts.management.consumers.bundleUninstalled(bundle);
        BundleWrites.forget(bundle);
        parts.clients.bundleStopped(bundle);
    }

    @Override
    public void beginStoppingSingletons() {
        parts.locks.beginStoppingSingletons();
    }

    @Override
    public void stopSingletons() {
        parts.locks.stopSingletons();
    }

    @Override
    public Workers<Class<?>> workers() {
        return parts.workers;
    }

    @Override
    public boolean attach(Runnable onClose) {
        return parts.attach(onClose);
    }

    @Override
    public void detach() {
        parts.detach();
    }
}
