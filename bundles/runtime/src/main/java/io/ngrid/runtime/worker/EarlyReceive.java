package io.ngrid.runtime.worker;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives the next element of a worker without prefetch together with an acknowledgement of its listener, so that both share a commit.
 *
 * <p>The listener must not notice that. The element is therefore released before any further call that the listener makes to NGrid, and if the
 * listener continues for long. After either, the thread receives nothing early until a listener has done neither. Each worker thread has one.
 */
final class EarlyReceive<E> {
    /** A listener that continues for longer gains little from a saved commit, and would keep the element from other workers. */
    static final long MAX_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ConsumerThread thread;
    private final Receiver<E> receiver;

    /** Held during a release, so that the worker does not receive the element's successor before that release is known. */
    private final Object lock = new Object();

    private volatile @Nullable HeldDelivery<E> next;
    private volatile long acknowledgedNanos;

    // Only on the worker thread.
    private boolean isExpectedToEnd;
    private boolean endsWithAck;

    EarlyReceive(ConsumerThread thread, Receiver<E> receiver) {
        this.thread = thread;
        this.receiver = receiver;
    }

    /**
     * Sends an acknowledgement of the listener, and waits for it.
     *
     * @param alone does the same without a receive
     */
    AtomicResult acknowledge(Delivery<E> delivery, List<AtomicPart> parts, Supplier<AtomicResult> alone) {
        if (!thread.thread().equals(Thread.currentThread())) {
            return alone.get();
        }
        beforeCall();
        boolean done = false;
        try {
            PendingAck started = isExpectedToEnd
                            && !Thread.currentThread().isInterrupted()
                            && receiver.mayBypass()
                            && delivery instanceof WorkerDelivery own
                            && own.allowsEarlyReceive()
                    ? own.startAck(parts, true)
                    : null;
            AtomicResult result = started == null ? alone.get() : awaitWithReceive(started);
            done = result.isDone();
            return result;
        } finally {
            acknowledgedNanos = System.nanoTime();
            endsWithAck = done;
            if (!done) {
                isExpectedToEnd = false;
                release();
            }
        }
    }

    private AtomicResult awaitWithReceive(PendingAck started) {
        Receiver.OpenBatch<E> received = receiver.receiveReady(thread);
        HeldDelivery<E> held = received == null ? null : received.elements().getFirst();
        try {
            return started.await();
        } finally {
            acknowledgedNanos = System.nanoTime();
            next = held;
            // A crash of the listener costs that element an attempt, which must not be its last.
            if (held != null && held.delivery() instanceof WorkerDelivery own && own.isLastAttempt()) {
                release();
            }
        }
    }

    /** Called on the worker thread. The calls of one thread take effect in order, so this one sees the released element. */
    void beforeCall() {
        if (endsWithAck) {
            endsWithAck = false;
            isExpectedToEnd = false;
            release();
        }
    }

    /** Called when the listener has ended. Returns the next element, if the worker has one. */
    @Nullable
    HeldDelivery<E> take() {
        if (!endsWithAck) {
            return null;
        }
        endsWithAck = false;
        synchronized (lock) {
            isExpectedToEnd = !isOverdue(System.nanoTime());
            if (!isExpectedToEnd) {
                release();
            }
            HeldDelivery<E> taken = next;
            next = null;
            return taken;
        }
    }

    /** Any thread. */
    void releaseIfOverdue(long nowNanos) {
        if (next != null && isOverdue(nowNanos)) {
            release();
        }
    }

    private boolean isOverdue(long nowNanos) {
        return nowNanos - acknowledgedNanos > MAX_REST_NANOS;
    }

    private void release() {
        synchronized (lock) {
            HeldDelivery<E> released = next;
            next = null;
            if (released != null) {
                receiver.leases().release(List.of(released));
            }
        }
    }
}
