package io.ngrid.runtime.worker;

import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.RetryDelays;
import io.ngrid.runtime.StackTraceText;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.api.ConsumerSettings;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Returns the elements whose work is not done to the queue, and decides on the delay and whether the attempt counts. Thread-safe. */
record Redeliveries<E>(
        ConsumerSettings settings,
        PrefetchBuffer<HeldBatch<E>> buffer,
        LeaseKeeper<E> leases,
        QueueOrder order,
        DeliverySettler settler,
        FailureLog failures,
        UncountedReturns returns,
        Refusals refusals) {

    /** An exception thrown by a listener or by its step. Describing it runs application code, which can itself fail or hang. */
    record Failure(
            String subject, FailureReason reason, @Nullable Throwable refusal) {
        static Failure ofListener(Throwable thrown) {
            return of("its listener", thrown);
        }

        static Failure ofStep(Throwable thrown) {
            return of("the step with its parts from addToAck", thrown);
        }

        private static Failure of(String subject, Throwable thrown) {
            FailureReason reason = FailureReason.of(thrown);
            try {
                return new Failure(subject, reason, Refusals.find(thrown));
            } catch (Throwable e) {
                return new Failure(subject, reason, null);
            }
        }
    }

    /** Returns true if the element must be acknowledged. In all other cases, it is settled on return. */
    boolean returnUnlessDone(TrackingDelivery<E> tracking, @Nullable Failure failure) {
        HeldDelivery<E> held = tracking.held();
        Throwable refusal = failure == null || failure.refusal() == null ? tracking.refusal() : failure.refusal();
        boolean unfinished = failure != null || tracking.isUnfinished();
        if (refusal != null && unfinished && !tracking.isSettled()) {
            int count = returns.add(held.delivery().id());
            refusals.requestPause(refusals.refused(refusal, count));
            release(tracking, count);
        } else if (failure != null) {
            Duration pause = pause(held);
            boolean logged = failures.failed(held, failure.subject(), pause, failure.reason(), System.nanoTime());
            String reason = failure.reason().text(logged ? traceNote(held) : "");
            retry(tracking, pause, reason, failure.reason().stackTrace());
        } else if (unfinished && !tracking.isSettled()) {
            release(tracking, returns.add(held.delivery().id()));
        } else {
            if (!tracking.hasAddedParts()) { // otherwise NGrid can still refuse the step
                refusals.succeeded();
            }
            return !tracking.isSettled();
        }
        return false;
    }

    /** The supervisor has logged where the listener was when it interrupted it. */
    void timedOut(TrackingDelivery<E> tracking, ConsumerThread thread) {
        String note = traceNote(tracking.held());
        retry(
                tracking,
                pause(tracking.held()),
                "its listener exceeded handling.max" + (note.isEmpty() ? "" : " [" + note + "]"),
                StackTraceText.of("The listener exceeded handling.max, and was interrupted", thread.abortedAt()));
    }

    void interruptedByClose(TrackingDelivery<E> tracking) {
        returnToQueue(tracking, tracking.delegate()::release);
    }

    private static String traceNote(HeldDelivery<?> held) {
        String node = held.delivery() instanceof WorkerDelivery own ? own.node() : "";
        return node.isEmpty() ? "" : FailureReason.traceOn(node);
    }

    private void release(TrackingDelivery<E> tracking, int count) {
        Duration pause = RetryDelays.afterReturn(count, ThreadLocalRandom.current());
        // The call has no effect if a step was applied after all.
        returnToQueue(tracking, () -> {
            if (tracking.delegate() instanceof WorkerDelivery own) {
                own.backOff(pause);
            } else {
                tracking.delegate().release(pause);
            }
        });
    }

    private Duration pause(HeldDelivery<?> held) {
        return RetryDelays.afterAttempt(settings, held.delivery().attempt(), ThreadLocalRandom.current());
    }

    private void retry(TrackingDelivery<E> tracking, Duration pause, String reason, StackTraceText trace) {
        returnToQueue(tracking, () -> {
            if (tracking.delegate() instanceof WorkerDelivery own) {
                own.fail(pause, reason, trace);
            } else {
                tracking.delegate().nack(pause, reason);
            }
        });
    }

    private void returnToQueue(TrackingDelivery<E> tracking, Runnable call) {
        if (tracking.isSettled()) {
            return;
        }
        if (!buffer.isEmpty() && order.isStrictNow()) { // prefetched before the queue became strict
            leases.releaseBatches(buffer.drain());
        }
        settler.giveBack(tracking.held(), call);
    }
}
