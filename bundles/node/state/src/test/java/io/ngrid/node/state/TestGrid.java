package io.ngrid.node.state;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Applies commands to a state, and tracks its log and live bodies. */
public final class TestGrid {
    static final UUID SESSION = new UUID(0, 1);
    static final Member NODE_1 = new Member(new NodeId("node-1"), new StorageId(new UUID(7, 1)));
    static final Member NODE_2 = new Member(new NodeId("node-2"), new StorageId(new UUID(7, 2)));
    static final Member NODE_3 = new Member(new NodeId("node-3"), new StorageId(new UUID(7, 3)));

    final List<LogEntry> log = new ArrayList<>();
    final LiveBodies bodies = new LiveBodies();
    public GridState state = GridState.EMPTY;
    private long sequence;

    /** Log time elapsed in addition to 10 ns per entry. */
    private long elapsedNanos;

    public static TestGrid withSession() {
        TestGrid grid = new TestGrid();
        grid.open(SESSION, NODE_1, 1);
        return grid;
    }

    @Nullable
    Outcome apply(EntryKind kind, byte[] payload) {
        LogEntry entry = new LogEntry(log.size() + 1, 1, log.size() * 10L + elapsedNanos, kind, payload);
        log.add(entry);
        ApplyResult applied = state.apply(entry);
        state = applied.state();
        bodies.accept(applied.bodies());
        return applied.outcome();
    }

    /** Advances log time, which takes effect with the next entry. */
    void advance(long nanos) {
        elapsedNanos += nanos;
    }

    /** The log time of the next entry. */
    long now() {
        return log.size() * 10L + elapsedNanos;
    }

    /** Appends tick entries, as the leader does, until no deadline is due [R6]. */
    void tick() {
        while (state.nextDeadline() <= now()) {
            apply(EntryKind.TICK, new byte[0]);
        }
    }

    Outcome apply(Command command) {
        Outcome outcome = apply(EntryKind.COMMAND, CommandCodec.encode(command));
        if (outcome == null) {
            throw new AssertionError("a command must have an outcome");
        }
        return outcome;
    }

    void configure(Member... voters) {
        apply(EntryKind.CONFIGURATION, new Configuration(new ClusterId(new UUID(1, 1)), List.of(voters), 0).encode());
    }

    public void upgradeTo(int level) {
        Configuration alone = new Configuration(new ClusterId(new UUID(1, 1)), List.of(NODE_1), 0);
        apply(EntryKind.CONFIGURATION, alone.atLevel(level).encode());
    }

    /** Sets only the counters, because two million real keys would take minutes. */
    void setKeyCounters(long ordered, long dedupKeys) {
        ExpiryIndex real = state.expiry();
        state = with(
                state,
                new ExpiryIndex(
                        real.deadlines(),
                        real.windows(),
                        real.leaseGrace(),
                        real.timerGrace(),
                        ordered,
                        dedupKeys,
                        real.memory()),
                state.locks());
    }

    static GridState with(GridState state, ExpiryIndex expiry, Locks locks) {
        return new GridState(
                state.appliedIndex(),
                state.appliedEpoch(),
                state.time(),
                state.configuration(),
                state.formation(),
                state.queues(),
                state.maps(),
                state.sessions(),
                state.ended(),
                state.tombstones(),
                state.declarations(),
                state.used(),
                expiry,
                state.producers(),
                locks,
                state.hash());
    }

    /** Passes time during which the cluster was stopped [T5]. */
    void bridge(long nanos) {
        advance(nanos);
        apply(EntryKind.NO_OP, new EpochStart(1, nanos, false).encode());
    }

    /** Applies the first entry of a new leader [Q8]. */
    void changeLeader(boolean planned) {
        apply(EntryKind.NO_OP, new EpochStart(1, 0, planned).encode());
    }

    Outcome open(UUID session, Member owner, long start) {
        return apply(new Command.OpenSession(session, owner, start));
    }

    /** Executes an action with the next sequence of {@link #SESSION}, and settles all earlier ones. */
    public Result run(Action action) {
        sequence++;
        return ((Outcome.Executed) execute(sequence, sequence, action)).result();
    }

    Outcome execute(long sequence, long floor, Action action) {
        return apply(new Command.Execute(SESSION, sequence, floor, List.of(), List.of(), action));
    }

    void createQueue(String name, long capacity, FullPolicy policy) {
        run(new CatalogAction.CreateQueue(new QueueSettings(name, "bytes", List.of(), capacity, policy)));
    }

    static Action offer(String queue, String... elements) {
        return new QueueAction.Offer(
                queue, Arrays.stream(elements).map(TestGrid::bytes).toList());
    }

    static Action poll(String queue) {
        return new QueueAction.Poll(queue, 1);
    }

    static Action put(String map, String key, String value) {
        return new MapAction.Put(map, bytes(key), bytes(value), MapAction.Condition.ALWAYS, 0);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte @Nullable [] bytes) {
        return bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
    }

    /** Answers a query as the leader does, with the stored reasons. */
    Answer query(Query query) {
        Answer answer = state.query(query);
        PendingReasons reasons = PendingReasons.of(state, query, answer);
        return reasons == null
                ? answer
                : reasons.completed(reasons.numbers().stream()
                        .map(number -> bodies.read(reasons.key(), number))
                        .toList());
    }

    /** The bodies that a poll result references. */
    List<String> elements(Result result) {
        Result.Polled polled = (Result.Polled) result;
        return polled.sequences().stream()
                .map(element -> text(bodies.read(polled.queue(), element)))
                .toList();
    }
}
