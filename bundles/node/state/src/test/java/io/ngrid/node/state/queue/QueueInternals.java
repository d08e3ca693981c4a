package io.ngrid.node.state.queue;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.collect.ScatteredSequences;
import java.util.List;
import java.util.Objects;

/** Gives the tests of other packages access to the representation of a queue. */
public final class QueueInternals {
    public static final int MAX_OFFER_TIMES = OfferTimes.MAX_STAMPS;

    /** The types that hold parts of a queue's state and are not public. */
    public static final List<Class<?>> TYPES = List.of(
            DeliveryState.class,
            Controls.class,
            ExpiryScan.class,
            DedupKeys.class,
            DedupKeys.Entry.class,
            OrderingKeys.class);

    private QueueInternals() {}

    /** A queue without delivery state. */
    public static QueueState plain(
            long created, QueueSettings settings, long head, long tail, long offered, long polled) {
        return new QueueState(created, settings, head, tail, offered, polled);
    }

    /** The number of ready runs before the last one. */
    public static int earlyRuns(ReadOnlyQueue queue) {
        return DeliveryState.of(queue).early().lengths().size();
    }

    /** The bytes that count towards the capacity. */
    public static long bytes(ReadOnlyQueue queue) {
        return DeliveryState.of(queue).sizes().bytes();
    }

    public static long dedupShift(ReadOnlyQueue queue) {
        return DeliveryState.of(queue).dedup().shift();
    }

    public static long active(ReadOnlyQueue queue, long orderingKey) {
        return key(queue, orderingKey).active();
    }

    public static ScatteredSequences blocked(ReadOnlyQueue queue, long orderingKey) {
        return key(queue, orderingKey).blocked();
    }

    private static OrderingKeys.Key key(ReadOnlyQueue queue, long orderingKey) {
        return Objects.requireNonNull(
                DeliveryState.of(queue).ordering().indexed().get(orderingKey));
    }
}
