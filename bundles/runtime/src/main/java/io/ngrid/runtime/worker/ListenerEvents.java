package io.ngrid.runtime.worker;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.KeyHold;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reports those calls of a running listener that concern the worker's other elements. */
record ListenerEvents(SharedCore core, Receiver<?> receiver, LeaseCalls leases) {
    /**
     * Sends an acknowledgement of the listener on its own thread, together with the receive of the next element if the core requests
     * one, and waits for it.
     *
     * @param alone does the same without a receive
     */
    AtomicResult acknowledge(
            ConsumerThread thread, WorkerDelivery delivery, List<AtomicPart> parts, Supplier<AtomicResult> alone) {
        thread.beforeCall();
        QueueTraits traits = Thread.currentThread().isInterrupted() ? QueueTraits.UNKNOWN : delivery.traits();
        AtomicResult result = null;
        try {
            Effect.Receive receive = core.ask(
                            (target, now) -> Optional.ofNullable(target.listenerAcknowledges(thread, traits, now)))
                    .orElse(null);
            if (receive == null) {
                result = alone.get();
            } else {
                PendingAck pending = delivery.startAck(parts, true);
                thread.enter(receive, System.nanoTime());
                core.report(receiver.receive(thread, receive));
                result = pending.await();
            }
            return result;
        } finally {
            boolean isDone = result != null && result.isDone();
            leases.reportAndRelease((target, now) -> target.listenerAcknowledged(thread, isDone, now));
            if (isDone) {
                thread.runBeforeCall(() -> leases.reportAndRelease((target, _) -> target.listenerCalls(thread)));
            }
        }
    }

    /** Runs a listener's release, which holds the ordering key if it has a delay. */
    void release(Delivery<?> delivery, Duration delay, Runnable release) {
        String key = delivery.orderingKey().orElse(null);
        if (key == null || !delay.isPositive()) {
            release.run();
            return;
        }
        KeyHold hold = new KeyHold(key, System.nanoTime() + TimeUnit.NANOSECONDS.convert(delay));
        core.report((target, _) -> target.holdRequested(hold));
        try {
            release.run();
        } finally {
            leases.reportAndRelease((target, _) -> target.holdAnswered(hold));
        }
    }
}
