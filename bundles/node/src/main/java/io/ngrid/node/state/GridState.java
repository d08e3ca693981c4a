package io.ngrid.node.state;

import io.ngrid.api.MapSettings;
import io.ngrid.node.collect.ByteKey;
import io.ngrid.node.collect.SequenceTree;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.StateView;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.session.EndedSession;
import io.ngrid.node.state.session.Producers;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.node.state.session.StoredResults;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.vavr.collection.HashMap;
import io.vavr.collection.Map;
import io.vavr.collection.TreeMap;
import java.util.List;
import java.util.UUID;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The state after an entry: an immutable value, so that any thread may read it and an instant costs nothing. It follows
 * from the log alone [R6], and two states of equal logs are equal. Bodies of queue elements are not in it.
 *
 * @param appliedIndex index of the entry applied last, 0 at the beginning
 * @param appliedEpoch that entry's epoch
 * @param time that entry's log time in nanoseconds
 * @param configuration the latest applied configuration, null at the beginning
 * @param formation the first one, which formed the cluster, null at the beginning
 * @param queues queues by name
 * @param maps maps by name
 * @param sessions open sessions by ID
 * @param ended sessions that must not be opened again, by ID
 * @param deleted queues and maps that were deleted
 * @param used whether the log has held an element, a map entry or a second member [M1]
 * @param agenda when something ends by itself
 * @param producers what producers did last
 * @param hash the running hash over all entries applied and what they came to
 */
