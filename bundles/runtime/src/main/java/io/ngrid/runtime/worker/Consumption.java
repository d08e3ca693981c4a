package io.ngrid.runtime.worker;

import io.ngrid.runtime.Standing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.api.Codec;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link QueueConsumer} implementation. Each listener is served by one receiver thread, one thread that extends
 * leases and supervises the others, and {@code concurrency} worker threads. With prefetch, one more thread waits for acknowledgements.
 *
 * @param <E> the type of the elements
 */
public final class Consumption<E> implements QueueConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(Consumption.class);
    private static final long FAILURE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long PAUSE_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * How long {@link #close} and {@link #awaitDrained} wait.
     *
     * @param grace the time for running listeners to finish
     * @param cleanup the additional time for interrupted listeners to return and for releases to complete
     */
    record CloseTimeouts(Duration grace, Duration cleanup) {
        static CloseTimeouts of(ConsumerSettings settings) {
            return new CloseTimeouts(settings.shutdownGrace(), Duration.ofSeconds(2));
        }
    }

    private final String queue;
    private final CloseTimeouts timeouts;
    private final long tickNanos;
    private final long bufferCheckNanos;
    private final PrefetchBuffer<HeldBatch<E>> buffer;
    private final LeaseKeeper<E> leases;
    private final Acknowledger<E> acknowledger;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch stopRetrying = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CompletableFuture<@Nullable Void> terminated = new CompletableFuture<>();
    private final Supervisor<E> supervisor;

    /** The consumer's own thread that called {@link #close}, if any. It outlives that call. */
    private volatile @Nullable ConsumerThread closingThread;

    /** The end of the grace period for running listeners, which starts at pause or close, whichever comes first. */
    private volatile long graceEndNanos;

    private Consumption(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<E> listener, CloseTimeouts timeouts) {
        this.queue = queue.name();
        this.timeouts = timeouts;
        this.tickNanos = settings.lease().toNanos() / 3;
        String listenerName = listener.getClass().getName();
        BatchLimits batches = BatchLimits.of(settings, listener, listenerName);
        QueueListener<E> handler = ListenerProxies.resolve(listener, listenerName);
        int prefetch = batches.batchesFor(settings.prefetch());
        AutoPrefetch auto =
                settings.autoPrefetch() ? new AutoPrefetch(settings.concurrency(), prefetch, System.nanoTime()) : null;
        this.bufferCheckNanos = auto == null ? PAUSE_CHECK_NANOS : AutoPrefetch.HORIZON_NANOS;
        this.buffer = new PrefetchBuffer<>(prefetch, auto, DistributedQueue.MAX_RECEIVE / batches.max());
        this.leases = new LeaseKeeper<>(this.queue, settings);
        DeliverySettler settlement =
                new DeliverySettler(this.queue, new OutageLog(this.queue, "settle elements"), stopRetrying);
        QueueOrder order = new QueueOrder(queue);
        Receiver<E> receiver = new Receiver<>(
                queue,
                settings,
                batches,
                buffer,
                leases,
                order,
                new OutageLog(this.queue, "receive"),
                closing,
                this::close);
        Redeliveries<E> redeliveries = new Redeliveries<>(
                settings,
                buffer,
                leases,
                order,
                settlement,
                new FailureLog(this.queue, listenerName),
                new UncountedReturns(),
                new Refusals(new OutageLog(this.queue, "complete elements"), closing));
        Acknowledgements<E> acknowledgements = new Acknowledgements<>(settlement, redeliveries);
        this.acknowledger = new Acknowledger<>(prefetch, leases, acknowledgements);
        this.supervisor = new Supervisor<>(
                this.queue,
                listener.getClass(),
                settings,
                buffer,
                leases,
                new Worker<>(
                        buffer,
                        leases,
                        receiver,
                        acknowledgements,
                        acknowledger,
                        redeliveries,
                        new FailureLog(this.queue, listenerName),
                        handler),
                receiver,
                acknowledger);
    }

    @SuppressWarnings("unchecked") // safe: a Delivery only produces elements
    static <E> Consumption<E> start(
            DistributedQueue<E> queue,
            ConsumerSettings settings,
            QueueListener<? super E> listener,
            CloseTimeouts timeouts) {
        Consumption<E> consumer = new Consumption<>(queue, settings, (QueueListener<E>) listener, timeouts);
        Thread timer = new Thread(consumer::supervise, "ngrid-consumer-" + consumer.queue + "-lease");
        timer.setDaemon(true);
        timer.setContextClassLoader(listener.getClass().getClassLoader());
        try {
            queue.closeOnBundleStop(consumer, listener.getClass());
            consumer.supervisor.check(System.nanoTime());
            timer.start();
        } catch (RuntimeException | Error e) { // the caller gets no handle, so stop the threads that did start
            consumer.close();
            consumer.terminated.complete(null);
            throw e;
        }
        return consumer;
    }

    /**
     * Returns whether the current thread receives for a worker's handlers, which have their own spans.
     *
     * @return {@code false} for a listener's own call
     */
    public static boolean isReceivingForWorker() {
        ConsumerThread thread = ConsumerThread.current();
        return thread != null && !thread.isInListener();
    }

    /**
     * Returns whether a worker is calling its listener on the current thread.
     *
     * @return {@code true} also for a batch, which has no {@linkplain Delivery#current current delivery}
     * @since 1.12
     */
    public static boolean isInListener() {
        ConsumerThread thread = ConsumerThread.current();
        return thread != null && thread.isInListener();
    }

    /**
     * Must precede each call to the cluster, so that a listener does not notice an element that its worker has received early.
     *
     * @since 1.12
     */
    public static void beforeCall() {
        ConsumerThread thread = ConsumerThread.current();
        EarlyReceive<?> early = thread == null ? null : thread.earlyReceive();
        if (early != null) {
            early.beforeCall();
        }
    }

    /**
     * Decodes an element for a queue. If the current thread is receiving for a consumer, that consumer interrupts a codec
     * that hangs. This also works through the proxies and wrappers between the consumer and the queue.
     *
     * @param codec the queue's codec
     * @param bytes the encoded element
     * @param <E> the type of the element
     * @return the element
     */
    public static <E> E decode(Codec<E> codec, byte[] bytes) {
        ConsumerThread thread = ConsumerThread.current();
        return thread == null ? codec.decode(bytes) : thread.decode(codec, bytes);
    }

    private void supervise() {
        Throwable failure = null;
        while (true) {
            try {
                if (failure != null) { // not in the catch block, where running out of memory would end the thread
                    TimeUnit.NANOSECONDS.sleep(FAILURE_PAUSE_NANOS);
                    LOG.error(
                            "queue={}: cannot extend leases or replace threads; retrying",
                            queue,
                            Printable.trace(failure));
                }
                boolean due = failure instanceof OutOfMemoryError && closed.getCount() > 0;
                failure = null;
                if (!due && !awaitTick()) {
                    terminated.complete(null);
                    return;
                }
                leases.renew(System.nanoTime()); // a check that keeps failing skips the wait above
                leases.tick();
                supervisor.check(System.nanoTime());
                // keep going: all leases depend on this thread
            } catch (InterruptedException | RuntimeException | Error e) {
                failure = e;
            }
        }
    }

    /** Renews leases until the next tick. Returns false if there is nothing left to supervise. */
    private boolean awaitTick() throws InterruptedException {
        long end = System.nanoTime() + tickNanos;
        for (long now = System.nanoTime(); end - now > 0; now = System.nanoTime()) {
            boolean open = closed.getCount() > 0;
            ConsumerThread last = closingThread;
            if (!open && (last == null || last.isRetired() || !last.thread().isAlive())) {
                return false;
            }
            long wait = Math.min(Math.min(end - now, bufferCheckNanos), leases.renew(now));
            if (!open && last != null) {
                TimeUnit.NANOSECONDS.timedJoin(last.thread(), wait);
            } else if (!closed.await(wait, TimeUnit.NANOSECONDS)) {
                releaseIfQueuePaused();
                buffer.releaseIfOverdue(System.nanoTime(), leases::releaseBatches);
                supervisor.releaseOverdue(System.nanoTime());
                supervisor.replaceEndedThreads();
            }
        }
        return true;
    }

    /**
     * Workers notice a pause only between two elements. While all are busy, a prefetched element would otherwise stay in
     * flight, and precede a dead letter of its key that is redriven during the pause.
     */
    private void releaseIfQueuePaused() {
        boolean paused = buffer.elements().stream()
                .flatMap(batch -> batch.elements().stream())
                .map(held -> held.delivery() instanceof WorkerDelivery own ? own.standing() : Standing.HELD)
                .filter(Standing::isLeased)
                .limit(1)
                .anyMatch(standing -> standing == Standing.PAUSED);
        if (paused) {
            leases.releaseBatches(buffer.drainAndBackOff());
        }
    }

    String queue() {
        return queue;
    }

    @Override
    public boolean isSuspended() {
        return closing.getCount() > 0 && buffer.isSuspended();
    }

    /** Runs an action once the consumer is closed and no longer holds any element. */
    void onTermination(Runnable action) {
        var _ = terminated.thenRun(action);
    }

    /** Stops receiving and releases the elements that no listener has started. Running listeners continue. */
    void pause() {
        synchronized (this) {
            if (buffer.isStopped()) {
                return;
            }
            graceEndNanos = System.nanoTime() + timeouts.grace().toNanos();
            buffer.pause();
        }
        supervisor.interruptReceive();
        releasePrefetched();
    }

    synchronized void resume() {
        buffer.resume();
    }

    /**
     * Waits until paused consumers have settled their elements or their grace periods have ended. Does not interrupt
     * listeners.
     */
    static void awaitDrained(List<Consumption<?>> consumers) throws InterruptedException {
        for (Consumption<?> consumer : consumers) {
            for (ConsumerThread worker : consumer.supervisor.workers()) {
                worker.awaitIdle(consumer.graceEndNanos);
            }
            consumer.acknowledger.awaitIdle(consumer.graceEndNanos);
        }
        long start = System.nanoTime();
        for (Consumption<?> consumer : consumers) {
            long end = start + consumer.timeouts.cleanup().toNanos();
            for (ConsumerThread receiver : consumer.supervisor.receivers()) {
                receiver.awaitIdle(end);
            }
            consumer.acknowledger.awaitIdle(end);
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
        boolean calledByListener = consumers.stream().anyMatch(consumer -> consumer.currentThread() != null);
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
        if (!calledByListener) { // the first call waits for listeners, so a listener must not wait for it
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

    /** Returns false if the consumer is already closing. */
    private synchronized boolean beginClose() {
        if (closing.getCount() == 0) {
            return false;
        }
        if (!buffer.isStopped()) {
            graceEndNanos = System.nanoTime() + timeouts.grace().toNanos();
        }
        closingThread = currentThread();
        closing.countDown();
        buffer.close();
        acknowledger.close();
        supervisor.stop();
        return true;
    }

    /** Returns false if a wait was interrupted. */
    private static boolean shutDown(List<Consumption<?>> consumers) {
        consumers.forEach(Consumption::releasePrefetched);
        boolean uninterrupted = true;
        Set<Object> aborted = new HashSet<>();
        long now = System.nanoTime();
        // Earliest first, so that a long grace period does not extend a short one.
        consumers.sort(Comparator.comparingLong(consumer -> consumer.graceEndNanos - now));
        for (Consumption<?> consumer : consumers) {
            uninterrupted = uninterrupted && join(consumer.otherThreads(), consumer.graceEndNanos);
            aborted.addAll(consumer.abortCalls());
        }
        long start = System.nanoTime();
        for (Consumption<?> consumer : consumers) {
            uninterrupted &= consumer.finishClose(
                    aborted, start + consumer.timeouts.cleanup().toNanos());
        }
        return uninterrupted;
    }

    private void releasePrefetched() {
        leases.release(leases.all());
    }

    private List<ConsumerThread> otherThreads() {
        List<ConsumerThread> threads = supervisor.threads();
        threads.remove(closingThread);
        return threads;
    }

    /** Interrupts the calls that are still running and returns their deliveries. */
    private Set<Object> abortCalls() {
        stopRetrying.countDown();
        Set<Object> aborted = new HashSet<>();
        for (ConsumerThread thread : otherThreads()) {
            ConsumerThread.Aborted call = thread.abort(ConsumerThread.Abort.CLOSE);
            if (call != null) {
                if (call.subject() instanceof HeldBatch<?> batch) {
                    aborted.addAll(batch.elements());
                }
                LOG.warn(
                        "queue={} {}: interrupting the listener because the consumer is closing",
                        queue,
                        call.subject());
            }
        }
        return aborted;
    }

    private boolean finishClose(Set<Object> aborted, long deadlineNanos) {
        List<ConsumerThread> threads = otherThreads();
        boolean uninterrupted = join(threads, deadlineNanos);
        awaitReleases(deadlineNanos);
        leases.removeAll(leases.all().stream().filter(aborted::contains).toList());
        for (ConsumerThread thread : threads) {
            if (thread.isInApplicationCode()) { // a thread that waits for the cluster logs its own outcome
                LOG.warn(
                        "queue={}: {} is still running after close; its element is redelivered when it returns or the lease expires",
                        queue,
                        thread.thread().getName(),
                        thread.stack());
            }
        }
        return uninterrupted;
    }

    /**
     * Waits for the threads rather than for the first close call where possible. That call may also be closing another
     * consumer, and be waiting for the current thread as that consumer's listener.
     */
    private void awaitFirstClose() {
        if (!join(supervisor.threads(), graceEndNanos)) {
            Thread.currentThread().interrupt();
        } else if (otherThreads().stream().anyMatch(thread -> thread.thread().isAlive())) {
            awaitClosed();
        } else if (closed.getCount() > 0) {
            awaitReleases(System.nanoTime() + timeouts.cleanup().toNanos());
        }
    }

    private void awaitClosed() {
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Joins the threads that are not known to be hung. Returns false if the wait was interrupted. */
    private static boolean join(List<ConsumerThread> threads, long deadlineNanos) {
        try {
            for (ConsumerThread thread : threads) {
                if (!thread.isRetired()) {
                    TimeUnit.NANOSECONDS.timedJoin(thread.thread(), deadlineNanos - System.nanoTime());
                }
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** Elements that are not released in time return to the queue when their leases expire. */
    private void awaitReleases(long deadlineNanos) {
        try {
            leases.releases().get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "queue={}: could not release all elements of the consumer; they are redelivered when their leases expire",
                    queue);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
