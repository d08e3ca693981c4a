package io.ngrid.node.client.lock;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Lets only one thread of this node at a time contend for a lock, in arrival order [Q54]. Thread-safe. */
final class LockTurns {
    private final Map<String, Set<Turn>> queues = new HashMap<>(); // guarded by this

    synchronized Turn join(String lock) {
        Turn turn = new Turn(lock);
        queues.computeIfAbsent(lock, name -> new LinkedHashSet<>()).add(turn);
        return turn;
    }

    /** Makes all threads check whether they are cancelled. */
    synchronized void wakeAll() {
        queues.values().forEach(queue -> queue.forEach(turn -> LockSupport.unpark(turn.thread)));
    }

    /** The place of one thread, which must {@link #leave} it. */
    final class Turn {
        private final Thread thread = Thread.currentThread();
        private final String lock;
        /** The token with which the previous thread has acquired the lock, or 0. */
        volatile long previousToken;

        private Turn(String lock) {
            this.lock = lock;
        }

        private Set<Turn> queue() {
            return Objects.requireNonNull(queues.get(lock));
        }

        private boolean isFirst() {
            synchronized (LockTurns.this) {
                return queue().iterator().next() == this;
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
                Set<Turn> queue = queue();
                queue.remove(this);
                if (queue.isEmpty()) {
                    queues.remove(lock);
                } else {
                    Turn next = queue.iterator().next();
                    next.previousToken = Math.max(next.previousToken, token);
                    LockSupport.unpark(next.thread);
                }
            }
        }
    }
}
