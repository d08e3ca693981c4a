package io.ngrid.node.state;

import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.command.PackedBodies;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.node.state.queue.Jobs;
import io.ngrid.node.state.queue.KeyConversion;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.LastError;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.RecordedElement;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.ReplayLevels;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Executes the actions on leases and dead letters, and expires leases, delays and element TTLs [Q4] [Q7]. */
final class DeliveryExecution {
    /** Upper bound on the elements that one receive returns. */
    static final int MAX_RECEIVE = 1_000;

    /** A backlog takes no memory, but its dead letters do. So expiry adds none to a queue that has this number [Q48]. */
    static final long MAX_KEPT_EXPIRED = 1_000_000;

    // These reasons are stored in dead letters, so all releases must use the same text.
    private static final String RETRY_EXPIRED = "element.ttl expired before the next attempt";
    private static final String OWN_TTL_EXPIRED = "its time to live expired before the next attempt";
    private static final String EXPIRED = "it expired before it was consumed";

    private static final Result DONE = new Result.Flag(true);
    private static final Result STALE = new Result.Flag(false);

    /** The effect of a deadline on an element. The codes are part of the state hash and must not change. */
    enum Transition {
        READY(1),
        EXPIRED(2),
        DEAD(3),
        /** The whole queue. */
        DELETED(4),
        /** A dead letter beyond the limit, or a superseded lease. */
        DROPPED(5),
        /** The progress of a conversion [Q60], or grants of keys that have ended [Q59]. */
        KEYS(6);

        final int code;

        Transition(int code) {
            this.code = code;
        }
    }

    /** Elements without a record expire as a range, which costs little for each [Q7]. */
    private static final int EXPIRED_PER_TRANSITION = 64;

    private final Execution execution;
    private final long now;
    private final boolean keepsExpiredRetries;
    private final boolean keepsErrors;
    private final boolean excusesExpiries;

    DeliveryExecution(Execution execution, int level, long now) {
        this.keepsExpiredRetries = level >= ReplayLevels.RETRY_EXPIRY;
        this.keepsErrors = level >= ReplayLevels.DIAGNOSIS;
        this.excusesExpiries = level >= ReplayLevels.SURVIVED_EXPIRIES;
        this.execution = execution;
        this.now = now;
    }

    Result run(DeliveryAction action) {
        return switch (action) {
            case DeliveryAction.Ack ack -> execute(ack);
            case DeliveryAction.Receive receive -> receives().execute(receive);
            case DeliveryAction.ReceiveFollowing receive -> receives().execute(receive);
            case DeliveryAction.ReceiveChosen receive -> receives().execute(receive);
            case DeliveryAction.Extend extend -> execute(extend);
            case DeliveryAction.Nack nack -> execute(nack);
            case DeliveryAction.Release release -> execute(release);
            case DeliveryAction.Abandon abandon -> execute(abandon);
            case DeliveryAction.Reject reject -> execute(reject);
            case DeliveryAction.AddDeadLetters add -> execute(add);
            case DeliveryAction.SendDeadLetter send -> execute(send);
            case DeliveryAction.Redrive redrive -> execute(redrive);
            case DeliveryAction.RedrivePage redrive -> execute(redrive);
        };
    }

    // ---- receiving

    private Receives receives() {
        return new Receives(execution, this, now);
    }

    /** The result for a retried receive: those of the original deliveries that are still valid [Q9]. */
    Result.Received stillValid(String name, Result.Received received) {
        QueueState queue = execution.queue(name);
        List<Long> sequences = new ArrayList<>();
        List<Long> attempts = new ArrayList<>();
        for (int i = 0; i < received.sequences().size(); i++) {
            long sequence = received.sequences().get(i);
            if (queue != null && validLease(queue, received.queue(), sequence, received.receipt()) != null) {
                sequences.add(sequence);
                attempts.add(received.attempts().get(i));
            }
        }
        if (sequences.size() == received.sequences().size()) {
            return received;
        }
        return sequences.isEmpty()
                ? Result.Received.NOTHING
                : new Result.Received(received.queue(), received.receipt(), sequences, attempts);
    }

