package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.state.Answer;
import io.ngrid.node.state.Applied;
import io.ngrid.node.state.CatalogAction;
import io.ngrid.node.state.Command;
import io.ngrid.node.state.CommandCodec;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.Outcome;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.Result;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.callback.ListenerThreads;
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
 * The real client, proxy and state machine with a leader that commits at once; one thread for the loop, one for callbacks.
 * The test may silence the leader, make it refuse, or take it away.
 */
final class OneNodeGrid implements LoopClient.Inbox, ClientProxy.Out, AutoCloseable {
    private static final Member NODE = new Member(new NodeId("n1"), new StorageId(new UUID(3, 3)));
    private static final NodeId LEADER = new NodeId("n1");

    private final AtomicLong skippedNanos = new AtomicLong();
    private final ScheduledExecutorService loop =
            Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "test-loop"));
    private final ScheduledExecutorService callback =
            Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "test-callback"));
    private final ClientProxy proxy = new ClientProxy(new UUID(1, 1), 1, this, now());
    private final Deque<Request> requests = new ArrayDeque<>();
    private final Map<List<Long>, byte[]> bodies = new HashMap<>();
    private final Map<String, Integer> interest = new LinkedHashMap<>();
    private final Map<Long, String> wakes = new HashMap<>();
    private volatile GridState state = GridState.EMPTY;
    private volatile GridState appliedHere = GridState.EMPTY;
    private long logNanos;
    private long epoch;
    private long wakeNumber;
    private boolean silent;
    private boolean refusing;
    private boolean expiring;

    final List<Request> seen = new ArrayList<>();
    final LoopClient client;
    final MapWatch watch = new MapWatch(NODE.node());
    final long timeoutNanos = Timeouts.HANG.toNanos();
    private final CallbackExecutor callbacks = new CallbackExecutor("test-user-callback");
    private final ListenerThreads listenerThreads = new ListenerThreads("test-listener");

    OneNodeGrid() {
        client = new LoopClient(this, this::now, callbacks);
        callback.execute(client::enterCallbackThread);
        run(() -> proxy.leader(LEADER, ++epoch, "", now()));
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

    // ---- what callers use

    ClusterQueue<String> queue(String name) {
        return queue(name, Long.MAX_VALUE);
    }

    ClusterQueue<String> queue(String name, long capacity) {
        return new ClusterQueue<>(settings(name, capacity), Codecs.string(), client, timeoutNanos);
    }

    ClusterQueue<byte[]> bytesQueue(String name) {
        return new ClusterQueue<>(QueueSettings.of(name, "bytes"), Codecs.bytes(), client, timeoutNanos);
    }

    static QueueSettings settings(String name, long capacity) {
        return new QueueSettings(name, "string", List.of(), capacity, FullPolicy.REJECT);
    }

    ClusterMap<String, String> map(String name) {
        return map(name, Codecs.string());
    }

    <V> ClusterMap<String, V> map(String name, Codec<V> values) {
        return map(name, values, timeoutNanos);
    }

    <V> ClusterMap<String, V> map(String name, Codec<V> values, long timeoutNanos) {
        ClusterMap.Local local = new ClusterMap.Local() {
            @Override
            public byte @Nullable [] get(byte[] key) {
                return state.query(new Query.Get(name, key)) instanceof Answer.Value value ? value.value() : null;
            }

            @Override
            public MapWatch watch() {
                return watch;
            }

            @Override
            public ListenerThreads listenerThreads() {
                return listenerThreads;
            }
        };
        return new ClusterMap<>(
                MapSettings.of(name, "string", values.name()), Codecs.string(), values, client, local, timeoutNanos);
    }

    // ---- what the test does to the leader

    /** The leader takes requests and neither handles nor answers them. */
    void silence(boolean on) {
        run(() -> silent = on);
    }

    /** While this is on, the clock skips ahead whenever a call is unanswered, so that the call times out. */
    void expireUnansweredCalls(boolean on) {
        run(() -> expiring = on);
    }

    /** Advances the clock of the calls by one timeout. */
    void skipTimeout() {
        run(() -> {
            skippedNanos.addAndGet(timeoutNanos);
            proxy.tick(now());
        });
    }

    /** The silenced leader executes the requests that it has, and its responses are lost. */
    void executeWithoutResponding() {
        run(() -> {
            requests.forEach(this::handle);
            requests.clear();
        });
    }

    void refuse(boolean on) {
        run(() -> refusing = on);
    }

    void loseLeader() {
        run(() -> {
            requests.clear();
            proxy.leader(null, epoch, "the test took the leader away", now());
        });
    }

    void findLeader() {
        run(() -> {
            interest.clear();
            wakes.clear();
            proxy.leader(LEADER, ++epoch, "", now());
        });
    }

    /** The cluster goes to the latest feature level. */
    void raise() {
        raise(FeatureLevel.LATEST);
    }

    void raise(int level) {
        Configuration alone = new Configuration(new ClusterId(new UUID(1, 1)), List.of(NODE), 0, level);
        run(() -> take(EntryKind.CONFIGURATION, alone.encode()));
    }

    /** Log time goes on. */
    void pass(Duration time) {
        run(() -> {
            logNanos += time.toNanos();
            take(EntryKind.TICK, new byte[0]);
        });
    }

    private void take(EntryKind kind, byte[] payload) {
        long index = state.appliedIndex() + 1;
        state = state.apply(new LogEntry(index, 1, index + logNanos, kind, payload))
                .state();
        appliedHere = state;
        wake();
    }

    /** This node has applied the creation of a queue that the cluster knows nothing of. */
    void believe(QueueSettings settings) {
        UUID session = new UUID(8, 8);
        Command open = new Command.OpenSession(session, NODE, 1);
        Command create =
                new Command.Execute(session, 1, 1, List.of(), List.of(), new CatalogAction.CreateQueue(settings));
        appliedHere = applied(applied(GridState.EMPTY, open).state(), create).state();
    }

    int pending() {
        return ask(grid -> grid.proxy.pendingCount());
    }

    int waiters(String queue) {
        return ask(grid -> grid.proxy.waiters().getOrDefault(queue, 0));
    }

    long count(Class<? extends Request> type) {
        return ask(grid -> grid.seen.stream().filter(type::isInstance).count());
    }

    private <T> T ask(Function<OneNodeGrid, T> question) {
        Future<T> answer = loop.submit(() -> question.apply(this));
        try {
            return answer.get();
        } catch (Exception e) {
            throw new AssertionError("the loop does not answer", e);
        }
    }

    private void run(Runnable task) {
        ask(grid -> {
            grid.turn(task);
            return true;
        });
    }

    // ---- the loop

    private void turn(Runnable task) {
        try {
            turnOrThrow(task);
        } catch (RuntimeException | Error e) {
            e.printStackTrace(); // the executor would keep it to itself
            throw e;
        }
    }

    private void turnOrThrow(Runnable task) {
        task.run();
        while (!silent && !requests.isEmpty()) {
            Response response = handle(requests.remove());
            if (response != null) {
                proxy.received(response, now());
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
            Answer answer = state.query(read.query());
            List<byte[]> found = answer instanceof Answer.Elements elements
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
        if (refusing) {
            return new Response.NotExecuted(
                    write.session(), write.sequence(), Response.Refused.NO_QUORUM, "only n1 is there");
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
        Applied applied = applied(state, command);
        state = applied.state();
        appliedHere = state;
        watch.applied(state, applied.changes());
        applied.bodies()
                .forEach(change ->
                        change.forEachNew((queue, sequence, body) -> bodies.put(List.of(queue, sequence), body)));
        return Objects.requireNonNull(applied.outcome());
    }

    private Applied applied(GridState before, Command command) {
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
                proxy.received(new Response.Wake(queue, room, wakeNumber), now());
            }
        });
    }

    @Override
    public void send(Request request) {
        seen.add(request);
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
    public boolean submit(Pending<?> call) {
        if (loop.isShutdown()) {
            return false;
        }
        loop.execute(() -> turn(() -> proxy.submit(call, now())));
        return true;
    }

    @Override
    public GridState state() {
        return appliedHere;
    }

    @Override
    public void cancel(Pending<?> call) {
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
}
