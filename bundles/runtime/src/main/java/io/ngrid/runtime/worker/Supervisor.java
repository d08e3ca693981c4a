package io.ngrid.runtime.worker;

import io.ngrid.api.ConsumerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the threads of a consumer. Interrupts calls that time out, and replaces threads that ignore the interrupt. The
 * thread count is bounded by {@code concurrency} workers, one receiver, one acknowledger and {@link ConsumerSettings#MAX_HUNG_THREADS}
 * additional threads.
 */
final class Supervisor<E> {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    private final String queue;
    private final Class<?> listener;
    private final ConsumerSettings settings;
    private final PrefetchBuffer<HeldBatch<E>> buffer;
    private final LeaseKeeper<E> leases;
    private final Worker<E> worker;
    private final Receiver<E> receiver;
    private final Acknowledger<E> acknowledger;
    private final List<ConsumerThread> acknowledgers = new ArrayList<>();
    private final List<ConsumerThread> workers = new ArrayList<>();
    private final List<ConsumerThread> receivers = new ArrayList<>();
    private long workersStarted;
    private boolean stopped;

    Supervisor(
            String queue,
            Class<?> listener,
            ConsumerSettings settings,
            PrefetchBuffer<HeldBatch<E>> buffer,
            LeaseKeeper<E> leases,
            Worker<E> worker,
            Receiver<E> receiver,
            Acknowledger<E> acknowledger) {
        this.queue = queue;
        this.listener = listener;
        this.settings = settings;
        this.buffer = buffer;
        this.leases = leases;
        this.worker = worker;
        this.receiver = receiver;
        this.acknowledger = acknowledger;
    }

    /** Checks all threads and starts missing ones. An interrupted call has until the next check to return. */
    void check(long nowNanos) {
        if (checkThreads(nowNanos)) {
            leases.releaseBatches(buffer.isSuspended() ? buffer.drain() : buffer.drainPrefetched());
        }
    }

    /** Returns whether prefetched elements should be released to other consumers. */
    private synchronized boolean checkThreads(long nowNanos) {
        checkCalls(receivers, nowNanos);
        boolean interrupted = checkCalls(workers, nowNanos);
        if (stopped) {
            return false;
        }
        boolean suspended = updateSuspension();
        replaceEndedThreads();
        return suspended || interrupted;
    }

    /** A thread ends unexpectedly if it runs out of memory outside the listener. */
    synchronized void replaceEndedThreads() {
        if (stopped) {
            return;
        }
        for (List<ConsumerThread> threads : List.of(acknowledgers, workers, receivers)) {
            threads.removeIf(thread -> !thread.thread().isAlive());
        }
        if (acknowledgers.isEmpty() && settings.prefetch() > 0) {
            start(acknowledgers, "ack", thread -> acknowledger.run());
        }
        if (buffer.isSuspended()) {
            return;
        }
        for (long i = active(workers); i < settings.concurrency(); i++) {
            start(workers, Long.toString(++workersStarted), worker::run);
        }
        if (active(receivers) == 0) {
            start(receivers, "receive", receiver::run);
        }
    }

    private boolean checkCalls(List<ConsumerThread> threads, long nowNanos) {
        threads.removeIf(thread -> !thread.thread().isAlive());
        boolean interrupted = false;
        for (ConsumerThread thread : threads) {
            if (thread.retireIfHung()) {
                LOG.warn(
                        "queue={} listener={} thread={}: the thread has ignored an interrupt and gets no more work",
                        queue,
                        listener.getName(),
                        thread.thread().getName());
            }
            thread.sampleDecoding(nowNanos);
            ConsumerThread.Aborted call = thread.abortIfOverdue(settings.handlingMax(), settings.lease(), nowNanos);
            if (call != null) {
                interrupted = true;
                LOG.warn(
                        "queue={} {} listener={} limit={}: {} and is interrupted; fix the code in the stack below, or raise the limit",
                        queue,
                        call.subject(),
                        listener.getName(),
                        call.isReceive() ? settings.lease() : settings.handlingMax(),
                        call.isReceive()
                                ? "its codec has exceeded the lease"
                                : "its listener has exceeded handling.max",
                        call.stack());
            }
        }
        return interrupted;
    }

    private boolean updateSuspension() {
        long hung = threads().stream().filter(ConsumerThread::isRetired).count();
        boolean suspend = hung > ConsumerSettings.MAX_HUNG_THREADS;
        if (suspend && !buffer.isSuspended()) {
            LOG.error(
                    "queue={} listener={} hung_threads={}: the worker is suspended until at most {} threads hang; earlier warnings"
                            + " show their stacks. Unblock them, or restart the process",
                    queue,
                    listener.getName(),
                    hung,
                    ConsumerSettings.MAX_HUNG_THREADS);
        } else if (!suspend && buffer.isSuspended()) {
            LOG.info("queue={} listener={} hung_threads={}: the worker resumes", queue, listener.getName(), hung);
        }
        buffer.setSuspended(suspend);
        return suspend;
    }

    private static long active(List<ConsumerThread> threads) {
        return threads.stream().filter(thread -> !thread.isRetired()).count();
    }

    private void start(List<ConsumerThread> threads, String role, Consumer<ConsumerThread> task) {
        ConsumerThread started =
                new ConsumerThread("ngrid-consumer-" + queue + "-" + role, listener.getClassLoader(), task);
        threads.add(started); // first, so that no thread runs unsupervised
        started.thread().start();
    }

    /** Releases the elements that were received early for listeners that continue for long. */
    void releaseOverdue(long nowNanos) {
        for (ConsumerThread thread : workers()) {
            EarlyReceive<?> early = thread.earlyReceive();
            if (early != null) {
                early.releaseIfOverdue(nowNanos);
            }
        }
    }

    /** Stops starting threads and interrupts the current receives. */
    synchronized void stop() {
        stopped = true;
        interruptReceive();
    }

    synchronized void interruptReceive() {
        threads().forEach(ConsumerThread::abortReceive);
    }

    synchronized List<ConsumerThread> workers() {
        return List.copyOf(workers);
    }

    synchronized List<ConsumerThread> receivers() {
        return List.copyOf(receivers);
    }

    synchronized List<ConsumerThread> threads() {
        List<ConsumerThread> all = new ArrayList<>(workers);
        all.addAll(receivers);
        all.addAll(acknowledgers);
        return all;
    }
}
