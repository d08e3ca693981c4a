package io.ngrid.tracing;

import io.ngrid.runtime.TraceHook;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A span that has started, with the scope in which it is current. */
final class OpenSpan implements TraceHook.Span {
    private final Span span;
    private final Scope scope;

    private OpenSpan(Span span, Scope scope) {
        this.span = span;
        this.scope = scope;
    }

    static OpenSpan start(SpanBuilder builder) {
        return new OpenSpan(builder.startSpan(), Scope.noop());
    }

    @SuppressWarnings("MustBeClosedChecker") // The scope is closed with the span.
    static OpenSpan startAsCurrent(SpanBuilder builder, Context parent) {
        Span span = builder.startSpan();
        return new OpenSpan(span, parent.with(span).makeCurrent());
    }

    @Override
    public Map<String, String> headers() {
        return W3cHeaders.of(span);
    }

    @Override
    public void fail(Throwable failure) {
        markFailed(failure.getClass().getName());
        span.recordException(failure);
    }

    @Override
    public void end(@Nullable String error) {
        try {
            scope.close();
            if (error != null) {
                markFailed(error);
            }
        } finally {
            span.end();
        }
    }

    private void markFailed(String type) {
        span.setStatus(StatusCode.ERROR).setAttribute("error.type", type);
    }
}
