package io.ngrid.api.consumer;

import io.ngrid.api.Delivery;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueListener;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Gives elements to the listener, one after the other, and tells the cluster what became of them.
 *
 * @param <E> type of the elements
 */
final class Worker<E> {
    private final WaitingRoom<Held<E>> room;
    private final LeaseKeeper<E> leases;
    private final QueueOrder order;
    private final Settlement settlement;
    private final FailureLog failures;
    private final QueueListener<E> listener;

    Worker(
            WaitingRoom<Held<E>> room,
            LeaseKeeper<E> leases,
            QueueOrder order,
            Settlement settlement,
            FailureLog failures,
            QueueListener<E> listener) {
        this.room = room;
        this.leases = leases;
        this.order = order;
        this.settlement = settlement;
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
                return room.take();
            } catch (InterruptedException e) {
                // left over from the last element; the room says when it is over
            }
        }
    }

    private void handle(ConsumerThread thread, Held<E> held) {
        long now = System.nanoTime();
        thread.enter(held, now); // first, so that close() can interrupt every call that it cannot prevent
        if (!held.begin(now)) {
            thread.exit();
            return;
        }
        HandedDelivery<E> handed = new HandedDelivery<>(held.delivery());
        Failure failure = null;
        try {
            listener.onDelivery(handed);
        } catch (Throwable e) { // an Error too: the element is retried, and this thread serves the others
            failure = Failure.of(e);
        }
        ConsumerThread.Abort abort = thread.exit();
        held.end();
        // After an interrupt, a normal return does not mean that the work was done.
        switch (abort) {
            case NONE -> settle(held, handed, failure);
            case TIMEOUT -> retry(held, handed, pause(held), "its listener exceeded handling.max");
            case CLOSE -> giveBack(held, handed, held.delivery()::release);
        }
    }

    private void settle(Held<E> held, HandedDelivery<E> handed, @Nullable Failure failure) {
        Delivery<E> delivery = held.delivery();
        if (failure != null) {
            Duration pause = pause(held);
            failures.failed(held, pause, failure.trace(), System.nanoTime());
            retry(held, handed, pause, failure.reason());
        } else if (handed.isInStep()) { // if the step was executed after all, this changes nothing
            giveBack(held, handed, () -> delivery.release(Pauses.afterStep(ThreadLocalRandom.current())));
        } else if (!handed.isSettled()) {
            settlement.settle(held, "acknowledge", delivery::ack);
        }
    }

    private static Duration pause(Held<?> held) {
        return Pauses.afterAttempt(held.delivery().attempt(), ThreadLocalRandom.current());
    }

    private void retry(Held<E> held, HandedDelivery<E> handed, Duration pause, String reason) {
        giveBack(held, handed, () -> held.delivery().nack(pause, reason));
    }

    private void giveBack(Held<E> held, HandedDelivery<E> handed, Runnable call) {
        if (handed.isSettled()) {
            return;
        }
        if (!room.isEmpty() && order.isStrictNow()) { // prefetched before the queue became strict
            leases.release(room.drain());
        }
        settlement.settle(held, "give back", call);
    }

    /** What a listener has thrown. Describing it runs application code, which can fail or hang too. */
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
