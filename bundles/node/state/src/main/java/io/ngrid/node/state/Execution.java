package io.ngrid.node.state;

import io.ngrid.api.FullPolicy;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.ElementOptions;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.node.state.session.EndedSession;
import io.ngrid.node.state.session.Producers;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.ReplayLevels;
import io.vavr.collection.Map;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The mutable working copy of the state while one entry is applied. It also collects the changes to bodies and maps.
 * The caller builds one new state from it, so that an operation's effect and its stored result are committed
 * atomically.
 */
final class Execution {
    private static final Result OFFERED = new Result.Flag(true);

    /**
     * Maximum number of elements and map entries that expire in one log entry. If more are due, the next tick follows
     * immediately [Q7].
     */
    static final int MAX_TRANSITIONS = 1_000;

    private final long index;
    private final long now;
    private final int level;
    private final @Nullable Configuration configuration;
    private final QueueExecution queueExecution;
    private final DeliveryExecution deliveries;
    private final CatalogExecution catalogExecution;
    private final MapExecution mapExecution;
    private final List<BodyChange> bodies = new ArrayList<>(2);
    private final List<MapChange> changes = new ArrayList<>(1);
    private final ChangedNames names = new ChangedNames();
    private Map<String, ReadOnlyQueue> queues;
    private Map<String, MapState> maps;
    private long mapsMemory;
    private Subscriptions subscriptions;
    private long fanOut;
    private Map<UUID, SessionState> sessions;
    private Map<UUID, EndedSession> ended;
    private Tombstones tombstones;
    private DeclarationRecords declared;
    private boolean used;
    private ExpiryIndex expiry;
    private Producers producers;
    private Locks locks;
    private String caller = "";
    private boolean changedDeadLetters;

    /** The queue that the current batch is {@linkplain QueueState#editing editing}, if any. */
    private @Nullable String edited;

    /** Hash of the deadline transitions in this entry; 0 if there were none. */
    private long transitions;

    Execution(GridState before, LogEntry entry) {
        index = entry.index();
        now = entry.time();
        level = before.level();
        configuration = before.configuration();
        queues = before.queues();
        maps = before.maps();
        mapsMemory = before.mapsMemory();
        subscriptions = before.subscriptions();
        sessions = before.sessions();
        ended = before.ended();
        tombstones = before.tombstones();
        declared = before.declarations();
        used = before.used();
        expiry = before.expiry();
        producers = before.producers();
        locks = before.locks();
        queueExecution = new QueueExecution(this, level, now);
        deliveries = new DeliveryExecution(this, level, now);
        catalogExecution = new CatalogExecution(this, index, level);
        mapExecution = new MapExecution(this, index, now);
    }

    /** Processes deadlines before the entry's own payload [Q7]. */
    void begin(GridState before, LogEntry entry) {
        if (level < ReplayLevels.DELIVERIES) {
            return;
        }
        if (entry.kind() == EntryKind.NO_OP) {
            DowntimeExecution.apply(this, before, entry);
            boolean planned = level >= ReplayLevels.PLANNED_TRANSFERS && EpochStart.isPlanned(entry);
            // A new cluster has no consumer that was cut off, and its first delays and TTLs must not end late.
            boolean empty = level >= ReplayLevels.PLANNED_TRANSFERS && queues.isEmpty() && maps.isEmpty();
            expiry = expiry.withGracePeriod(before.time(), now, planned || empty || hasPromptTimers());
            if (planned || hasPromptTimers()) {
                DowntimeExecution.extendLeasesOverGracePeriod(this);
            }
            long minNanos = hasPromptTimers() && !planned ? ExpiryIndex.GRACE_NANOS : 0;
            for (MapState map : maps.values().filter(MapState::hasOwners)) {
                owners().resume(map, minNanos, planned ? ExpiryIndex.GRACE_NANOS : Long.MAX_VALUE); // [Q55]
            }
        }
        if (entry.kind() != EntryKind.NO_OP || hasPromptTimers()) {
            new DeadlineExecution(this, mapExecution).process(entry);
        }
    }

    /** Whether neither an election nor the work of another queue postpones a delay or TTL [Q7] [Q8]. */
    boolean hasPromptTimers() {
        return level >= FeatureLevel.PROMPT_TIMERS;
    }

    /** Completes the entry after its payload. */
    void end() {
        if (changedDeadLetters) {
            DeadLetterLimit.enforce(this);
        }
    }

