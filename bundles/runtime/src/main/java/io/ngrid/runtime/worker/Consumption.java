package io.ngrid.runtime.worker;

import io.ngrid.api.Codec;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.runtime.worker.core.Agent;
import io.ngrid.runtime.worker.core.WorkerCore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link QueueConsumer} implementation, which starts and stops the threads of one {@link WorkerCore}: {@code concurrency} handlers, one
 * receiver, one timer that also supervises the others, and with prefetch one acknowledger.
 *
 * @param <E> the type of the elements
 */
public final class Consumption<E> implements QueueConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(Consumption.class);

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
    private final SharedCore core;
    private final LeaseCalls leases;
    private final Supervisor supervisor;
    private final ConsumerThread timer;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CompletableFuture<@Nullable Void> terminated = new CompletableFuture<>();

    /** Only the timer thread uses it. */
    private long nextTickNanos;

    // Written under this object's lock.
    private boolean paused;
    private volatile boolean closing;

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
        long now = System.nanoTime();
        this.nextTickNanos = now + tickNanos;
        this.core = new SharedCore(
                new WorkerCore(settings, batches.max(), batches.waitNanos(), new SplittableRandom(), now));
        this.leases = new LeaseCalls(this.queue, settings.lease(), core);
        Receiver<E> receiver = new Receiver<>(queue, settings, batches, this::close);
        Settler<E> settler = new Settler<>(this.queue, listenerName);
        ListenerCalls<E> calls = new ListenerCalls<>(
                queue,
                handler,
                new ListenerEvents(core, receiver, leases),
                settler,
                new FailureLog(this.queue, listenerName));
        EffectLoop<E> loop = new EffectLoop<>(this.queue, core, receiver, calls, settler, leases);
        this.supervisor = new Supervisor(this.queue, listener.getClass(), settings, loop);
        this.timer = new ConsumerThread(
                Agent.Role.TIMER,
                "ngrid-consumer-" + this.queue + "-lease",
                listener.getClass().getClassLoader(),
                thread -> {
                    loop.run(thread, this::supervise);
                    terminated.complete(null);
                });
    }

    @SuppressWarnings("unchecked") // safe: a Delivery only produces elements
    static <E> Consumption<E> start(
            DistributedQueue<E> queue,
            ConsumerSettings settings,
            QueueListener<? super E> listener,
            CloseTimeouts timeouts) {
        Consumption<E> consumer = new Consumption<>(queue, settings, (QueueListener<E>) listener, timeouts);
        try {
            queue.closeOnBundleStop(consumer, listener.getClass());
            consumer.supervisor.check(System.nanoTime());
            consumer.timer.thread().start();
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
        if (thread != null) {
            thread.beforeCall();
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

    /** Waits for the timer's next effect, and checks the other threads meanwhile. Returns false if there is nothing left to supervise. */
    private boolean supervise(long waitNanos) throws InterruptedException {
        ConsumerThread last = closingThread;
        boolean open = closed.getCount() > 0;
        if (!open && (last == null || last.isRetired() || !last.thread().isAlive())) {
            return false;
        }
        long now = System.nanoTime();
        if (now - nextTickNanos >= 0) {
            nextTickNanos = now + tickNanos;
            supervisor.check(now);
        } else if (!open && last != null) {
            TimeUnit.NANOSECONDS.timedJoin(last.thread(), Math.min(waitNanos, nextTickNanos - now));
        } else {
            EffectLoop.park(Math.min(waitNanos, nextTickNanos - now));
        }
        return true;
    }

    String queue() {
        return queue;
    }

    @Override
    public boolean isSuspended() {
        return !closing && supervisor.isSuspended();
    }

    /** Runs an action once the consumer is closed and no longer holds any element. */
    void onTermination(Runnable action) {
        var _ = terminated.thenRun(action);
    }

    /** Stops receiving and releases the elements that no listener has started. Running listeners continue. */
    void pause() {
        synchronized (this) {
            if (paused || closing) {
                return;
            }
            graceEndNanos = System.nanoTime() + timeouts.grace().toNanos();
            paused = true;
            core.report((target, _) -> target.setPaused(true));
        }
        supervisor.interruptReceive();
        releasePrefetched();
    }

    synchronized void resume() {
        paused = false;
        core.report((target, _) -> target.setPaused(false));
    }

    /**
     * Waits until paused consumers have settled their elements or their grace periods have ended. Does not interrupt
     * listeners.
     */
    static void awaitDrained(List<Consumption<?>> consumers) throws InterruptedException {
        for (Consumption<?> consumer : consumers) {
            consumer.core.await(target -> target.isSettled(ConsumerThread.current()), consumer.graceEndNanos);
        }
        long start = System.nanoTime();
        for (Consumption<?> consumer : consumers) {
            long end = start + consumer.timeouts.cleanup().toNanos();
            consumer.core.await(target -> !target.hasCallsInFlight(), end);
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
            first.forEach(Consumption::endClose);
        }
        if (!calledByListener) { // the first call waits for listeners, so a listener must not wait for it
            repeated.forEach(Consumption::awaitFirstClose);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void endClose() {
        closed.countDown();
        LockSupport.unpark(timer.thread());
    }

    private @Nullable ConsumerThread currentThread() {
        return supervisor.threads().stream()
                .filter(thread -> thread.thread() == Thread.currentThread())
                .findAny()
                .orElse(null);
    }

    /** Returns false if the consumer is already closing. */
    private synchronized boolean beginClose() {
        if (closing) {
            return false;
        }
        if (!paused) {
            graceEndNanos = System.nanoTime() + timeouts.grace().toNanos();
        }
        closingThread = currentThread();
        closing = true;
        core.report((target, _) -> target.close());
        supervisor.stop();
        return true;
    }

    /** Returns false if a wait was interrupted. */
    private static boolean shutDown(List<Consumption<?>> consumers) {
        consumers.forEach(Consumption::releasePrefetched);
        boolean uninterrupted = true;
        List<ConsumerThread> aborted = new ArrayList<>();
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
        leases.reportAndRelease(SharedCore.Event.NONE);
    }

    private List<ConsumerThread> otherThreads() {
        List<ConsumerThread> threads = supervisor.threads();
        threads.remove(closingThread);
        return threads;
    }

    /** Interrupts the calls that are still running and returns their threads. */
    private List<ConsumerThread> abortCalls() {
        core.report((target, _) -> target.giveUp());
        List<ConsumerThread> aborted = new ArrayList<>();
        for (ConsumerThread thread : otherThreads()) {
            ConsumerThread.Aborted call = thread.abort(ConsumerThread.Abort.CLOSE);
            if (call != null) {
                aborted.add(thread);
                LOG.warn(
                        "queue={} {}: interrupting the listener because the consumer is closing",
                        queue,
                        call.subject());
            }
        }
        return aborted;
    }

    private boolean finishClose(List<ConsumerThread> aborted, long deadlineNanos) {
        List<ConsumerThread> threads = otherThreads();
        boolean uninterrupted = join(threads, deadlineNanos);
        awaitReleases(deadlineNanos);
        core.report((target, _) -> threads.stream().filter(aborted::contains).forEach(target::stopRenewing));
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
            core.await(target -> !target.hasReleasesInFlight(), deadlineNanos);
            if (core.ask((target, _) -> target.hasUnconfirmedReleases())) {
                LOG.warn(
                        "queue={}: could not release all elements of the consumer; they are redelivered when their leases expire",
                        queue);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
