package io.ngrid.node.state;

import io.ngrid.api.CancelResult;
import io.ngrid.api.FullPolicy;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.Jobs;
import io.ngrid.node.state.queue.KeyCapacity;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Executes offers with deduplication keys [Q26], ordering keys [Q27] and job IDs [Q62]. */
record KeyedOffers(Execution execution, QueueExecution queues, int level, long now) {
    /**
     * The maximum number of deduplication keys in all queues together. The same maximum applies separately to elements with an ordering key.
     * From {@link ReplayLevels#MEMORY_BUDGET}, the leader's memory budget replaces both limits [Q33].
     */
    static final int MAX_KEYS = 2_000_000;

    /** Identifies the expiry of deduplication keys in the state hash, so the value must not change. */
    private static final int KEYS_EXPIRED = 8;

    private static final Result FULL = new Result.Offered(Result.Verdict.FULL, 0);
    private static final Result KEY_FULL = new Result.Offered(Result.Verdict.KEY_FULL, 0);

    Result offer(QueueAction.OfferWith action) {
        return offer(action, false);
    }

    /** @param isMove whether it ignores {@code key.capacity} */
    Result offer(QueueAction.OfferWith action, boolean isMove) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        if (queue.origin() != null) {
            return QueueExecution.rejectOffer(queue);
        }
        UUID key = action.dedupKey();
        long earlier = key == null ? Deduplication.UNKNOWN_KEY : Deduplication.sequenceOf(queue, key);
        if (earlier != Deduplication.UNKNOWN_KEY) {
            return new Result.Offered(Result.Verdict.DUPLICATE, earlier);
        }
        Envelope envelope = execution.envelope(action.element());
        if (envelope.job() != null && queue.isTopic()) {
            return Execution.rejected(Result.Reason.NOT_ALLOWED, "a publication cannot have a job ID");
        }
        if (envelope.ttlNanos() != 0 && envelope.ttlNanos() <= action.delayNanos()) {
            return Execution.rejected(
                    Result.Reason.NOT_ALLOWED,
                    "an element with a time to live of "
                            + RejectionMessages.duration(Duration.ofNanos(envelope.ttlNanos()), level)
                            + " and a delay of "
                            + RejectionMessages.duration(Duration.ofNanos(action.delayNanos()), level)
                            + " would expire before it is delivered");
        }
        Result rejection = action.delayNanos() == 0 ? null : queues.checkDelay(queue, action.delayNanos());
        rejection = rejection != null ? rejection : checkDedup(key == null ? 0 : 1);
        rejection = rejection != null ? rejection : checkOrdered(envelope.orderingKey() == null ? 0 : 1);
        if (rejection != null) {
            return rejection;
        }
        return queue.isTopic()
                ? execution.topics().publish(queue, action, envelope)
                : add(queue, action, envelope, key, isMove);
    }

    /** Appends the element of a valid offer to a queue, which may be a subscription of the topic that the offer names. */
    Result add(QueueState queue, QueueAction.OfferWith action, Envelope envelope, @Nullable UUID key, boolean isMove) {
        DeliveryRecord record =
                execution.withOptions(DeliveryRecord.offered(now, action.delayNanos()), envelope, envelope.ttlNanos());
        long displaced = Jobs.waiting(queue, record.options().job());
        if (displaced != 0 && !action.replacing()) {
            return new Result.Offered(Result.Verdict.KEPT, displaced);
        }
        long orderingKey = record.orderingKey();
        long keyCapacity = isMove ? Long.MAX_VALUE : KeyCapacity.of(queue, orderingKey);
        QueueState before = queue;
        if (displaced == 0 && keyCapacity != Long.MAX_VALUE && KeyCapacity.count(queue, orderingKey) >= keyCapacity) {
            if (queue.settings().fullPolicy() == FullPolicy.REJECT) {
                return KEY_FULL;
            }
            before = KeyOrder.withIndexedKeys(queue);
            displaced = KeyCapacity.nextDue(before, orderingKey, now);
            if (displaced == 0) {
                return KEY_FULL;
            }
        }
        int size = action.element().length();
        QueueState withSpace =
                displaced == 0 ? queues.withRoom(before, 1, size) : withRoomOf(before, displaced, orderingKey, size);
        if (withSpace == null) {
            return FULL;
        }
        long sequence = withSpace.tail();
        QueueState after =
                QueueTimes.stamped(Jobs.superseded(withSpace, record.options().job()), now);
        after = (record.isTrivial() ? after.append(1) : KeyOrder.insertNew(after.skip(1), sequence, record, level))
                .withSize(sequence, size);
        if (key != null) {
            after = Deduplication.withKey(after, key, sequence, now);
        }
        execution.put(new BodyChange.Put(queue.created(), sequence, action.element()));
        execution.store(queue, keyCapacity == Long.MAX_VALUE ? after : KeyOrder.withIndexedKeys(after));
        return new Result.Offered(Result.Verdict.DONE, sequence);
    }

    /** Removes an element and makes room for its successor. Returns null, with no effect, if that cannot fit. */
    private @Nullable QueueState withRoomOf(QueueState queue, long displaced, long orderingKey, int size) {
        // A batch edits such a queue in place, so the removal could not be undone.
        if (queue.settings().fullPolicy() == FullPolicy.REJECT
                && (queue.totalSize() > queue.settings().capacity()
                        || !queue.hasRoom(0, size - queue.sizeOf(displaced)))) {
            return null;
        }
        QueueState withSpace =
                queues.withRoom(KeyDeliveries.withoutForSuccessor(queue, displaced, orderingKey), 1, size);
        if (withSpace != null) {
            execution.release(queue, displaced, displaced);
        }
        return withSpace;
    }

    /** Returns the position of a {@link CancelResult}. */
    Result cancel(QueueState queue, UUID job) {
        long waiting = Jobs.waiting(queue, job);
        DeliveryRecord removed = waiting == 0 ? null : queue.record(waiting);
        if (removed != null) {
            execution.release(queue, waiting, waiting);
        }
        QueueState after = removed == null ? Jobs.superseded(queue, job) : queue.without(waiting);
        execution.store(queue, after);
        CancelResult result;
        if (Jobs.hasSupersededLease(after, job)
                || (removed != null && (removed.wasDelivered() || removed.ttlExempt()))) {
            result = CancelResult.MAYBE_STARTED;
        } else {
            result = removed == null ? CancelResult.NOT_FOUND : CancelResult.CANCELLED;
        }
        return new Result.Count(result.ordinal());
    }

    /**
     * Appends a dead letter that was moved to this queue, and exempts it from expiry like a redriven one [Q23]. The move resets its attempts, and an
     * element that expires without attempts is dropped silently. The caller must have checked the queue's capacity.
     *
     * @return false if the cluster is below {@link ReplayLevels#CLIENT_FAILOVER}; nothing is appended then
     */
    boolean addExempt(QueueState queue, Slice body, long delayNanos) {
        if (level < ReplayLevels.CLIENT_FAILOVER) {
            return false;
        }
        DeliveryRecord record = execution
                .withOptions(DeliveryRecord.offered(now, delayNanos), execution.envelope(body), 0)
                .exemptFromTtl();
        QueueState after = KeyOrder.insertNew(QueueTimes.stamped(queue, now).skip(1), queue.tail(), record, level);
        execution.put(new BodyChange.Put(queue.created(), queue.tail(), body));
        execution.store(queue, execution.redrivenFirst(after, record).withSize(queue.tail(), body.length()));
        return true;
    }

    boolean isDuplicate(QueueAction.OfferWith action) {
        QueueState queue = execution.queue(action.queue());
        UUID key = action.dedupKey();
        return queue != null && key != null && Deduplication.remembers(queue, key);
    }

    /** Restores deduplication keys. Each refers to sequence 0, because restored elements do not keep their sequences. */
    Result restore(RestoreAction.AddKeys action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null) {
            return Execution.unknownQueue(action.queue());
        }
        if (queue.origin() != null) {
            return QueueExecution.rejectOffer(queue);
        }
        QueueState after = queue;
        for (SavedKey key : action.keys()) {
            after = Deduplication.remembers(after, key.digest())
                    ? after
                    : Deduplication.withKey(after, key.digest(), 0, now - key.ageNanos());
        }
        Result rejection = checkDedup(Deduplication.keyCount(after) - Deduplication.keyCount(queue));
        if (rejection != null) {
            return rejection;
        }
        execution.markUsed();
        execution.store(queue, after);
        return new Result.Done();
    }

    /** Forgets up to {@code limit} deduplication keys whose window has ended, and returns their number. */
    static int expire(Execution execution, QueueState queue, int limit) {
        QueueState after = queue;
        int count = 0;
        while (count < limit && Deduplication.deadline(after) <= execution.now()) {
            after = Deduplication.withoutOldestKey(after);
            count++;
        }
        execution.store(queue, after);
        execution.transitions(queue.created(), count, KEYS_EXPIRED);
        return count;
    }

    private boolean fits(long count, long more) {
        return more == 0 || count + more <= MAX_KEYS || level >= ReplayLevels.MEMORY_BUDGET;
    }

    private @Nullable Result checkDedup(long more) {
        return fits(execution.expiry().dedupKeys(), more)
                ? null
                : Execution.rejected(
                        Result.Reason.TOO_MANY,
                        "the cluster remembers " + execution.expiry().dedupKeys()
                                + " deduplication keys, and the limit is " + MAX_KEYS
                                + ". Wait until some expire, or shorten dedup.window");
    }

    @Nullable
    Result checkOrdered(long more) {
        return fits(execution.expiry().ordered(), more)
                ? null
                : Execution.rejected(
                        Result.Reason.TOO_MANY,
                        execution.expiry().ordered() + " elements have an ordering key, and the limit is " + MAX_KEYS
                                + ". Consume some first");
    }
}
