package io.ngrid.runtime;

import io.ngrid.api.NotExecutedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Records whether the writes of one bundle can have taken effect, which decides whether a failed activation of its components may be
 * repeated. The records are static, because they must outlive the node, the services and the JMS factories. Thread-safe.
 *
 * @since 1.9
 */
public final class BundleWrites {
    /** The writes whose bundle is unknown. They count for every bundle. */
    public static final BundleWrites UNATTRIBUTED = new BundleWrites();

    private static final Map<String, BundleWrites> BY_BUNDLE = new ConcurrentHashMap<>();
    private static final AtomicLong PERIOD = new AtomicLong();

    /** The period in which each unfinished write began, by its future from {@link #since}. */
    private final Map<CompletableFuture<Boolean>, Long> pending = new ConcurrentHashMap<>();

    private final AtomicLong lastEffectivePeriod = new AtomicLong(-1);

    private BundleWrites() {}

    /**
     * Returns the record of a bundle.
     *
     * @param bundle its symbolic name, a space, and its ID in brackets
     * @return the record
     */
    public static BundleWrites of(String bundle) {
        return BY_BUNDLE.computeIfAbsent(bundle, name -> new BundleWrites());
    }

    /**
     * Drops the record of an uninstalled bundle.
     *
     * @param bundle see {@link #of}
     */
    public static void forget(String bundle) {
        BY_BUNDLE.remove(bundle);
    }

    /**
     * Begins a period for all bundles. The first period is 0.
     *
     * @return its number
     */
    public static long nextPeriod() {
        return PERIOD.incrementAndGet();
    }

    /** Records a write that may take effect, regardless of its result. */
    public void add() {
        mayHaveApplied(PERIOD.get());
    }

    /**
     * Records a write, which may take effect unless it fails with a {@link NotExecutedException}.
     *
     * @param write its result
     */
    public void add(CompletableFuture<?> write) {
        long period = PERIOD.get();
        if (lastEffectivePeriod.get() >= period) {
            return; // its outcome adds nothing, so a busy bundle tracks only the first writes of each period
        }
        CompletableFuture<Boolean> effect = new CompletableFuture<>();
        pending.put(effect, period);
        var _ = write.whenComplete((result, error) -> {
            boolean possible = !(unwrapped(error) instanceof NotExecutedException);
            if (possible) {
                mayHaveApplied(period);
            }
            effect.complete(possible);
            pending.remove(effect);
        });
    }

    private static @Nullable Throwable unwrapped(@Nullable Throwable error) {
        return error instanceof CompletionException ? error.getCause() : error;
    }

    private void mayHaveApplied(long period) {
        if (lastEffectivePeriod.get() < period) {
            lastEffectivePeriod.accumulateAndGet(period, Math::max);
        }
    }

    /**
     * Examines the writes that began between the start of a period and now.
     *
     * @param period the period
     * @return futures that all complete with false if none of these writes takes effect
     */
    public List<CompletableFuture<Boolean>> since(long period) {
        List<CompletableFuture<Boolean>> effects = new ArrayList<>();
        pending.forEach((effect, begun) -> {
            if (begun >= period) {
                effects.add(effect);
            }
        });
        // Last, so that it covers a write that has finished meanwhile.
        effects.add(CompletableFuture.completedFuture(lastEffectivePeriod.get() >= period));
        return effects;
    }
}
