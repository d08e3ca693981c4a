package io.ngrid.api.consumer;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Fetches as many elements as are wanted.
 *
 * @param <E> type of the elements
 */
final class Receiver<E> {
    private static final Duration WAIT = Duration.ofSeconds(30);

    private final DistributedQueue<E> queue;
    private final ConsumerSettings settings;
    private final WaitingRoom<Held<E>> room;
    private final LeaseKeeper<E> leases;
    private final QueueOrder order;
    private final Trouble trouble;
    private final CountDownLatch closing;

    Receiver(
            DistributedQueue<E> queue,
            ConsumerSettings settings,
            WaitingRoom<Held<E>> room,
            LeaseKeeper<E> leases,
            QueueOrder order,
            Trouble trouble,
            CountDownLatch closing) {
        this.queue = queue;
        this.settings = settings;
        this.room = room;
        this.leases = leases;
        this.order = order;
        this.trouble = trouble;
        this.closing = closing;
    }

    void run(ConsumerThread thread) {
        int failures = 0;
        while (!thread.isRetired()) {
            try {
                if (failures > 0 && closing.await(Pauses.millisAfterCalls(failures), TimeUnit.MILLISECONDS)) {
                    return;
                }
                int wanted = room.awaitDemand();
                if (wanted == 0) {
                    return;
                }
                thread.setBusy(true);
                try {
                    receive(thread, wanted);
                } finally {
                    thread.setBusy(false);
                }
                trouble.isOver();
                failures = 0;
            } catch (InterruptedException e) {
                // A codec can cause this too, so only the closed room ends the loop.
            } catch (RuntimeException | Error e) { // no error is final: even a deleted queue can be created again
                trouble.with("receive", e);
                failures++;
            }
        }
    }

    private void receive(ConsumerThread thread, int wanted) throws InterruptedException {
        List<Delivery<E>> received;
        boolean aborted;
        thread.enter("call=receive");
        try { // a pause or close before enter() had no call to interrupt
            received = room.isStopped() ? List.of() : queue.receive(order.limit(wanted), WAIT, settings.lease());
        } finally {
            aborted = thread.exit() != ConsumerThread.Abort.NONE;
        }
        long now = System.nanoTime();
        List<Held<E>> held =
                received.stream().map(delivery -> new Held<>(delivery, now)).toList();
        leases.add(held);
        int usable = aborted ? 0 : order.usable(held.size(), wanted);
        int kept = room.add(held.subList(0, usable)) ? usable : 0;
        if (kept < held.size()) {
            leases.release(held.subList(kept, held.size()));
        }
    }
}
