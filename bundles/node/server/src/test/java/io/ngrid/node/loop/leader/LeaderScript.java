package io.ngrid.node.loop.leader;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.rpc.WriteBatcher;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives a {@link LeaderRequests} on the real state machine. The test decides when entries commit and reads are confirmed.
 * The state is at the latest feature level, and has a queue {@code q} and the sessions of two nodes, one of which sends the requests.
 */
public final class LeaderScript implements LeaderRequests.Log, LeaderRequests.Out {
    static final long SECOND = 1_000_000_000L;
    static final long SESSION_TIMEOUT = 100 * SECOND;
    static final long MAPS_MAX = 1_000;
    public static final Member SELF = member(3);
    public static final Member NODE = member(1);
    static final Member OTHER = member(2);
    public static final UUID SESSION = new UUID(0, 1);
    static final UUID OTHER_SESSION = new UUID(0, 2);

    private final List<Response> responses = new ArrayList<>();
    private final List<LogEntry> log = new ArrayList<>();
    private final TreeMap<Long, Long> unconfirmed = new TreeMap<>();
    private final Deque<Runnable> undrained = new ArrayDeque<>();
    final MemoryBodies bodies = new MemoryBodies();
    private final Applier applier;
    final RequestLimiter admission;
    final LeaderRequests requests;
    long now = SECOND;
    long room = Long.MAX_VALUE;
    int timeReadings;
    /** Whether the send buffer accepts responses immediately. */
    boolean drains = true;

    boolean connected = true;

    /** The index in the last answer to a read, which {@link #responses} omits. */
    long readIndex;

    /** Up to this index, a follower completes its own calls. */
    long followerKnownIndex;

    /** The outcome of the command that was applied last. */
    @Nullable
    Outcome lastOutcome;

    private long committed;

    LeaderScript() {
        this(RequestLimiter.of(SizeLimits.DEFAULT));
    }

    LeaderScript(RequestLimiter admission) {
        this(admission, SizeLimits.DEFAULT, MAPS_MAX);
    }

    LeaderScript(RequestLimiter admission, SizeLimits limits, long mapsMax) {
        this.admission = admission;
        applier = new Applier(
                GridState.EMPTY,
                new MemoryBodies(),
                (state, outcomes, hashes, changes, names) -> onApplied(state, outcomes, names));
        append(new Command.OpenSession(SESSION, NODE, 1));
        append(new Command.OpenSession(OTHER_SESSION, OTHER, 1));
        QueueSettings settings = new QueueSettings("q", "bytes", List.of(), 100, FullPolicy.REJECT);
        append(new Command.Execute(OTHER_SESSION, 1, 1, List.of(), List.of(), new CatalogAction.CreateQueue(settings)));
        Configuration alone = new Configuration(new ClusterId(new UUID(1, 1)), List.of(SELF), 0, FeatureLevel.LATEST);
        log.add(new LogEntry(log.size() + 1, 1, log.size(), EntryKind.CONFIGURATION, alone.encode()));
        applier.apply(log);
        committed = log.size();
        log.add(new LogEntry(log.size() + 1, 2, log.size(), EntryKind.NO_OP, new byte[0]));
        Lane direct = new DirectLane();
        requests = new LeaderRequests(
                log.size(),
                SECOND,
                new LeaderSessions(SELF, SESSION_TIMEOUT, now),
                limits,
                admission,
                new MemoryLimits(mapsMax, QueueBudget.UNLIMITED),
                applier.state(),
                this,
                this,
                new ElementReader(bodies, direct, direct, direct),
                (queue, sequences, done) -> repairs.add(done));
    }

    /** A leader whose no-op has been applied. */
    static LeaderScript ready() {
        return ready(RequestLimiter.of(SizeLimits.DEFAULT));
    }

    /** A ready leader with the given limits. */
    static LeaderScript ready(RequestLimiter admission) {
        LeaderScript script = new LeaderScript(admission);
        script.commit();
        return script;
    }

    public static Member member(int number) {
        return new Member(new NodeId("node-" + number), new StorageId(new UUID(7, number)));
    }

    /** Makes all further reads of bodies fail. */
    void loseBodies() {
        bodies.lost = true;
    }

    // ---- requests

    void write(long sequence, Action action) {
        send(new Request.Write(SESSION, sequence, 1, List.of(), false, 0, action));
    }

    /** Sends writes as one batch request. */
    void writeBatch(long first, Action... actions) {
        WriteBatcher batches = new WriteBatcher(SizeLimits.DEFAULT, this::send);
        for (int i = 0; i < actions.length; i++) {
            batches.send(new Request.Write(SESSION, first + i, 1, List.of(), false, 0, actions[i]));
        }
        batches.flush();
    }