    @Nullable
    DeliveryRecord validLease(QueueState queue, long created, long sequence, long receipt) {
        DeliveryRecord record = queue.created() == created ? queue.record(sequence) : null;
        boolean valid = record != null
                && record.status() == Status.IN_FLIGHT
                && record.receipt() == receipt
                && !execution.expiry().isExpired(record.deadline(), now);
        return valid ? record : null;
    }

    // ---- settling

    private Result execute(DeliveryAction.Ack action) {
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue == null) {
            return stale(id);
        }
        execution.release(queue, id.sequence(), id.sequence());
        execution.store(queue, queue.acked(id.sequence()));
        return DONE;
    }

    private Result execute(DeliveryAction.Nack action) {
        if (!isDelay(action.delayNanos())) {
            return invalidDelay(action.delayNanos());
        }
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue == null) {
            return stale(id);
        }
        endAttempt(queue, id.sequence(), lease(queue, id), action.counted(), action.delayNanos(), action.failure());
        return DONE;
    }

    private Result execute(DeliveryAction.Release action) {
        if (action.delayNanos() == 0 || !isDelay(action.delayNanos())) {
            return invalidDelay(action.delayNanos());
        }
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue != null) { // first, so that the hold ends with the key if the element has expired
            long end = Deadlines.roundUp(now + action.delayNanos());
            execution.store(queue, KeyDeliveries.held(queue, lease(queue, id).orderingKey(), end));
        }
        return execute(new DeliveryAction.Nack(id, action.delayNanos(), false, ""));
    }

    private Result execute(DeliveryAction.Abandon action) {
        if (!isDelay(action.delayNanos())) {
            return invalidDelay(action.delayNanos());
        }
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue == null) {
            return stale(id);
        }
        DeliveryRecord record = lease(queue, id);
        switch (action.cause()) {
            case INTERRUPTED ->
                endAttempt(queue, id.sequence(), record.seen(), false, action.delayNanos(), FailureText.NONE);
            case LOST -> endAttempt(queue, id.sequence(), record.lost(), false, action.delayNanos(), FailureText.NONE);
            case EXPIRED -> expireHeld(queue, id.sequence(), record);
        }
        return DONE;
    }

    private static boolean isDelay(long nanos) {
        return nanos >= 0 && nanos <= DeliveryAction.MAX_DELAY_NANOS;
    }

    private static Result invalidDelay(long nanos) {
        return Execution.invalid("a delay of " + nanos + " ns");
    }

    /** Like an acknowledgement, this affects no other lease of its key. A dead letter or redriven element never expires. */
    private void expireHeld(QueueState queue, long sequence, DeliveryRecord record) {
        if (record.isSuperseded()) {
            drop(queue, sequence);
        } else if (record.ttlExempt() || queue.origin() != null) {
            endAttempt(queue, sequence, record, false, 0, FailureText.NONE);
        } else if (record.attempts() > 1) {
            deadLetterAfterFailure(
                    queue, sequence, record.ready(record.attempts() - 1), OWN_TTL_EXPIRED, FailureText.NONE);
        } else if (keepsExpired(queue)) {
            deadLetterAfterFailure(queue, sequence, record.ready(0), EXPIRED, FailureText.NONE);
        } else {
            execution.release(queue, sequence, sequence);
            execution.store(queue, queue.expiredHeld(sequence));
        }
    }

    private Result execute(DeliveryAction.Extend action) {
        if (action.leaseNanos() < 1 || action.leaseNanos() > DeliveryAction.MAX_LEASE_NANOS) {
            return Execution.invalid("a lease of " + action.leaseNanos() + " ns");
        }
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue == null) {
            return stale(id);
        }
        DeliveryRecord longer = lease(queue, id).extended(Deadlines.roundUp(now + action.leaseNanos()));
        execution.store(queue, queue.withHeld(id.sequence(), longer));
        return DONE;
    }

    private Result execute(DeliveryAction.Reject action) {
        DeliveryRef id = action.delivery();
        QueueState queue = leasedFrom(id);
        if (queue == null) {
            return stale(id);
        }
        if (queue.origin() != null) {
            endAttempt(queue, id.sequence(), lease(queue, id), true, 0, FailureText.NONE);
        } else {
            deadLetter(queue, id.sequence(), lease(queue, id), action.failure());
        }
        return DONE;
    }

    /** Returns the delivery's queue, or null if the lease is no longer valid [Q4]. */
    private @Nullable QueueState leasedFrom(DeliveryRef id) {
        QueueState queue = execution.queue(id.queue());
        return queue == null || validLease(queue, id.created(), id.sequence(), id.receipt()) == null ? null : queue;
    }

    /** A late call shows that the element has not crashed the node whose lease has expired [Q45]. */
    private Result stale(DeliveryRef id) {
        QueueState queue = execution.queue(id.queue());
        if (excusesExpiries && queue != null && queue.created() == id.created()) {
            DeliveryRecord record = queue.record(id.sequence());
            if (record != null
                    && record.lastError().leaseExpired()
                    && record.lastError().losses() > 0) {
                execution.store(queue, queue.withHeld(id.sequence(), record.excused()));
            }
        }
        return STALE;
    }

    private static DeliveryRecord lease(QueueState queue, DeliveryRef id) {
        return Objects.requireNonNull(queue.record(id.sequence()));
    }

    Transition endAttempt(
            QueueState leased, long sequence, DeliveryRecord record, boolean counted, long delay, FailureText failure) {
        QueueState queue = KeyOrder.withoutFollowers(
                leased, sequence, record, dropped -> execution.release(leased, dropped, dropped));
        if (!queue.held().equals(leased.held())) {
            execution.store(leased, queue);
        }
        if (queue.totalSize() < leased.totalSize()) { // storing has released the reasons of the dropped elements
            queue = Objects.requireNonNull(execution.queue(queue.settings().name()));
        }
        if (record.isSuperseded()) { // [Q62]
            drop(queue, sequence);
            return Transition.DROPPED;
        }
        int attempts = counted ? record.attempts() : record.attempts() - 1;
        if (counted && queue.maxDeliveries() > 0 && attempts >= queue.maxDeliveries()) {
            deadLetterAfterFailure(queue, sequence, record, "", failure);
            return Transition.DEAD;
        }
        return requeue(queue, sequence, record, attempts, delay, failure);
    }

    Transition requeue(
            QueueState queue, long sequence, DeliveryRecord record, int attempts, long delay, FailureText failure) {
        if (isExpired(queue, sequence, record)) {
            // The backoff after an abandoned delivery does not stand for a failure [Q45].
            boolean isRetry = (delay > 0 || record.status() == Status.RETURNED)
                    && record.lastError().losses() == 0;
            if (keepsExpiredRetries && (attempts > 0 || isRetry)) {
                String expired = record.options().expires() <= now ? OWN_TTL_EXPIRED : RETRY_EXPIRED;
                deadLetterAfterFailure(queue, sequence, record.ready(attempts), expired, failure);
                return Transition.DEAD;
            }
            if (keepsExpired(queue)) {
                deadLetterAfterFailure(queue, sequence, record.ready(attempts), EXPIRED, failure);
                return Transition.DEAD;
            }
            execution.release(queue, sequence, sequence);
            execution.store(queue, queue.expiredHeld(sequence));
            return Transition.EXPIRED;
        }
        DeliveryRecord waiting =
                delay > 0 ? record.returned(attempts, Deadlines.roundUp(now + delay)) : record.ready(attempts);
        QueueState after = KeyOrder.requeued(
                execution.due(queue, sequence, record), sequence, withError(queue, waiting, failure.reason()));
        after = execution.level() < ReplayLevels.FAIR_QUEUES
                ? after
                : KeyOrder.yieldToEarlier(after, sequence, record.orderingKey());
        execution.store(queue, execution.redrivenFirst(after, record));
        return Transition.READY;
    }

    /** An empty reason leaves the last error unchanged. */
    private DeliveryRecord withError(QueueState queue, DeliveryRecord record, String reason) {
        if (reason.isEmpty() || !keepsErrors(queue)) {
            return record;
        }
        QueueState letters = queue.deadLetters() == null ? queue : execution.deadLetters(queue);
        return execution.storeError(queue, letters, record, DeliveryAction.truncateReason(reason));
    }

    /** A dead letter keeps its reason instead. */
    private boolean keepsErrors(QueueState queue) {
        return keepsErrors && queue.origin() == null;
    }

    private boolean keepsExpired(QueueState queue) {
        return queue.keepsExpired() && execution.deadLetters(queue).totalSize() < MAX_KEPT_EXPIRED;
    }

    private boolean isExpired(QueueState queue, long sequence, DeliveryRecord record) {
        return execution.expiry().isExpired(queue, sequence, record, now);
    }

    // ---- dead letters

    /**
     * Dead-letters an element that cannot be retried. The state machine cannot read a stored error, so the dead letter takes over its number.
     *
     * @param cause what precedes the error in the reason; may be empty
     * @param failure the error of this attempt. Without a reason, the element's last error is used
     */
    private void deadLetterAfterFailure(
            QueueState queue, long sequence, DeliveryRecord record, String cause, FailureText failure) {
        String reason = failure.reason();
        long stored = reason.isEmpty() ? record.reasonNumber() : 0;
        String error = reason.isEmpty() ? record.lastError().prefix() : reason;
        String text = cause.isEmpty() || (error.isEmpty() && stored == 0) ? cause + error : cause + ": " + error;
        if (stored == 0 || queue.isTemporary()) {
            deadLetter(queue, sequence, record, failure.withReason(text));
            return;
        }
        QueueState letters = execution.deadLetters(queue);
        DeliveryRecord letter = record.dead("", now, queue.sizeOf(sequence)).withReason(text, stored);
        execution.store(queue, StoredReasons.handOver(queue, sequence, stored));
        execution.store(letters, letters.ready(sequence, letter));
    }

    /** Dead-letters an element that is not ready. Only its record moves; the body stays in place [Q13]. */
    private void deadLetter(QueueState queue, long sequence, DeliveryRecord record, FailureText failure) {
        if (queue.isTemporary() || record.isSuperseded()) { // [Q37] [Q62]
            drop(queue, sequence);
            return;
        }
        QueueState letters = execution.deadLetters(queue);
        int size = queue.sizeOf(sequence);
        DeliveryRecord letter = record.dead(DeliveryAction.truncateReason(failure.reason()), now, size);
        execution.store(queue, queue.withoutHeld(sequence));
        execution.store(
                letters, letters.ready(sequence, execution.storeReason(queue, letters, letter, failure.stackTrace())));
    }

    private void drop(QueueState queue, long held) {
        execution.release(queue, held, held);
        execution.store(queue, queue.withoutHeld(held));
    }

    /** The new dead letters take sequences from the source queue, so that they can be redriven into it. */
    private Result execute(DeliveryAction.AddDeadLetters action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        if (action.bodies().isEmpty()) {
            return Execution.invalid("an empty list of dead letters");
        }
        if (queue.deadLetters() == null) {
            return notASourceQueue(queue);
        }
        int count = action.bodies().size();
        long first = queue.tail();
        QueueState letters = execution.deadLetters(queue);
        for (int i = 0; i < count; i++) {
            int size = action.bodies().get(i).length;
            DeliveryRecord none = execution.withOptions(
                    DeliveryRecord.redriven(null),
                    execution.envelope(Slice.of(action.bodies().get(i))),
                    0);
            DeliveryRecord letter = none.dead(DeliveryAction.truncateReason(action.reason()), now, size);
            letters = letters.ready(first + i, execution.storeReason(queue, letters, letter, ""));
        }
        execution.put(new BodyChange.PutAll(queue.created(), first, PackedBodies.of(action.bodies())));
        execution.store(execution.deadLetters(queue), letters);
        execution.store(queue, queue.skip(count));
        return DONE;
    }

    private Result execute(DeliveryAction.SendDeadLetter action) {
        return execute(new DeliveryAction.AddDeadLetters(
                action.queue(), List.of(action.body().toArray()), DeliveryAction.SendDeadLetter.REASON));
    }

    private Result execute(DeliveryAction.Redrive action) {
        Result result = execute(new DeliveryAction.RedrivePage(action.queue(), action.max(), 0, Long.MAX_VALUE));
        return result instanceof Result.Redriven page ? new Result.Count(page.count()) : result;
    }

    private static Result notASourceQueue(QueueState queue) {
        return Execution.rejected(
                Reason.NOT_ALLOWED,
                queue.origin() == null
                        ? queue.settings().name() + " has no dead-letter queue"
                        : "queue " + queue.settings().name() + " is the dead-letter queue of " + queue.origin()
                                + ": specify that queue instead");
    }

    private Result execute(DeliveryAction.RedrivePage action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        if (action.max() < 1) {
            return Execution.invalid("a redrive of " + action.max() + " elements");
        }
        if (queue.deadLetters() == null) {
            return notASourceQueue(queue);
        }
        QueueState letters = execution.deadLetters(queue);
        QueueState after = queue;
        QueueState rest = letters;
        int count = 0;
        long next = rest.readyFrom(action.from());
        for (int seen = 0; next != Result.Redriven.END && count < action.max() && seen < MAX_RECEIVE; seen++) {
            DeliveryRecord record = rest.record(next);
            DeliveryRecord.DeadLetter letter = record == null ? null : record.deadLetter();
            if ((letter == null || letter.time() <= action.cutoff()) && !Jobs.isTaken(after, record)) {
                int size = letter == null ? 0 : letter.size();
                if (!after.hasRoom(1, size)) {
                    next = Result.Redriven.END;
                    break;
                }
                rest = rest.withoutReady(next, 1);
                after = execution.redriven(after, next, record, size);
                count++;
            }
            next = rest.readyFrom(next + 1);
        }
        execution.store(letters, rest);
        execution.store(queue, after);
        return new Result.Redriven(count, next, Math.min(action.cutoff(), now));
    }

    // ---- deadlines

    /** Continues the work of a queue that {@linkplain ReadOnlyQueue#isAdapting is adapting}, and returns the number of elements affected, up to the limit. */
    int adapt(QueueState queue, int limit) {
        if (queue.excessDeadLetters() > 0) {
            return DeadLetterLimit.trim(execution, queue, limit);
        }
        execution.store(queue, KeyConversion.step(queue, limit, now, execution.level()));
        execution.transitions(queue.created(), 0, Transition.KEYS.code);
        return limit;
    }

    /** Processes a queue's earliest deadline, and returns the number of transitions, up to the limit. */
    int processDue(QueueState queue, int limit) {
        if (KeyDeliveries.grantsDeadline(queue) <= now) {
            QueueState after = KeyDeliveries.withoutEndedGrants(queue, now, limit);
            int count = KeyDeliveries.grantCount(queue) - KeyDeliveries.grantCount(after);
            execution.store(queue, after);
            execution.transitions(queue.created(), count, Transition.KEYS.code);
            return count;
        }
        if (queue.ownerDeadline() <= now && now >= execution.expiry().graceEnd()) {
            execution.delete(queue); // [Q37]
            execution.transitions(queue.created(), 0, Transition.DELETED.code);
            return 1;
        }
        RecordedElement due = QueueTimes.nextDue(queue, now);
        if (due == null
                && Deduplication.deadline(queue) <= now
                && now >= execution.expiry().graceEnd()) {
            return KeyedOffers.expire(execution, queue, limit);
        }
        if (due != null) {
            return end(queue, due.sequence(), due.record());
        }
        long expired = QueueTimes.firstExpired(queue, now);
        expired = expired == Long.MAX_VALUE ? QueueTimes.firstExpiredPublication(queue, now) : expired;
        return expired == Long.MAX_VALUE
                ? expire(queue, limit)
                : expireOne(queue, expired, Objects.requireNonNull(queue.record(expired)));
    }

    /**
     * Returns a queue without the elements whose own time to live has ended, which a grace period or the limit per entry may have left [Q39].
     * It has the same limit, so callers must still skip what {@link QueueTimes#deliverable} omits.
     */
    @Nullable
    QueueState withoutExpired(String name) {
        QueueState queue = execution.queue(name);
        for (int left = Execution.MAX_TRANSITIONS; queue != null && left > 0; left--) {
            long expired = QueueTimes.firstExpired(queue, now);
            if (expired == Long.MAX_VALUE) {
                break;
            }
            expireOne(queue, expired, Objects.requireNonNull(queue.record(expired)));
            queue = execution.queue(name);
        }
        return queue;
    }

    /** Whether a queue must deliver nothing, because it still has elements that expired before the last election [Q8]. */
    boolean isExpiring(QueueState queue) {
        return execution.hasPromptTimers() && execution.expiry().isExpiring(queue);
    }

    private int expireOne(QueueState queue, long sequence, DeliveryRecord record) {
        if (record.status() != Status.READY) {
            return end(queue, sequence, record);
        }
        execution.store(queue, queue.taken(sequence, record.returned(record.attempts(), now)));
        // Storing may have activated another element of a concurrent key.
        return end(Objects.requireNonNull(execution.queue(queue.settings().name())), sequence, record);
    }

    private int end(QueueState queue, long sequence, DeliveryRecord record) {
        Transition transition = record.status() == Status.IN_FLIGHT
                ? expireLease(queue, sequence, record)
                : requeue(queue, sequence, record, record.attempts(), 0, FailureText.NONE);
        execution.transitions(queue.created(), sequence, transition.code);
        return 1;
    }

    private Transition expireLease(QueueState queue, long sequence, DeliveryRecord record) {
        if (record.lastError().forClient() && excusesExpiries && keepsErrors(queue)) {
            // [Q45] This holder may only be paused. The attempt counts for the previous one, which has not returned.
            boolean counted =
                    record.lastError().isSuspect() && record.lastError().leaseExpired();
            return endAttempt(queue, sequence, record.lost().withExpiredLease(), counted, 0, FailureText.NONE);
        }
        if (record.lastError().forClient() && !record.lastError().isSuspect()) { // [Q45]
            return endAttempt(queue, sequence, record.lost(), false, 0, FailureText.NONE);
        }
        return keepsErrors(queue)
                ? endAttempt(queue, sequence, record.withExpiredLease(), true, 0, FailureText.NONE)
                : endAttempt(queue, sequence, record, true, 0, FailureText.of(LastError.LEASE_ENDED));
    }

    /** Expires ready elements that share an offer time as one range, up to the next element with a record. */
    private int expire(QueueState queue, int limit) {
        long first = QueueTimes.nextToExpire(queue);
        DeliveryRecord record = queue.record(first);
        if (record != null && (record.ttlExempt() || record.options().due() != 0)) {
            execution.store(queue, QueueTimes.skipExpiry(queue, first));
            return 1;
        }
        if (keepsExpiredRetries && record != null && record.attempts() > 0) {
            return expireOne(queue, first, record);
        }
        if (keepsExpired(queue)) {
            return expireOne(queue, first, record == null ? DeliveryRecord.offered(now, 0) : record);
        }
        int perTransition = execution.hasPromptTimers() ? EXPIRED_PER_TRANSITION : 1;
        long end = Math.min(QueueTimes.expiryRunEnd(queue, first), first + (long) limit * perTransition);
        execution.release(queue, first, end - 1);
        execution.store(queue, QueueTimes.expiredReady(queue, first, end - first));
        execution.transitions(queue.created(), first, Transition.EXPIRED.code);
        execution.transitions(queue.created(), end, Transition.EXPIRED.code);
        return (int) Math.ceilDiv(end - first, perTransition);
    }
}