    /** Applies a new cluster configuration. */
    void configure(@Nullable Configuration before, Configuration latest) {
        used |= latest.voters().size() > 1 || before != null && !before.voters().equals(latest.voters());
        used |= latest.level() >= FeatureLevel.CONFIRMED_CLUSTERS && latest.equals(before); // [M2]
        if (level < ReplayLevels.DELIVERIES && latest.level() >= ReplayLevels.DELIVERIES) {
            allQueues().forEach(catalogExecution::createDeadLetterQueue); // [Q21]
            maps = maps.mapValues(map -> map.withoutHistory(index));
        }
        if (level < ReplayLevels.DECLARATIONS && latest.level() >= ReplayLevels.DECLARATIONS) { // [Q57]
            DeclarationRecord unrecorded = DeclarationRecord.EMPTY.unrecordedAt(level);
            declared = new DeclarationRecords(
                    queues.filterValues(queue -> queue.origin() == null && !queue.isTemporary())
                            .mapValues(queue -> unrecorded),
                    maps.mapValues(map -> unrecorded));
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
                tombstones,
                declared,
                used,
                expiry,
                producers,
                locks,
                transitions == 0 ? hash : RunningHash.mixed(hash, transitions),
                mapsMemory,
                subscriptions);
    }

    /** Executes an action. The most frequent families come first, because a switch tests its cases in order. */
    Result run(Action action) {
        return switch (action) {
            case DeliveryAction delivery -> deliveries.run(delivery);
            case QueueAction queue -> queueExecution.run(queue);
            case CompositeAction composite -> composites().run(composite);
            case MapAction map -> mapExecution.run(map);
            case LockAction lock -> locks().run(lock);
            case ElementAction element -> new ElementExecution(this, queueExecution).run(element);
            case CatalogAction catalog -> catalogExecution.run(catalog);
            case DeclarationAction declaration -> declarations().run(declaration);
            case RestoreAction.AddElements restore -> queueExecution.execute(restore);
            case RestoreAction.AddKeys restore -> queueExecution.execute(restore);
            case RestoreAction.PutEntries restore -> mapExecution.execute(restore);
            case RestoreAction.MergeProducers restore -> composites().execute(restore);
            case RestoreAction.RaiseNumbers restore -> catalogExecution.execute(restore);
        };
    }

    private DeclarationExecution declarations() {
        return new DeclarationExecution(
                this, catalogExecution, index, configuration == null ? List.of() : configuration.allVoters());
    }

    // ---- used by the families of actions

    @Nullable
    QueueState queue(String name) {
        ReadOnlyQueue queue = queues.get(name).getOrNull();
        return queue == null ? null : QueueState.of(queue);
    }

