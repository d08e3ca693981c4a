package io.ngrid.node.state;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.session.EndedSession;
import io.ngrid.node.state.session.Producers;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.vavr.collection.Map;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The execution of one command: begins with a state's parts, replaces them, and collects the changes of bodies. The caller
 * makes one new state of all that, so that mark and effect are one step.
 */
final class Execution implements Action.Executor {
    private static final Result OFFERED = new Result.Flag(true);

    /** So many elements and entries end in one entry of the log at most; the next one comes at once [Q7]. */
    static final int MAX_MOVED = 1_000;

    private final long index;
    private final long now;
    private final int level;
    private final QueueExecution queueing;
    private final DeliveryExecution deliveries;
    private final CatalogExecution definitions;
    private final MapExecution mapping;
    private final List<BodyChange> bodies = new ArrayList<>(2);
    private final List<MapChange> changes = new ArrayList<>(1);
    private Map<String, QueueState> queues;
    private Map<String, MapState> maps;
    private Map<UUID, SessionState> sessions;
    private Map<UUID, EndedSession> ended;
    private Tombstones deleted;
    private boolean used;
    private ExpiryIndex agenda;
    private Producers producers;
    private String caller = "";

    /** What moved by itself, for the hash; 0 if nothing did. */
    private long moved;

    Execution(GridState before, LogEntry entry) {
        index = entry.index();
        now = entry.time();
        level = before.level();
        queues = before.queues();
        maps = before.maps();
        sessions = before.sessions();
        ended = before.ended();
        deleted = before.deleted();
        used = before.used();
        agenda = before.agenda();
        producers = before.producers();
        queueing = new QueueExecution(this, level, now);
        deliveries = new DeliveryExecution(this, level, now);
        definitions = new CatalogExecution(this, index, level);
        mapping = new MapExecution(this, index, now);
    }

    /** What an entry does before its own work [Q7]. */
    void begin(GridState before, LogEntry entry) {
        if (level < FeatureLevel.DELIVERIES) {
            return;
        }
        if (entry.kind() == EntryKind.NO_OP) {
            DowntimeExecution.apply(this, before, entry);
            agenda = agenda.quiet(before.time(), now);
        } else if (agenda.firstDue(now) != null) {
            moveDue();
        }
    }

    /** Moves what is due, lowest first in each queue and map [Q7]. */
    private void moveDue() {
        int left = MAX_MOVED;
        for (String name = agenda.firstDue(now); name != null && left > 0; name = agenda.firstDue(now)) {
            MapState map = name.startsWith(ExpiryIndex.MAP) ? map(name.substring(ExpiryIndex.MAP.length())) : null;
            QueueState queue = queue(name);
            if (map != null) {
                mapping.end(map);
                left--;
            } else if (queue != null) {
                left -= deliveries.moveDue(queue, left);
            } else {
                throw new IllegalStateException("something ends in " + name + ", which is not there");
            }
        }
    }

    /** The cluster has another configuration. */
    void configure(@Nullable Configuration before, Configuration latest) {
        used |= latest.voters().size() > 1 || before != null && !before.voters().equals(latest.voters());
        if (level < FeatureLevel.DELIVERIES && latest.level() >= FeatureLevel.DELIVERIES) {
            queues.values().forEach(definitions::addDeadLetters); // [Q21]
            maps = maps.mapValues(map -> map.forgetting(index));
        }
    }

    GridState stateAfter(GridState before, LogEntry entry, @Nullable Configuration latest, @Nullable Outcome outcome) {
        long hash = RunningHash.after(before.hash(), entry, outcome);
        return new GridState(
                entry.index(),
                entry.epoch(),
                entry.time(),
                latest,
                before.formation() == null ? latest : before.formation(),
                queues,
                maps,
                sessions,
                ended,
                deleted,
                used,
                agenda,
                producers,
                moved == 0 ? hash : RunningHash.mixed(hash, moved));
    }

    // ---- for the parts of the execution that have classes of their own

    @Nullable
    QueueState queue(String name) {
        return queues.get(name).getOrNull();
    }

    @Nullable
    MapState map(String name) {
        return maps.get(name).getOrNull();
    }

    QueueState deadLetters(QueueState queue) {
        QueueState letters = queue.deadLetters() == null ? null : queue(queue.deadLetters());
        if (letters == null) {
            throw new IllegalStateException("queue " + queue.settings().name() + " has no dead-letter queue");
        }
        return letters;
    }

    @Override
    public CatalogAction.Handler catalog() {
        return definitions;
    }

