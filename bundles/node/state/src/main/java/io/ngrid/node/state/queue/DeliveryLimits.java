package io.ngrid.node.state.queue;

import io.ngrid.spi.settings.DeliveryRate;
import io.ngrid.spi.settings.Settings;
import org.jspecify.annotations.Nullable;

/** Applies {@code in.flight.max} and {@code delivery.rate} to the state of a queue [Q56]. All times are log times. */
public final class DeliveryLimits {
    private static final long UNLIMITED = Long.MAX_VALUE;

    private DeliveryLimits() {}

    public static boolean applyTo(QueueState queue) {
        return Settings.limitsDeliveries(queue.settings().deliveries());
    }

    public static @Nullable DeliveryRate rate(QueueState queue) {
        return Settings.DELIVERY_RATE.get(queue.settings().deliveries());
    }

    /** The number of further elements that may be in flight; {@link Long#MAX_VALUE} without that limit. */
    public static long inFlightRoom(QueueState queue) {
        Long max = Settings.IN_FLIGHT_MAX.get(queue.settings().deliveries());
        return max == null ? UNLIMITED : Math.max(0, max - queue.held().inFlight());
    }

    /** The number of elements that the limits grant to polls. A polled element is never in flight, so only the rate applies. */
    public static long forPolls(QueueState queue, long now) {
        DeliveryRate rate = rate(queue);
        return rate == null ? UNLIMITED : rate.grantsBy(nextGrant(queue, rate, now), now);
    }

    /** The number of elements that the limits grant to receives. */
    public static long forReceives(QueueState queue, long now) {
        return Math.min(inFlightRoom(queue), forPolls(queue, now));
    }

    /** The number of elements that a receive could lease. */
    public static long receivable(QueueState queue, long now) {
        return Math.min(queue.available(), forReceives(queue, now));
    }

    /** The time from which the rate allows a request that was made at {@code demand}; that time itself without a rate. */
    public static long nextGrant(QueueState queue, long demand) {
        DeliveryRate rate = rate(queue);
        return rate == null ? demand : nextGrant(queue, rate, demand);
    }

    private static long nextGrant(QueueState queue, DeliveryRate rate, long demand) {
        return rate.nextGrant(queue.deliveries().lastGrant(), demand);
    }

    /** Counts deliveries against the rate. There must be at least one, and no more than the rate grants. */
    public static QueueState granted(QueueState queue, int count, long now) {
        DeliveryRate rate = rate(queue);
        return rate == null
                ? queue
                : queue.with(queue.deliveries()
                        .withLastGrant(nextGrant(queue, rate, now) + (count - 1) * rate.intervalNanos()));
    }

    /** The key of the setting that holds ready elements back, or an empty string. The rate does so until allowance remains unused. */
    public static String reached(QueueState queue, long now) {
        if (queue.available() == 0) {
            return "";
        } else if (inFlightRoom(queue) == 0) {
            return Settings.IN_FLIGHT_MAX.key();
        }
        DeliveryRate rate = rate(queue);
        return rate != null && nextGrant(queue, rate, now) > now - rate.toleranceNanos()
                ? Settings.DELIVERY_RATE.key()
                : "";
    }
}