    /** The queues at the time of this call. */
    Iterable<QueueState> allQueues() {
        return queues.values().map(QueueState::of);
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

    DeliveryExecution deliveries() {
        return deliveries;
    }

    LockExecution locks() {
        return new LockExecution(this, now);
    }

    OwnerExecution owners() {
        return new OwnerExecution(this, mapExecution);
    }

    private CompositeExecution composites() {
        return new CompositeExecution(this, level, index, now);
    }

    /** The node that submitted the current operation. */
    String caller() {
        return caller;
    }

    ExpiryIndex expiry() {
        return expiry;
    }

    Producers producers() {
        return producers;
    }

    void store(Producers changed) {
        producers = changed;
    }

    Locks heldLocks() {
        return locks;
    }

    void store(Locks changed) {
        locks = changed;
    }

    /** Below level 8 a body is opaque, and so is one with a job ID below level 16 [U1]. */
    Envelope envelope(Slice body) {
        return level < ReplayLevels.OFFER_OPTIONS || (level < FeatureLevel.JOBS && Envelope.announcesJob(body))
                ? Envelope.NONE
                : Envelope.of(body);
    }

    /** Gives the record of a new element the options in its envelope, and a time to live unless that is 0. */
    DeliveryRecord withOptions(DeliveryRecord record, Envelope envelope, long ttlNanos) {
        DeliveryRecord keyed = record.withOrderingKey(envelope.orderingHash());
        return level < ReplayLevels.PRIORITIES
                ? keyed
                : keyed.with(ElementOptions.of(
                                envelope.priority(),
                                ttlNanos == 0 ? DeliveryRecord.NO_DEADLINE : Deadlines.roundUp(now + ttlNanos))
                        .withJob(envelope.jobDigest()));
    }

    Publications topics() {
        return new Publications(this, queueExecution, level, now);
    }

    /** The subscriptions of a topic, by its qualified name, in alphabetical order. */
    List<QueueState> subscriptions(String topic) {
        return Subscriptions.lookUp(subscriptions.names(topic), this::queue);
    }

    /** Those that a publication enters, in the same order. */
    List<QueueState> subscriptions(String topic, java.util.Map<String, String> headers, java.util.Set<UUID> unmatched) {
        return Subscriptions.lookUp(subscriptions.matching(topic, headers, unmatched), this::queue);
    }

    /** Adds to the bytes that the current action copies to subscriptions, and returns the sum [Q36]. */
    long fanOut(long bytes) {
        fanOut += bytes;
        return fanOut;
    }

    /** Lets a redriven dead letter precede the undelivered elements that have a record's ordering key [Q27]. */
    QueueState redrivenFirst(QueueState queue, DeliveryRecord record) {
        return level < ReplayLevels.BLOCKED_ELEMENTS ? queue : KeyOrder.yieldToRedriven(queue, record.orderingKey());
    }

    /** Returns a dead letter to its source queue [Q14]. */
    QueueState redriven(QueueState queue, long sequence, @Nullable DeliveryRecord letter, int size) {
        DeliveryRecord record = DeliveryRecord.redriven(letter);
        return redrivenFirst(KeyOrder.insert(queue, sequence, record), record).withSize(sequence, size);
    }

    /** Adds a deadline transition to the hash. */
    void transitions(long queue, long sequence, int code) {
        transitions = RunningHash.mixed(RunningHash.mixed(RunningHash.mixed(transitions, queue), sequence), code);
    }

    /** Stores a changed queue. {@code before} is null for a new one. */
    void store(@Nullable QueueState before, QueueState changed) {
        QueueState after = KeyOrder.unblock(changed, now, level);
        after = level < ReplayLevels.COMPACT_STATE ? after : QueueTimes.withoutUnusedStamps(after);
        if (StoredReasons.hasReleased(after)) {
            long key = StoredReasons.key(after);
            after = StoredReasons.release(after, (first, last) -> bodies.add(new BodyChange.Release(key, first, last)));
        }
        if (level >= ReplayLevels.DELIVERIES) {
            expiry = expiry.changed(before, after);
        }
        subscriptions = subscriptions.changed(before, after);
        queues = queues.put(after.settings().name(), after);
        names.addQueue(after.settings().name());
        changedDeadLetters |= after.origin() != null;
    }

    void delete(QueueState queue) {
        releaseAll(queue);
        expiry = expiry.changed(queue, null);
        subscriptions = subscriptions.changed(queue, null);
        queues = queues.remove(queue.settings().name());
        declared = declared.withQueue(queue.settings().name(), DeclarationRecord.EMPTY);
        names.addQueue(queue.settings().name());
    }

    void delete(MapState map) {
        expiry = expiry.changed(map, null);
        maps = maps.remove(map.settings().name());
        declared = declared.withMap(map.settings().name(), DeclarationRecord.EMPTY);
        mapsMemory -= map.memory();
        names.addMap(map.settings().name());
        changes.add(new MapChange(map.settings().name(), index, null, null));
    }

    Tombstones tombstones() {
        return tombstones;
    }

    void store(Tombstones changed) {
        tombstones = changed;
    }

    DeclarationRecords declared() {
        return declared;
    }

    void store(DeclarationRecords changed) {
        declared = changed;
    }

    long now() {
        return now;
    }

    /** Adds new bodies. */
    void put(BodyChange change) {
        used = true;
        bodies.add(change);
    }

    void release(QueueState queue, long first, long last) {
        bodies.add(new BodyChange.Release(queue.created(), first, last));
    }

    void releaseAll(QueueState queue) {
        bodies.add(new BodyChange.ReleaseAll(queue));
    }

    /** Moves the reason of a new dead letter to the body store, with a stack trace or none [Q32]. The caller must add the returned record to {@code letters}. */
    DeliveryRecord storeReason(QueueState queue, QueueState letters, DeliveryRecord letter, String stackTrace) {
        String reason = Objects.requireNonNull(letter.deadLetter()).reason();
        return storeText(queue, letters, letter, new FailureText(reason, stackTrace));
    }

    /** Stores the last error of a record. The caller must add the returned record to {@code queue}. */
    DeliveryRecord storeError(QueueState queue, QueueState letters, DeliveryRecord record, String error) {
        return storeText(queue, letters, record, FailureText.of(error));
    }

    private DeliveryRecord storeText(QueueState queue, QueueState letters, DeliveryRecord record, FailureText text) {
        if (level < ReplayLevels.COMPACT_STATE || text.isEmpty()) {
            return record;
        }
        long number = Math.max(StoredReasons.nextNumber(queue), StoredReasons.nextNumber(letters));
        put(new BodyChange.Put(StoredReasons.key(queue), number, Slice.of(text.toBody())));
        return record.withReasonNumber(number);
    }

    /** Records the due time of an element that stops waiting [Q20]. */
    QueueState due(QueueState queue, long sequence, @Nullable DeliveryRecord before) {
        return QueueTimes.withDueTime(queue, sequence, before, now, level);
    }

    /** Describes what a blocked element waits for. Stored results contain the text, so it depends on the level. */
    String blocker(QueueState queue, DeliveryRecord blocked) {
        if (queue.hasConcurrentKeys() && KeyOrder.blocker(queue, blocked) == 0) {
            return "a free slot, because its ordering key has reached key.in.flight.max";
        }
        return level < ReplayLevels.DIAGNOSIS
                ? "an earlier element with its ordering key"
                : "element " + KeyOrder.blocker(queue, blocked)
                        + ", which has the same ordering key; deliver, move or delete that one first";
    }

    /** A point to which the execution can be rolled back, as long as no settings have changed. */
    record Savepoint(
            Map<String, ReadOnlyQueue> queues,
            Map<String, MapState> maps,
            long mapsMemory,
            ExpiryIndex expiry,
            boolean used,
            int bodies,
            int changes) {}

    Savepoint savepoint() {
        return new Savepoint(queues, maps, mapsMemory, expiry, used, bodies.size(), changes.size());
    }

    void rollBack(Savepoint savepoint) {
        queues = savepoint.queues();
        maps = savepoint.maps();
        mapsMemory = savepoint.mapsMemory();
        expiry = savepoint.expiry();
        used = savepoint.used();
        bodies.subList(savepoint.bodies(), bodies.size()).clear();
        changes.subList(savepoint.changes(), changes.size()).clear();
    }

    // ---- sessions

    int level() {
        return level;
    }

    List<BodyChange> bodies() {
        return bodies;
    }

    Outcome run(Command command) {
        return switch (command) {
            case Command.Batch batch -> execute(batch);
            case Command.Execute execute -> execute(execute);
            case Command.OpenSession open -> open(open);
            case Command.CloseSession close -> close(close.session());
            case Command.MarkDamaged mark -> new Outcome.Executed(new DamageExecution(this).mark(mark));
            case Command.DropElements drop -> {
                QueueState queue = queue(drop.queue());
                yield new Outcome.Executed(
                        queue != null && queue.isTemporary() ? queueExecution.shrink(queue) : new Result.Done());
            }
        };
    }

    private Outcome execute(Command.Execute command) {
        SessionState session = sessions.get(command.session()).getOrNull();
        if (session == null) {
            return new Outcome.SessionUnknown(); // [S2] never executed
        }
        caller = session.owner().node().value();
        session = session.settle(command.floor(), command.closed(), command.readEmpty(), this::discard);
        Outcome outcome = deduplicate(session, command.sequence(), command.action());
        if (outcome == null) {
            SessionState returned = withRestReturned(session, command.action());
            Result result = returned == null ? run(command.action()) : new Result.Flag(true);
            session = returned == null ? session : returned;
            session = session.executed(command.sequence(), 1, result); // [S1] [S3] stored atomically with the effect
            outcome = new Outcome.Executed(result);
        } else if (command.action() instanceof ElementAction.ReturnDamaged damaged
                && outcome instanceof Outcome.Executed stored) {
            if (stored.result() instanceof Result.Received received) {
                outcome = new Outcome.Executed(new DamageExecution(this).amend(received, damaged));
            } else if (stored.result() instanceof Result.Polled polled) {
                Result amended = new DamageExecution(this).amend(polled, damaged);
                session = session.amended(command.sequence(), amended);
                outcome = new Outcome.Executed(amended);
            }
        } else if (command.action() instanceof ElementAction.ReturnPolled returned
                && outcome instanceof Outcome.Executed(Result.Polled polled)) {
            Result empty = PolledElements.returnAll(this, polled, returned);
            session = session.amended(command.sequence(), empty);
            outcome = new Outcome.Executed(empty);
        }
        sessions = sessions.put(command.session(), session);
        return outcome;
    }

    /** Returns null unless the action returns elements of one of the session's results. */
    private @Nullable SessionState withRestReturned(SessionState session, Action action) {
        return action instanceof ElementAction.ReturnRest rest ? PolledElements.returnRest(this, session, rest) : null;
    }

    private Outcome execute(Command.Batch batch) {
        SessionState session = sessions.get(batch.session()).getOrNull();
        if (session == null) {
            return new Outcome.SessionUnknown(); // [S2] none of them was executed
        }
        caller = session.owner().node().value();
        session = session.settle(batch.floor(), batch.closed(), batch.readEmpty(), this::discard);
        List<Outcome.Part> parts = new ArrayList<>();
        long sequence = batch.first();
        // Unless the batch repeats an operation, its results are stored together, which copies the stored ones only
        // once.
        boolean isNew = session.isOpen(sequence, batch.count());
        for (Command.Step step : batch.steps()) {
            if (step instanceof Command.Offers offers
                    && (isNew || session.isOpen(sequence, offers.count()))
                    && offerRun(offers)) {
                if (!isNew) {
                    session = session.executed(sequence, offers.count(), OFFERED);
                }
                Outcome.Part.add(parts, offers.count(), new Outcome.Executed(OFFERED));
                sequence += offers.count();
                continue;
            }
            for (int i = 0; i < step.count(); i++, sequence++) { // as if each were a separate entry
                Action action = step.action(i);
                edit(editableQueue(action));
                fanOut = 0;
                Outcome outcome = isNew ? null : deduplicate(session, sequence, action);
                if (outcome == null) {
                    Result result = run(action);
                    if (!isNew) {
                        session = session.executed(sequence, 1, result);
                    }
                    outcome = new Outcome.Executed(result);
                }
                Outcome.Part.add(parts, 1, outcome);
            }
        }
        edit(null);
        sessions = sessions.put(batch.session(), isNew ? session.executed(batch.first(), parts) : session);
        return new Outcome.Batch(batch.first(), parts);
    }

    /** The queue of an action that comes in long runs, and that never rolls back or reads the queue's previous records. */
    private static @Nullable String editableQueue(Action action) {
        return action instanceof QueueAction.OfferWith offer
                ? offer.queue()
                : action instanceof DeliveryAction.Ack ack ? ack.delivery().queue() : null;
    }

    /** Ends the editing of another queue, and begins that of this one unless making room in it could roll back. */
    void edit(@Nullable String name) {
        if (Objects.equals(name, edited)) {
            return;
        }
        setEditor(edited, null);
        setEditor(name, new Object());
        edited = name;
    }

    private void setEditor(@Nullable String name, @Nullable Object editor) {
        QueueState queue = name == null ? null : queue(name);
        if (queue != null && queue.settings().fullPolicy() == FullPolicy.REJECT) {
            queues = queues.put(queue.settings().name(), queue.editing(editor));
        }
    }

    private boolean offerRun(Command.Offers offers) {
        QueueState queue = queue(offers.queue());
        fanOut = 0;
        return queue != null && queueExecution.offerRun(queue, offers.elements());
    }

    /**
     * Returns the outcome of an operation that must not be executed now, or null. A retried receive gets the part of
     * its result that is still valid [Q9]; any other retry gets its stored result.
     */
    private @Nullable Outcome deduplicate(SessionState session, long sequence, Action action) {
        Outcome outcome = session.deduplicate(sequence);
        if (!(action instanceof DeliveryAction.Leasing receive) || !(outcome instanceof Outcome.Executed executed)) {
            return outcome;
        }
        if (executed.result() instanceof Result.Received received) {
            return new Outcome.Executed(deliveries.stillValid(receive.queue(), received));
        }
        return executed.result() instanceof Result.Polled // the leader served it as a read of an empty queue
                ? new Outcome.Executed(Result.Received.NOTHING)
                : outcome;
    }

    private Outcome open(Command.OpenSession command) {
        if (sessions.containsKey(command.session())) {
            return new Outcome.Opened(command.session());
        }
        if (command.owner().isClient()) { // [K2] a client opens each session once, and has no starts
            sessions = sessions.put(command.session(), SessionState.open(command.owner(), command.start()));
            return new Outcome.Opened(command.session());
        }
        if (ended.containsKey(command.session()) || isSuperseded(command)) {
            // [S2] its operations may have been executed, and their results are gone
            return new Outcome.SessionUnknown();
        }
        ended = ended.filterValues(tombstone ->
                !tombstone.storage().equals(command.owner().storage()) || tombstone.start() >= command.start());
        sessions.forEach((id, session) -> {
            if (session.owner().storage().equals(command.owner().storage()) && session.start() < command.start()) {
                end(id, session); // [S1] needs no tombstone, because its start is superseded
            }
        });
        sessions = sessions.put(command.session(), SessionState.open(command.owner(), command.start()));
        return new Outcome.Opened(command.session());
    }

    private boolean isSuperseded(Command.OpenSession command) {
        return sessions.values()
                        .exists(session ->
                                session.owner().storage().equals(command.owner().storage())
                                        && session.start() > command.start())
                || ended.values()
                        .exists(tombstone ->
                                tombstone.storage().equals(command.owner().storage())
                                        && tombstone.start() > command.start());
    }

    private Outcome close(UUID id) {
        SessionState session = sessions.get(id).getOrNull();
        if (session == null) {
            return new Outcome.SessionUnknown();
        }
        end(id, session);
        if (session.owner().isClient()) { // [K2]
            new LockExecution(this, now).leaveQueues(session.owner().node().value());
        } else {
            ended = ended.put(id, new EndedSession(session.owner().storage(), session.start()));
        }
        return new Outcome.Executed(new Result.Done());
    }

    private void end(UUID id, SessionState session) {
        session.results().runs().forEach(run -> discard(run.result()));
        sessions = sessions.remove(id);
    }

    /** Releases the bodies that a discarded result references [S3]. */
    private void discard(Result result) {
        if (!(result instanceof Result.Polled polled) || polled.sequences().isEmpty()) {
            return;
        }
        long first = polled.sequences().getFirst();
        long last = first;
        for (long sequence : polled.sequences()) {
            if (sequence > last + 1 || sequence < last) { // priorities reorder a poll
                releasePolled(polled.queue(), first, last);
                first = sequence;
            }
            last = sequence;
        }
        releasePolled(polled.queue(), first, last);
    }

    private void releasePolled(long queue, long first, long last) {
        if (last != Result.Polled.RETURNED) {
            bodies.add(new BodyChange.Release(queue, Math.max(first, Result.Polled.RETURNED + 1), last));
        }
    }

    // ---- maps

    /** The value of a key; null if there is none, or it has expired. */
    @Nullable
    StoredValue entry(MapState map, ByteKey key) {
        StoredValue value = map.entries().get(key);
        return value == null || expiry.isExpired(value, now, level) ? null : value;
    }

    /** Stores a changed map. */
    void store(MapState before, MapState after) {
        boolean tracked = level >= ReplayLevels.DELIVERIES;
        if (tracked) {
            expiry = expiry.changed(before, after);
        }
        put(tracked ? after : after.withoutHistory(after.created()));
    }

    void put(MapState map) {
        String name = map.settings().name();
        MapState replaced = map(name);
        mapsMemory += map.memory() - (replaced == null ? 0 : replaced.memory());
        maps = maps.put(name, map);
        names.addMap(name);
    }

    /** A schedule file alone must not keep a new node from joining its cluster later [M1]. */
    void markUsedBy(MapState map) {
        used = used || !ScheduleMap.isInternal(map.settings().name(), level);
    }

    void markUsed() {
        used = true;
    }

    void changed(MapChange change) {
        changes.add(change);
    }

    List<MapChange> changes() {
        return changes;
    }

    ChangedNames names() {
        return names;
    }

    static Result unknownQueue(String name) {
        return new Result.Failed(Reason.UNKNOWN_NAME, RejectionMessages.unknownQueue(name));
    }

    static Result unknownMap(String name) {
        return new Result.Failed(Reason.UNKNOWN_NAME, RejectionMessages.unknownMap(name));
    }

    static Result rejected(Reason reason, String message) {
        return new Result.Failed(reason, message);
    }

    static Result invalid(String message) {
        return new Result.Failed(Reason.BAD_COMMAND, message);
    }

    boolean isDuplicate(QueueAction.OfferWith offer) {
        return queueExecution.keyed().isDuplicate(offer);
    }
}
