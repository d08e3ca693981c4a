package io.ngrid.node.client.queue;

import io.ngrid.api.CodecException;
import io.ngrid.api.Delivery;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Envelope;
import io.ngrid.runtime.TraceHook;
import io.ngrid.runtime.Tracing;
import io.ngrid.runtime.worker.Consumption;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reports the elements of one poll or receive to the {@link TraceHook}. Each method returns its argument. */
final class ReceiveTrace {
    static final ReceiveTrace NONE = new ReceiveTrace(null);

    /** Dropped after its use, because a caller can keep the future, and with it the classes of an uninstalled hook. */
    private @Nullable Consumer<List<Map<String, String>>> span;

    private ReceiveTrace(@Nullable Consumer<List<Map<String, String>>> span) {
        this.span = span;
    }

    static ReceiveTrace start(String queue) {
        TraceHook hook = Tracing.hook();
        return hook == null || Consumption.isReceivingForWorker() ? NONE : new ReceiveTrace(hook.receive(queue));
    }

    /** Such an element reaches no listener, so its trace would otherwise end with a successful send. */
    static void undecodable(String queue, long sequence, int attempt, Envelope envelope, CodecException failure) {
        TraceHook hook = Tracing.hook();
        if (hook != null) {
            TraceHook.Span span = hook.process(queue, sequence, attempt, envelope.headers());
            span.fail(failure);
            span.end(null);
        }
    }

    WriteResult polled(WriteResult response) {
        report(response.bodies(), body -> Envelope.of(body).headers());
        return response;
    }

    <E> List<Delivery<E>> received(List<Delivery<E>> deliveries) {
        report(deliveries, Delivery::headers);
        return deliveries;
    }

    <E> CompletableFuture<List<Delivery<E>>> received(CompletableFuture<List<Delivery<E>>> deliveries) {
        if (span != null) {
            var _ = deliveries.thenAccept(this::received);
        }
        return deliveries;
    }

    /** The hook gets a view, so that a failure to read the headers is the hook's, and loses no polled element. */
    private <T> void report(List<T> elements, Function<T, Map<String, String>> headers) {
        Consumer<List<Map<String, String>>> pending = span;
        if (pending == null) {
            return;
        }
        span = null;
        if (elements.isEmpty()) {
            return;
        }
        pending.accept(new AbstractList<>() {
            @Override
            public Map<String, String> get(int index) {
                return headers.apply(elements.get(index));
            }

            @Override
            public int size() {
                return elements.size();
            }
        });
    }
}
