package io.ngrid.node.state;

import io.ngrid.api.FullPolicy;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.PackedBodies;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.Held;
import io.ngrid.node.state.queue.Jobs;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.Turns;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Executes the actions that append, poll, move and clear elements. */
final class QueueExecution {
    /** Upper bound on the elements that one poll returns. */
    static final int MAX_POLL = 10_000;

    /** Upper bound on the elements that one {@link #shrink} drops, because it may have to visit each. */
    private static final int MAX_SHRINK = 100_000;

    /** Dead letters store this reason, so all releases must use the same text. */
    private static final String JOB_TAKEN = "it was restored while another element had its job ID";

    private final Execution execution;
    private final int level;
    private final long now;

    QueueExecution(Execution execution, int level, long now) {
        this.execution = execution;
        this.level = level;
        this.now = now;
    }

    Result run(QueueAction action) {
        return switch (action) {
            case QueueAction.Offer offer -> execute(offer);
            case QueueAction.OfferWith offer -> execute(offer);
            case QueueAction.Poll poll -> execute(poll);
            case QueueAction.OfferDelayed offer -> execute(offer);
            case QueueAction.Move move -> execute(move);
            case QueueAction.Clear clear -> execute(clear);
        };
    }

    private Result execute(QueueAction.Offer action) {
        QueueState queue = execution.queue(action.queue());
        return queue == null ? Execution.unknownQueue(action.queue()) : offer(queue, action.bodies(), 0);
    }

    private Result execute(QueueAction.OfferDelayed action) {
        QueueState queue = execution.queue(action.queue());
        return queue == null ? Execution.unknownQueue(action.queue()) : offer(queue, action);
    }

    Result execute(QueueAction.OfferWith action) {
        return keyed().offer(action);
    }

    Result execute(RestoreAction.AddKeys action) {
        return keyed().restore(action);
    }

    KeyedOffers keyed() {
        return new KeyedOffers(execution, this, level, now);
    }

    private Result execute(QueueAction.Poll action) {
        QueueState queue = action.max() < 1 // a rejected action has no effect
                ? execution.queue(action.queue())
                : execution.deliveries().withoutExpired(action.queue());
        return queue == null ? Execution.unknownQueue(action.queue()) : poll(queue, action.max());
    }

    private Result execute(QueueAction.Clear action) {
        QueueState queue = execution.queue(action.queue());
        return queue == null ? Execution.unknownQueue(action.queue()) : clear(queue);
    }

    Result execute(RestoreAction.AddElements action) {
        QueueState queue = execution.queue(action.queue());
        return queue == null ? Execution.unknownQueue(action.queue()) : restore(queue, action.elements());
    }

    private Result execute(QueueAction.Move action) {
        QueueState from = execution.queue(action.from());
        QueueState to = execution.queue(action.to());
        return from == null || to == null
                ? Execution.unknownQueue(from == null ? action.from() : action.to())
                : move(from, to, action);
    }

    /**
     * Fast path for a run of single-element offers. Returns false, with no effect, if they must be checked
     * individually.
     */
    boolean offerRun(QueueState queue, PackedBodies elements) {
        if (queue.isTopic()) {
            return execution.topics().publish(queue, elements, 0) == null;
        }
        if (queue.room() < elements.count()
                || queue.origin() != null
                || queue.settings().deliveries().capacityBytes() != null) {
            return false;
        }
        execution.put(new BodyChange.PutAll(queue.created(), queue.tail(), elements));
        execution.store(queue, stamped(queue).append(elements.count()));
        return true;
    }

    /** Appends elements, which become ready after the delay if it is not 0. */
    Result offer(QueueState queue, List<byte[]> elements, long delay) {
        int count = elements.size();
        if (count == 0) {
            return Execution.invalid("an offer without elements");
        }
        if (queue.origin() != null) {
            return rejectOffer(queue);
        }
        if (queue.isTopic()) {
            Result rejection = execution.topics().publish(queue, PackedBodies.of(elements), delay);
            return rejection == null ? new Result.Flag(true) : rejection;
        }
        return new Result.Flag(
                count == 1
                        ? append(queue, Slice.of(elements.getFirst()), delay)
                        : append(queue, PackedBodies.of(elements), delay));
    }

