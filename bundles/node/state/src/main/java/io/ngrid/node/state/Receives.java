package io.ngrid.node.state;

import io.ngrid.node.command.AttemptCount;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.Turns;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Leases the elements of one receive: the next ones, chosen ones [Q40], or those that follow other deliveries [Q41]. Used once. */
final class Receives {
    private final Execution execution;
    private final DeliveryExecution deliveries;
    private final long now;
    private final List<Long> sequences = new ArrayList<>();
    private final List<Long> attempts = new ArrayList<>();
    private int redelivered;

    /** Whether an element that must be delivered alone has ended the receive. */
    private boolean ended;

    Receives(Execution execution, DeliveryExecution deliveries, long now) {
        this.execution = execution;
        this.deliveries = deliveries;
        this.now = now;
    }

    Result execute(DeliveryAction.Receive action) {
        QueueState queue = source(action, action.max());
        if (queue == null) {
            return rejection(action, action.max());
        }
        int max = allowed(queue, action.max());
        if (queue.available() == 0 || max == 0) {
            return Result.Received.NOTHING;
        }
        QueueState after = action.max() == 1 ? queue : queue.editing(new Object());
        after = queue.isFair() ? leaseInTurns(after, max, action) : leaseInOrder(after, max, action);
        return result(queue, action.max() == 1 ? after : after.editing(null));
    }

    private QueueState leaseInOrder(QueueState queue, int max, DeliveryAction.Receive action) {
        QueueState after = queue;
        List<Long> ready = QueueTimes.deliverable(queue, queue.inDeliveryOrder(0, max), now);
        for (int i = 0; i < ready.size() && !ended; i++) {
            after = lease(after, ready.get(i), action, 0);
        }
        return after;
    }

    /** Each lease changes whose turn it is [Q58]. */
    private QueueState leaseInTurns(QueueState queue, int max, DeliveryAction.Receive action) {
        Turns turns = new Turns();
        QueueState after = queue;
        for (long next; hasRoom(max) && (next = turns.next(after, now)) != Turns.NONE; ) {
            after = lease(after, next, action, 0);
        }
        return after;
    }

    Result execute(DeliveryAction.ReceiveChosen action) {
        int max = action.sequences().size();
        QueueState queue = source(action, max);
        if (queue == null) {
            return rejection(action, max);
        }
        int allowed = allowed(queue, max);
        QueueState after = queue;
        for (long sequence :
                queue.isBlocked() ? List.<Long>of() : QueueTimes.deliverable(queue, action.sequences(), now)) {
            if (hasRoom(allowed)
                    && after.isReady(sequence)
                    && (!queue.isStrict() || after.readyFrom(0) == sequence)
                    && KeyDeliveries.notBeforeElement(after, sequence) <= now) {
                after = lease(after, sequence, action, 0);
            }
        }
        return result(queue, after);
    }

    Result execute(DeliveryAction.ReceiveFollowing action) {
        QueueState queue = source(action, action.max());
        if (queue == null) {
            return rejection(action, action.max());
        }
        if (queue.isBlocked() || queue.origin() != null) {
            return Result.Received.NOTHING;
        }
        QueueState after = KeyOrder.withIndexedKeys(queue);
        // In a fair queue, the keys that the consumer has received least recently come first, and then they take turns.
        Queue<Holder> holders =
                queue.isFair() ? new ArrayDeque<>() : new PriorityQueue<>(Comparator.comparingLong(Holder::follower));
        Set<Long> keys = new HashSet<>();
        for (DeliveryRef held : queue.isFair() ? leastRecentFirst(after, action.held()) : action.held()) {
            DeliveryRecord lease = deliveries.validLease(queue, held.created(), held.sequence(), held.receipt());
            if (lease != null
                    && lease.orderingKey() != 0
                    && held.queue().equals(action.queue())
                    && keys.add(lease.orderingKey())) {
                addFollower(after, lease.orderingKey(), held.sequence(), holders);
            }
        }
        long allowed = Math.min(
                Math.min(action.max(), DeliveryExecution.MAX_RECEIVE), DeliveryLimits.forFollowers(queue, now));
        while (!holders.isEmpty() && hasRoom(allowed)) {
            Holder next = holders.remove();
            after = lease(after, next.follower(), action, next.sequence());
            addFollower(after, next.key(), next.sequence(), holders);
        }
        return result(queue, after);
    }

