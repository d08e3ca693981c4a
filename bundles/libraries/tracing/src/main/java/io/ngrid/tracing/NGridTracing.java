package io.ngrid.tracing;

import io.ngrid.runtime.Tracing;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Objects;

/**
 * Continues traces through queues and topics. Each offer and publication gets a span, whose W3C trace context is stored in the headers of
 * its elements, and each handler of a worker runs in a child of that span.
 *
 * <pre>{@code
 * NGridTracing tracing = NGridTracing.install(GlobalOpenTelemetry.get());
 * }</pre>
 *
 * @since 1.11
 */
public final class NGridTracing implements AutoCloseable {
    private final Runnable removal;

    private NGridTracing(Runnable removal) {
        this.removal = removal;
    }

    /**
     * Starts tracing all nodes and workers of this process, including those that are already running. It replaces an earlier installation.
     *
     * @param openTelemetry creates the spans
     * @return the installation
     */
    public static NGridTracing install(OpenTelemetry openTelemetry) {
        return new NGridTracing(
                Tracing.install(new OpenTelemetryHook(Objects.requireNonNull(openTelemetry, "openTelemetry"))));
    }

    /** Stops tracing, unless a later installation has replaced this one. The spans of calls and handlers in progress still end. */
    @Override
    public void close() {
        removal.run();
    }
}
