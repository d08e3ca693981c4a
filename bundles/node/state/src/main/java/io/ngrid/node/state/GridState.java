package io.ngrid.node.state;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.StateView;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.Backlog;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.Held;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.Totals;
import io.ngrid.node.state.session.EndedSession;
import io.ngrid.node.state.session.Producers;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.vavr.collection.HashMap;
import io.vavr.collection.Map;
import io.vavr.collection.TreeMap;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state after an entry. It is immutable, so any thread may read it and a point-in-time view is free. It
 * depends on the log alone [R6]: equal logs produce equal states. The bodies of queue elements are stored separately.
 *
 * @param appliedIndex index of the last applied entry; initially 0
 * @param appliedEpoch that entry's epoch
 * @param time that entry's log time in nanoseconds
 * @param configuration the latest applied configuration; initially null
 * @param formation the configuration that formed the cluster; initially null
 * @param sessions open sessions by ID
 * @param ended sessions that must not be reopened, by ID
 * @param used whether the log has ever held an element, a map entry or a second member [M1]
 * @param hash the running hash of all applied entries and their outcomes
 * @param mapsMemory the estimated heap usage of all maps, in bytes. Every write needs it, so it is stored [Q35]
 * @param subscriptions derived from the settings of the queues
 */
public record GridState(
        long appliedIndex,
        long appliedEpoch,
        long time,
        @Nullable Configuration configuration,
        @Nullable Configuration formation,
        Map<String, ReadOnlyQueue> queues,
        Map<String, MapState> maps,
        Map<UUID, SessionState> sessions,
        Map<UUID, EndedSession> ended,
        Tombstones tombstones,
        DeclarationRecords declarations,
        boolean used,
        ExpiryIndex expiry,
        Producers producers,
        Locks locks,
        long hash,
        long mapsMemory,
        Subscriptions subscriptions)
        implements StateView, CatalogView {

    /** The state before the first entry. */
    public static final GridState EMPTY = new GridState(
            0,
            0,
            0,
            null,
            null,
            TreeMap.empty(),
            TreeMap.empty(),
            HashMap.empty(),
            HashMap.empty(),
            Tombstones.NONE,
            DeclarationRecords.NONE,
            false,
            ExpiryIndex.EMPTY,
            Producers.NONE,
            Locks.NONE,
            0);

    /** Derives {@link #mapsMemory} and {@link #subscriptions}. */
    public GridState(
            long appliedIndex,
            long appliedEpoch,
            long time,
            @Nullable Configuration configuration,
            @Nullable Configuration formation,
            Map<String, ReadOnlyQueue> queues,
            Map<String, MapState> maps,
            Map<UUID, SessionState> sessions,
            Map<UUID, EndedSession> ended,
            Tombstones tombstones,
            DeclarationRecords declarations,
            boolean used,
            ExpiryIndex expiry,
            Producers producers,
            Locks locks,
            long hash) {
        this(
                appliedIndex,
                appliedEpoch,
                time,
                configuration,
                formation,
                queues,
                maps,
                sessions,
                ended,
                tombstones,
                declarations,
                used,
                expiry,
                producers,
                locks,
                hash,
                maps.foldLeft(0L, (bytes, map) -> bytes + map._2.memory()),
                queues.foldLeft(Subscriptions.NONE, (all, queue) -> all.changed(null, queue._2)));
    }

    /**
     * Applies the next entry. A malformed command produces a failed outcome, never an exception.
     *
     * @throws IllegalStateException if the log is corrupt: the index is not the next one, the epoch or time decreases,
     *     or a configuration cannot be decoded
     */
    public ApplyResult apply(LogEntry entry) {
        checkNext(entry);
        Execution execution = new Execution(this, entry);
        execution.begin(this, entry);
        Configuration latest = configuration;
        Outcome outcome = null;
        if (entry.kind() == EntryKind.COMMAND) {
            outcome = run(entry, execution);
        } else if (entry.kind() == EntryKind.CONFIGURATION) {
            latest = configuration(entry);
            execution.configure(configuration, latest);
        }
        execution.end();
        return new ApplyResult(
                execution.stateAfter(this, entry, latest, outcome),
                outcome,
                execution.bodies(),
                execution.changes(),
                execution.names());
    }

    private void checkNext(LogEntry entry) {
        if (entry.index() != appliedIndex + 1) {
            throw new IllegalStateException("entry " + entry.index() + " to be applied after " + appliedIndex);
        }
        if (entry.epoch() < appliedEpoch) {
            throw new IllegalStateException(
                    "epoch decreases from " + appliedEpoch + " to " + entry.epoch() + " at index " + entry.index());
        }
        if (entry.time() < time) {
            throw new IllegalStateException(
                    "log time decreases from " + time + " to " + entry.time() + " at index " + entry.index());
        }
    }

    private Outcome run(LogEntry entry, Execution execution) {
        Command command;
        try {
            command = CommandCodec.decode(entry.payload(), level());
        } catch (IllegalArgumentException e) {
            return new Outcome.Executed(new Result.Failed(Reason.BAD_COMMAND, "not a command"));
        }
        return execution.run(command);
    }

    private static Configuration configuration(LogEntry entry) {
        try {
            return Configuration.decode(entry.payload());
        } catch (RuntimeException e) {
            throw new IllegalStateException("the configuration at index " + entry.index() + " cannot be read", e);
        }
    }

    /**
     * Carries the queues and maps over into a new single-node cluster, without the old sessions, temporary queues and held entries.
     *
     * @param position the start of the new cluster's log. New sequences and fencing tokens begin at its index too, which must exceed {@link #highestNumber} [M11]
     * @param alone its configuration, at this state's feature level or higher, and at least {@link ReplayLevels#CONTINUED_SEQUENCES}
     */
    public GridState inNewCluster(LogPosition position, Configuration alone) {
        LogEntry first =
                new LogEntry(position.index(), position.epoch(), time, EntryKind.CONFIGURATION, alone.encode());
        Execution execution = new Execution(this, first);
        execution.configure(configuration, alone);
        queues.values().filter(ReadOnlyQueue::isTemporary).map(QueueState::of).forEach(execution::delete);
        maps.values().forEach(execution.owners()::removeAll);
        GridState next = execution.stateAfter(this, first, alone, null);
        // The default of downtime.max depends on the level at formation, and must survive a restore [T4].
        boolean upgraded = formation != null && formation.level() < ReplayLevels.DOWNTIME;
        int formedAt = upgraded ? Math.min(alone.level(), ReplayLevels.DOWNTIME - 1) : alone.level();
        return new GridState(
                next.appliedIndex,
                next.appliedEpoch,
                time,
                alone,
                alone.atLevel(formedAt),
                next.queues.mapValues(queue -> QueueState.of(queue).continuedAt(position.index())),
                next.maps,
                HashMap.empty(),
                HashMap.empty(),
                next.tombstones.continuedAt(position.index()),
                next.declarations,
                true,
                next.expiry,
                next.producers,
                locks.withoutHolders().raised(position.index()),
                hash);
    }

    /**
     * Whether an index was issued before the restore or forced recovery that founded this cluster [L3]. The floor [M11] is not stored, so this
     * compares the index with stored numbers that cannot be below the floor. It never misses an old index. It mistakes a later one only if that
     * index precedes all remembered deletions of queues, and both an evicted tail and the fencing counter have passed it.
     */
    public boolean predatesCluster(long index) {
        return index < appliedIndex && index < locks.lastToken() && tombstones.mayBeBelowFloor(index);
    }

    /** An upper bound on the sequences and map versions issued so far. */
    public long highestNumber() {
        long highest = Math.max(appliedIndex, tombstones.highestTail());
        return queues.values()
                .filter(queue -> queue.origin() == null)
                .foldLeft(highest, (bound, queue) -> Math.max(bound, queue.tail()));
    }

    /** The feature level that the log has reached [U1]. */
    public int level() {
        return configuration == null ? ReplayLevels.FIRST : configuration.level();
    }

    @Override
    public @Nullable ReadOnlyQueue queue(String name) {
        return queues.get(name).getOrNull();
    }

    /** The dead-letter queue of a queue; the queue itself if it is one, or has none. */
    public ReadOnlyQueue deadLettersOf(ReadOnlyQueue queue) {
        return queue.deadLetters() == null ? queue : Objects.requireNonNull(queue(queue.deadLetters()));
    }

    @Override
    public List<ReadOnlyQueue> subscriptionsOf(String topic) {
        return Subscriptions.lookUp(subscriptions.names(topic), this::queue);
    }

    /** It does not visit the subscriptions with conditions on headers. */
    @Override
    public List<ReadOnlyQueue> subscriptionsWithSelectors(String topic) {
        return Subscriptions.lookUp(subscriptions.withSelectors(topic), this::queue);
    }

    @Override
    public @Nullable MapState map(String name) {
        return maps.get(name).getOrNull();
    }

    @Override
    public @Nullable ReadOnlyQueue ownerOf(String name) {
        ReadOnlyQueue queue = queue(name);
        String origin = queue == null ? null : queue.origin();
        return origin == null ? queue : queue(origin);
    }

    @Override
    public boolean isUsed(String name) {
        ReadOnlyQueue owner = ownerOf(name);
        return owner != null
                && (owner.offered() > 0
                        || owner.totalSize() > 0
                        || deadLettersOf(owner).totalSize() > 0);
    }

    @Override
    public boolean hasSubscriptions() {
        return !subscriptions.byTopic().isEmpty();
    }

    @Override
    public long indexOf(boolean isMap, String name) {
        return appliedIndex;
    }

    @Override
    public long changedIndex() {
        return tombstones.changedIndex();
    }

    @Override
    public long pausedAfter(String name) {
        ReadOnlyQueue queue = queue(name);
        return queue != null && queue.isPaused() ? queue.totals().receipts() : 0;
    }

    @Override
    public boolean hasBacklog(String name) {
        ReadOnlyQueue queue = queue(name);
        return queue != null && queue.available() > 1 && !DeliveryLimits.applyTo(queue);
    }

    /** The value of a key, or null if the key or its map does not exist. */
    public @Nullable StoredValue value(String map, byte[] key) {
        MapState existing = map(map);
        return existing == null ? null : existing.entries().get(new ByteKey(key));
    }

    /** The size of the previous value that a write would return in this state; 0 if it would return none. */
    public long previousBytes(Action action) {
        StoredValue stored = action instanceof MapAction.OnKey write ? value(write.map(), write.key()) : null;
        return stored == null ? 0 : stored.value().length;
    }

    private @Nullable SessionState session(UUID id) {
        return sessions.get(id).getOrNull();
    }

    /**
     * A read-only view of this state at a later log time, so that ages and remaining lease times advance while nothing
     * is written.
     */
    public GridState at(long logTime) {
        return new GridState(
                appliedIndex,
                appliedEpoch,
                Math.max(time, logTime),
                configuration,
                formation,
                queues,
                maps,
                sessions,
                ended,
                tombstones,
                declarations,
                used,
                expiry,
                producers,
                locks,
                hash,
                mapsMemory,
                subscriptions);
    }

    /** Evaluates a query. The byte arrays in the answer belong to the state and must not be modified. It may have {@link PendingReasons}. */
    public Answer query(Query query) {
        return query(query, Query.MapPage.FULL_BYTES);
    }

    /** Like {@link #query(Query)}, with another size for the pages of maps. */
    public Answer query(Query query, int pageBytes) {
        return QueryEvaluator.answer(this, query, pageBytes);
    }

    /** Whether a query has to wait for later entries, because its answer could include data that expired before the last election [Q8]. */
    public boolean awaitsExpiry(Query query) {
        if (expiry.firstEffect() > time || level() < FeatureLevel.PROMPT_TIMERS) {
            return false;
        }
        return switch (query) {
            case Query.Get _ -> false; // it omits an expired entry
            case Query.OnMap read -> maps.get(read.map()).exists(expiry::isExpiring);
            case Query.OnQueue read -> queues.get(read.queue()).exists(expiry::isExpiring);
        };
    }

    /** Whether a sequence is below the floor, closed or executed. False for an unknown session. */
    public boolean isSettled(UUID session, long sequence) {
        SessionState state = session(session);
        return state != null && state.isSettled(sequence);
    }

    /** Whether the result of an executed operation is still stored [S3]. */
    public boolean hasResult(UUID session, long sequence) {
        SessionState state = session(session);
        return state != null && state.results().get(sequence) != null;
    }

    /** Whether the stored result of an operation has elements, which have not returned to their queue [S3]. */
    public boolean hasResultWithElements(UUID session, long sequence) {
        SessionState state = session(session);
        Result result = state == null ? null : state.results().get(sequence);
        return result != null && !result.elements().isEmpty();
    }

    /**
     * Whether all elements of a result are still available to its caller. Polled elements are retained until the result
     * is settled [S3]; received elements only while their lease is held [Q9].
     */
    public boolean hasElements(Result result) {
        return !(result instanceof Result.Received received)
                || queues.values().exists(queue -> queue.created() == received.queue() && queue.isLeasedTo(received));
    }

    /** The first sequence of a session that is neither executed nor closed; 1 if the session is not open. */
    public long firstUnsettled(UUID session) {
        SessionState state = session(session);
        return state == null ? 1 : state.next();
    }

    /** The owner of a session, or null if the session is not open. */
    public @Nullable Member sessionOwner(UUID session) {
        SessionState state = session(session);
        return state == null ? null : state.owner();
    }

    /** The owners of the open sessions, ordered by session ID. */
    public SortedMap<UUID, Member> sessionOwners() {
        SortedMap<UUID, Member> owners = new java.util.TreeMap<>();
        sessions.forEach((id, session) -> owners.put(id, session.owner()));
        return owners;
    }

    /**
     * The earliest log time at which an entry would expire something [R6]; {@link Long#MAX_VALUE} if there is no
     * deadline.
     */
    public long nextDeadline() {
        return expiry.next(time);
    }

    /**
     * Whether the cluster can be discarded without loss: its log has never held an element, a map entry or a second
     * voter, and it has admitted no learner [M1].
     */
    public boolean isProvisional() {
        return !used;
    }

    /** The estimated heap usage of the element state of all queues, and of the records of declarations. */
    public QueueMemory queuesMemory() {
        return new QueueMemory(expiry.memory().bytes() + declarations.memoryBytes());
    }

    /** The element counts of a queue, including its dead letters [Q20]. */
    public QueueCounts counts(ReadOnlyQueue queue) {
        String name = queue.deadLetters();
        ReadOnlyQueue letters = name == null ? null : queue(name);
        Held held = queue.held();
        Totals totals = queue.totals();
        long dead = letters == null ? 0 : letters.totalSize();
        long acked = totals.acked() + (letters == null ? 0 : letters.totals().acked());
        long polled = queue.polled() + (letters == null ? 0 : letters.polled());
        long waiting = (long) held.delayed() + held.returned() + held.blocked();
        return new QueueCounts(
                queue.offered(),
                queue.size(),
                held.inFlight(),
                waiting,
                dead,
                acked,
                polled,
                queue.origin() != null ? 0 : totals.expired(),
                queue.origin() != null
                        ? queue.droppedDeadLetters()
                        : queue.offered() - queue.totalSize() - dead - acked - polled - totals.expired(),
                totals.redelivered());
    }

    /** The longest time for which an element of a queue has been due, in nanoseconds of log time; 0 if none is. */
    public long oldestNanos(ReadOnlyQueue queue) {
        Backlog backlog = new Backlog(queue, time);
        return backlog.ageNanos(backlog.oldest());
    }

    /**
     * The latest change of each key after an index, in log order. If some of those removals are no longer recorded, the
     * list is a clear followed by all entries. Empty if the map does not exist.
     *
     * @param index 0 for the whole content of the map
     */
    public List<MapChange> changesAfter(String map, long index) {
        MapState existing = map(map);
        return existing == null || index >= appliedIndex
                ? List.of()
                : existing.changesAfter(index, level() >= ReplayLevels.DELIVERIES);
    }

    /** The number of elements that a poll could take; 0 if the queue does not exist. */
    public long readyCount(String queue) {
        ReadOnlyQueue state = queue(queue);
        return state == null ? 0 : state.available();
    }

    /**
     * The number of blocked calls on a queue that can proceed. If the queue was deleted, all can, so that they report
     * the error.
     *
     * @param room true for calls that wait for room, false for those that wait for elements
     */
    public long awaitedCount(String queue, boolean room) {
        if (!queues.containsKey(queue)) {
            return Long.MAX_VALUE;
        }
        return room ? roomCount(queue) : readyCount(queue);
    }

    /**
     * Whether an offer of {@code count} elements with a total of {@code bytes} would fit. True if the queue was
     * deleted, so that the offer proceeds and reports the error.
     */
    public boolean hasRoom(String queue, int count, long bytes) {
        ReadOnlyQueue state = queue(queue);
        return state == null || state.hasRoom(count, bytes);
    }

    /**
     * The number of elements that could be offered; 0 if the queue does not exist. For a drop-oldest queue this is
     * always its capacity.
     */
    public long roomCount(String queue) {
        ReadOnlyQueue state = queue(queue);
        if (state == null) {
            return 0;
        }
        return switch (state.settings().fullPolicy()) {
            case REJECT -> state.hasRoom(1, 0) ? state.room() : 0;
            case DROP_OLDEST -> state.settings().capacity();
        };
    }

    @Override
    public boolean isDeadLetterQueue(String queue) {
        return queues.get(queue).exists(target -> target.origin() != null);
    }

    @Override
    public boolean isDuplicate(String producer, long sequence) {
        Producers.Producer last = producers.evictExpired(time).get(producer);
        return last != null && sequence <= last.sequence();
    }

    @Override
    public boolean conditionHolds(MapAction.Put put) {
        MapState map = map(put.map());
        return map != null && MapState.conditionHolds(put, map.entries().get(new ByteKey(put.key())));
    }

    @Override
    public long growth(String map, byte[] key, byte[] value) {
        MapState target = map(map);
        return target == null ? 0 : target.growth(key, value);
    }

    @Override
    public long memory(String map, byte[] key) {
        MapState target = map(map);
        return target == null ? 0 : target.memory(key);
    }

    /** The same state, with all later fencing tokens above a floor [Q29]. */
    public GridState withTokenFloor(long floor) {
        return new GridState(
                appliedIndex,
                appliedEpoch,
                time,
                configuration,
                formation,
                queues,
                maps,
                sessions,
                ended,
                tombstones,
                declarations,
                used,
                expiry,
                producers,
                locks.raised(floor),
                hash);
    }

    /** Whether a lock's lease has not expired at this state's time. */
    public boolean isHeld(LockState lock) {
        return !expiry.isExpired(lock.deadline(), time);
    }

    @Override
    public boolean remembers(String queue, UUID dedupKey) {
        return queues.get(queue).exists(target -> Deduplication.remembers(target, dedupKey));
    }
}