    /** A delivery whose ordering key the receive continues, with the element that is next. */
    private record Holder(long key, long sequence, long follower) {}

    private static List<DeliveryRef> leastRecentFirst(QueueState queue, List<DeliveryRef> held) {
        return held.stream()
                .sorted(Comparator.comparingLong(DeliveryRef::receipt)
                        .thenComparingInt(delivery -> KeyDeliveries.unblockedCount(queue, delivery.sequence())))
                .toList();
    }

    private void addFollower(QueueState queue, long key, long holder, Queue<Holder> holders) {
        long follower = follower(queue, key, now);
        if (follower != 0 && KeyDeliveries.notBefore(queue, key) <= now) {
            holders.add(new Holder(key, holder, follower));
        }
    }

    /** The element that can be leased after those of a key that are in flight, or 0. The keys must be indexed. */
    static long follower(ReadOnlyQueue queue, long key, long now) {
        long follower = KeyOrder.follower(queue, key, now);
        return follower == 0 || isDeliveredAlone(queue, queue.record(follower)) ? 0 : follower;
    }

    /** The queue to receive from; null, with no effect, if there is none or the action is invalid. */
    private @Nullable QueueState source(DeliveryAction.Leasing action, int max) {
        boolean valid = max > 0 && action.leaseNanos() > 0 && action.leaseNanos() <= DeliveryAction.MAX_LEASE_NANOS;
        return valid ? deliveries.withoutExpired(action.queue()) : null;
    }

    private Result rejection(DeliveryAction.Leasing action, int max) {
        return execution.queue(action.queue()) == null
                ? Execution.unknownQueue(action.queue())
                : Execution.invalid("a receive of " + max + " elements for " + action.leaseNanos() + " ns");
    }

    private int allowed(QueueState queue, int max) {
        if (deliveries.isExpiring(queue)) {
            return 0;
        }
        return (int) Math.min(Math.min(max, DeliveryExecution.MAX_RECEIVE), DeliveryLimits.forReceives(queue, now));
    }

    private boolean hasRoom(long allowed) {
        return !ended && sequences.size() < allowed;
    }

    /** @param holder the lease that the element follows, or 0 */
    private QueueState lease(QueueState queue, long sequence, DeliveryAction.Leasing action, long holder) {
        DeliveryRecord before = queue.record(sequence);
        ended = isDeliveredAlone(queue, before);
        if (ended && !sequences.isEmpty()) {
            return queue;
        }
        long end = execution.expiry().leaseDeadline(Deadlines.roundUp(now + action.leaseNanos()));
        DeliveryRecord record = DeliveryRecord.inFlight(before, receipt(queue), end, execution.caller());
        record = action.forClient() ? record.leasedToClient() : record;
        sequences.add(sequence);
        attempts.add(
                action.forClient()
                        ? AttemptCount.of(record.attempts(), record.lastError().losses(), record.ttlExempt())
                        : record.attempts());
        redelivered += record.attempts() > 1 ? 1 : 0;
        if (!queue.isFair()) {
            return execution.due(queue, sequence, before).taken(sequence, before, record);
        }
        long key = record.orderingKey();
        QueueState after = action instanceof DeliveryAction.Receive ? Turns.served(queue, key) : queue;
        after = execution.due(after, sequence, before).taken(sequence, before, record);
        after = holder == 0 ? after : KeyDeliveries.sharingSlot(after, key, holder, sequence);
        return KeyDeliveries.delivered(after, key, now, execution.level());
    }

    private static long receipt(QueueState queue) {
        return queue.totals().receipts() + 1;
    }

    /**
     * An element that may be crashing its consumer is delivered alone, so that it does not use up the attempts of
     * others [Q10].
     */
    private static boolean isDeliveredAlone(ReadOnlyQueue queue, @Nullable DeliveryRecord before) {
        if (before != null && before.lastError().isSuspect()) { // [Q45]
            return true;
        }
        return before != null && queue.deliversAloneAfter(before.attempts());
    }

    private Result result(QueueState queue, QueueState after) {
        if (sequences.isEmpty()) {
            return Result.Received.NOTHING;
        }
        execution.store(
                queue,
                DeliveryLimits.granted(after, sequences.size(), now, execution.level())
                        .received(redelivered));
        return new Result.Received(queue.created(), receipt(queue), sequences, attempts);
    }
}
