package io.ngrid.api.consumer;

import io.ngrid.api.Delivery;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueListener;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The loop of a worker thread: passes one element at a time to the listener and settles it according to the outcome.
 */
final class Worker<E> {
    private final WaitingRoom<Held<E>> buffer;
    private final LeaseKeeper<E> leases;
    private final QueueOrder order;
    private final Settlement settler;
    private final FailureLog failures;
    private final QueueListener<E> listener;

    Worker(
            WaitingRoom<Held<E>> buffer,
            LeaseKeeper<E> leases,
            QueueOrder order,
            Settlement settler,
            FailureLog failures,
            QueueListener<E> listener) {
        this.buffer = buffer;
        this.leases = leases;
        this.order = order;
        this.settler = settler;
        this.failures = failures;
        this.listener = listener;
    }

    void run(ConsumerThread thread) {
        while (!thread.isRetired()) {
            Held<E> next = next();
            if (next == null) {
                return;
            }
            thread.setBusy(true);
            try {
                handle(thread, next);
            } finally {
                leases.remove(next);
                thread.setBusy(false);
            }
        }
    }

    private @Nullable Held<E> next() {
        while (true) {
            try {
                return buffer.take();
            } catch (InterruptedException e) {
                // left over from the previous element; only a closed buffer ends the loop
            }
        }
    }

    private void handle(ConsumerThread thread, Held<E> held) {
        long now = System.nanoTime();
        thread.enter(held, now); // first, so that close() can interrupt any call that it cannot prevent
        if (!held.begin(now)) {
            thread.exit();
            return;
        }
        HandedDelivery<E> tracking = new HandedDelivery<>(held.delivery());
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
            case NONE -> settle(held, tracking, failure);
            case TIMEOUT -> retry(held, tracking, pause(held), "its listener exceeded handling.max");
            case CLOSE -> returnToQueue(held, tracking, held.delivery()::release);
        }
    }

    private void settle(Held<E> held, HandedDelivery<E> tracking, @Nullable Failure failure) {
        Delivery<E> delivery = held.delivery();
        if (failure != null) {
            Duration pause = pause(held);
            failures.failed(held, pause, failure.trace(), System.nanoTime());
            retry(held, tracking, pause, failure.reason());
        } else if (tracking.isInStep()) { // a no-op if the atomic operation was applied
            returnToQueue(held, tracking, () -> delivery.release(Pauses.afterStep(ThreadLocalRandom.current())));
        } else if (!tracking.isSettled()) {
            settler.settle(held, "acknowledge", delivery::ack);
        }
    }

    private static Duration pause(Held<?> held) {
        return Pauses.afterAttempt(held.delivery().attempt(), ThreadLocalRandom.current());
    }

    private void retry(Held<E> held, HandedDelivery<E> tracking, Duration pause, String reason) {
        returnToQueue(held, tracking, () -> held.delivery().nack(pause, reason));
    }

    private void returnToQueue(Held<E> held, HandedDelivery<E> tracking, Runnable call) {
        if (tracking.isSettled()) {
            return;
        }
        if (!buffer.isEmpty() && order.isStrictNow()) { // prefetched before the queue became strict
            leases.release(buffer.drain());
        }
        settler.settle(held, "give back", call);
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
