package io.ngrid.simulation;

import io.ngrid.spi.settings.DeliveryRate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Counts the grants of the last period of a rate [Q56] [Q59]. It knows no schedule, so it also detects a schedule that is wrong by design. */
final class GrantHistory {
    /** The greatest lateness that a rate makes up for. */
    static final long MAX_LATENESS_NANOS = 250_000_000;

    /** The log times of the grants under the current rate. */
    private final List<Long> times = new ArrayList<>();

    private @Nullable DeliveryRate rate;

    /** The time of the last grant under any rate, or 0. A changed rate continues from it. */
    private long last;

    GrantHistory copy() {
        GrantHistory copy = new GrantHistory();
        copy.times.addAll(times);
        copy.rate = rate;
        copy.last = last;
        return copy;
    }

    void define(@Nullable DeliveryRate changed) {
        if (!Objects.equals(changed, rate)) {
            times.clear();
        }
        rate = changed;
        last = changed == null ? 0 : last;
    }

    /** Counts a grant, and returns whether the period that ends with it is within the rate. */
    boolean add(long now) {
        DeliveryRate limit = rate;
        if (limit == null) {
            return true;
        }
        times.removeIf(time -> time < now - limit.period().toNanos());
        times.add(now);
        last = now;
        return times.size() <= limit.count();
    }

    /** Whether the period that ends with the last grant had as many as the rate allows. */
    boolean isFull() {
        return rate != null && times.size() == rate.count();
    }

    /** Whether the longest possible interval has passed since the last grant. Before that, only the schedule decides. */
    boolean mustAllow(long now) {
        return rate == null || last == 0 || now - last > (rate.period().toNanos() + MAX_LATENESS_NANOS) / rate.count();
    }

    @Override
    public String toString() {
        return "the rate " + rate + " has granted " + times;
    }
}