    @Override
    public QueueAction.Handler queues() {
        return queueing;
    }

    @Override
    public DeliveryAction.Handler deliveries() {
        return deliveries;
    }

    @Override
    public MapAction.Handler maps() {
        return mapping;
    }

    @Override
    public CompositeAction.Handler composites() {
        return new CompositeExecution(this, index, now);
    }

    /** The node whose operation is being executed. */
    String caller() {
        return caller;
    }

    ExpiryIndex agenda() {
        return agenda;
    }

    Producers producers() {
        return producers;
    }

    void store(Producers changed) {
        producers = changed;
    }

    /** Something moved by itself. */
    void moved(long queue, long sequence, int code) {
        moved = RunningHash.mixed(RunningHash.mixed(RunningHash.mixed(moved, queue), sequence), code);
    }

    /** A queue has changed; null if it is new. */
    void store(@Nullable QueueState before, QueueState after) {
        if (level >= FeatureLevel.DELIVERIES) {
            agenda = agenda.changed(before, after);
        }
        queues = queues.put(after.settings().name(), after);
    }

    void delete(QueueState queue) {
        queueing.release(queue);
        agenda = agenda.changed(queue, null);
        queues = queues.remove(queue.settings().name());
    }

    void delete(MapState map) {
        agenda = agenda.changed(map, null);
        maps = maps.remove(map.settings().name());
        changes.add(new MapChange(map.settings().name(), index, null, null));
    }

    Tombstones deleted() {
        return deleted;
    }

    void store(Tombstones changed) {
        deleted = changed;
    }

    long now() {
        return now;
    }

    /** There are new bodies. */
    void put(BodyChange change) {
        used = true;
        bodies.add(change);
    }

    void release(QueueState queue, long first, long last) {
        bodies.add(new BodyChange.Release(queue.created(), first, last));
    }

    /** What can be taken back of an execution. */
    record Savepoint(
            Map<String, QueueState> queues,
            Map<String, MapState> maps,
            ExpiryIndex agenda,
            boolean used,
            int bodies,
            int changes) {}

    Savepoint mark() {
        return new Savepoint(queues, maps, agenda, used, bodies.size(), changes.size());
    }

    void goBack(Savepoint mark) {
        queues = mark.queues();
        maps = mark.maps();
        agenda = mark.agenda();
        used = mark.used();
        bodies.subList(mark.bodies(), bodies.size()).clear();
        changes.subList(mark.changes(), changes.size()).clear();
    }

    // ---- sessions

    List<BodyChange> bodies() {
        return bodies;
    }

    Outcome run(Command command) {
        if (command instanceof Command.Execute execute) {
            return execute(execute);
        }
        if (command instanceof Command.Batch batch) {
            return execute(batch);
        }
        if (command instanceof Command.OpenSession open) {
            return open(open);
        }
        return close(((Command.CloseSession) command).session());
    }

    private Outcome execute(Command.Execute command) {
        SessionState session = sessions.get(command.session()).getOrNull();
        if (session == null) {
            return new Outcome.SessionUnknown(); // [S2] never executed
        }
        caller = session.owner().node().value();
        session = session.settle(command.floor(), command.closed(), command.readEmpty(), this::forget);
        Outcome outcome = judge(session, command.sequence(), command.action());
        if (outcome == null) {
            Result result = command.action().execute(this);
            session =
                    session.executed(command.sequence(), 1, result); // [S1] [S3] stored in the step that has the effect
            outcome = new Outcome.Executed(result);
        }
        sessions = sessions.put(command.session(), session);
        return outcome;
    }

    private Outcome execute(Command.Batch batch) {
        SessionState session = sessions.get(batch.session()).getOrNull();
        if (session == null) {
            return new Outcome.SessionUnknown(); // [S2] none of them was executed
        }
        caller = session.owner().node().value();
        session = session.settle(batch.floor(), batch.closed(), batch.readEmpty(), this::forget);
        List<Outcome.Part> parts = new ArrayList<>();
        long sequence = batch.first();
        for (Command.Step step : batch.steps()) {
            if (step instanceof Command.Offers offers
                    && session.isOpen(sequence, offers.count())
                    && offerInARow(offers)) {
                session = session.executed(sequence, offers.count(), OFFERED);
                Outcome.Part.add(parts, offers.count(), new Outcome.Executed(OFFERED));
                sequence += offers.count();
                continue;
            }
            for (int i = 0; i < step.count(); i++, sequence++) { // as if each had an entry of its own
                Action action = step.action(i);
                Outcome outcome = judge(session, sequence, action);
                if (outcome == null) {
                    Result result = action.execute(this);
                    session = session.executed(sequence, 1, result);
                    outcome = new Outcome.Executed(result);
                }
                Outcome.Part.add(parts, 1, outcome);
            }
        }
        sessions = sessions.put(batch.session(), session);
        return new Outcome.Batch(batch.first(), parts);
    }

