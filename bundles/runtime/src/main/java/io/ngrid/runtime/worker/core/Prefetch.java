package io.ngrid.runtime.worker.core;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.runtime.LimitedPrefetch;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The batches that wait for a handler, and the demand for more. That is limited to the idle handlers plus the prefetch, so
 * that elements do not accumulate in one process while another is idle [W6].
 */
final class Prefetch {
    /** Grows while elements cannot start. Otherwise a lasting cause would have the worker receive and release them in a loop. */
    final Backoff backoff = new Backoff();

    @SuppressWarnings("JdkObsolete") // an ArrayDeque is corrupt after it has failed to grow
    private final Queue<Batch> buffered = new LinkedList<>();

    private final ConsumerSettings settings;
    private final int configured;
    private final @Nullable AutoPrefetch auto;
    private final LimitedPrefetch limited = new LimitedPrefetch();
    private final Leases leases;
    private final Agents agents;

    /**
     * Sizes the buffer instead while the worker receives the elements of a failed batch [W7]. It starts at 0, so that a worker
     * whose calls are slow or hang keeps none of them from others.
     */
    private @Nullable AutoPrefetch isolation;

    /** The handler that has last received for itself. Several handlers have no common order, so one is enough. */
    @Nullable
    Agent bypassing;

    /** @param configured the prefetch, in batches */
    Prefetch(ConsumerSettings settings, int configured, Leases leases, Agents agents, long now) {
        this.settings = settings;
        this.configured = configured;
        this.auto = settings.autoPrefetch() ? new AutoPrefetch(settings.concurrency(), configured, now) : null;
        this.leases = leases;
        this.agents = agents;
    }

    boolean isEnabled() {
        return configured > 0;
    }

    /** The number of batches to receive. It is 0 until a handler exists. */
    int demand(long now) {
        if (bypassing != null && (bypassing.request != null || bypassing.open != null)) {
            return agents.idleHandlers() - buffered.size(); // that handler's batch could overtake a prefetch [W4]
        }
        return agents.hasHadHandler() ? agents.idleHandlers() + limit(now) - buffered.size() : 0;
    }

    int limit(long now) {
        AutoPrefetch sizing = sizing();
        return limited.forbidsPrefetch() ? 0 : Math.min(sizing == null ? configured : sizing.limit(), limited.max(now));
    }

    private @Nullable AutoPrefetch sizing() {
        return isolation != null ? isolation : auto;
    }

    boolean isIsolating() {
        return isolation != null;
    }

    void startIsolating(long now) {
        isolation = new AutoPrefetch(settings.concurrency(), settings.prefetch(), now);
    }

    void stopIsolating() {
        isolation = null;
    }

    /**
     * How many batches of a receive the worker may keep, because that receive may have been sized before a limit was known.
     * A rate alone has already bounded it, and a release would waste its grants.
     */
    int room(long now) {
        return isIsolating() || limited.forbidsPrefetch() ? demand(now) : Integer.MAX_VALUE;
    }

    void setQueueLimit(LimitedPrefetch.Limit limit) {
        limited.set(limit);
    }

    /** Records the time for which a call has occupied a handler. */
    void finished(long startNanos, long now) {
        limited.finished(now);
        AutoPrefetch sizing = sizing();
        if (sizing != null) {
            sizing.finished(now - startNanos);
        }
    }

    void add(Batch batch) {
        buffered.add(batch);
        if (auto != null) {
            auto.added(batch.bytes);
        }
        if (isolation != null) {
            isolation.added(batch.bytes);
        }
        agents.wakeIdleHandler();
    }

    @Nullable
    Batch poll() {
        return buffered.poll();
    }

    boolean isEmpty() {
        return buffered.isEmpty();
    }

    /** Omits wrapped deliveries, whose code must not delay the timer. */
    List<Element> ownElements() {
        return buffered.stream()
                .flatMap(batch -> batch.elements.stream())
                .filter(element -> !element.isWrapped)
                .toList();
    }

    /** Whether the oldest batch has waited too long. A fixed prefetch has no such limit. */
    boolean isOverdue(long now) {
        AutoPrefetch sizing = sizing();
        return sizing != null && sizing.checkOverdue(buffered.size(), now);
    }

    /** Allocates nothing. */
    void dropAll() {
        for (Batch batch = buffered.poll(); batch != null; batch = buffered.poll()) {
            leases.drop(batch.elements);
        }
    }
}
