package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.map.ClusterMap;
import io.ngrid.node.client.map.KeyCheck;
import io.ngrid.node.client.map.KeyChecks;
import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.client.queue.ClusterQueue;
import io.ngrid.node.client.session.ClientProxy;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.client.session.FlowLimits;
import io.ngrid.node.client.session.PendingCall;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.StateView;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.PendingReasons;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.held.EntryOwner;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The real client, proxy and state machine, with a stub leader that commits immediately, at the latest feature level. One thread runs the loop and
 * one the callbacks. A test can silence the leader, make it reject writes, or remove it.
 */
public final class OneNodeGrid implements EventLoopClient.Inbox, ClientProxy.Out, AutoCloseable {
    private static final Member NODE = new Member(new NodeId("n1"), new StorageId(new UUID(3, 3)));

    /** The map whose stored keys {@link #keyChecks} examines. */
    private static final String CHECKED_MAP = "m";

    private static final NodeId LEADER = new NodeId("n1");

    private final AtomicLong skippedNanos = new AtomicLong();
    private final ScheduledExecutorService loop =
            Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "test-loop"));
    private final ScheduledExecutorService callback =
            Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "test-callback"));
    private final ClientProxy proxy = new ClientProxy(
            new UUID(1, 1),
            1,
            SizeLimits.DEFAULT,
            new FlowLimits(SizeLimits.DEFAULT.windowBytes(), Long.MAX_VALUE, 0),
            this,
            now());
    private final Deque<Request> requests = new ArrayDeque<>();
    private final Map<List<Long>, byte[]> bodies = new HashMap<>();
    private final Map<String, Integer> interest = new LinkedHashMap<>();
    private final Map<Long, String> wakes = new HashMap<>();
    private volatile GridState state = GridState.EMPTY;
    private volatile GridState localState = GridState.EMPTY;
    private long logNanos;
    private long epoch;
    private long wakeNumber;
    private boolean silent;
    private boolean rejecting;
    private boolean diskFull;
    private boolean expiring;

    public final List<Request> sentRequests = new ArrayList<>();
    public final EventLoopClient client;
    public final MapWatch watch = new MapWatch(NODE.node());
    public final long timeoutNanos = Timeouts.HANG.toNanos();
    private final CallbackExecutor callbacks = new CallbackExecutor("test-user-callback");
    public final ListenerThreads listenerThreads = new ListenerThreads("test-listener");
    public final KeyChecks keyChecks = new KeyChecks(this::state, this::now);

    public OneNodeGrid() {
        client = new EventLoopClient(NODE.node(), this, this::now, this::now, callbacks);
        callback.execute(client::enterCallbackThread);
        run(() -> configure(FeatureLevel.LATEST));
        run(() -> proxy.onLeaderChange(LEADER, ++epoch, "", now()));
        loop.scheduleWithFixedDelay(() -> turn(this::tick), 1, 1, TimeUnit.MILLISECONDS);
    }

    private long now() {
        return System.nanoTime() + skippedNanos.get();
    }

    private void tick() {
        if (expiring && proxy.pendingCount() > 0) {
            skippedNanos.addAndGet(timeoutNanos / 10);
        }
        proxy.tick(now());
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    // ---- handles

    public ClusterQueue<String> queue(String name) {
        return queue(name, Long.MAX_VALUE);
    }

    public ClusterQueue<String> queue(String name, long capacity) {
        return new ClusterQueue<>(
                settings(name, capacity),
                Codecs.string(),
                client,
                timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
    }

    public ClusterQueue<byte[]> bytesQueue(String name) {
        return new ClusterQueue<>(
                QueueSettings.of(name, "bytes"),
                Codecs.bytes(),
                client,
                timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
    }

    public static QueueSettings settings(String name, long capacity) {
        return new QueueSettings(name, "string", List.of(), capacity, FullPolicy.REJECT);
    }

    public ClusterMap<String, String> map(String name) {
        return map(name, Codecs.string());
    }

    public <V> ClusterMap<String, V> map(String name, Codec<V> values) {
        return map(name, values, timeoutNanos);
    }

    public <V> ClusterMap<String, V> map(String name, Codec<V> values, long timeoutNanos) {
        ClusterMap.Local local = local(
                key -> state.query(new Query.Get(name, key)) instanceof Answer.Value value ? value.value() : null);
        return new ClusterMap<>(
                MapSettings.of(name, "string", values.name()),
                Codecs.string(),
                values,
                client,
                local,
                timeoutNanos,
                Application.UNTRACKED.audit());
    }

    // ---- fault injection

    /** While this is on, the leader queues requests without handling them. */
    public void silence(boolean on) {
        run(() -> silent = on);
    }

    /** While this is on, the clock skips ahead whenever a call is unanswered, so that the call times out. */
    public void expireUnansweredCalls(boolean on) {
        run(() -> expiring = on);
    }

    /** Advances the clock of the calls by one timeout. */
    public void skipTimeout() {
        skip(Duration.ofNanos(timeoutNanos));
    }

    /** Advances the node's clock, but not log time. */
    public void skip(Duration time) {
        run(() -> {
            skippedNanos.addAndGet(time.toNanos());
            proxy.tick(now());
        });
    }

    /** Lets the silenced leader execute its queued requests, and drops the responses. */
    public void executeWithoutResponding() {
        run(() -> {
            requests.forEach(this::handle);
            requests.clear();
        });
    }

    public void rejectWrites(boolean on) {
        run(() -> rejecting = on);
    }

    /** Rejects the writes that need room on the disk from now on. */
    public void fillDisk() {
        run(() -> diskFull = true);
    }

    public List<Request> requests() {
        return onLoop(grid -> List.copyOf(sentRequests));
    }

    public void loseLeader() {
        run(() -> {
            requests.clear();
            proxy.onLeaderChange(null, epoch, "the test removed the leader", now());
        });
    }

    public void restoreLeader() {
        run(() -> {
            interest.clear();
            wakes.clear();
            proxy.onLeaderChange(LEADER, ++epoch, "", now());
        });
    }

    /** Replaces the new cluster with one at a served feature level. Must precede the first call. */
    public void startAt(int level) {
        if (level < FeatureLevel.OLDEST_SERVED) {
            throw new AssertionError("no call is served at level " + level);
        }
        replaceCluster(level, () -> {});
    }

    /**
     * Replaces the new cluster with one that has executed actions at an old feature level, and has then been upgraded. Must precede the first call.
     *
     * @return the results of the actions
     */
    public List<Result> startWithOldData(int level, Action... actions) {
        List<Result> results = new ArrayList<>();
        replaceCluster(level, () -> {
            UUID session = new UUID(7, 7);
            apply(new Command.OpenSession(session, NODE, 0));
            for (Action action : actions) {
                Outcome outcome =
                        apply(new Command.Execute(session, results.size() + 1, 1, List.of(), List.of(), action));
                results.add(((Outcome.Executed) outcome).result());
            }
            configure(FeatureLevel.OLDEST_SERVED);
            configure(FeatureLevel.LATEST);
        });
        return results;
    }

    private void replaceCluster(int level, Runnable history) {
        run(() -> {
            if (sentRequests.size() != 1) {
                throw new AssertionError("the cluster is already in use: " + sentRequests);
            }
            state = GridState.EMPTY;
            configure(level);
            history.run();
            handle(sentRequests.get(0)); // opens the proxy's session again
        });
    }

    private void configure(int level) {
        Configuration alone = new Configuration(new ClusterId(new UUID(1, 1)), List.of(NODE), 0, level);
        applyEntry(EntryKind.CONFIGURATION, alone.encode());
    }

    /** Advances log time. */
    public void advanceLogTime(Duration time) {
        run(() -> {
            logNanos += time.toNanos();
            applyEntry(EntryKind.TICK, new byte[0]);
        });
    }

    private void applyEntry(EntryKind kind, byte[] payload) {
        long index = state.appliedIndex() + 1;
        state = state.apply(new LogEntry(index, 1, index + logNanos, kind, payload))
                .state();
        localState = state;
        wake();
    }

    /** Replaces the local state with one that has a queue which the cluster does not know. */
    public void fakeLocalQueue(QueueSettings settings) {
        UUID session = new UUID(8, 8);
        Command open = new Command.OpenSession(session, NODE, 1);
        Command create =
                new Command.Execute(session, 1, 1, List.of(), List.of(), new CatalogAction.CreateQueue(settings));
        localState = applied(applied(GridState.EMPTY, open).state(), create).state();
    }

    public int pending() {
        return onLoop(grid -> grid.proxy.pendingCount());
    }

    public int waiters(String queue) {
        return onLoop(grid -> Objects.requireNonNullElse(grid.proxy.waiters().get(queue), 0));
    }

    public long count(Class<? extends Request> type) {
        return onLoop(
                grid -> grid.sentRequests.stream().filter(type::isInstance).count());
    }

    private <T> T onLoop(Function<OneNodeGrid, T> task) {
        Future<T> answer = loop.submit(() -> task.apply(this));
        try {
            return answer.get();
        } catch (Exception e) {
            throw new AssertionError("the task failed on the loop", e);
        }
    }

    private void run(Runnable task) {
        onLoop(grid -> {
            grid.turn(task);
            return true;
        });
    }

    // ---- the loop

    private void turn(Runnable task) {
        try {
            turnOrThrow(task);
        } catch (RuntimeException | Error e) {
            e.printStackTrace(); // the executor would swallow it
            throw e;
        }
    }

    private void turnOrThrow(Runnable task) {
        task.run();
        while (!silent && !requests.isEmpty()) {
            Response response = handle(requests.remove());
            if (response != null) {
                proxy.onResponse(response, now());
            }
            wake();
        }
    }

    private Response handle(Request request) {
        if (request instanceof Request.Open open) {
            apply(new Command.OpenSession(open.session(), NODE, open.start()));
            return new Response.Opened(open.session());
        } else if (request instanceof Request.Write write) {
            return handle(write);
        } else if (request instanceof Request.Read read) {
            Answer partial = state.query(read.query());
            PendingReasons reasons = PendingReasons.of(state, read.query(), partial);
            Answer answer = reasons == null ? partial : reasons.completed(bodies(reasons.key(), reasons.numbers()));
            List<byte[]> found = answer instanceof Answer.WithBodies elements
                    ? bodies(elements.queue(), elements.sequences())
                    : List.of();
            return new Response.Answered(read.read(), answer, found, state.appliedIndex());
        } else if (request instanceof Request.Interest waiting) {
            interest.put(waiting.queue() + (waiting.room() ? "/room" : ""), waiting.waiters());
        } else if (request instanceof Request.Decline decline) {
            wakes.remove(decline.wake());
        }
        return null;
    }

    private Response handle(Request.Write write) {
        wakes.remove(write.wake());
        if (diskFull && write.action().footprint(StateView.BLANK).disk()) {
            return new Response.NotExecuted(
                    write.session(), write.sequence(), Response.RejectReason.STORAGE_FULL, "the disk is full");
        }
        if (rejecting) {
            return new Response.NotExecuted(
                    write.session(), write.sequence(), Response.RejectReason.NO_QUORUM, "only n1 is reachable");
        }
        Outcome outcome = apply(new Command.Execute(
                write.session(), write.sequence(), write.floor(), write.closed(), List.of(), write.action()));
        if (!(outcome instanceof Outcome.Executed executed)) {
            throw new AssertionError("unexpected " + outcome);
        }
        List<byte[]> found = executed.result() instanceof Result.Polled polled
                ? bodies(polled.queue(), polled.sequences())
                : executed.result() instanceof Result.Received received
                        ? bodies(received.queue(), received.sequences())
                        : List.of();
        return new Response.Executed(write.session(), write.sequence(), executed.result(), found);
    }

    private List<byte[]> bodies(long queue, List<Long> sequences) {
        return sequences.stream()
                .map(sequence -> bodies.get(List.of(queue, sequence)))
                .toList();
    }

    private Outcome apply(Command command) {
        ApplyResult applied = applied(state, command);
        state = applied.state();
        localState = state;
        watch.applied(state, applied.changes());
        applied.bodies()
                .forEach(change ->
                        change.forEachNew((queue, sequence, body) -> bodies.put(List.of(queue, sequence), body)));
        return Objects.requireNonNull(applied.outcome());
    }

    private ApplyResult applied(GridState before, Command command) {
        long index = before.appliedIndex() + 1;
        return before.apply(new LogEntry(index, 1, index + logNanos, EntryKind.COMMAND, CommandCodec.encode(command)));
    }

    private void wake() {
        interest.forEach((key, waiting) -> {
            boolean room = key.endsWith("/room");
            String queue = room ? key.substring(0, key.length() - 5) : key;
            long ready = state.awaitedCount(queue, room);
            long outstanding = wakes.values().stream().filter(key::equals).count();
            for (long i = outstanding; i < Math.min(ready, waiting); i++) {
                wakes.put(++wakeNumber, key);
                proxy.onResponse(new Response.Wake(queue, room, wakeNumber), now());
            }
        });
    }

    @Override
    public void send(Request request) {
        sentRequests.add(request);
        requests.add(request);
    }

    @Override
    public void complete(Runnable completion) {
        callback.execute(completion);
    }

    @Override
    public UUID newSession() {
        return UUID.randomUUID();
    }

    @Override
    public boolean submit(PendingCall<?> call) {
        if (loop.isShutdown()) {
            return false;
        }
        loop.execute(() -> turn(() -> proxy.submit(call, now())));
        return true;
    }

    @Override
    public GridState state() {
        return localState;
    }

    @Override
    public int level() {
        return state.level();
    }

    @Override
    public void cancel(PendingCall<?> call) {
        loop.execute(() -> turn(() -> proxy.cancel(call, now())));
    }

    @Override
    public void close() {
        if (loop.isShutdown()) {
            return;
        }
        run(() -> proxy.close(now()));
        loop.shutdownNow();
        callback.shutdown();
        callbacks.close();
        listenerThreads.close();
    }

    @Override
    public StateWatch stateWatch() {
        throw new UnsupportedOperationException("this inbox does not report changes of its state");
    }

    /** A local replica of a map whose values come from a function. */
    public ClusterMap.Local local(Function<byte[], byte @Nullable []> values) {
        return new ClusterMap.Local() {
            @Override
            public EntryOwner entryOwner() {
                throw new UnsupportedOperationException("held entries need a real node");
            }

            @Override
            public byte @Nullable [] get(byte[] key) {
                return values.apply(key);
            }

            @Override
            public MapWatch watch() {
                return watch;
            }

            @Override
            public ListenerThreads listenerThreads() {
                return listenerThreads;
            }

            @Override
            public KeyCheck keyCheck(Codec<?> codec) {
                return keyChecks.of(CHECKED_MAP, codec);
            }
        };
    }
}
