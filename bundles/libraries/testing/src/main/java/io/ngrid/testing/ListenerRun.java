package io.ngrid.testing;

import io.ngrid.api.BatchListener;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.Schedule;
import io.ngrid.node.client.queue.ClusterQueue;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.runtime.worker.BatchLimits;
import io.ngrid.runtime.worker.ListenerProxies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Runs a listener in a real worker until its queue is idle or empty. Used once. */
final class ListenerRun<E> {
    /** Ends a run whose retries never would, long before its timeout. */
    static final int MAX_DELIVERIES = 1_000;

    private static final int MAX_CAUSES = 100;
    static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A longer gap between two checks counts as this much, so that a breakpoint does not use up the timeout. */
    private static final long MAX_GAP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Incarnation node;
    private final DistributedQueue<E> queue;
    private final ConsumerSettings settings;
    private final QueueListener<E> listener;
    private final Duration timeout;

    private final AtomicLong calls = new AtomicLong();
    private final Set<Thread> running = ConcurrentHashMap.newKeySet();
    private final Map<Long, Integer> deliveries = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable AssertionError> failure = new AtomicReference<>();
    private volatile @Nullable Throwable lastException;
    private volatile @Nullable String failingSchedule;

    private long lastCheckNanos = System.nanoTime();
    private Duration spent = Duration.ZERO;

    @SuppressWarnings("unchecked") // safe: a Delivery only produces elements
    ListenerRun(
            Incarnation node,
            DistributedQueue<E> queue,
            ConsumerSettings settings,
            QueueListener<? super E> listener,
            Duration timeout) {
        this.node = node;
        this.queue = queue;
        // Handlers are still running at the end only if the run has failed.
        ConsumerSettings ungraceful = settings.withShutdownGrace(Duration.ZERO);
        this.listener = (QueueListener<E>) Objects.requireNonNull(listener, "listener");
        int batchMax = BatchLimits.of(settings, listener, listener.getClass().getName())
                .max();
        // Time does not move during a run, so a batch that waited would only delay the test.
        this.settings = listener instanceof BatchListener ? ungraceful.withBatch(batchMax, Duration.ZERO) : ungraceful;
        this.timeout = timeout;
    }

    private QueueListener<E> observed() {
        QueueListener<E> handler =
                ListenerProxies.resolve(listener, listener.getClass().getName());
        if (handler instanceof BatchListener<E> batches) {
            return (BatchListener<E>) batch -> observe(batch, batches);
        }
        return (DeliveryListener<E>) delivery -> observe(List.of(delivery), one -> handler.onDelivery(delivery));
    }

    private void observe(List<Delivery<E>> batch, BatchListener<E> call) throws Exception {
        running.add(Thread.currentThread());
        calls.incrementAndGet();
        try {
            for (Delivery<E> delivery : batch) {
                if (deliveries.merge(delivery.sequence(), 1, Integer::sum) > MAX_DELIVERIES) {
                    throw error(
                            "has delivered element " + delivery.sequence() + " " + MAX_DELIVERIES
                                    + " times; either max.deliveries is 0, or the attempts do not count, as when the listener's target is full");
                }
            }
            Thread.currentThread().setContextClassLoader(listener.getClass().getClassLoader());
            call.onBatch(batch);
        } catch (Exception | Error e) {
            lastException = e;
            failingSchedule = batch.getFirst().headers().getOrDefault(Schedule.NAME_HEADER, failingSchedule);
            // The worker would treat a failed assertion as a failed attempt, and the test would pass.
            failure.compareAndSet(null, assertionIn(e));
            throw e;
        } finally {
            running.remove(Thread.currentThread());
        }
    }

    /** Searches the causes and suppressed exceptions, which can form a cycle. */
    private static @Nullable AssertionError assertionIn(Throwable thrown) {
        List<Throwable> found = new ArrayList<>(List.of(thrown));
        for (int i = 0; i < Math.min(found.size(), MAX_CAUSES); i++) {
            Throwable next = found.get(i);
            if (next instanceof AssertionError assertion) {
                return assertion;
            } else if (next.getCause() != null) {
                found.add(next.getCause());
            }
            Collections.addAll(found, next.getSuppressed());
        }
        return null;
    }

