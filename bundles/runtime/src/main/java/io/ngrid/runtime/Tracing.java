package io.ngrid.runtime;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Holds the one {@link TraceHook} of all nodes and workers. Each call looks it up, so that it can change while they run.
 *
 * @since 1.11
 */
public final class Tracing {
    private static final AtomicReference<@Nullable GuardedTraceHook> INSTALLED = new AtomicReference<>();

    private Tracing() {}

    /**
     * Installs a hook in place of any other.
     *
     * @param hook the hook
     * @return removes the hook, unless another has replaced it
     */
    public static Runnable install(TraceHook hook) {
        GuardedTraceHook guarded = new GuardedTraceHook(hook);
        INSTALLED.set(guarded);
        return () -> INSTALLED.compareAndSet(guarded, null);
    }

    /**
     * Returns the hook for one call. Keeping it longer would keep the classes of an uninstalled bundle.
     *
     * @return a hook that never throws, or null if none is installed
     */
    public static @Nullable TraceHook hook() {
        return INSTALLED.get();
    }

    /** Starts the span of a handler. */
    public static TraceHook.Span process(DistributedQueue<?> queue, List<? extends Delivery<?>> deliveries) {
        GuardedTraceHook hook = INSTALLED.get();
        return hook == null ? GuardedTraceHook.NO_SPAN : hook.process(queue, deliveries);
    }

    /**
     * Adds the headers of a span, up to the first one that is already set or does not fit. The application's own headers take precedence,
     * and a broken trace is better than a failed call.
     */
    public static OfferOptions withHeaders(OfferOptions options, TraceHook.Span span) {
        OfferOptions traced = options;
        for (Map.Entry<String, String> header : span.headers().entrySet()) {
            if (options.headers().containsKey(header.getKey())) {
                break;
            }
            try {
                traced = traced.withHeader(header.getKey(), header.getValue());
            } catch (IllegalArgumentException tooLarge) {
                break; // the first headers are useful without the others
            }
        }
        return traced;
    }
}
