package io.ngrid.node.state.queue;

import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.settings.DeliveryRate;
import io.ngrid.spi.settings.Settings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies {@code in.flight.max} and {@code delivery.rate} to the state of a queue [Q56], in addition to {@link KeyDeliveries}. All times are log times. */
public final class DeliveryLimits {
    /** Stands for the holds of keys among the limits [Q59]. */
    public static final String RELEASE = "release";

    private static final long UNLIMITED = Long.MAX_VALUE;

    private DeliveryLimits() {}

    /** Whether a limit or the hold of a key may keep a ready element from being delivered. */
    public static boolean applyTo(QueueProfile queue) {
        return queue.isFair() || Settings.limitsDeliveries(queue.settings().deliveries());
    }

    public static @Nullable DeliveryRate rate(QueueProfile queue) {
        return Settings.DELIVERY_RATE.get(queue.settings().deliveries());
    }

    /** The number of further elements that may be in flight; {@link Long#MAX_VALUE} without that limit. */
    public static long inFlightRoom(ReadOnlyQueue queue) {
        Long max = Settings.IN_FLIGHT_MAX.get(queue.settings().deliveries());
        return max == null ? UNLIMITED : Math.max(0, max - queue.held().inFlight());
    }

    /** The most elements that the limits grant to polls. A polled element is never in flight, so only the rates and holds apply. */
    public static long forPolls(ReadOnlyQueue queue, long now) {
        return KeyDeliveries.earliest(queue) > now ? 0 : grantsOfRate(queue, now);
    }

    private static long grantsOfRate(ReadOnlyQueue queue, long now) {
        DeliveryRate rate = rate(queue);
        return rate == null ? UNLIMITED : DeliveryState.of(queue).grants().allowed(rate, now);
    }

    /** The most elements that the limits grant to receives. */
    public static long forReceives(ReadOnlyQueue queue, long now) {
        return Math.min(inFlightRoom(queue), forPolls(queue, now));
    }

    /** The same for following elements, which are not ready and may be of other keys than the ready ones [Q41]. */
    public static long forFollowers(ReadOnlyQueue queue, long now) {
        return Math.min(inFlightRoom(queue), grantsOfRate(queue, now));
    }

    /** The number of elements that a receive of {@code max} could lease. */
    public static long receivable(ReadOnlyQueue queue, long now, long max) {
        return KeyDeliveries.grantable(queue, now, Math.min(max, forReceives(queue, now)));
    }

    /** The time from which the rates and holds allow a request that was made at {@code demand}; that time itself without any. */
    public static long nextDelivery(ReadOnlyQueue queue, long demand) {
        return Math.max(nextGrant(queue, demand), KeyDeliveries.earliest(queue));
    }

    /** The same for a request that names elements: the time from which any of them is allowed. */
    public static long nextDelivery(ReadOnlyQueue queue, List<Long> sequences, long demand) {
        long earliestKey = sequences.stream()
                .mapToLong(sequence -> KeyDeliveries.notBeforeElement(queue, sequence))
                .min()
                .orElse(0);
        return Math.max(nextGrant(queue, demand), earliestKey);
    }

    /** The same for {@code delivery.rate} alone. */
    public static long nextGrant(ReadOnlyQueue queue, long demand) {
        DeliveryRate rate = rate(queue);
        return rate == null ? demand : DeliveryState.of(queue).grants().next(rate, demand);
    }

    /** The current distance between two grants of the queue's rate. */
    public static long intervalNanos(ReadOnlyQueue queue, DeliveryRate rate) {
        return DeliveryState.of(queue).grants().intervalNanos(rate, 0);
    }

    /** Counts deliveries against the queue's rate. There must be at least one, and no more than the rate grants. */
    public static QueueState granted(QueueState queue, int count, long now, int level) {
        DeliveryRate rate = rate(queue);
        return rate == null
                ? queue
                : queue.with(queue.deliveries()
                        .with(queue.deliveries().grants().after(rate, count, now, level >= ReplayLevels.LATE_GRANTS)));
    }

    /**
     * The key of the setting that holds ready elements back, {@link #RELEASE}, or an empty string. The queue's rate does so until allowance
     * remains unused.
     */
    public static String reached(ReadOnlyQueue queue, long now) {
        if (queue.available() == 0) {
            return "";
        } else if (inFlightRoom(queue) == 0) {
            return Settings.IN_FLIGHT_MAX.key();
        } else if (KeyDeliveries.earliest(queue) > now) {
            return KeyDeliveries.isEarliestHeld(queue) ? RELEASE : Settings.KEY_RATE.key();
        }
        DeliveryRate rate = rate(queue);
        return rate != null && nextGrant(queue, now) > now - rate.toleranceNanos() ? Settings.DELIVERY_RATE.key() : "";
    }
}