    /** Appends an element without options to an ordinary queue. Returns false, with no effect, if it does not fit. */
    boolean append(QueueState queue, Slice element, long delay) {
        boolean fits = append(queue, 1, element.length(), position -> element.length(), delay);
        if (fits) {
            execution.put(new BodyChange.Put(queue.created(), queue.tail(), element));
        }
        return fits;
    }

    /** Appends all elements or none. Their bodies are not copied, so subscriptions share them. */
    boolean append(QueueState queue, PackedBodies elements, long delay) {
        boolean fits = append(
                queue,
                elements.count(),
                elements.bytes(),
                position -> elements.slice(position).length(),
                delay);
        if (fits) {
            execution.put(new BodyChange.PutAll(queue.created(), queue.tail(), elements));
        }
        return fits;
    }

    private boolean append(QueueState queue, int count, long bytes, IntUnaryOperator sizes, long delay) {
        QueueState withSpace = withRoom(queue, count, bytes);
        if (withSpace == null) {
            return false;
        }
        QueueState before = stamped(withSpace);
        QueueState after =
                delay == 0 ? before.append(count) : before.appendDelayed(count, Deadlines.roundUp(now + delay));
        for (int i = 0; i < count; i++) {
            after = after.withSize(before.tail() + i, sizes.applyAsInt(i));
        }
        execution.store(queue, after);
        return true;
    }

    private Result offer(QueueState queue, QueueAction.OfferDelayed offer) {
        Result invalid = checkDelay(queue, offer.delayNanos());
        return invalid != null ? invalid : offer(queue, offer.bodies(), offer.delayNanos());
    }

    @Nullable
    Result checkDelay(QueueState queue, long delay) {
        if (delay < 1 || delay > DeliveryAction.MAX_DELAY_NANOS) {
            return Execution.invalid("an offer with a delay of " + delay + " ns");
        }
        Duration ttl = queue.settings().deliveries().elementTtl();
        return ttl == null || delay < ttl.toNanos()
                ? null
                : Execution.rejected(
                        Reason.NOT_ALLOWED,
                        "queue " + queue.settings().name() + " has element.ttl = "
                                + RejectionMessages.duration(ttl, level) + ": an element delayed by "
                                + RejectionMessages.duration(Duration.ofNanos(delay), level) + " would expire first");
    }

    /** Dead letters take a sequence of the queue too, so that a redrive returns them to their original positions [Q14]. The result is a count if
     * that many elements have become dead letters, because their job IDs were taken [Q62]. */
    private Result restore(QueueState queue, List<SavedElement> elements) {
        if (queue.deadLetters() == null) {
            return rejectOffer(queue);
        }
        List<byte[]> live = elements.stream()
                .filter(element -> element.deadLetter() == null)
                .map(SavedElement::body)
                .toList();
        if (!live.isEmpty() && !queue.hasRoom(live.size(), Action.totalBytes(live))) {
            return new Result.Flag(false);
        }
        Result tooMany = keyed().checkOrdered(live.stream()
                .filter(body -> execution.envelope(Slice.of(body)).orderingKey() != null)
                .count());
        if (tooMany != null) {
            return tooMany;
        }
        QueueState after = queue;
        QueueState letters = execution.deadLetters(queue);
        long taken = 0;
        for (SavedElement element : elements) {
            long sequence = after.tail();
            Envelope envelope = execution.envelope(Slice.of(element.body()));
            DeliveryRecord record = execution.withOptions(
                    SavedItems.toRecord(element, now), envelope, SavedItems.ownTtl(element, envelope));
            if (element.deadLetter() == null && Jobs.isTaken(after, record)) {
                record = record.dead(JOB_TAKEN, now, element.body().length);
                taken++;
            }
            if (record.deadLetter() != null) {
                after = after.skip(1);
                letters = KeyOrder.insert(
                        letters, sequence, execution.storeReason(after, letters, record, element.stackTrace()));
            } else {
                record = execution.storeError(after, letters, record, element.lastError());
                if (SavedItems.isDelayedPublication(element, queue.settings().deliveries(), level)) {
                    record = record.dueAt(record.deadline());
                }
                after = stamped(
                        after, element, envelope.ttlNanos(), record.options().due() != 0);
                after = record.isTrivial()
                        ? after.append(1)
                        : KeyOrder.insertNew(after.skip(1), sequence, record, level);
                after = execution.redrivenFirst(after, record).withSize(sequence, element.body().length);
            }
        }
        execution.put(new BodyChange.PutAll(
                queue.created(),
                queue.tail(),
                PackedBodies.of(elements.stream().map(SavedElement::body).toList())));
        execution.store(execution.deadLetters(queue), letters);
        execution.store(queue, after);
        return taken == 0 ? new Result.Flag(true) : new Result.Count(taken);
    }

