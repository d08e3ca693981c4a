package io.ngrid.runtime.worker;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.DeliveryId;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the outcome of an atomic step on the deliveries that it acknowledges, while their listeners run. A part is a
 * plain value that any thread can submit to any node of the process, so the only way back to its delivery is the
 * {@link DeliveryId} object that the delivery handed out. IDs are compared by identity, because those of two clusters
 * can be equal. Thread-safe.
 */
public final class StepOutcomes {
    private static final Map<DeliveryId, TrackingDelivery<?>> RUNNING =
            Collections.synchronizedMap(new IdentityHashMap<>());

    private StepOutcomes() {}

    /**
     * Records that a step is about to be sent.
     *
     * @param parts the parts of the step
     * @throws IllegalStateException if one of its deliveries must not be acknowledged in this way
     * @since 1.12
     */
    public static void begin(List<? extends AtomicPart> parts) {
        forEachDelivery(parts, TrackingDelivery::beginStep);
    }

    /**
     * Records the state of a step.
     *
     * @param parts the parts of the step
     * @param status its status, or null while it has none
     */
    public static void record(List<? extends AtomicPart> parts, AtomicResult.@Nullable Status status) {
        forEachDelivery(parts, delivery -> delivery.recordStep(status));
    }

    /**
     * Records that a step threw.
     *
     * @param parts the parts of the step
     * @param failure what it threw
     * @since 1.5
     */
    public static void failed(List<? extends AtomicPart> parts, RuntimeException failure) {
        forEachDelivery(parts, delivery -> delivery.recordFailedStep(failure));
    }

    private static void forEachDelivery(List<? extends AtomicPart> parts, Consumer<TrackingDelivery<?>> action) {
        for (AtomicPart part : parts) {
            TrackingDelivery<?> delivery = part instanceof AtomicPart.Ack ack ? RUNNING.get(ack.delivery()) : null;
            if (delivery != null) {
                action.accept(delivery);
            }
        }
    }

    static void add(DeliveryId id, TrackingDelivery<?> delivery) {
        RUNNING.put(id, delivery);
    }

    static void remove(DeliveryId id) {
        RUNNING.remove(id);
    }
}
