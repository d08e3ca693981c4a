package io.ngrid.api.consumer;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The database transactions of one call of a listener, as a framework reports them. While one is open, what the listener does to acknowledge
 * its elements is provisional. An inner transaction passes its effects to the outer one, so they become final only when none is open.
 * Thread-safe. Effects run without its lock, because they take those of deliveries.
 *
 * @since 1.12
 */
public final class ListenerTransactions {
    /** Something that the listener has done to a delivery. */
    interface Effect {
        default void commit() {}

        /** @param outermost false if an enclosing transaction continues, and can still commit the listener's work */
        void undo(boolean outermost);
    }

    private static final ThreadLocal<@Nullable ListenerTransactions> CURRENT = new ThreadLocal<>();
    private static volatile Runnable probe = () -> {};

    // Guarded by this.
    private final List<Effect> effects = new ArrayList<>();
    private int open;
    private boolean listenerRolledBack;

    ListenerTransactions() {}

    /**
     * Returns the transactions of the listener that this thread is running.
     *
     * @return null outside a listener
     */
    public static @Nullable ListenerTransactions current() {
        return CURRENT.get();
    }

    /**
     * Lets a framework report a transaction whose beginning it has not seen.
     *
     * @param reporter runs before a listener acknowledges an element, and calls {@link #begin} if necessary
     */
    public static void setProbe(Runnable reporter) {
        probe = reporter;
    }

    static void setCurrent(@Nullable ListenerTransactions call) {
        CURRENT.set(call);
    }

    /**
     * Reports that a transaction has begun.
     *
     * @param isListenerMethod whether it spans the listener's own method
     * @return the transaction, which must be ended once
     */
    public synchronized Transaction begin(boolean isListenerMethod) {
        open++;
        return new Transaction(effects.size(), isListenerMethod && open == 1);
    }

    boolean isOpen() {
        probe.run();
        synchronized (this) {
            return open > 0;
        }
    }

    /** Returns false, and ignores the effect, if no transaction is open. */
    boolean record(Effect effect) {
        probe.run();
        synchronized (this) {
            return open > 0 && effects.add(effect);
        }
    }

    /** Why the listener's work is not committed although it has returned; null if it is. */
    synchronized @Nullable String problem() {
        if (open > 0) {
            return "it has left a transaction open";
        }
        return listenerRolledBack ? "its transaction was rolled back" : null;
    }

    /** An open transaction. */
    public final class Transaction {
        private final int start;
        private final boolean spansListener;

        private Transaction(int start, boolean spansListener) {
            this.start = start;
            this.spansListener = spansListener;
        }

        /**
         * Returns whether a rollback must not pass for a commit.
         *
         * @return {@code true} if the transaction spans the listener, or has acknowledgements or parts
         */
        public boolean decidesAnAcknowledgement() {
            return spansListener || savepoint() > start;
        }

        /**
         * Creates a savepoint.
         *
         * @return the argument for {@link #rollBackTo}
         */
        public int savepoint() {
            synchronized (ListenerTransactions.this) {
                return effects.size();
            }
        }

        /**
         * Undoes the effects since a savepoint.
         *
         * @param savepoint a result of {@link #savepoint}, or 0 for the beginning of this transaction
         */
        public void rollBackTo(int savepoint) {
            undo(takeFrom(Math.max(start, savepoint)), false);
        }

        /**
         * Ends the transaction.
         *
         * @param committed false after a rollback, or if the outcome is unknown
         */
        public void end(boolean committed) {
            boolean outermost;
            List<Effect> ended;
            synchronized (ListenerTransactions.this) {
                outermost = --open == 0;
                ended = outermost || !committed ? takeFrom(outermost ? 0 : start) : List.of();
                if (spansListener) {
                    listenerRolledBack = !committed;
                }
            }
            if (committed) {
                ended.forEach(Effect::commit);
            } else {
                // A listener that spans its transaction fails as a whole, unless an interceptor repeats it.
                undo(ended, outermost && !spansListener);
            }
        }

        private List<Effect> takeFrom(int position) {
            synchronized (ListenerTransactions.this) {
                List<Effect> tail = effects.subList(Math.min(position, effects.size()), effects.size());
                List<Effect> taken = List.copyOf(tail);
                tail.clear();
                return taken;
            }
        }

        private static void undo(List<Effect> undone, boolean outermost) {
            for (int i = undone.size() - 1; i >= 0; i--) {
                undone.get(i).undo(outermost);
            }
        }
    }
}
