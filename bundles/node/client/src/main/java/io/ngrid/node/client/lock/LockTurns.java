package io.ngrid.node.client.lock;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets only one thread of this node at a time contend for a lock, in arrival order [Q54]. Thread-safe. */
final class LockTurns {
    /** The lock is never free during a hand-over. After this many, it is released alone, so that singletons and {@code tryAcquire()} can take it. */
    static final int MAX_HAND_OVERS = 10;

    private final Map<String, SequencedSet<Turn>> queues = new HashMap<>(); // guarded by this

    /** @param sendAttempt sends the thread's first attempt, if {@link #successorOf} chooses it */
    synchronized Turn join(String lock, Runnable sendAttempt) {
        Turn turn = new Turn(lock, sendAttempt);
        queues.computeIfAbsent(lock, name -> new LinkedHashSet<>()).add(turn);
        return turn;
    }

    /**
     * Finds the thread that waits for the end of an acquisition, so that its attempt can be sent right behind the release.
     *
     * @return the task that sends the attempt, which the caller must run; null if there is no such thread
     */
    synchronized @Nullable Runnable successorOf(String lock, long token) {
        SequencedSet<Turn> queue = queues.get(lock);
        Turn first = queue == null ? null : queue.getFirst();
        if (first == null
                || first.previousToken != token
                || first.earlierHandOvers >= MAX_HAND_OVERS
                || !first.claim()) {
            return null;
        }
        first.handedOver = true;
        return first.sendAttempt;
    }

    /** Makes all threads check whether they are cancelled. */
    synchronized void wakeAll() {
        queues.values().forEach(queue -> queue.forEach(turn -> LockSupport.unpark(turn.thread)));
    }

    /** The place of one thread, which must {@link #leave} it. */
    final class Turn {
        private final Thread thread = Thread.currentThread();
        private final String lock;
        private final Runnable sendAttempt;
        /** The token with which the previous thread has acquired the lock, or 0. */
        volatile long previousToken;

        // Guarded by the enclosing instance.
        private boolean claimed;
        private boolean handedOver;

        /** The number of consecutive hand-overs that have led to the previous thread. */
        private int earlierHandOvers;

        private Turn(String lock, Runnable sendAttempt) {
            this.lock = lock;
            this.sendAttempt = sendAttempt;
        }

        /** Returns true for only one caller, which then decides about the first attempt: this turn's thread, or the sender of a release. */
        boolean claim() {
            synchronized (LockTurns.this) {
                boolean first = !claimed;
                claimed = true;
                return first;
            }
        }

        private SequencedSet<Turn> queue() {
            return Objects.requireNonNull(queues.get(lock));
        }

        private boolean isFirst() {
            synchronized (LockTurns.this) {
                return queue().getFirst() == this;
            }
        }

        boolean isAlone() {
            synchronized (LockTurns.this) {
                return queue().size() == 1;
            }
        }

        /** Returns when it is this thread's turn, at the deadline, or if the thread is interrupted or cancelled. */
        void await(long deadline, BooleanSupplier cancelled) {
            while (!isFirst()
                    && deadline - System.nanoTime() > 0
                    && !thread.isInterrupted()
                    && !cancelled.getAsBoolean()) {
                // Bounded, because a full heap can keep the previous thread from waking this one [D5].
                LockSupport.parkNanos(this, Math.min(Waits.SECOND, deadline - System.nanoTime()));
            }
        }

        /** The token is 0 if this thread has not acquired the lock. */
        void leave(long token) {
            synchronized (LockTurns.this) {
                SequencedSet<Turn> queue = queue();
                queue.remove(this);
                if (queue.isEmpty()) {
                    queues.remove(lock);
                } else {
                    Turn next = queue.getFirst();
                    if (token != 0) {
                        next.earlierHandOvers = handedOver ? earlierHandOvers + 1 : 0;
                    }
                    next.previousToken = Math.max(next.previousToken, token);
                    LockSupport.unpark(next.thread);
                }
            }
        }
    }
}
