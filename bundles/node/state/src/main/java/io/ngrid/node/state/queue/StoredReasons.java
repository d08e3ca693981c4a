package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.state.queue.ReadOnlyQueue.RangeConsumer;
import java.util.Objects;

/** Tracks the last errors and the dead letters' reasons that a queue keeps in the body store, by their numbers [Q32]. */
public final class StoredReasons {
    /** Exceeds every index that a log reaches. */
    private static final long KEY_OFFSET = 100_000_000_000_000_000L;

    private StoredReasons() {}

    /** The key of a queue's last errors and its dead letters' reasons in the body store. */
    public static long key(ReadOnlyQueue queue) {
        return queue.created() + KEY_OFFSET;
    }

    /** The creation index of the queue that a key of the body store belongs to. */
    public static long createdOf(long key) {
        return key % KEY_OFFSET;
    }

    /** A number above those of all reasons that a queue has had. Its dead-letter queue or source queue may have had higher ones. */
    public static long nextNumber(ReadOnlyQueue queue) {
        return of(queue).last() + 1;
    }

    /** The lowest number of a stored reason at or above the given one; {@link Long#MAX_VALUE} if there is none. */
    public static long numberFrom(ReadOnlyQueue queue, long number) {
        return of(queue).live().ceiling(number);
    }

    public static boolean contains(ReadOnlyQueue queue, long number) {
        return of(queue).live().contains(number);
    }

    /** Reports the numbers of all stored reasons as inclusive ranges, lowest first. */
    public static void forEachRange(ReadOnlyQueue queue, RangeConsumer consumer) {
        QueueState.ranges(of(queue).live(), consumer);
    }

    /** Reports the numbers of the stored reasons of two queues, which may be the same, as inclusive ranges, lowest first. */
    public static void forEachRange(ReadOnlyQueue queue, ReadOnlyQueue other, RangeConsumer consumer) {
        PackedMap<Long> own = of(queue).live().lengths();
        PackedMap<Long> others = of(other).live().lengths();
        Node<Long> left = own.ceiling(0);
        Node<Long> right = others.ceiling(0);
        while (left != null || right != null) {
            Node<Long> run =
                    right == null || (left != null && left.key < right.key) ? Objects.requireNonNull(left) : right;
            consumer.accept(run.key, run.key + run.value - 1);
            left = own.ceiling(run.key + 1);
            right = others.ceiling(run.key + 1);
        }
    }

    /** Removes a held element without releasing its last error, which its dead letter takes over. */
    public static QueueState handOver(QueueState queue, long sequence, long keptReason) {
        DeliveryState rest = queue.deliveries().without(sequence);
        return queue.with(rest.with(rest.records().reasons().handedOver(keptReason)));
    }

    /** Reports the reasons that have been removed or replaced since the last call, and forgets them. */
    public static QueueState release(QueueState queue, RangeConsumer consumer) {
        Reasons reasons = queue.deliveries().records().reasons();
        reasons.released().reverse().forEach(number -> consumer.accept(number, number));
        return queue.with(queue.deliveries().with(reasons.withoutReleased()));
    }

    public static boolean hasReleased(ReadOnlyQueue queue) {
        return !of(queue).released().isEmpty();
    }

    private static Reasons of(ReadOnlyQueue queue) {
        return DeliveryState.of(queue).records().reasons();
    }
}
