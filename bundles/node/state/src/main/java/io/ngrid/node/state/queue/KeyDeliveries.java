package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.spi.settings.DeliveryRate;
import java.util.List;
import java.util.Objects;

/**
 * Applies {@code key.in.flight.max}, {@code key.rate} and the holds of keys to the state of a queue [Q59]. Keys are hashes, and 0 stands for
 * none. All times are log times. In a queue that is not fair, nothing is limited.
 */
public final class KeyDeliveries {
    private KeyDeliveries() {}

    /** The time from which a key's rate and hold allow its next delivery. */
    public static long notBefore(ReadOnlyQueue queue, long key) {
        return key == 0 || !queue.isFair() ? 0 : Math.max(Fairness.of(queue).nextGrant(key), heldUntil(queue, key));
    }

    /** The same for the key of an element. */
    public static long notBeforeElement(ReadOnlyQueue queue, long sequence) {
        DeliveryRecord record = queue.isFair() ? queue.record(sequence) : null;
        return record == null ? 0 : notBefore(queue, record.orderingKey());
    }

    /** The end of a key's last hold, or 0. */
    public static long heldUntil(ReadOnlyQueue queue, long key) {
        return Fairness.of(queue).rotation().get(key).heldUntil();
    }

    /** The time from which any ready element may be delivered; 0 if none is ready. */
    public static long earliest(ReadOnlyQueue queue) {
        PackedMap<Rotation.Turn> order = Fairness.of(queue).rotation().order();
        return order.isEmpty() || Turns.sharedCount(queue) > 0 ? 0 : order.aggregate();
    }

    /** Whether it is a hold, and not the rate, that delays the key with the {@linkplain #earliest earliest} time. */
    static boolean isEarliestHeld(ReadOnlyQueue queue) {
        PackedMap<Rotation.Turn> order = Fairness.of(queue).rotation().order();
        Rotation.Turn turn = Objects.requireNonNull(order.ceiling(0, order.aggregate())).value;
        return heldUntil(queue, keyOf(queue, turn)) == turn.notBefore();
    }

    /** The number of elements that the limits of their keys grant at a time. It counts only up to {@code max}, because it visits the keys. */
    public static long grantable(ReadOnlyQueue queue, long now, long max) {
        if (!queue.isFair() || queue.available() == 0) {
            return Math.min(max, queue.available());
        }
        PackedMap<Rotation.Turn> order = Fairness.of(queue).rotation().order();
        long count = Turns.sharedCount(queue);
        for (Node<Rotation.Turn> turn = order.ceiling(0, now);
                turn != null && count < max;
                turn = order.ceiling(turn.key + 1, now)) {
            count += Fairness.of(queue).isConcurrent() ? grantableOfKey(queue, keyOf(queue, turn.value), now) : 1;
        }
        return Math.min(max, count);
    }

    private static long grantableOfKey(ReadOnlyQueue queue, long key, long now) {
        Fairness fairness = Fairness.of(queue);
        OrderingKeys.Key elements =
                Objects.requireNonNull(DeliveryState.of(queue).ordering().get(key));
        long due = 1L + elements.blocked().size() + elements.redriven().size();
        long count = Math.min(due, fairness.maxSlots() - fairness.slots().usedBy(key));
        DeliveryRate rate = fairness.rate();
        return rate == null ? count : Math.min(count, fairness.grants().of(key).allowed(rate, now));
    }

    private static long keyOf(ReadOnlyQueue queue, Rotation.Turn turn) {
        return Objects.requireNonNull(queue.record(turn.sequence())).orderingKey();
    }

    /** Counts the delivery of an element that has just left the ready or blocked ones of a fair queue, and makes its successor ready if the key allows that. */
    public static QueueState delivered(QueueState queue, long key, long now, int level) {
        return KeyOrder.unblock(queue.with(queue.fairness().granted(key, now)), now, level);
    }

    /** Lets a new lease share the slot of the one that it follows [Q41]. With one slot for each key, it does so anyway. */
    public static QueueState sharingSlot(QueueState queue, long key, long holder, long follower) {
        Fairness fairness = queue.fairness();
        return fairness.isConcurrent()
                ? queue.with(fairness.with(fairness.slots().sharing(key, holder, follower)))
                : queue;
    }

    /** Holds back a key that has elements. An earlier hold that ends later remains. */
    public static QueueState held(QueueState queue, long key, long until) {
        return key == 0 || !queue.isFair()
                ? queue
                : queue.with(queue.fairness().held(key, Math.max(until, heldUntil(queue, key))));
    }

    /** Removes an element that is not in flight. The caller must add its successor, for which the key keeps its turn and its hold. */
    public static QueueState withoutForSuccessor(QueueState queue, long sequence, long key) {
        FairKey place = queue.fairness().rotation().get(key);
        QueueState rest = queue.without(sequence);
        return rest.with(rest.fairness().withPlace(key, place));
    }

    /** Ends the hold of a key. The elements of a concurrent key that have returned for no longer than the hold become due as well. */
    public static QueueState withoutHold(QueueState queue, long key, long now) {
        long end = heldUntil(queue, key);
        if (end <= now) {
            return queue;
        }
        QueueState after = queue.with(queue.fairness().held(key, 0));
        OrderingKeys.Key elements =
                queue.hasConcurrentKeys() ? queue.deliveries().ordering().get(key) : null;
        for (long sequence :
                elements == null ? List.<Long>of() : elements.followers().add(elements.active())) {
            DeliveryRecord record = queue.record(sequence);
            if (record != null
                    && record.status() != DeliveryRecord.Status.IN_FLIGHT
                    && record.wasDelivered()
                    && record.deadline() <= end) {
                after = KeyOrder.requeued(after, sequence, record.ready(record.attempts()));
            }
        }
        return after;
    }

    /** The number of elements that have the key of an element, and are not blocked. With one slot, they are those in flight. */
    public static int unblockedCount(ReadOnlyQueue queue, long sequence) {
        DeliveryRecord record = queue.record(sequence);
        OrderingKeys.Key key =
                record == null ? null : DeliveryState.of(queue).ordering().get(record.orderingKey());
        return key == null ? 0 : 1 + key.followers().size();
    }

    /** The number of keys whose last grant is remembered. */
    public static int grantCount(ReadOnlyQueue queue) {
        return Fairness.of(queue).grants().byKey().size();
    }

    /** The part of {@link ReadOnlyQueue#memoryBytes} that they take. */
    public static long grantBytes(ReadOnlyQueue queue) {
        return Fairness.of(queue).grants().byKey().memoryBytes();
    }

    /** When the oldest of those grants is forgotten; {@link DeliveryRecord#NO_DEADLINE} if there is none. */
    public static long grantsDeadline(ReadOnlyQueue queue) {
        return Fairness.of(queue).grants().deadline(Fairness.of(queue).rate());
    }

    /** Forgets up to {@code limit} grants. Their deadline must have passed. */
    public static QueueState withoutEndedGrants(QueueState queue, long now, int limit) {
        Fairness fairness = queue.fairness();
        DeliveryRate rate = Objects.requireNonNull(fairness.rate());
        return queue.with(fairness.with(fairness.grants().withoutEnded(rate, now, limit)));
    }
}
