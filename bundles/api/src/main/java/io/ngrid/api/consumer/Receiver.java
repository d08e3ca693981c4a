package io.ngrid.api.consumer;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Receives elements into the prefetch buffer on demand. */
record Receiver<E>(
        DistributedQueue<E> queue,
        ConsumerSettings settings,
        PrefetchBuffer<HeldDelivery<E>> buffer,
        LeaseKeeper<E> leases,
        QueueOrder order,
        OutageLog outageLog,
        CountDownLatch closing) {
    private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(30);

    void run(ConsumerThread thread) {
        int failures = 0;
        while (!thread.isRetired()) {
            try {
                if (failures > 0
                        && closing.await(RetryDelays.millisAfterFailedCalls(failures), TimeUnit.MILLISECONDS)) {
                    return;
                }
                int wanted = buffer.awaitDemand();
                if (wanted == 0) {
                    return;
                }
                thread.setBusy(true);
                try {
                    receive(thread, wanted);
                } finally {
                    thread.setBusy(false);
                }
                outageLog.recovered();
                failures = 0;
            } catch (InterruptedException e) {
                // A codec can also throw this, so only a closed buffer ends the loop.
            } catch (RuntimeException | Error e) { // no error is fatal: even a deleted queue can be recreated
                outageLog.failed("receive", e);
                failures++;
            }
        }
    }

    private void receive(ConsumerThread thread, int wanted) throws InterruptedException {
        List<Delivery<E>> received;
        boolean aborted;
        thread.enter("call=receive");
        try { // a pause or close before enter() found no call to interrupt
            received = buffer.isStopped()
                    ? List.of()
                    : queue.receive(order.limit(wanted), RECEIVE_TIMEOUT, settings.lease());
        } finally {
            aborted = thread.exit() != ConsumerThread.Abort.NONE;
        }
        long now = System.nanoTime();
        List<HeldDelivery<E>> held = received.stream()
                .map(delivery -> new HeldDelivery<>(delivery, now))
                .toList();
        leases.add(held);
        int usable = aborted ? 0 : order.usable(held.size(), wanted);
        int kept = buffer.add(held.subList(0, usable)) ? usable : 0;
        if (kept < held.size()) {
            leases.release(held.subList(kept, held.size()));
        }
    }
}
