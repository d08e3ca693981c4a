package io.ngrid.api.consumer;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that serve one listener: one that receives, one that extends leases and supervises, and {@code concurrency} that work.
 *
 * @param <E> type of the elements
 */
public final class Consumption<E> implements QueueConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(Consumption.class);

    /**
     * How long {@link #close} waits.
     *
     * @param work for listeners to end by themselves
     * @param rest then, for interrupted ones to end and for the cluster to take elements back
     */
    record Patience(Duration work, Duration rest) {
        static final Patience USUAL = new Patience(Duration.ofSeconds(10), Duration.ofSeconds(2));
    }

    private final String queue;
    private final Patience patience;
    private final WaitingRoom<Held<E>> room;
    private final LeaseKeeper<E> leases;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch givenUp = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicBoolean closeCalled = new AtomicBoolean();
    private final Supervisor<E> supervisor;

    /** The thread of this consumer that closed it, if any; it outlives {@link #close}. */
    private volatile @Nullable ConsumerThread closer;

    private Consumption(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<E> listener, Patience patience) {
        this.queue = queue.name();
        this.patience = patience;
        this.room = new WaitingRoom<>(settings.prefetch(), DistributedQueue.MAX_RECEIVE);
        this.leases = new LeaseKeeper<>(this.queue, settings);
        Trouble trouble = new Trouble(this.queue);
        Settlement settlement = new Settlement(this.queue, trouble, givenUp);
        FailureLog failures = new FailureLog(this.queue, listener.getClass().getName());
        QueueOrder order = new QueueOrder(queue);
        this.supervisor = new Supervisor<>(
                this.queue,
                listener.getClass(),
                settings,
                room,
                leases,
                new Worker<>(room, leases, order, settlement, failures, listener),
                new Receiver<>(queue, settings, room, leases, order, trouble, closing));
    }

    /**
     * See {@link QueueConsumer#start}.
     *
     * @param queue the queue
     * @param settings how
     * @param listener who handles its elements
     * @param <E> type of the elements
     * @return the consumer
     */
    public static <E> QueueConsumer start(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<? super E> listener) {
        return start(queue, settings, listener, Patience.USUAL);
    }

    @SuppressWarnings("unchecked") // who takes more than E takes E; a delivery only gives
    static <E> Consumption<E> start(
            DistributedQueue<E> queue,
            ConsumerSettings settings,
            QueueListener<? super E> listener,
            Patience patience) {
        Consumption<E> consumer = new Consumption<>(queue, settings, (QueueListener<E>) listener, patience);
        Thread timer = new Thread(consumer::supervise, "ngrid-consumer-" + consumer.queue + "-lease");
        timer.setDaemon(true);
        timer.setContextClassLoader(listener.getClass().getClassLoader());
        try {
            queue.closeOnBundleStop(consumer, listener.getClass());
            consumer.supervisor.check(System.nanoTime());
            timer.start();
        } catch (RuntimeException | Error e) { // the caller gets no handle to stop the threads that did start
            consumer.close();
            throw e;
        }
        return consumer;
    }

    private void supervise() {
        while (true) {
            try {
                if (!awaitTick()) {
                    return;
                }
                long now = System.nanoTime();
                leases.tick(now);
                supervisor.check(now);
            } catch (InterruptedException | RuntimeException | Error e) { // all leases depend on this thread
                LOG.error("queue={}: cannot extend leases or replace threads; retrying", queue, Printable.trace(e));
            }
        }
    }

    /** Waits for one period; false if there is nothing left to supervise. */
    private boolean awaitTick() throws InterruptedException {
        if (!closed.await(leases.periodNanos(), TimeUnit.NANOSECONDS)) {
            return true;
        }
        ConsumerThread last = closer;
        if (last == null || last.isRetired()) {
            return false;
        }
        // Half a period, because part of one may have passed above.
        TimeUnit.NANOSECONDS.timedJoin(last.thread(), leases.periodNanos() / 2);
        return last.thread().isAlive();
    }

    @Override
    public boolean isSuspended() {
        return closing.getCount() > 0 && room.isSuspended();
    }

    @Override
    public void close() {
        closing.countDown();
        room.close();
        supervisor.stop();
        List<ConsumerThread> others = supervisor.threads();
        ConsumerThread own = others.stream()
                .filter(thread -> thread.thread() == Thread.currentThread())
                .findAny()
                .orElse(null);
        others.remove(own);
        if (closeCalled.compareAndSet(false, true)) {
            closer = own;
            try {
                shutDown(others);
            } finally {
                closed.countDown();
            }
        } else if (own == null) { // the first call waits for this consumer's threads, so they must not wait for it
            awaitClosed();
        }
    }

    private void shutDown(List<ConsumerThread> threads) {
        boolean interrupted = Thread.interrupted();
        leases.release(leases.all());
        interrupted |= !join(threads, System.nanoTime() + patience.work().toNanos());
        givenUp.countDown();
        List<Object> aborted = new ArrayList<>();
        for (ConsumerThread thread : threads) {
            ConsumerThread.Aborted call = thread.abort(ConsumerThread.Abort.CLOSE);
            if (call != null) {
                aborted.add(call.subject());
                LOG.warn("queue={} {}: its listener is interrupted, since the consumer closes", queue, call.subject());
            }
        }
        long end = System.nanoTime() + patience.rest().toNanos();
        interrupted |= !join(threads, end);
        await(leases.releases(), end);
        leases.all().stream().filter(aborted::contains).forEach(leases::remove);
        for (ConsumerThread thread : threads) {
            if (thread.thread().isAlive()) {
                LOG.warn(
                        "queue={}: {} is still running after close; its element goes back when it returns or the lease ends",
                        queue,
                        thread.thread().getName(),
                        thread.stack());
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitClosed() {
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the threads that are not known to hang; false if the wait was interrupted. */
    private static boolean join(List<ConsumerThread> threads, long endNanos) {
        try {
            for (ConsumerThread thread : threads) {
                if (!thread.isRetired()) {
                    TimeUnit.NANOSECONDS.timedJoin(thread.thread(), endNanos - System.nanoTime());
                }
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** What the cluster does not take back in time comes back by the end of its lease. */
    private void await(CompletableFuture<Void> givenBack, long endNanos) {
        try {
            givenBack.get(Math.max(0, endNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "queue={}: the cluster has not taken all elements back that the consumer had; their leases end by"
                            + " themselves",
                    queue);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
