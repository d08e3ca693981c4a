package io.ngrid.runtime.worker;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Delivery;
import io.ngrid.runtime.TraceHook;
import io.ngrid.runtime.Tracing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts that a listener has passed to {@link Delivery#addToAck}.
 *
 * @param traceContext that of the first call, so that the offers continue the listener's trace; null without tracing
 */
record AddedParts(List<AtomicPart> parts, @Nullable Supplier<Runnable> traceContext) {
    /** Returns null if there is still no part. */
    static @Nullable AddedParts append(@Nullable AddedParts earlier, AtomicPart... given) {
        List<AtomicPart> parts = List.of(given);
        if (parts.stream().anyMatch(AtomicPart.Ack.class::isInstance)) {
            throw new IllegalArgumentException(
                    "addToAck does not take a part from acking(); use ackWith to acknowledge several deliveries in one step");
        }
        if (earlier != null) {
            earlier.parts.addAll(parts);
            return earlier;
        }
        TraceHook hook = Tracing.hook();
        return parts.isEmpty() ? null : new AddedParts(new ArrayList<>(parts), hook == null ? null : hook.capture());
    }

    /** Returns null if no part remains. */
    @Nullable
    AddedParts first(int count) {
        parts.subList(Math.min(count, parts.size()), parts.size()).clear();
        return parts.isEmpty() ? null : this;
    }

    /** Starts the step. Only waiting for it throws its exception. */
    PendingAck start(WorkerDelivery delivery, boolean withNext) {
        Runnable restore = traceContext == null ? null : traceContext.get();
        try {
            return delivery.startAck(parts, withNext);
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        } finally {
            if (restore != null) {
                restore.run();
            }
        }
    }
}