    void send(Request request) {
        send(NODE, request);
    }

    void send(Member from, Request request) {
        requests.request(from, request, now);
        requests.endTurn();
    }

    static Action offer(String element) {
        return new QueueAction.Offer("q", List.of(element.getBytes(StandardCharsets.UTF_8)));
    }

    static Action poll() {
        return new QueueAction.Poll("q", 1);
    }

    /** Advances the clock and ticks the leader. */
    void advance(long nanos) {
        now += nanos;
        requests.tick(now);
        requests.endTurn();
    }

    // ---- the log

    private void append(Command command) {
        log.add(new LogEntry(log.size() + 1, 1, log.size(), EntryKind.COMMAND, CommandCodec.encode(command)));
    }

    /** Commits and applies all proposals, and reports them as being on W disks. */
    void commit() {
        applyOnly();
        requests.answerable(committed);
        requests.endTurn();
    }

    /** Commits and applies all proposals, without reporting them as being on W disks. */
    void applyOnly() {
        List<LogEntry> more = List.copyOf(log.subList((int) committed, log.size()));
        committed = log.size();
        if (!more.isEmpty()) {
            applier.apply(more);
            requests.endTurn();
        }
    }

    private void onApplied(GridState state, List<Applier.AppliedCommand> outcomes, ChangedNames names) {
        outcomes.forEach(command -> lastOutcome = command.outcome());
        if (requests != null) {
            requests.applied(state, outcomes, names, now);
        }
    }

    /** Confirms all pending reads. */
    void confirm() {
        Map<Long, Long> pending = new TreeMap<>(unconfirmed);
        unconfirmed.clear();
        pending.forEach(requests::readConfirmed);
        requests.endTurn();
    }

    @Override
    public long lastIndex() {
        return log.size();
    }

    @Override
    public void propose(List<byte[]> payloads) {
        payloads.forEach(payload -> log.add(new LogEntry(log.size() + 1, 2, log.size(), EntryKind.COMMAND, payload)));
    }

    @Override
    public long room() {
        return room;
    }

    @Override
    public long time() {
        timeReadings++;
        return log.get(log.size() - 1).time();
    }

    @Override
    public List<NodeId> laggingVoters() {
        return List.of(OTHER.node());
    }

    @Override
    public long readIndexFor(Member sender, long epoch) {
        return -1;
    }

    @Override
    public long replicaIndex(Member node) {
        return 0;
    }

    @Override
    public void announceCommit(Member node, long index) {}

    @Override
    public boolean isKnownTo(Member follower, long index) {
        return index <= followerKnownIndex;
    }

    @Override
    public void busiestNodeChanged(Member node) {}

    @Override
    public void confirmReads(long firstRead, long lastRead) {
        for (long read = firstRead; read <= lastRead; read++) {
            unconfirmed.put(read, committed);
        }
    }

    @Override
    public void respond(Member to, Response response, Runnable accepted) {
        if (response instanceof Response.Answered answered) {
            readIndex = answered.index();
            responses.add(new Response.Answered(answered.read(), answered.answer(), answered.bodies()));
        } else {
            responses.add(response);
        }
        if (drains) {
            accepted.run();
        } else {
            undrained.add(accepted);
        }
    }

    @Override
    public boolean isReachable(Member to) {
        return connected;
    }

    /** Lets the send buffer accept one waiting response. */
    void acceptOne() {
        undrained.remove().run();
    }

    boolean hasUndrained() {
        return !undrained.isEmpty();
    }

    /** Breaks the connection to a node, and drops the responses in flight. */
    void disconnect(Member member) {
        undrained.clear();
        requests.disconnected(member);
    }

    // ---- recorded output

    /** Returns the responses sent since the last call. */
    List<Response> responses() {
        List<Response> copy = List.copyOf(responses);
        responses.clear();
        return copy;
    }

    /** The commands proposed in this epoch. */
    List<Command> proposed() {
        return log.stream()
                .filter(entry -> entry.epoch() == 2 && entry.kind() == EntryKind.COMMAND)
                .map(entry -> CommandCodec.decode(entry.payload()))
                .toList();
    }

    GridState state() {
        return applier.state();
    }

    /** A lane that runs tasks on the calling thread. */
    private static final class DirectLane implements Lane {
        @Override
        public boolean execute(Runnable task) {
            task.run();
            return true;
        }

        @Override
        public void wake() {}

        @Override
        public void stop() {}
    }

    /** The callbacks of the repairs that the leader has started. */
    final List<Consumer<List<Long>>> repairs = new ArrayList<>();
}
