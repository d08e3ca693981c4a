package io.ngrid.management.jmx;

import io.ngrid.api.Codec;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Versioned;
import io.ngrid.spi.admin.KeyBacklogs;
import io.ngrid.spi.admin.KeyWaits;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.BrokenLock;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.Figure;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.Holder;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.Schedules;
import io.ngrid.spi.view.Selection;
import io.ngrid.spi.view.Stability;
import io.ngrid.spi.view.Transferred;
import io.ngrid.testkit.Views;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An in-memory node for tests. */
final class FakeView implements NodeAdmin {
    /** Handles a call on a queue or map. */
    @FunctionalInterface
    interface Answers {
        Object answer(String method, Object[] args) throws Throwable;
    }

    /** The voters other than this node. */
    final List<NodeId> voters = new CopyOnWriteArrayList<>();

    final List<NodeStatus.PeerView> peers = new CopyOnWriteArrayList<>();
    final List<NodeStatus.QueueView> queues = new CopyOnWriteArrayList<>();
    final List<NodeStatus.MapView> maps = new CopyOnWriteArrayList<>();
    final List<NodeReport> reports = new CopyOnWriteArrayList<>();
    final List<LockView> locks = new ArrayList<>();
    final List<byte[]> keys = new ArrayList<>();
    final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
    volatile Runnable onStatus = () -> {};
    volatile Runnable onBackup = () -> {};

    @Nullable
    StorageException unreadable;

    Answers answers = (method, args) -> null;

    void addPeer(String id) {
        setPeer(id, MemberRole.LEARNER, "s2", DiskHealth.FINE);
    }

    /** Adds or replaces a peer. */
    void setPeer(String id, MemberRole role, String storageId, DiskHealth disk) {
        NodeId node = new NodeId(id);
        peers.removeIf(peer -> peer.node().equals(node));
        peers.add(new NodeStatus.PeerView(
                node, "127.0.0.1:7402", true, true, role, storageId, disk, 9, 1, 300, 0, 5, 6, 1, 42, true, "1.1.0"));
    }

    void addQueue(String name, String codec) {
        setQueue(name, codec, 7, 4, NodeStatus.DeliveryView.NONE);
    }

    /** Adds or replaces a queue. */
    void setQueue(String name, String codec, long offered, long polled, NodeStatus.DeliveryView deliveries) {
        queues.removeIf(queue -> queue.name().equals(name));
        queues.add(new NodeStatus.QueueView(
                name,
                codec,
                List.of(),
                3,
                10,
                FullPolicy.REJECT,
                offered,
                polled,
                1,
                DeliverySettings.UNSET,
                deliveries,
                2.5,
                1.5,
                false,
                name));
    }

    void addMap(String name, String keyCodec, String valueCodec) {
        maps.add(new NodeStatus.MapView(name, keyCodec, List.of(), valueCodec, List.of(), 2, 20, 5, 3, 20));
    }

    @Override
    public NodeStatus status() {
        onStatus.run();
        NodeId id = new NodeId("node-1");
        return new NodeStatus(
                id,
                "127.0.0.1:7401",
                "ngrid",
                "c",
                "s",
                NodeState.LEADER,
                "",
                id,
                4,
                Stream.concat(Stream.of(id), voters.stream()).toList(),
                MemberRole.VOTER,
                Views.quorums(1, 1, 1, 1, true),
                new NodeStatus.LogView(1, 10, 10, 10, 10, 0),
                new NodeStatus.AppliedView(10, 0, 9, "00000000000000af", 70, 1000, QueueResources.NONE),
                new NodeStatus.DiskView(4096, DiskHealth.FINE, "", 5, 120, 300, 0),
                new NodeStatus.ActivityView(1, 1, 0, 0, 60_000, 3, Stability.UNDISTURBED),
                1,
                List.copyOf(peers),
                List.copyOf(queues),
                List.copyOf(maps),
                Duration.ZERO,
                "1.0.0",
                List.of(),
                List.of());
    }

    @Override
    public StorageReport verify() {
        if (unreadable != null) {
            throw unreadable;
        }
        return new StorageReport(List.of(
                new FileCheck("group-0/vote", "epoch and vote", 2, 8192, FileCheck.Verdict.OK, ""),
                new FileCheck("group-0/log/1.log", "log", 0, 0, FileCheck.Verdict.CORRUPT, "at offset 7: bad")));
    }

    @Override
    public List<HeldElement> held(String queue) {
        return List.of();
    }

    @Override
    public String backup(Path directory, Consumer<String> progress) {
        progress.accept("copied 1 of 2 MiB");
        onBackup.run();
        if (unreadable != null) {
            throw unreadable;
        }
        return directory + " holds everything";
    }

    @Override
    public String restore(Path backup, Selection selection, boolean append, Consumer<String> progress) {
        progress.accept("loaded 1 of 2 queues");
        onBackup.run();
        return backup + " " + selection + " append=" + append;
    }

    @Override
    public String importLines(Path file, boolean append, Consumer<String> progress) {
        return file + " append=" + append;
    }

    @Override
    public Transferred transferLeadership(@Nullable NodeId to) {
        if (to != null && to.value().equals("node-9")) {
            throw new IllegalStateException("node-9 is not a voter of this cluster; voters: node-1, node-2");
        }
        return new Transferred(to == null ? new NodeId("node-3") : to, 23);
    }

    @Override
    public String upgrade(boolean withoutAbsent) {
        return "the cluster goes from feature level 0 to 1";
    }

    @Override
    public String forceRecover(boolean really) {
        return really ? "recovered" : "dry run";
    }

    @Override
    public String promote(NodeId node) {
        return node + " is a voter now";
    }

