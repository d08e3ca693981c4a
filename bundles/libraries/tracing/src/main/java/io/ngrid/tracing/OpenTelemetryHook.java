package io.ngrid.tracing;

import io.ngrid.api.Names;
import io.ngrid.runtime.TraceHook;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Names and relates spans as OpenTelemetry's semantic conventions for messaging specify. */
final class OpenTelemetryHook implements TraceHook {
    private static final String SCOPE = "io.ngrid";

    private final OpenTelemetry openTelemetry;

    OpenTelemetryHook(OpenTelemetry openTelemetry) {
        this.openTelemetry = openTelemetry;
    }

    @Override
    public Span send(String destination, List<Map<String, String>> elements) {
        // Only a span whose context travels with an element is a producer.
        boolean carried = !elements.stream().allMatch(W3cHeaders::hasContext);
        SpanBuilder span = builder("send", destination, carried ? SpanKind.PRODUCER : SpanKind.CLIENT);
        return OpenSpan.start(linked(span, elements));
    }

    /** The span is created afterwards, so that waiting on an empty queue leaves none, and a sampler sees the links. */
    @Override
    public Consumer<List<Map<String, String>>> receive(String queue) {
        Context caller = Context.current();
        Instant start = Instant.now();
        return elements -> linked(builder("receive", queue, SpanKind.CLIENT), elements)
                .setParent(caller)
                .setStartTimestamp(start)
                .startSpan()
                .end(Instant.now());
    }

    /** Ignores the context of the worker's thread, which an earlier handler may have left behind. */
    @Override
    public Span process(String queue, long sequence, int attempt, Map<String, String> headers) {
        Context producer = W3cHeaders.extract(headers);
        SpanBuilder span = builder("process", queue, SpanKind.CONSUMER)
                .setParent(producer)
                .setAttribute("messaging.message.id", Long.toString(sequence))
                .setAttribute("messaging.ngrid.message.delivery_attempt", attempt);
        return OpenSpan.startAsCurrent(linked(span, List.of(headers)), producer);
    }

    /** A batch has no single parent, so it begins a trace that links to those of its elements. */
    @Override
    public Span process(String queue, List<Map<String, String>> elements) {
        SpanBuilder span = builder("process", queue, SpanKind.CONSUMER).setNoParent();
        return OpenSpan.startAsCurrent(linked(span, elements), Context.root());
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // The caller closes the scope.
    public Supplier<Runnable> capture() {
        Context context = Context.current();
        return () -> context.makeCurrent()::close;
    }

    /** Looks up the tracer for each span, because the implementation in an OSGi framework can change. */
    private SpanBuilder builder(String operation, String destination, SpanKind kind) {
        // A span's name must have few values, and that of a temporary queue is random.
        boolean temporary = Names.isTemporary(destination);
        String name = temporary ? destination : Names.unqualified(destination);
        SpanBuilder span = openTelemetry
                .getTracer(SCOPE)
                .spanBuilder(temporary ? operation : operation + " " + name)
                .setSpanKind(kind)
                .setAttribute("messaging.system", "ngrid")
                .setAttribute("messaging.operation.name", operation)
                .setAttribute("messaging.operation.type", operation)
                .setAttribute("messaging.destination.name", name);
        return temporary ? span.setAttribute("messaging.destination.temporary", true) : span;
    }

    /** Links the span to each distinct context that the elements carry. */
    private static SpanBuilder linked(SpanBuilder span, List<Map<String, String>> elements) {
        elements.stream()
                .map(W3cHeaders::spanContext)
                .filter(SpanContext::isValid)
                .distinct()
                .forEach(span::addLink);
        return elements.size() > 1 ? span.setAttribute("messaging.batch.message_count", elements.size()) : span;
    }
}