    void untilIdle() {
        var _ = queue.size(); // creates the queue, or reports why it cannot be opened
        long earlierReceipts = queueIn(node.sync()).totals().receipts();
        long earlierProbes = failedDecodeProbes();
        try (QueueConsumer consumer = queue.consume(settings, observed())) {
            boolean idle;
            do {
                LockSupport.parkNanos(CHECK_NANOS);
                // A handler can settle its element and then offer another, so none may run during the check.
                long before = calls.get();
                idle = running.isEmpty()
                        && isIdle(node.state(), earlierReceipts)
                        && isIdle(node.sync(), earlierReceipts)
                        && calls.get() == before;
                checkMayContinue();
                if (!idle && failedDecodeProbes() > earlierProbes) {
                    throw error("has only elements that its codec cannot decode, so a worker takes one per minute;"
                            + " the dead letters and the log have the cause");
                }
            } while (!idle);
        } catch (RuntimeException e) {
            throwFailedAssertion();
            throw e;
        }
    }

    private boolean isIdle(GridState state, long earlierReceipts) {
        return Incarnation.isIdle(state, queueIn(state).settings().name(), earlierReceipts);
    }

    private long failedDecodeProbes() {
        return Reopening.lastTarget(queue) instanceof ClusterQueue<?> handle ? handle.failedDecodeProbes() : 0;
    }

    void untilEmpty(ManualTime time) {
        while (true) {
            untilIdle();
            GridState state = node.state();
            ReadOnlyQueue rest = queueIn(state);
            if (rest.totalSize() == 0) {
                return;
            } else if (rest.isPaused()) {
                throw error("cannot become empty, because it is paused");
            }
            long nanos = nanosToNextDelivery(state, rest);
            if (nanos >= 0) {
                if (nanos > time.remaining().toNanos()) {
                    throw error("does not become empty within the limit of 100 years; " + periodicHint());
                }
                node.advance(nanos, timeout, this::checkMayContinue);
            }
        }
    }

    /** The log time until a deadline or the queue's rate may allow another delivery; negative if time does not help. */
    private static long nanosToNextDelivery(GridState state, ReadOnlyQueue queue) {
        if (queue.available() > 0 && DeliveryLimits.inFlightRoom(queue) > 0) {
            long nanos = DeliveryLimits.nextDelivery(queue, state.time()) - state.time();
            // While one key of a fair queue waits, the delay of another may end.
            long deadline = queue.isFair() ? nanosToDeadline(state, queue) : -1;
            return nanos <= 0 ? -1 : deadline < 0 ? nanos : Math.min(nanos, deadline);
        }
        return nanosToDeadline(state, queue);
    }

    private static long nanosToDeadline(GridState state, ReadOnlyQueue queue) {
        return QueueTimes.deadline(queue) == DeliveryRecord.NO_DEADLINE
                ? -1
                : Math.max(0, Math.max(QueueTimes.deadline(queue), state.nextDeadline()) - state.time());
    }

    private ReadOnlyQueue queueIn(GridState state) {
        ReadOnlyQueue found = state.queue(queue.name());
        if (found == null) {
            throw new IllegalStateException("queue " + queue.name() + " does not exist on this test node");
        }
        return found;
    }

    private void throwFailedAssertion() {
        AssertionError first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    private void checkMayContinue() {
        throwFailedAssertion();
        if (node.node().state() == NodeState.CLOSED) {
            throw new NodeClosedException("the node stopped while queue " + queue.name() + " was being processed");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw error("was still being processed when the test was interrupted");
        }
        long now = System.nanoTime();
        spent = spent.plusNanos(Math.min(now - lastCheckNanos, MAX_GAP_NANOS));
        lastCheckNanos = now;
        if (spent.compareTo(timeout) > 0) {
            throw error("still has work after " + timeout.toMillis() + " ms of real time; " + periodicHint()
                    + "; close other consumers that hold its elements; if it needs longer, call setRunTimeout");
        }
    }

    private String periodicHint() {
        String schedule = failingSchedule;
        return (schedule == null
                        ? "if the listener always offers another element"
                        : "if schedule " + schedule + " keeps offering elements for which the listener fails")
                + ", alternate advance and runUntilIdle";
    }

    /** Includes the listener's last exception, and the stacks of the running handlers. */
    private AssertionError error(String problem) {
        ReadOnlyQueue state = queueIn(node.state());
        int inFlight = state.held().inFlight();
        AssertionError error = new AssertionError(
                "queue " + queue.name() + " " + problem + " (ready: " + state.size() + ", in flight: " + inFlight
                        + ", delayed: " + (state.held().all() - inFlight) + ", calls of the listener: " + calls + ")",
                lastException);
        for (Thread thread : running) {
            if (!thread.equals(Thread.currentThread())) {
                Exception stack = new Exception("the listener is running on " + thread.getName());
                stack.setStackTrace(thread.getStackTrace());
                error.addSuppressed(stack);
            }
        }
        return error;
    }
}
