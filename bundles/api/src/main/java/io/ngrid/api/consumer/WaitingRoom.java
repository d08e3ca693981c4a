package io.ngrid.api.consumer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the receiving thread leaves elements and the workers fetch them. No more are asked for than idle workers and {@code prefetch}
 * can take: nothing waits in one process while another is idle.
 *
 * @param <T> what waits
 */
final class WaitingRoom<T> {
    private final int prefetch;
    private final int most;
    private final ArrayDeque<T> waiting = new ArrayDeque<>();
    private int idle;
    private boolean suspended;
    private boolean paused;
    private boolean closed;

    /**
     * Makes it.
     *
     * @param prefetch how many may wait beside those that idle workers take at once
     * @param most how many are wanted at a time at most
     */
    WaitingRoom(int prefetch, int most) {
        this.prefetch = prefetch;
        this.most = most;
    }

    /** Waits until elements are wanted. How many; 0 if it is closed. */
    synchronized int awaitDemand() throws InterruptedException {
        while (!closed && demand() <= 0) {
            wait();
        }
        return closed ? 0 : Math.min(demand(), most);
    }

    private int demand() {
        return suspended || paused ? 0 : idle + prefetch - waiting.size();
    }

    /** Leaves elements; false, and they stay the caller's, if it is closed, suspended or paused. */
    synchronized boolean add(List<T> arrived) {
        if (closed || suspended || paused) {
            return false;
        }
        waiting.addAll(arrived);
        notifyAll();
        return true;
    }

    /** Waits for an element; null if it is closed. */
    synchronized @Nullable T take() throws InterruptedException {
        idle++;
        notifyAll();
        try {
            while (!closed && waiting.isEmpty()) {
                wait();
            }
            return waiting.poll();
        } finally {
            idle--;
        }
    }

    synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    synchronized boolean isSuspended() {
        return suspended;
    }

    /** While it is suspended, it neither requests nor accepts elements. */
    synchronized void setSuspended(boolean value) {
        if (suspended != value) {
            suspended = value;
            notifyAll();
        }
    }

    /** Whether it is paused or closed. */
    synchronized boolean isStopped() {
        return paused || closed;
    }

    /** Forgets the waiting elements, and neither requests nor accepts others until {@link #resume}. */
    synchronized void pause() {
        paused = true;
        drain();
    }

    synchronized void resume() {
        paused = false;
        notifyAll();
    }

    /** Ends all waits, and forgets the waiting elements. */
    synchronized void close() {
        closed = true;
        drain();
    }

    /** Removes and returns the waiting elements. */
    synchronized List<T> drain() {
        List<T> left = new ArrayList<>(waiting);
        waiting.clear();
        notifyAll();
        return left;
    }
}
