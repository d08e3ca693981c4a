package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.spi.settings.DeliveryRate;
import io.ngrid.spi.settings.Settings;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What [Q56] requires of one queue. It follows the schedule one grant at a time, and also counts the grants of the last period. */
final class ModelLimits {
    private static final long MILLI = 1_000_000;

    /** The number of windows of the schedule for which a lateness is remembered. */
    private static final int WINDOWS = 8;

    /** Empty until a grant at feature level 15. */
    private final NavigableMap<Long, Long> latenessByWindow = new TreeMap<>();

    private GrantHistory history = new GrantHistory();
    private @Nullable DeliveryRate rate;
    private @Nullable Long maxInFlight;
    private @Nullable Long scheduled;

    /** The number of windows that the schedule has passed. Their length changes with the rate. */
    private long windows;

    ModelLimits copy() {
        ModelLimits copy = new ModelLimits();
        copy.latenessByWindow.putAll(latenessByWindow);
        copy.history = history.copy();
        copy.rate = rate;
        copy.maxInFlight = maxInFlight;
        copy.scheduled = scheduled;
        copy.windows = windows;
        return copy;
    }

    void define(DeliverySettings settings) {
        rate = Settings.DELIVERY_RATE.get(settings);
        history.define(rate);
        if (rate == null) {
            scheduled = null;
            latenessByWindow.clear();
        }
        maxInFlight = Settings.IN_FLIGHT_MAX.get(settings);
    }

    boolean admits(long inFlight, Set<MessagingCase> cases) {
        if (maxInFlight == null || inFlight < maxInFlight) {
            return true;
        }
        cases.add(MessagingCase.IN_FLIGHT_MAX_REACHED);
        return false;
    }

    /** The number of the wanted grants that the rate allows now. */
    int grants(int wanted, long now, Set<MessagingCase> cases) {
        DeliveryRate limit = rate;
        for (int count = 0; limit != null && count < wanted; count++) {
            if (place(limit, count, now) > now) {
                cases.add(MessagingCase.RATE_REACHED);
                return count;
            }
        }
        return wanted;
    }

    void granted(int count, ModelClock clock) {
        DeliveryRate limit = rate;
        if (limit == null || count == 0) {
            return;
        }
        long now = clock.now();
        long late = lateness(limit, now - place(limit, 0, now));
        long last = place(limit, count - 1, now);
        if (clock.makesUpLateGrants) {
            long window = (limit.period().toNanos() + GrantHistory.MAX_LATENESS_NANOS) / (WINDOWS - 1) + 1;
            windows += scheduled == null ? 0 : last / window - scheduled / window;
            latenessByWindow.merge(windows, late, Math::max);
            latenessByWindow.headMap(windows - WINDOWS, true).clear();
        }
        scheduled = last;
        for (int i = 0; i < count; i++) {
            if (!history.add(now)) {
                throw new IllegalStateException("[Q56] " + history);
            }
        }
    }

    /** The place of a grant of the current call, by its zero-based position. */
    private long place(DeliveryRate limit, int position, long now) {
        long due = scheduled == null ? 1 : scheduled + interval(limit, 0);
        boolean keepsPlace = !latenessByWindow.isEmpty() && now - due <= GrantHistory.MAX_LATENESS_NANOS;
        long first = keepsPlace ? due : Math.max(due, now - tolerance(limit));
        return first + position * interval(limit, lateness(limit, now - first));
    }

    private long interval(DeliveryRate limit, long lateness) {
        long greatest = latenessByWindow.values().stream().reduce(Math.max(tolerance(limit), lateness), Math::max);
        return (limit.period().toNanos() + greatest) / limit.count() + 1;
    }

    /** A lateness beyond the tolerance counts in whole milliseconds. */
    private static long lateness(DeliveryRate limit, long nanos) {
        return nanos <= tolerance(limit) ? 0 : (nanos + MILLI - 1) / MILLI * MILLI;
    }

    private static long tolerance(DeliveryRate limit) {
        return Math.max(10 * MILLI, 20 * MILLI - limit.period().toNanos() / limit.count());
    }
}
