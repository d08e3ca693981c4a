package io.ngrid.spi.settings;

import java.time.Duration;

/**
 * The value of {@code delivery.rate} or {@code key.rate}, and the spacing of its grants [Q56]. The spacing is part of the state machine, so its
 * arithmetic must not change.
 *
 * @param count the most deliveries in any period
 */
public record DeliveryRate(long count, Duration period) {
    private static final long BATCH_NANOS = 20_000_000;
    private static final Value<Long> COUNT = Value.number(1, 1_000_000_000);
    private static final Value<Duration> PERIOD = Value.duration("1s", "366d");

    static final Value<DeliveryRate> VALUE =
            PERIOD.with("a count from 1 to 1000000000 per period from 1s to 366d, such as 100/1m", DeliveryRate::parse);

    private static DeliveryRate parse(String text) {
        int slash = text.indexOf('/');
        String period = text.substring(slash + 1).trim();
        if (slash < 0 || period.isEmpty()) {
            throw new IllegalArgumentException("no period");
        }
        return new DeliveryRate(
                COUNT.reader().apply(text.substring(0, slash).trim()),
                PERIOD.reader().apply(Character.isLetter(period.charAt(0)) ? "1" + period : period));
    }

    /** How late a grant may be without delaying the next one. It is less than one interval if a batch has only one grant. */
    public long toleranceNanos() {
        return Math.max(BATCH_NANOS / 2, BATCH_NANOS - period.toNanos() / count);
    }

    /**
     * The distance between two grants in the schedule. It includes the tolerance or a greater lateness, so that late grants cannot overfill a
     * later period.
     */
    public long intervalNanos(long latenessNanos) {
        return (period.toNanos() + Math.max(toleranceNanos(), latenessNanos)) / count + 1;
    }

    @Override
    public String toString() {
        return count + "/" + Value.format(period);
    }
}
