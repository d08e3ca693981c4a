package io.ngrid.services;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OverloadedException;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.worker.Workers;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.held.HeldEntries;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the node of this container, which can restart while the services stay registered. Calls wait here while there
 * is no node: synchronous calls in {@link #await}, asynchronous calls in submission order.
 *
 * <p>A new node receives the deferred asynchronous calls first, and is published to other callers only when none is
 * left. This preserves the order of writes. No call is made while holding the lock.
 */
final class CurrentNode implements AutoCloseable {
    static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The maximum number of deferred asynchronous calls. */
    static final int MAX_DEFERRED = 65_536;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final TreeMap<Long, AsyncCall> deferred = new TreeMap<>();
    private final AtomicLong tickets = new AtomicLong();
    private final Set<OpenObject<?>> opened =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final Set<RebindingTemporaryQueue> temporaries = ConcurrentHashMap.newKeySet();
    private final TaskTimer timer = new TaskTimer("ngrid-services-timer");
    private final CallbackExecutor callbacks = new CallbackExecutor("ngrid-services-callback");
    private final Workers<CallTarget> workers = new Workers<>();
    private final HeldEntries held =
            new HeldEntries("ngrid-services-held-entries", new CurrentLeases(this), System::nanoTime, callbacks);
    private final CodecRegistry codecs = new CodecRegistry();
    private volatile @Nullable NGridNode node;
    private volatile long operationTimeoutNanos = DEFAULT_TIMEOUT_NANOS;
    private volatile boolean closed;

    /** The {@code operation.timeout} of the most recent node. */
    long operationTimeoutNanos() {
        return operationTimeoutNanos;
    }

    @Nullable
    NGridNode get() {
        return node;
    }

    /** After a restart, a node serves calls before its lists of queues and topics are current. Blocks for a limited time. */
    static void awaitCatalog(NGridNode node) {
        if (node instanceof BundleAware current) {
            current.awaitCatalog();
        }
    }

    /** The consumers of all queue services. Each is owned by the per-bundle view of its queue. */
    Workers<CallTarget> workers() {
        return workers;
    }

    /** The held entries of all map services. */
    HeldEntries heldEntries() {
        return held;
    }

    /** The codecs that bundles have registered. */
    CodecRegistry codecs() {
        return codecs;
    }

    void bind(NGridNode newNode, @Nullable Duration operationTimeout) {
        if (operationTimeout != null) {
            operationTimeoutNanos = operationTimeout.toNanos();
        }
        try (CallReplay replay = new CallReplay(newNode, operationTimeoutNanos)) {
            replayAndPublish(newNode, replay);
        }
        temporaries.forEach(queue -> queue.moveTo(newNode));
    }

    private void replayAndPublish(NGridNode newNode, CallReplay replay) {
        while (true) {
            AsyncCall call;
            lock.lock();
            try {
                Map.Entry<Long, AsyncCall> first = deferred.firstEntry();
                if (first == null || first.getValue().failedOn(newNode)) {
                    node = newNode;
                    changed.signalAll();
                    return;
                }
                call = first.getValue();
                deferred.remove(first.getKey());
            } finally {
                lock.unlock();
            }
            replay.issue(call);
        }
    }

    void unbind(NGridNode oldNode) {
        lock.lock();
        try {
            if (node == oldNode) {
                node = null;
            }
        } finally {
            lock.unlock();
        }
        synchronized (opened) {
            opened.forEach(object -> object.forget(oldNode));
        }
    }

    /** Registers an object to be notified when a node goes away. The object is weakly referenced. */
    void register(OpenObject<?> object) {
        opened.add(object);
    }

    /** Passes a temporary queue to each new node, until {@link #forget}. */
    void keep(RebindingTemporaryQueue queue) {
        temporaries.add(queue);
        NGridNode current = node;
        if (closed) {
            queue.close();
        } else if (current != null) {
            queue.moveTo(current); // the node may have changed since the creation
        }
    }

    void forget(RebindingTemporaryQueue queue) {
        temporaries.remove(queue);
    }

    /**
     * Waits for a node.
     *
     * @param failed a node that was found to be closed and must not be returned, or null
     * @param deadlineNanos the deadline, in {@link System#nanoTime}
     * @throws NodeClosedException if the deadline passes
     */
    NGridNode await(@Nullable NGridNode failed, long deadlineNanos) throws InterruptedException {
        NGridNode current = node;
        if (current != null && current != failed) {
            return current;
        }
        long start = System.nanoTime();
        lock.lockInterruptibly();
        try {
            while (true) {
                current = node;
                if (current != null && current != failed) {
                    return current;
                }
                long remaining = deadlineNanos - System.nanoTime();
                if (closed || remaining <= 0) {
                    throw noNodeException(System.nanoTime() - start);
                }
                changed.awaitNanos(remaining);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the next position in the submission order of asynchronous calls. */
    long ticket() {
        return tickets.incrementAndGet();
    }

    /** Issues a call immediately, or defers it until a node is available. */
    void submit(AsyncCall call, @Nullable NGridNode failed) {
        if (node == null || failed != null) {
            try {
                callbacks.admit(0);
            } catch (OverloadedException e) {
                call.fail(e);
                return;
            }
        }
        NGridNode ready;
        boolean full;
        lock.lock();
        try {
            ready = deferred.isEmpty() && node != failed ? node : null;
            long remaining = call.deadlineNanos() - System.nanoTime();
            full = deferred.size() >= MAX_DEFERRED;
            if (ready == null && !closed && remaining > 0 && !full) {
                call.setTimeoutTask(timer.schedule(remaining, () -> expire(call))); // first, because it can fail
                deferred.put(call.ticket(), call);
                return;
            }
        } finally {
            lock.unlock();
        }
        if (ready != null) {
            call.issue(ready);
        } else if (full) {
            call.fail(new OverloadedException("not executed: " + MAX_DEFERRED
                    + " asynchronous calls are already waiting for an NGrid node to start; wait for them to complete"));
        } else {
            call.fail(noNodeException(call.waitedNanos()));
        }
    }

    private void expire(AsyncCall call) {
        Runnable fail = () -> failDeferred(call); // created first, because the timer cannot repeat the removal [D5]
        lock.lock();
        try {
            if (deferred.remove(call.ticket()) == null) {
                return;
            }
        } finally {
            lock.unlock();
        }
        OutOfMemory.retry(fail);
    }

    /** Fails the call on a callback thread, so that callbacks block neither the timer nor the stop of this bundle. */
    private void failDeferred(AsyncCall call) {
        long waited = call.waitedNanos();
        callbacks.execute(call.caller(), 0, () -> call.fail(noNodeException(waited)));
    }

    private NodeClosedException noNodeException(long waitedNanos) {
        return new NodeClosedException(
                closed
                        ? "the bundle io.ngrid.services has stopped"
                        : "no NGrid node is running here: waited " + TimeUnit.NANOSECONDS.toMillis(waitedNanos)
                                + " ms for one; see ngrid:status, the log, and the file io.ngrid.node.cfg");
    }

    /** Deletes the held entries and temporary queues, and fails all waiting calls. */
    @Override
    public void close() {
        held.close();
        temporaries.forEach(RebindingTemporaryQueue::close);
        codecs.close();
        TreeMap<Long, AsyncCall> remaining;
        lock.lock();
        try {
            closed = true;
            node = null;
            remaining = new TreeMap<>(deferred);
            deferred.clear();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        timer.close();
        remaining.values().forEach(this::failDeferred);
        callbacks.close();
    }
}
