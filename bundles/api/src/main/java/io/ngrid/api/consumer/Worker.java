package io.ngrid.api.consumer;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueListener;
import io.ngrid.api.consumer.PipelinedDelivery.PendingAck;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The loop of a worker thread: passes one element at a time to the listener and settles it according to the outcome.
 *
 * <p>A worker does not spend a round trip on an acknowledgement alone. With prefetch, it leaves the waiting to the
 * {@link Acknowledger}. Without, it receives its next element together with the acknowledgement, and starts that
 * element when both have completed.
 */
record Worker<E>(
        ConsumerSettings settings,
        PrefetchBuffer<HeldDelivery<E>> buffer,
        LeaseKeeper<E> leases,
        QueueOrder order,
        DeliverySettler settler,
        Acknowledger<E> acknowledger,
        Receiver<E> receiver,
        FailureLog failures,
        QueueListener<E> listener) {

    void run(ConsumerThread thread) {
        while (!thread.isRetired()) {
            HeldDelivery<E> next = next();
            if (next == null) {
                return;
            }
            thread.setBusy(true);
            try {
                while (next != null) {
                    next = process(thread, next);
                }
            } finally {
                thread.setBusy(false);
            }
        }
    }

    private @Nullable HeldDelivery<E> next() {
        while (true) {
            try {
                return buffer.take();
            } catch (InterruptedException e) {
                // left over from the previous element; only a closed buffer ends the loop
            }
        }
    }

    /** Returns the element that was received together with the acknowledgement, if any. */
    private @Nullable HeldDelivery<E> process(ConsumerThread thread, HeldDelivery<E> held) {
        boolean handedOver = false;
        try {
            if (!handle(thread, held)) {
                return null;
            }
            if (held.delivery() instanceof PipelinedDelivery delivery) {
                // On an empty queue, a receive behind an acknowledgement would cost a log entry and gain nothing.
                boolean receive = settings.prefetch() == 0 && buffer.isAccepting() && delivery.hasBacklog();
                PendingAck ack = delivery.startAck(receive);
                if (ack != null) {
                    handedOver = acknowledger.offer(held, ack);
                    return handedOver ? null : awaitAck(held, ack, receive ? receiver.receiveReady(thread) : null);
                }
            }
            settler.acknowledge(held, held.delivery()::ack);
            return null;
        } finally {
            if (!handedOver) {
                leases.remove(held);
            }
        }
    }

    private @Nullable HeldDelivery<E> awaitAck(HeldDelivery<E> held, PendingAck ack, @Nullable HeldDelivery<E> next) {
        try {
            settler.acknowledge(held, ack);
            return next;
        } catch (Error e) { // ends this thread, and no other worker knows of the next element
            leases.release(next == null ? List.of() : List.of(next));
            throw e;
        }
    }

    /** Calls the listener. Returns true if the element must be acknowledged, and settles it in all other cases. */
    private boolean handle(ConsumerThread thread, HeldDelivery<E> held) {
        long now = System.nanoTime();
        thread.enter(held, now); // first, so that close() can interrupt any call that it cannot prevent
        if (!held.begin(now)) {
            thread.exit();
            return false;
        }
        if (held.delivery() instanceof TimedDelivery timed) {
            timed.handlingStarted(now);
        }
        TrackingDelivery<E> tracking = new TrackingDelivery<>(held.delivery());
        Failure failure = null;
        try {
            listener.onDelivery(tracking);
        } catch (Throwable e) { // including Errors: retry the element and keep the thread
            failure = Failure.of(e);
        }
        ConsumerThread.Abort abort = thread.exit();
        held.end();
        // After an interrupt, a normal return does not imply that the work was completed.
        switch (abort) {
            case NONE -> {
                return settleUnlessDone(held, tracking, failure);
            }
            case TIMEOUT -> retry(held, tracking, pause(held), "its listener exceeded handling.max");
            case CLOSE -> returnToQueue(held, tracking, held.delivery()::release);
        }
        return false;
    }

    private boolean settleUnlessDone(HeldDelivery<E> held, TrackingDelivery<E> tracking, @Nullable Failure failure) {
        Delivery<E> delivery = held.delivery();
        if (failure != null) {
            Duration pause = pause(held);
            failures.failed(held, pause, failure.trace(), System.nanoTime());
            retry(held, tracking, pause, failure.reason());
        } else if (tracking.isInAtomicOperation()) { // a no-op if the atomic operation was applied
            returnToQueue(
                    held, tracking, () -> delivery.release(RetryDelays.afterConflict(ThreadLocalRandom.current())));
        } else {
            return !tracking.isSettled();
        }
        return false;
    }

    private Duration pause(HeldDelivery<?> held) {
        return RetryDelays.afterAttempt(settings, held.delivery().attempt(), ThreadLocalRandom.current());
    }

    private void retry(HeldDelivery<E> held, TrackingDelivery<E> tracking, Duration pause, String reason) {
        returnToQueue(held, tracking, () -> held.delivery().nack(pause, reason));
    }

    private void returnToQueue(HeldDelivery<E> held, TrackingDelivery<E> tracking, Runnable call) {
        if (tracking.isSettled()) {
            return;
        }
        if (!buffer.isEmpty() && order.isStrictNow()) { // prefetched before the queue became strict
            leases.release(buffer.drain());
        }
        settler.giveBack(held, call);
    }

    /** An exception thrown by a listener. Describing it runs application code, which can itself fail or hang. */
    private record Failure(String reason, Throwable trace) {
        static Failure of(Throwable thrown) {
            try {
                return new Failure(thrown.toString(), Printable.trace(thrown));
            } catch (Throwable e) {
                String reason = thrown.getClass().getName() + " (its message cannot be read)";
                return new Failure(reason, new Throwable(reason));
            }
        }
    }
}