    static Result rejectOffer(QueueState queue) {
        if (queue.origin() == null) {
            return Execution.rejected(
                    Reason.NOT_ALLOWED,
                    "elements cannot be moved or restored to "
                            + queue.settings().name() + "; name an ordinary queue");
        }
        return Execution.rejected(
                Reason.NOT_ALLOWED,
                "queue " + queue.settings().name() + " is the dead-letter queue of " + queue.origin()
                        + " and does not accept offers");
    }

    private QueueState stamped(QueueState queue) {
        return level < ReplayLevels.DELIVERIES ? queue : QueueTimes.stamped(queue, now);
    }

    private QueueState stamped(QueueState queue, SavedElement next, long ownTtl, boolean fromDueTime) {
        long ttl = queue.ttlNanos();
        if (ttl == 0 || next.ttlNanos() == RestoreAction.DEFAULT_TTL) {
            return stamped(queue);
        }
        if (next.ttlNanos() == RestoreAction.NO_TTL || fromDueTime) {
            // Expiry proceeds in sequence order, so a recent offer time would postpone it for the older elements that
            // follow.
            return queue.totalSize() > 0 ? queue : QueueTimes.backdated(queue, now - ttl);
        }
        long whole = ownTtl == 0 ? ttl : Math.min(ttl, ownTtl); // the saved time is what remains of the shorter one
        return QueueTimes.backdated(queue, now - Math.max(0, whole - next.ttlNanos()));
    }

    /** Makes room by dropping the oldest elements if the policy allows. Returns null if the new elements cannot fit. */
    @Nullable
    QueueState withRoom(QueueState queue, int count, long bytes) {
        if (queue.hasRoom(count, bytes)) {
            return queue;
        }
        Held held = queue.held();
        // Only a single element may evict delayed or in-flight ones. A larger offer is then added one element at a
        // time, so that its own elements are dropped first.
        boolean evicts = count == 1 && dropsHeld(queue);
        int kept = evicts ? 0 : level < ReplayLevels.BLOCKED_ELEMENTS ? held.all() : held.timed();
        if (queue.settings().fullPolicy() == FullPolicy.REJECT
                || count > queue.settings().capacity() - kept
                || !queue.hasRoomWhenEmpty(count, bytes)) {
            return null;
        }
        Execution.Savepoint savepoint = execution.savepoint();
        QueueState rest = queue;
        for (long drops = 0; rest != null && !rest.hasRoom(count, bytes); drops++) {
            // The size of timed elements has no counter, and needs a scan. The scan is postponed until the drops
            // have cost as much as it would.
            boolean cannotFit = !evicts && drops == held.timed() && !queue.hasRoomWithOnlyTimed(bytes);
            rest = cannotFit ? null : dropOldest(rest, Math.max(1, count - rest.room()), evicts);
        }
        if (rest == null) {
            execution.rollBack(savepoint);
        }
        return rest;
    }

    /**
     * Whether the queue drops delayed and in-flight elements when it has no others, so that it always accepts a new
     * element [Q37].
     */
    private boolean dropsHeld(QueueState queue) {
        return level >= ReplayLevels.CLIENT_FAILOVER && queue.isTemporary();
    }

    /**
     * Drops elements of a temporary queue that exceeds its share [Q37]. The leader repeats this action until the
     * queue fits.
     */
    Result shrink(QueueState queue) {
        if (!dropsHeld(queue)) {
            return clear(queue);
        }
        long keep = Math.max(queue.totalSize() / 2, queue.totalSize() - MAX_SHRINK);
        QueueState rest = queue;
        while (rest.totalSize() > keep) {
            rest = Objects.requireNonNull(dropOldest(rest, rest.totalSize() - keep, true));
        }
        execution.store(queue, rest);
        return new Result.Done();
    }

