package io.ngrid.node.state.queue;

import io.ngrid.spi.settings.DeliveryRate;

/**
 * The position of a queue or an ordering key in the schedule of its rate [Q56]. The arithmetic is part of the state machine, and must not change.
 *
 * <p>A grant that is late does not delay the following ones, so that a distant consumer can take several at a time. Instead, the intervals of the
 * next period are longer by that lateness in total, so that no period has more grants than the count.
 *
 * @param place the log time that the schedule assigned to the last grant; 0 if there was none
 * @param lateness one byte for each of the last eight windows of the schedule, the latest lowest: the milliseconds by which its latest grant
 *     was late, and at least 1 if it had a grant. 0 below feature level 15, where only the rate's tolerance applies
 */
record Grants(long place, long lateness) {
    static final Grants NONE = new Grants(0, 0);

    /** After a longer wait, the consumers were idle or stalled, and the unused grants are lost. Fits into a byte as milliseconds. */
    static final long MAX_LATENESS_NANOS = 250_000_000;

    private static final long MILLISECOND = 1_000_000;
    private static final int WINDOWS = Long.BYTES;

    /** The log time from which the next grant is allowed, whenever it is requested. */
    long due(DeliveryRate rate) {
        return place == 0 ? 1 : place + intervalNanos(rate, 0);
    }

    /** The place of the next grant, for a request that was made at {@code demand}. */
    long next(DeliveryRate rate, long demand) {
        long due = due(rate);
        return lateness != 0 && demand - due <= MAX_LATENESS_NANOS
                ? due
                : Math.max(due, demand - rate.toleranceNanos());
    }

    /** The number of grants that a request gets at a log time. */
    long allowed(DeliveryRate rate, long now) {
        long first = next(rate, now);
        return now < first ? 0 : 1 + (now - first) / intervalNanos(rate, lateMillis(rate, now - first));
    }

    /**
     * Counts grants. There must be at least one, and no more than are {@linkplain #allowed allowed}.
     *
     * @param catchesUp whether later grants may be late by more than the tolerance
     */
    Grants after(DeliveryRate rate, long count, long now, boolean catchesUp) {
        long first = next(rate, now);
        long late = lateMillis(rate, now - first);
        long last = first + (count - 1) * intervalNanos(rate, late);
        // A lateness leaves the eighth window only when a whole period has passed since its grant.
        long window = (rate.period().toNanos() + MAX_LATENESS_NANOS) / (WINDOWS - 1) + 1;
        long passed = last / window - place / window;
        long recent = passed >= WINDOWS ? 0 : lateness << (Byte.SIZE * passed);
        return new Grants(last, catchesUp ? (recent & ~0xffL) | Math.max(recent & 0xff, late) : 0);
    }

    /** The distance between two places, if the next grant is late by the given milliseconds. */
    long intervalNanos(DeliveryRate rate, long lateMillis) {
        long latest = lateMillis;
        for (long rest = lateness; rest != 0; rest >>>= Byte.SIZE) {
            latest = Math.max(latest, rest & 0xff);
        }
        return rate.intervalNanos(latest * MILLISECOND);
    }

    private static long lateMillis(DeliveryRate rate, long nanos) {
        return nanos <= rate.toleranceNanos() ? 1 : (nanos + MILLISECOND - 1) / MILLISECOND;
    }

    /** The log time from which a last grant at the given place has no effect: the pause has then made up for any lateness. */
    static long end(DeliveryRate rate, long place) {
        return place + rate.intervalNanos(MAX_LATENESS_NANOS) + MAX_LATENESS_NANOS + rate.toleranceNanos();
    }
}
