package io.ngrid.api.consumer;

import java.util.ArrayDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Waits for acknowledgements and retries them on its own thread, so that the workers can continue with prefetched
 * elements. The number that it takes over is limited, because a crash repeats their work.
 */
final class Acknowledger<E> {
    private record Entry<E>(HeldBatch<E> batch, Runnable acknowledged) {}

    private final int capacity;
    private final LeaseKeeper<E> leases;

    /** An entry stays here until its acknowledgement has a definite result. */
    private final ArrayDeque<Entry<E>> pending;

    private boolean closed;

    /** Created by a waiting caller. A monitor would pin a virtual thread, and a lock can fail on a full heap [D5]. */
    private @Nullable CountDownLatch idle;

    Acknowledger(int capacity, LeaseKeeper<E> leases) {
        this.capacity = capacity;
        this.pending = new ArrayDeque<>(capacity); // it would lose its entries if it failed to grow
        this.leases = leases;
    }

    /** Takes over a batch and its leases. Returns false if it is full or closed; the caller then still owns them. */
    synchronized boolean offer(HeldBatch<E> batch, Runnable acknowledged) {
        if (closed || pending.size() >= capacity) {
            return false;
        }
        pending.add(new Entry<>(batch, acknowledged));
        if (pending.size() == 1) {
            notifyAll();
        }
        return true;
    }

    void run() {
        for (Entry<E> entry = awaitFirst(); entry != null; entry = awaitFirst()) {
            try {
                entry.acknowledged().run();
            } finally {
                leases.removeAll(entry.batch().elements());
                removeFirst();
            }
        }
    }

    private synchronized @Nullable Entry<E> awaitFirst() {
        while (!closed && pending.isEmpty()) {
            try {
                wait();
            } catch (InterruptedException e) {
                // only close ends the loop
            }
        }
        return pending.peek();
    }

    private synchronized void removeFirst() {
        pending.remove();
        if (pending.isEmpty() && idle != null) {
            idle.countDown();
            idle = null;
        }
    }

    void awaitIdle(long deadlineNanos) throws InterruptedException {
        for (CountDownLatch next = nextIdle();
                next != null && deadlineNanos - System.nanoTime() > 0;
                next = nextIdle()) {
            var unused = next.await(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    /** Returns null if nothing is pending. */
    private synchronized @Nullable CountDownLatch nextIdle() {
        if (idle == null && !pending.isEmpty()) {
            idle = new CountDownLatch(1);
        }
        return idle;
    }

    /** Lets {@link #run} return once the pending acknowledgements have a result. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
