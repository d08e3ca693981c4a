package io.ngrid.simulation;

import io.ngrid.api.ConsumerSettings;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * The settings of one {@link VirtualWorker}, and the habits of its application.
 *
 * @param batchMax the most elements for one call of the listener
 * @param style how the listener normally completes an element
 * @param handlingNanos the longest normal call of the listener
 * @param mishapPercent the share of calls that end in another way
 * @param errorOdds an unexpected error interrupts one of this many effects; 0 for none
 * @param isWrapped whether the application wraps its deliveries
 */
record WorkerProfile(
        ConsumerSettings settings,
        int batchMax,
        long batchWaitNanos,
        Style style,
        long handlingNanos,
        int mishapPercent,
        int errorOdds,
        boolean isWrapped) {
    enum Style {
        /** The listener returns, and the worker acknowledges. */
        PLAIN,
        /** The listener adds parts to the worker's acknowledgement. */
        ADDED_PARTS,
        /** The listener acknowledges. */
        OWN_ACK
    }

    static WorkerProfile any(SplittableRandom random) {
        Duration lease = Duration.ofMillis(pick(random, 1_000, 1_000, 1_500, 4_000));
        ConsumerSettings settings = ConsumerSettings.DEFAULT
                .withConcurrency(pick(random, 1, 1, 2, 3))
                .withLease(lease)
                .withHandlingMax(lease)
                .withRetryDelay(Duration.ofMillis(20), Duration.ofMillis(500))
                .withShutdownGrace(Duration.ofMillis(pick(random, 0, 300, 1_000)));
        settings = random.nextInt(5) == 0
                ? settings.withAutoPrefetch()
                : settings.withPrefetch(pick(random, 0, 0, 0, 2, 8, 8));
        int batchMax = pick(random, 1, 1, 1, 2, 4, 6);
        return new WorkerProfile(
                settings,
                batchMax,
                batchMax == 1 ? 0 : millis(pick(random, 0, 30, 300, 1_500)),
                pick(
                        random,
                        Style.PLAIN,
                        Style.PLAIN,
                        Style.ADDED_PARTS,
                        Style.ADDED_PARTS,
                        Style.ADDED_PARTS,
                        Style.OWN_ACK),
                millis(pick(random, 1, 10, 80, 150, 300)),
                pick(random, 0, 10, 30),
                pick(random, 0, 0, 0, 60),
                random.nextInt(8) == 0);
    }

    @SafeVarargs
    static <T> T pick(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    static long millis(long millis) {
        return millis * 1_000_000;
    }

    long leaseNanos() {
        return settings.lease().toNanos();
    }

    /** The prefetch in elements, rounded up to whole batches. */
    int prefetch() {
        return Math.ceilDiv(settings.prefetch(), batchMax) * batchMax;
    }

    @Override
    public String toString() {
        return "concurrency=" + settings.concurrency() + " prefetch=" + (settings.autoPrefetch() ? "auto" : prefetch())
                + " batch.max=" + batchMax + " batch.wait="
                + Duration.ofNanos(batchWaitNanos).toMillis() + "ms lease="
                + settings.lease().toMillis() + "ms " + style + (isWrapped ? " wrapped" : "");
    }
}