    /**
     * Drops up to {@code max} of the oldest elements that are ready or wait only for their key [Q3]. If there are
     * none and {@code evicts} is set, drops one delayed or in-flight element. Returns null if nothing can be
     * dropped.
     */
    private @Nullable QueueState dropOldest(QueueState queue, long max, boolean evicts) {
        long ready = queue.readyFrom(0);
        long blocked = level < ReplayLevels.BLOCKED_ELEMENTS ? Long.MAX_VALUE : KeyOrder.firstBlocked(queue, now);
        long single = Math.min(ready, blocked) == Long.MAX_VALUE && evicts ? queue.lowestSequence() : blocked;
        if (single < ready) {
            execution.release(queue, single, single);
            return queue.without(single);
        }
        return ready == Long.MAX_VALUE ? null : drop(queue, Math.min(max, queue.runEnd(ready) - ready));
    }

    private Result poll(QueueState queue, int max) {
        if (max < 1) {
            return Execution.invalid("a poll of " + max + " elements");
        }
        if (execution.deliveries().isExpiring(queue)) {
            return PolledElements.result(queue, List.of(), level);
        }
        int allowed = (int) Math.min(Math.min(max, MAX_POLL), DeliveryLimits.forPolls(queue, now));
        if (queue.isFair() && !queue.isBlocked()) {
            return pollInTurns(queue, allowed);
        }
        List<Long> next = queue.isBlocked() || allowed == 0 ? List.of() : queue.inDeliveryOrder(0, allowed);
        List<Long> taken = QueueTimes.deliverable(queue, next, now);
        if (!taken.isEmpty()) {
            QueueState rest = queue.usesPriorities() || taken.size() < next.size()
                    ? removeEach(queue, taken)
                    : removeLowest(queue, taken.size(), false);
            storePolled(queue, rest, taken.size());
        }
        return PolledElements.result(queue, taken, level);
    }

    /** A key can have several turns in one poll. Otherwise the elements without a key would fill the rest of each batch [Q58]. */
    private Result pollInTurns(QueueState queue, int max) {
        Turns turns = new Turns();
        List<Long> taken = new ArrayList<>();
        QueueState rest = queue;
        for (long next; taken.size() < max && (next = turns.next(rest, now)) != Turns.NONE; ) {
            DeliveryRecord record = rest.record(next);
            long key = record == null ? 0 : record.orderingKey();
            rest = KeyDeliveries.delivered(Turns.served(rest, key).withoutReady(next, 1), key, now, level);
            taken.add(next);
        }
        if (!taken.isEmpty()) {
            storePolled(queue, rest, taken.size());
        }
        return PolledElements.result(queue, taken, level);
    }

    private void storePolled(QueueState queue, QueueState rest, int count) {
        execution.store(queue, DeliveryLimits.granted(rest, count, now, level).polled(count));
    }

    private Result move(QueueState from, QueueState to, QueueAction.Move move) {
        int count = move.bodies().size();
        if (count == 0 || from.created() == to.created()) {
            return Execution.invalid("a move of " + count + " elements from " + move.from() + " to " + move.to());
        }
        if (to.origin() != null || to.isTopic()) {
            return rejectOffer(to);
        }
        if (from.readyFrom(0) != move.first()
                || count > from.size()
                || !to.hasRoom(count, Action.totalBytes(move.bodies()))) {
            return new Result.Flag(false);
        }
        execution.store(from, drop(from, count));
        return offer(to, move.bodies(), 0);
    }

    private Result clear(QueueState queue) {
        if (queue.totalSize() > 0) {
            execution.releaseAll(queue);
            execution.store(queue, queue.cleared());
        }
        return new Result.Done();
    }

    /** Drops the lowest ready elements. Only the queue references them, so their bodies are released. */
    private QueueState drop(QueueState queue, long count) {
        return removeLowest(queue, count, true);
    }

    private static QueueState removeEach(QueueState queue, List<Long> ready) {
        QueueState rest = queue;
        for (long sequence : ready) {
            rest = rest.withoutReady(sequence, 1);
        }
        return rest;
    }

    private QueueState removeLowest(QueueState queue, long count, boolean releaseBodies) {
        QueueState rest = queue;
        for (long left = count; left > 0; ) {
            long first = rest.readyFrom(0);
            long length = Math.min(left, rest.runEnd(first) - first);
            if (releaseBodies) {
                execution.release(queue, first, first + length - 1);
            }
            rest = rest.withoutReady(first, length);
            left -= length;
        }
        return rest;
    }
}
