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
     * How long {@link #close} and {@link #awaitDrained} wait.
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
    private final CompletableFuture<@Nullable Void> terminated = new CompletableFuture<>();
    private final Supervisor<E> supervisor;

    /** The thread of this consumer that closed it, if any; it outlives {@link #close}. */
    private volatile @Nullable ConsumerThread closer;

    /** When the grace time of running listeners ends. It begins at a pause or at the close, whichever comes first. */
    private volatile long graceEndNanos;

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
            consumer.terminated.complete(null);
            throw e;
        }
        return consumer;
    }

    private void supervise() {
        while (true) {
            try {
                if (!awaitTick()) {
                    terminated.complete(null);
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

    /** Runs an action when the consumer is closed and manages no element any more. */
    void onTermination(Runnable action) {
        var unused = terminated.thenRun(action);
    }

    /** Stops receiving and releases the elements that no listener has started. Running listeners continue. */
    void pause() {
        synchronized (this) {
            if (room.isStopped()) {
                return;
            }
            graceEndNanos = System.nanoTime() + patience.work().toNanos();
            room.pause();
        }
        supervisor.interruptReceive();
        releaseWaiting();
    }

    synchronized void resume() {
        room.resume();
    }

    /** Waits until paused consumers have settled their elements, or their grace times have ended. Interrupts no listener. */
    static void awaitDrained(List<Consumption<?>> consumers) throws InterruptedException {
        for (Consumption<?> consumer : consumers) {
            for (ConsumerThread worker : consumer.supervisor.workers()) {
                worker.awaitIdle(consumer.graceEndNanos);
            }
        }
        long start = System.nanoTime();
        for (Consumption<?> consumer : consumers) {
            long end = start + consumer.patience.rest().toNanos();
            for (ConsumerThread receiver : consumer.supervisor.receivers()) {
                receiver.awaitIdle(end);
            }
            consumer.awaitReleases(end);
        }
    }

    @Override
    public void close() {
        closeAll(List.of(this));
    }

    /** Closes consumers phase by phase, so that their waits overlap. */
    static void closeAll(List<Consumption<?>> consumers) {
        boolean interrupted = Thread.interrupted();
        boolean byListener = consumers.stream().anyMatch(consumer -> consumer.currentThread() != null);
        List<Consumption<?>> first = new ArrayList<>();
        List<Consumption<?>> repeated = new ArrayList<>();
        for (Consumption<?> consumer : consumers) {
            (consumer.beginClose() ? first : repeated).add(consumer);
        }
        try {
            interrupted |= !shutDown(first);
        } finally {
            first.forEach(consumer -> consumer.closed.countDown());
        }
        if (!byListener) { // the first call waits for the listeners, so they must not wait for it
            repeated.forEach(Consumption::awaitFirstClose);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private @Nullable ConsumerThread currentThread() {
        return supervisor.threads().stream()
                .filter(thread -> thread.thread() == Thread.currentThread())
                .findAny()
                .orElse(null);
    }

    /** Returns false if it was closed before. */
    private synchronized boolean beginClose() {
        if (closing.getCount() == 0) {
            return false;
        }
        if (!room.isStopped()) {
            graceEndNanos = System.nanoTime() + patience.work().toNanos();
        }
        closer = currentThread();
        closing.countDown();
        room.close();
        supervisor.stop();
        return true;
    }

    /** Returns false if a wait was interrupted. */
    private static boolean shutDown(List<Consumption<?>> consumers) {
        consumers.forEach(Consumption::releaseWaiting);
        boolean waited = true;
        for (Consumption<?> consumer : consumers) {
            waited = waited && join(consumer.otherThreads(), consumer.graceEndNanos);
        }
        List<Object> aborted = new ArrayList<>();
        consumers.forEach(consumer -> aborted.addAll(consumer.abortCalls()));
        long start = System.nanoTime();
        for (Consumption<?> consumer : consumers) {
            waited &= consumer.finishClose(
                    aborted, start + consumer.patience.rest().toNanos());
        }
        return waited;
    }

    private void releaseWaiting() {
        leases.release(leases.all());
    }

    private List<ConsumerThread> otherThreads() {
        List<ConsumerThread> threads = supervisor.threads();
        threads.remove(closer);
        return threads;
    }

    /** Interrupts the calls that still run, and returns their subjects. */
    private List<Object> abortCalls() {
        givenUp.countDown();
        List<Object> aborted = new ArrayList<>();
        for (ConsumerThread thread : otherThreads()) {
            ConsumerThread.Aborted call = thread.abort(ConsumerThread.Abort.CLOSE);
            if (call != null) {
                aborted.add(call.subject());
                LOG.warn("queue={} {}: its listener is interrupted, since the consumer closes", queue, call.subject());
            }
        }
        return aborted;
    }

    private boolean finishClose(List<Object> aborted, long endNanos) {
        List<ConsumerThread> threads = otherThreads();
        boolean waited = join(threads, endNanos);
        awaitReleases(endNanos);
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
        return waited;
    }

    /**
     * Waits for the threads instead of the first call where possible: that call may also be closing another consumer, and waiting for the
     * current thread as that consumer's listener.
     */
    private void awaitFirstClose() {
        if (!join(supervisor.threads(), graceEndNanos)) {
            Thread.currentThread().interrupt();
        } else if (otherThreads().stream().anyMatch(thread -> thread.thread().isAlive())) {
            awaitClosed();
        } else if (closed.getCount() > 0) {
            awaitReleases(System.nanoTime() + patience.rest().toNanos());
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
    private void awaitReleases(long endNanos) {
        try {
            leases.releases().get(Math.max(0, endNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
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