    @Override
    public String remove(NodeId node) {
        return node + " is removed";
    }

    @Override
    public String replicationQuorum(int value) {
        return "W = " + value;
    }

    @Override
    public List<NodeReport> reports() {
        return reports;
    }

    @Override
    public Stream<byte[]> mapKeys(String map, byte[] from) {
        return keys.stream().filter(key -> Arrays.compareUnsigned(key, from) >= 0);
    }

    @Override
    public List<ClusterEvent> events() {
        return events;
    }

    @Override
    public void audit(Actor actor, String action, String target, boolean succeeded, String result) {
        events.add(
                0, new ClusterEvent(1_000, "node-1", actor.user(), actor.channel(), action, target, succeeded, result));
    }

    @Override
    public NGridNode node() {
        return (NGridNode) proxy(NGridNode.class, (method, args) -> switch (method) {
            case "queues" ->
                queues.stream()
                        .map(queue -> QueueSettings.of(queue.name(), queue.codec()))
                        .toList();
            case "queueSettings" ->
                node().queues().stream()
                        .filter(queue -> queue.name().equals(args[0]))
                        .findAny();
            case "mapSettings" ->
                node().maps().stream().filter(map -> map.name().equals(args[0])).findAny();
            case "maps" ->
                maps.stream()
                        .map(map -> MapSettings.of(map.name(), map.keyCodec(), map.valueCodec()))
                        .toList();
            case "topics" -> List.of();
            case "queue" -> queueHandle((Codec<?>) args[1]);
            case "map" -> proxy(DistributedMap.class, answers);
            default -> throw new UnsupportedOperationException(method);
        });
    }

    /** Like a real handle, it decodes the elements that it browses. */
    private Object queueHandle(Codec<?> codec) {
        return proxy(DistributedQueue.class, (method, args) -> {
            Object result = answers.answer(method, args);
            return method.equals("browse") && result instanceof List<?> bodies
                    ? bodies.stream().map(body -> codec.decode((byte[]) body)).toList()
                    : result;
        });
    }

    private static Object proxy(Class<?> type, Answers answers) {
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, args) -> answers.answer(method.getName(), args));
    }

    @Override
    public List<LockView> locks() {
        return locks;
    }

    @Override
    public Optional<BrokenLock> breakLock(String name, long token) {
        return locks.stream()
                .filter(lock -> lock.name().equals(name) && lock.token() == token)
                .map(lock -> new BrokenLock(token, lock.remainingMillis()))
                .findFirst();
    }

    @Override
    public long raiseTokens(long floor) {
        return floor;
    }

    @Override
    public long beginInstallation(String version) {
        throw new UnsupportedOperationException("beginInstallation");
    }

    @Override
    public void endInstallation(long token) {
        throw new UnsupportedOperationException("endInstallation");
    }

    @Override
    public ElementStore elements(String queue) {
        throw new UnsupportedOperationException("elements");
    }

    @Override
    public Versioned<byte[]> mapValue(String map, byte[] key) {
        throw new UnsupportedOperationException("mapValue");
    }

    @Override
    public String deleteKeptFiles(String directory) {
        throw new UnsupportedOperationException("deleteKeptFiles");
    }

    @Override
    public NodeStatus statusNow() {
        return status();
    }

    @Override
    public Map<Figure, Long> figures() {
        return Map.of();
    }

    @Override
    public Map<String, String> reachedLimits() {
        return Map.of();
    }

    @Override
    public Map<String, KeyWaits> keyWaits() {
        return Map.of();
    }

    @Override
    public Optional<String> whyNeeded() {
        return Optional.of("this view cannot tell");
    }

    @Override
    public String olderNodes() {
        return "";
    }

    @Override
    public List<String> refusedFiles() {
        return List.of();
    }

    @Override
    public String stackTrace(String queue, long sequence) {
        return "";
    }

    @Override
    public NGridNode managedNode() {
        return node();
    }

    @Override
    public List<LatencyHistogram> histograms() {
        return List.of();
    }

    @Override
    public Optional<String> describeElement(String queue, byte[] body) {
        return Optional.empty();
    }

    @Override
    public Optional<String> describeValue(String map, byte[] value) {
        return Optional.empty();
    }

    @Override
    public Map<Long, Holder> holders(String node, String queue, List<Long> sequences) {
        return Map.of();
    }

    @Override
    public CompletableFuture<String> askPeer(NodeId peer, String question) {
        return CompletableFuture.completedFuture("");
    }

    @Override
    public List<ElementStore.Stamped> damagedElements(String queue) {
        return List.of();
    }

    @Override
    public Map<String, List<NodeCondition>> conditions() {
        return Map.of();
    }

    @Override
    public KeyBacklogs keyBacklogs(String queue, int max) {
        return new KeyBacklogs(0, 0, List.of());
    }

    @Override
    public Schedules schedules() {
        return (Schedules) proxy(Schedules.class, (method, _) -> switch (method) {
            case "list" -> List.of();
            default -> throw new NoSuchElementException();
        });
    }

    @Override
    public void completeConsumers(UnaryOperator<List<ConsumerReport>> completion) {}

    @Override
    public void reportPolicies(Supplier<String> digest) {}

    @Override
    public void answerPeers(UnaryOperator<String> answers) {}

    @Override
    public void reportConditions(Supplier<List<NodeCondition>> source) {}

    @Override
    public boolean canReadSchedule(String name, byte[] state) {
        throw new UnsupportedOperationException("canReadSchedule");
    }

    @Override
    public boolean attach(Runnable onClose) {
        throw new UnsupportedOperationException("attach");
    }

    @Override
    public void detach() {
        throw new UnsupportedOperationException("detach");
    }
}
