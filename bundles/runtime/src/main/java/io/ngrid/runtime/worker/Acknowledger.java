package io.ngrid.runtime.worker;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Waits for acknowledgements and retries them on its own thread, so that the workers can continue with prefetched
 * elements. The number that it takes over is limited, because a crash repeats their work.
 *
 * <p>It also collects the acknowledgements for which no other call waits, and sends them as one action: immediately if it has nothing to wait
 * for, and otherwise after the next result, or when there are {@link #GROUP}.
 */
final class Acknowledger<E> {
    /** Larger groups would save little, and would leave fewer acknowledgements in flight. */
    static final int GROUP = 100;

    /** @param calls the number of calls of the listener that it stands for */
    private record Entry<E>(List<HeldDelivery<E>> elements, int calls, Runnable acknowledged) {}

    private final int capacity;
    private final LeaseKeeper<E> leases;
    private final Acknowledgements<E> acknowledgements;

    /** An entry stays here until its acknowledgement has a definite result. */
    private final ArrayDeque<Entry<E>> pending;

    private List<HeldDelivery<E>> collected = new ArrayList<>();

    /** The calls whose acknowledgements are collected, being sent or pending. */
    private int calls;

    private boolean closed;

    /** The number of threads in {@link #awaitIdle}. Without one, a notification would wake {@link #run} in vain. */
    private int idleWaiters;

    Acknowledger(int capacity, LeaseKeeper<E> leases, Acknowledgements<E> acknowledgements) {
        this.capacity = capacity;
        this.pending = new ArrayDeque<>(capacity); // it would lose its entries if it failed to grow
        this.leases = leases;
        this.acknowledgements = acknowledgements;
    }

    /** Takes over a batch and its leases. Returns false if it is full or closed; the caller then still owns them. */
    synchronized boolean offer(HeldBatch<E> batch, Runnable acknowledged) {
        if (closed || calls >= capacity) {
            return false;
        }
        add(new Entry<>(batch.elements(), 1, acknowledged));
        calls++;
        return true;
    }

    private synchronized void add(Entry<E> entry) {
        pending.add(entry);
        if (pending.size() == 1) {
            notifyAll();
        }
    }

    /** Like {@link #offer}, for an element whose acknowledgement has not been sent. */
    boolean collect(HeldDelivery<E> held) {
        boolean full;
        synchronized (this) {
            if (closed || calls >= capacity) {
                return false;
            }
            collected.add(held);
            calls++;
            full = collected.size() >= GROUP;
            if (collected.size() == 1 && pending.isEmpty()) {
                notifyAll();
            }
        }
        if (full) {
            sendCollected();
        }
        return true;
    }

    /** Sends outside the monitor, because an overloaded node blocks the caller. */
    void sendCollected() {
        List<HeldDelivery<E>> group;
        synchronized (this) {
            if (collected.isEmpty()) {
                return;
            }
            group = collected;
            collected = new ArrayList<>();
        }
        try {
            add(new Entry<>(group, group.size(), acknowledgements.startPlain(group, false)));
        } catch (RuntimeException | Error e) {
            finish(group, group.size());
            throw e;
        }
    }

    void run() {
        while (awaitWork()) {
            sendCollected();
            Entry<E> entry = first();
            if (entry != null) {
                try {
                    entry.acknowledged().run();
                } finally {
                    removeFirst();
                    finish(entry.elements(), entry.calls());
                }
            }
        }
    }

    /** Returns false if it is closed, and nothing is left. */
    private synchronized boolean awaitWork() {
        while (pending.isEmpty() && collected.isEmpty()) {
            if (closed && calls == 0) {
                return false;
            }
            try {
                wait();
            } catch (InterruptedException e) {
                // only close ends the loop
            }
        }
        return true;
    }

    private synchronized @Nullable Entry<E> first() {
        return pending.peek();
    }

    private synchronized void removeFirst() {
        pending.remove();
    }

    private void finish(List<HeldDelivery<E>> elements, int finishedCalls) {
        leases.removeAll(elements);
        synchronized (this) {
            calls -= finishedCalls;
            if (closed || (calls == 0 && idleWaiters > 0)) {
                notifyAll();
            }
        }
    }

    synchronized void awaitIdle(long deadlineNanos) throws InterruptedException {
        idleWaiters++;
        try {
            while (calls > 0 && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } finally {
            idleWaiters--;
        }
    }

    /** Lets {@link #run} return once the pending acknowledgements have a result. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
