package io.ngrid.runtime.worker;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.runtime.worker.core.Agent;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the threads of a consumer. Interrupts calls that time out, and replaces threads that ignore the interrupt. The
 * thread count is bounded by {@code concurrency} workers, one receiver, one acknowledger and {@link ConsumerSettings#MAX_HUNG_THREADS}
 * additional threads.
 */
final class Supervisor {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    private final String queue;
    private final Class<?> listener;
    private final ConsumerSettings settings;
    private final EffectLoop<?> loop;
    private final List<ConsumerThread> acknowledgers = new ArrayList<>();
    private final List<ConsumerThread> workers = new ArrayList<>();
    private final List<ConsumerThread> receivers = new ArrayList<>();
    private long workersStarted;
    private boolean stopped;
    private volatile boolean suspended;

    Supervisor(String queue, Class<?> listener, ConsumerSettings settings, EffectLoop<?> loop) {
        this.queue = queue;
        this.listener = listener;
        this.settings = settings;
        this.loop = loop;
    }

    /** Checks all threads and starts missing ones. An interrupted call has until the next check to return. */
    synchronized void check(long nowNanos) {
        checkCalls(receivers, nowNanos);
        if (checkCalls(workers, nowNanos)) {
            loop.core().report((core, _) -> core.listenerTimedOut());
        }
        if (!stopped) {
            updateSuspension();
            startMissingThreads();
        }
    }

    boolean isSuspended() {
        return suspended;
    }

    /** A thread is missing if it is retired, or could not be started. */
    private void startMissingThreads() {
        acknowledgers.removeIf(thread -> !thread.thread().isAlive());
        if (acknowledgers.isEmpty() && settings.prefetch() > 0) {
            start(acknowledgers, Agent.Role.ACKNOWLEDGER, "ack");
        }
        if (suspended) {
            return;
        }
        for (long i = active(workers); i < settings.concurrency(); i++) {
            start(workers, Agent.Role.HANDLER, Long.toString(++workersStarted));
        }
        if (active(receivers) == 0) {
            start(receivers, Agent.Role.RECEIVER, "receive");
        }
    }

    private boolean checkCalls(List<ConsumerThread> threads, long nowNanos) {
        threads.removeIf(thread -> !thread.thread().isAlive());
        boolean interrupted = false;
        for (ConsumerThread thread : threads) {
            if (thread.retireIfHung()) {
                loop.core().report((core, _) -> core.retire(thread));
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

    private void updateSuspension() {
        long hung = threads().stream().filter(ConsumerThread::isRetired).count();
        boolean suspend = hung > ConsumerSettings.MAX_HUNG_THREADS;
        if (suspend == suspended) {
            return;
        }
        loop.core().report((core, _) -> core.setSuspended(suspend));
        suspended = suspend;
        if (suspend) {
            LOG.error(
                    "queue={} listener={} hung_threads={}: the worker is suspended until at most {} threads hang; earlier warnings"
                            + " show their stacks. Unblock them, or restart the process",
                    queue,
                    listener.getName(),
                    hung,
                    ConsumerSettings.MAX_HUNG_THREADS);
        } else {
            LOG.info("queue={} listener={} hung_threads={}: the worker resumes", queue, listener.getName(), hung);
        }
    }

    private static long active(List<ConsumerThread> threads) {
        return threads.stream().filter(thread -> !thread.isRetired()).count();
    }

    private void start(List<ConsumerThread> threads, Agent.Role role, String suffix) {
        ConsumerThread started = new ConsumerThread(
                role, "ngrid-consumer-" + queue + "-" + suffix, listener.getClassLoader(), loop::run);
        threads.add(started); // first, so that no thread runs unsupervised
        started.thread().start();
    }

    /** Stops starting threads and interrupts the current receives. */
    synchronized void stop() {
        stopped = true;
        interruptReceive();
    }

    synchronized void interruptReceive() {
        threads().forEach(ConsumerThread::abortReceive);
    }

    synchronized List<ConsumerThread> threads() {
        List<ConsumerThread> all = new ArrayList<>(workers);
        all.addAll(receivers);
        all.addAll(acknowledgers);
        return all;
    }
}