public record GridState(
        long appliedIndex,
        long appliedEpoch,
        long time,
        @Nullable Configuration configuration,
        @Nullable Configuration formation,
        Map<String, QueueState> queues,
        Map<String, MapState> maps,
        Map<UUID, SessionState> sessions,
        Map<UUID, EndedSession> ended,
        Tombstones deleted,
        boolean used,
        ExpiryIndex agenda,
        Producers producers,
        long hash)
        implements StateView {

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
            false,
            ExpiryIndex.EMPTY,
            Producers.NONE,
            0);

    /**
     * Applies the next entry. Whatever a command's bytes are, it has an outcome; it never throws for them.
     *
     * @param entry the entry that follows the one applied last
     * @return the state after it, and what it came to
     * @throws IllegalStateException if the entry is not the next one, its epoch or time falls, or it is a configuration
     *     that cannot be read: the log is broken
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
        return new ApplyResult(
                execution.stateAfter(this, entry, latest, outcome), outcome, execution.bodies(), execution.changes());
    }

    private void checkNext(LogEntry entry) {
        if (entry.index() != appliedIndex + 1) {
            throw new IllegalStateException("entry " + entry.index() + " to be applied after " + appliedIndex);
        }
        if (entry.epoch() < appliedEpoch) {
            throw new IllegalStateException(
                    "epoch falls from " + appliedEpoch + " to " + entry.epoch() + " at index " + entry.index());
        }
        if (entry.time() < time) {
            throw new IllegalStateException(
                    "log time falls from " + time + " to " + entry.time() + " at index " + entry.index());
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
     * The same queues and maps in a new cluster of one node, without the sessions of the old one.
     *
     * @param position where the log of the new cluster begins
     * @param alone its configuration, at the level of this state or a higher one
     * @return the state
     */
    public GridState inNewCluster(LogPosition position, Configuration alone) {
        LogEntry first =
                new LogEntry(position.index(), position.epoch(), time, EntryKind.CONFIGURATION, alone.encode());
        Execution execution = new Execution(this, first);
        execution.configure(configuration, alone);
        GridState next = execution.stateAfter(this, first, alone, null);
        // The default of downtime.max depends on the level at formation, and must survive a restore [T4].
        boolean upgraded = formation != null && formation.level() < FeatureLevel.DOWNTIME;
        int formedAt = upgraded ? Math.min(alone.level(), FeatureLevel.DOWNTIME - 1) : alone.level();
        return new GridState(
                next.appliedIndex,
                next.appliedEpoch,
                time,
                alone,
                alone.atLevel(formedAt),
                next.queues,
                next.maps,
                HashMap.empty(),
                HashMap.empty(),
                next.deleted,
                true,
                next.agenda,
                next.producers,
                hash);
    }

    /**
     * The feature level that the log has reached [U1].
     *
     * @return the level
     */
    public int level() {
        return configuration == null ? FeatureLevel.FIRST : configuration.level();
    }

    /**
     * Whether a creation would change nothing. What is true here stays true until {@link Tombstones#changedIndex} rises: a queue
     * or map keeps its settings, but for classes that are added.
     *
     * @param creation a {@link CatalogAction.CreateQueue} or {@link CatalogAction.CreateMap}
     * @return true if there is one, and the settings asked for agree with it and add nothing
     */
    public boolean hasCreated(Action creation) {
        if (creation instanceof CatalogAction.CreateQueue queue) {
            QueueState there = queues.get(queue.settings().name()).getOrNull();
            return there != null && SettingsCompatibility.holds(there.settings(), queue.settings());
        }
        MapSettings asked = ((CatalogAction.CreateMap) creation).settings();
        MapState there = maps.get(asked.name()).getOrNull();
        return there != null && SettingsCompatibility.holds(there.settings(), asked);
    }

    /**
     * The same state while nothing is written: ages grow, and leases come to their ends.
     *
     * @param logTime log time now
     * @return a state to read from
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
                deleted,
                used,
                agenda,
                producers,
                hash);
    }

    /**
     * Answers a read.
     *
     * @param query what it asks
     * @return the answer; its byte arrays belong to the state
     */
    public Answer query(Query query) {
        return QueryEvaluator.answer(this, query);
    }

    /**
     * Whether a sequence is settled, closed or executed.
     *
     * @param session the session
     * @param sequence the sequence
     * @return true if it is so; false for an unknown session
     */
    public boolean isSettled(UUID session, long sequence) {
        SessionState state = sessions.get(session).getOrNull();
        return state != null && state.isSettled(sequence);
    }

    /**
     * Whether the result of an executed operation is still stored [S3].
     *
     * @param session the session
     * @param sequence the sequence
     * @return true if it is
     */
    public boolean hasResult(UUID session, long sequence) {
        SessionState state = sessions.get(session).getOrNull();
        return state != null && state.results().get(sequence) != null;
    }

    /**
     * Whether the elements of a result are still there for its caller. What was polled is, until nobody asks any more [S3]; what was
     * received is while nobody else may have it [Q9].
     *
     * @param result the result
     * @return true if all of them are
     */
    public boolean hasElements(Result result) {
        return !(result instanceof Result.Received received)
                || queues.values().exists(queue -> queue.created() == received.queue() && queue.isWith(received));
    }

    /**
     * The first sequence of a session that is neither executed nor closed.
     *
     * @param session the session
     * @return the sequence, 1 for a session that is not open
     */
    public long firstUnsettled(UUID session) {
        SessionState state = sessions.get(session).getOrNull();
        return state == null ? 1 : state.next();
    }

    /**
     * The node that a session belongs to.
     *
     * @param session the session
     * @return its owner, or null if the session is not open
     */
    public @Nullable Member sessionOwner(UUID session) {
        SessionState state = sessions.get(session).getOrNull();
        return state == null ? null : state.owner();
    }

    /**
     * The open sessions.
     *
     * @return their owners by session, in the order of the sessions' IDs
     */
    public java.util.SortedMap<UUID, Member> sessionOwners() {
        java.util.SortedMap<UUID, Member> owners = new java.util.TreeMap<>();
        sessions.forEach((id, session) -> owners.put(id, session.owner()));
        return owners;
    }

    /**
     * Which bodies of a queue the state refers to: elements that wait, and those of stored results [S3].
     *
     * @param queue the queue's creation index
     * @return whether the body of a sequence is live
     */
    public LongPredicate liveBodies(long queue) {
        List<QueueState> there =
                queues.values().filter(q -> q.created() == queue).toJavaList(); // a queue and its dead letters
        java.util.Set<Long> polled = new java.util.HashSet<>();
        for (SessionState session : sessions.values()) {
            for (StoredResults.Run run : session.results().runs()) {
                if (run.result() instanceof Result.Polled taken && taken.queue() == queue) {
                    polled.addAll(taken.sequences());
                }
            }
        }
        return sequence -> there.stream().anyMatch(each -> each.has(sequence)) || polled.contains(sequence);
    }

    /**
     * The earliest deadline in the state: an entry with this log time or a later one changes something [R6].
     *
     * @return the log time; {@link Long#MAX_VALUE} if nothing ends by itself
     */
    public long nextDeadline() {
        return agenda.next(time);
    }

    /**
     * Whether nothing would be lost with this cluster: its log has held no element, no map entry and one member [M1].
     *
     * @return true if that is so
     */
    public boolean isProvisional() {
        return !used;
    }

    /**
     * What all maps take in memory, about.
     *
     * @return the bytes
     */
    public long mapsMemory() {
        long bytes = 0;
        for (MapState map : maps.values()) {
            bytes += map.memory();
        }
        return bytes;
    }

    /**
     * Where the elements of a queue are, and what became of the others; its dead letters are included [Q20].
     *
     * @param queue the queue
     * @return the numbers
     */
    public QueueCounts counts(QueueState queue) {
        String name = queue.deadLetters();
        QueueState letters = name == null ? null : queues.get(name).getOrNull();
        DeliveryState.Held held = queue.deliveries().held();
        DeliveryState.Totals own = queue.deliveries().totals();
        long dead = letters == null ? 0 : letters.present();
        long acked = own.acked()
                + (letters == null ? 0 : letters.deliveries().totals().acked());
        long polled = queue.polled() + (letters == null ? 0 : letters.polled());
        long waiting = (long) held.delayed() + held.returned();
        return new QueueCounts(
                queue.offered(),
                queue.size(),
                held.inFlight(),
                waiting,
                dead,
                acked,
                polled,
                own.expired(),
                queue.origin() != null ? 0 : queue.offered() - queue.present() - dead - acked - polled - own.expired(),
                own.redelivered());
    }

    /**
     * Age of the oldest element of a queue, by the log.
     *
     * @param queue the queue
     * @return nanoseconds, 0 if it has none
     */
    public long oldestNanos(QueueState queue) {
        SequenceTree.Node<DeliveryRecord> known = queue.deliveries().records().ceiling(0);
        long oldest = Math.min(queue.readyFrom(0), known == null ? Long.MAX_VALUE : known.key);
        long offered = oldest == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : queue.deliveries().stamps().offeredBy(oldest);
        return offered == Long.MAX_VALUE ? 0 : Math.max(0, time - offered);
    }

    /**
     * What has happened to a map behind an index, of each key the latest change, in the order of the log. First comes that all entries
     * went if removals behind the index are forgotten.
     *
     * @param map name of the map
     * @param index the index; 0 for all that the map has
     * @return the changes; none if there is no such map
     */
    public List<MapChange> changesBehind(String map, long index) {
        MapState there = maps.get(map).getOrNull();
        return there == null || index >= appliedIndex
                ? List.of()
                : there.changesBehind(index, level() >= FeatureLevel.DELIVERIES);
    }

    /**
     * Elements that a poll would find.
     *
     * @param queue name of the queue
     * @return the number; 0 if there is no such queue
     */
    public long readyCount(String queue) {
        QueueState state = queues.get(queue).getOrNull();
        return state == null ? 0 : state.takeable();
    }

    /**
     * How many calls that wait for a queue need not wait any longer.
     *
     * @param queue name of the queue
     * @param room whether they wait for room, otherwise for elements
     * @return the room or the elements; all calls if the queue was deleted, so that they hear of it
     */
    public long awaitedCount(String queue, boolean room) {
        if (!queues.containsKey(queue)) {
            return Long.MAX_VALUE;
        }
        return room ? roomCount(queue) : readyCount(queue);
    }

    /**
     * Whether an offer would find enough room now.
     *
     * @param queue name of the queue
     * @param count how many elements it has
     * @param bytes how long they are in all
     * @return the same; true if the queue was deleted, so that its caller hears of it
     */
    public boolean hasRoom(String queue, int count, long bytes) {
        QueueState state = queues.get(queue).getOrNull();
        return state == null || state.hasRoom(count, bytes);
    }

    /**
     * Elements that an offer would find room for. A queue that drops its oldest elements has always room for its capacity.
     *
     * @param queue name of the queue
     * @return the number; 0 if there is no such queue
     */
    public long roomCount(String queue) {
        QueueState state = queues.get(queue).getOrNull();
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
        Producers.Producer last = producers.forget(time).get(producer);
        return last != null && sequence <= last.sequence();
    }

    @Override
    public boolean conditionHolds(MapAction.Put put) {
        MapState map = maps.get(put.map()).getOrNull();
        return map != null && MapState.takes(put, map.entries().get(new ByteKey(put.key())));
    }

    @Override
    public long growth(String map, byte[] key, byte[] value) {
        MapState target = maps.get(map).getOrNull();
        return target == null ? 0 : target.growth(key, value);
    }
}
