package io.ngrid.runtime;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Printable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the failures of a hook from the calls and handlers that it traces. That includes Errors, such as those of an uninstalled bundle. */
final class GuardedTraceHook implements TraceHook {
    static final Span NO_SPAN = new Span() {
        @Override
        public Map<String, String> headers() {
            return Map.of();
        }

        @Override
        public void fail(Throwable failure) {}

        @Override
        public void end(@Nullable String error) {}
    };

    private static final Logger LOG = LoggerFactory.getLogger(Tracing.class);
    private static final Runnable NOTHING = () -> {};

    private final TraceHook hook;
    private final AtomicBoolean warned = new AtomicBoolean();

    GuardedTraceHook(TraceHook hook) {
        this.hook = hook;
    }

    @Override
    public Span send(String destination, List<Map<String, String>> elements) {
        return new GuardedSpan(get(() -> hook.send(destination, elements), NO_SPAN));
    }

    @Override
    public Consumer<List<Map<String, String>>> receive(String queue) {
        Consumer<List<Map<String, String>>> receive = get(() -> hook.receive(queue), elements -> {});
        return elements -> run(() -> receive.accept(elements));
    }

    @Override
    public Span process(String queue, long sequence, int attempt, Map<String, String> headers) {
        return new GuardedSpan(get(() -> hook.process(queue, sequence, attempt, headers), NO_SPAN));
    }

    @Override
    public Span process(String queue, List<Map<String, String>> elements) {
        return new GuardedSpan(get(() -> hook.process(queue, elements), NO_SPAN));
    }

    /** Also guards the getters, because an application can wrap its queues and deliveries. */
    Span process(DistributedQueue<?> queue, List<? extends Delivery<?>> deliveries) {
        Delivery<?> first = deliveries.getFirst();
        return get(
                () -> deliveries.size() == 1
                        ? process(queue.name(), first.sequence(), first.attempt(), first.headers())
                        : process(
                                queue.name(),
                                deliveries.stream().map(Delivery::headers).toList()),
                NO_SPAN);
    }

    @Override
    public Supplier<Runnable> capture() {
        Supplier<Runnable> context = get(hook::capture, () -> NOTHING);
        return () -> {
            Runnable restore = get(context, NOTHING);
            return () -> run(restore);
        };
    }

    private <T> T get(Supplier<T> call, T fallback) {
        try {
            return Objects.requireNonNull(call.get());
        } catch (Throwable e) {
            report(e);
            return fallback;
        }
    }

    private void run(Runnable call) {
        try {
            call.run();
        } catch (Throwable e) {
            report(e);
        }
    }

    private void report(Throwable failure) {
        try {
            if (warned.compareAndSet(false, true)) {
                LOG.warn(
                        "event=tracing_failed: spans are missing, but calls and handlers continue. Check the tracing library and its"
                                + " exporters. Further failures are logged at DEBUG",
                        Printable.trace(failure));
            } else if (LOG.isDebugEnabled()) {
                LOG.debug("event=tracing_failed", Printable.trace(failure));
            }
        } catch (Throwable unreported) {
            // Describing the failure runs foreign code too, and the call must continue.
        }
    }

    private final class GuardedSpan implements Span {
        private final Span span;

        GuardedSpan(Span span) {
            this.span = span;
        }

        @Override
        public Map<String, String> headers() {
            return get(() -> Tracing.withHeaders(OfferOptions.NONE, span).headers(), Map.of());
        }

        @Override
        public void fail(Throwable failure) {
            run(() -> span.fail(failure));
        }

        @Override
        public void end(@Nullable String error) {
            run(() -> span.end(error));
        }
    }
}