    private boolean offerInARow(Command.Offers offers) {
        QueueState queue = queue(offers.queue());
        return queue != null && queueing.offerInARow(queue, offers.elements());
    }

    /** A repeated receive gets what is left of its result [Q9]; any other operation gets its result again. */
    private @Nullable Outcome judge(SessionState session, long sequence, Action action) {
        Outcome outcome = session.judge(sequence);
        if (!(action instanceof DeliveryAction.Receive receive) || !(outcome instanceof Outcome.Executed executed)) {
            return outcome;
        }
        if (executed.result() instanceof Result.Received received) {
            return new Outcome.Executed(deliveries.stillValid(receive.queue(), received));
        }
        return executed.result() instanceof Result.Polled // the leader has answered it as empty
                ? new Outcome.Executed(Result.Received.NOTHING)
                : outcome;
    }

    private Outcome open(Command.OpenSession command) {
        if (sessions.containsKey(command.session())) {
            return new Outcome.Opened(command.session());
        }
        if (ended.containsKey(command.session()) || isPast(command)) {
            return new Outcome.SessionUnknown(); // [S2] its operations may have been executed, and nothing tells
        }
        ended = ended.filterValues(
                past -> !past.storage().equals(command.owner().storage()) || past.start() >= command.start());
        sessions.forEach((id, session) -> {
            if (session.owner().storage().equals(command.owner().storage()) && session.start() < command.start()) {
                end(id, session); // [S1] not remembered: its start is past
            }
        });
        sessions = sessions.put(command.session(), SessionState.open(command.owner(), command.start()));
        return new Outcome.Opened(command.session());
    }

    private boolean isPast(Command.OpenSession command) {
        return sessions.values()
                        .exists(session ->
                                session.owner().storage().equals(command.owner().storage())
                                        && session.start() > command.start())
                || ended.values()
                        .exists(past ->
                                past.storage().equals(command.owner().storage()) && past.start() > command.start());
    }

    private Outcome close(UUID id) {
        SessionState session = sessions.get(id).getOrNull();
        if (session == null) {
            return new Outcome.SessionUnknown();
        }
        end(id, session);
        ended = ended.put(id, new EndedSession(session.owner().storage(), session.start()));
        return new Outcome.Executed(new Result.Done());
    }

    private void end(UUID id, SessionState session) {
        session.results().runs().forEach(run -> forget(run.result()));
        sessions = sessions.remove(id);
    }

    /** A stored result goes, and with it the bodies that it refers to [S3]. */
    private void forget(Result result) {
        if (!(result instanceof Result.Polled polled) || polled.sequences().isEmpty()) {
            return;
        }
        long first = polled.sequences().get(0);
        long last = first;
        for (long sequence : polled.sequences()) {
            if (sequence > last + 1) {
                bodies.add(new BodyChange.Release(polled.queue(), first, last));
                first = sequence;
            }
            last = sequence;
        }
        bodies.add(new BodyChange.Release(polled.queue(), first, last));
    }

    // ---- maps

    /** A map has changed. */
    void store(MapState before, MapState after) {
        boolean tracked = level >= FeatureLevel.DELIVERIES;
        if (tracked) {
            agenda = agenda.changed(before, after);
        }
        put(tracked ? after : after.forgetting(after.created()));
    }

    void put(MapState map) {
        maps = maps.put(map.settings().name(), map);
    }

    void use() {
        used = true;
    }

    void changed(MapChange change) {
        changes.add(change);
    }

    List<MapChange> changes() {
        return changes;
    }

    static Result unknownQueue(String name) {
        return new Result.Failed(Reason.UNKNOWN_NAME, RejectionMessages.unknownQueue(name));
    }

    static Result unknownMap(String name) {
        return new Result.Failed(Reason.UNKNOWN_NAME, RejectionMessages.unknownMap(name));
    }

    static Result refused(Reason reason, String message) {
        return new Result.Failed(reason, message);
    }

    static Result bad(String what) {
        return new Result.Failed(Reason.BAD_COMMAND, what);
    }
}
