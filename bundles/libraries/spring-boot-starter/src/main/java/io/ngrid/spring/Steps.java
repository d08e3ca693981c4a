package io.ngrid.spring;

import io.ngrid.api.Grid;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.Printable;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.callback.Uninterruptibly;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs actions that need the cluster, in their order, as soon as the node or client can serve. The application can therefore start without a quorum.
 * An action that the cluster refuses is repeated later, and does not hold up the others. Thread-safe.
 */
final class Steps {
    private static final Logger LOG = LoggerFactory.getLogger(Steps.class);
    /** A node does not notify its listeners when the leader begins to accept writes. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long MAX_RETRY_SECONDS = 30;

    private static final class Step {
        final Section section;
        final Runnable action;
        volatile long retrySeconds;
        long due = System.nanoTime();

        Step(Section section, Runnable action) {
            this.section = section;
            this.action = action;
        }
    }

    private final Grid grid;
    private final Queue<Step> open = new ConcurrentLinkedQueue<>();
    private final Object running = new Object();
    private final Thread thread = Threads.daemon("ngrid-spring-steps", this::repeat);
    private volatile boolean closed;

    private Steps(Grid grid) {
        this.grid = grid;
    }

    static Steps start(Grid grid) {
        Steps steps = new Steps(grid);
        steps.thread.start();
        return steps;
    }

    void add(Section section, Runnable action) {
        open.add(new Step(section, action));
        LockSupport.unpark(thread);
    }

    /** The sections for which the cluster has not answered yet. */
    List<String> waiting() {
        return sections(false);
    }

    List<String> refused() {
        return sections(true);
    }

    private List<String> sections(boolean refused) {
        return open.stream()
                .filter(step -> (step.retrySeconds > 0) == refused)
                .map(step -> step.section.toString())
                .distinct()
                .toList();
    }

    private void repeat() {
        while (!closed) {
            try {
                runDue();
            } catch (OutOfMemoryError e) {
                OutOfMemory.backOff(e);
            }
            if (!closed) {
                LockSupport.parkNanos(open.isEmpty() ? Long.MAX_VALUE : POLL_NANOS);
            }
        }
    }

    /** Runs the actions on the calling thread. It returns immediately if the node or client cannot serve. */
    void runDue() {
        if (!grid.canServe()) {
            return;
        }
        synchronized (running) {
            for (Step step : open) {
                if (closed || (System.nanoTime() - step.due >= 0 && !attempt(step))) {
                    return;
                }
            }
        }
    }

    /** Returns false if the cluster is unavailable. */
    private boolean attempt(Step step) {
        try {
            step.action.run();
            open.remove(step);
            if (step.retrySeconds > 0) {
                LOG.info("{} is in effect now", step.section);
            }
        } catch (NoQuorumException | OutcomeUnknownException | OverloadedException e) {
            return false;
        } catch (RuntimeException | LinkageError e) {
            if (closed || !grid.canServe()) {
                return false;
            }
            if (step.retrySeconds == 0) {
                LOG.error("{} is not in effect, and is retried: {}", step.section, Printable.message(e.toString()));
            }
            step.retrySeconds = Math.min(2 * step.retrySeconds + 1, MAX_RETRY_SECONDS);
            step.due = System.nanoTime() + TimeUnit.SECONDS.toNanos(step.retrySeconds);
        }
        return true;
    }

    /** When this method returns, no action runs any longer. */
    void close() {
        closed = true;
        thread.interrupt();
        Uninterruptibly.join(thread);
        synchronized (running) {
            // The thread that starts the application may still have been in an action.
        }
    }
}
