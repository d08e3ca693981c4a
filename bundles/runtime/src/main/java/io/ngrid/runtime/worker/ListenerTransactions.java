package io.ngrid.runtime.worker;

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

    /**
     * How a transaction has ended.
     *
     * @since 1.13
     */
    public enum Outcome {
        /** Its work is durable, or has passed to the enclosing transaction. */
        COMMITTED,
        /** It was rolled back or its outcome is unknown, and its caller gets an exception. */
        FAILED,
        /** It was rolled back, and its caller may get no exception. */
        SILENT_ROLLBACK
    }

    private static final List<String> HANDLERS = List.of(".onElement", ".onDelivery", ".onBatch");

    private static volatile Runnable beforeCall = () -> {};
    private static volatile Runnable probe = () -> {};

    // Guarded by this.
    private final List<Effect> effects = new ArrayList<>();
    private final List<Transaction> open = new ArrayList<>();
    private final List<ListenerRuns> silentlyRolledBack = new ArrayList<>();
    private boolean wovenRolledBack;

    /** Set before the call, and so before any thread reports a transaction. */
    private @Nullable Class<?> listener;

    ListenerTransactions() {}

    /**
     * Returns the transactions of the listener that this thread is running.
     *
     * @return null outside a listener
     */
    public static @Nullable ListenerTransactions current() {
        List<? extends TrackingDelivery<?>> deliveries = TrackingDelivery.ofCurrentCall();
        return deliveries == null ? null : deliveries.getFirst().transactions();
    }

    /**
     * Connects the framework that reports transactions.
     *
     * @param preparation runs before each call of a listener
     * @param reporter runs before a listener acknowledges an element, and calls {@link #begin} for a transaction whose beginning it has not seen
     * @since 1.13
     */
    public static void setFramework(Runnable preparation, Runnable reporter) {
        beforeCall = preparation;
        probe = reporter;
    }

    void prepareCall(Class<?> listenerClass) {
        listener = listenerClass;
        beforeCall.run();
    }

    /**
     * Reports that a transaction has begun.
     *
     * @param key identifies it for {@link #find}
     * @param name its name, if it has one. With AspectJ, which needs no proxy, the listener's own transaction is named after its class and method
     * @return the transaction, which must be ended
     */
    public synchronized Transaction begin(Object key, @Nullable String name) {
        boolean isWoven = name != null
                && listener != null
                && HANDLERS.stream().map(listener.getName()::concat).anyMatch(name::equals);
        Transaction transaction = new Transaction(key, effects.size(), isWoven);
        open.add(transaction);
        return transaction;
    }

    /**
     * Finds an open transaction.
     *
     * @param key the argument of {@link #begin}
     * @return null if it has ended, or was not reported
     * @since 1.13
     */
    public synchronized @Nullable Transaction find(Object key) {
        return open.stream().filter(each -> each.key.equals(key)).findFirst().orElse(null);
    }

    /** The open transactions were begun by the interceptors of a listener, whose method now runs within them. */
    void beginRun(ListenerRuns runs) {
        probe.run();
        synchronized (this) {
            silentlyRolledBack.removeIf(runs::equals);
            open.forEach(transaction -> transaction.spanned = runs);
        }
    }

    boolean isOpen() {
        probe.run();
        synchronized (this) {
            return !open.isEmpty();
        }
    }

    /** Returns false, and ignores the effect, if no transaction is open. */
    boolean record(Effect effect) {
        probe.run();
        synchronized (this) {
            return !open.isEmpty() && effects.add(effect);
        }
    }

    /** Why the listener's work is not committed although it has returned; null if it is. */
    synchronized @Nullable String problem() {
        if (!open.isEmpty()) {
            return "it has left a transaction open";
        }
        return silentlyRolledBack.isEmpty() && !wovenRolledBack ? null : "its transaction was rolled back";
    }

    /** An open transaction. */
    public final class Transaction {
        private final Object key;
        private final int start;
        private final boolean isWoven;

        /** Null unless the transaction spans a listener's method. Guarded by the enclosing object. */
        private @Nullable ListenerRuns spanned;

        private Transaction(Object key, int start, boolean isWoven) {
            this.isWoven = isWoven;
            this.key = key;
            this.start = start;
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
         * Ends the transaction, unless it has ended.
         *
         * @param outcome its outcome
         */
        public void end(Outcome outcome) {
            boolean committed = outcome == Outcome.COMMITTED;
            boolean mustBeRepeated;
            ListenerRuns runs;
            List<Effect> ended;
            synchronized (ListenerTransactions.this) {
                if (!open.remove(this)) {
                    return;
                }
                boolean outermost = open.isEmpty();
                ended = outermost || !committed ? takeFrom(outermost ? 0 : start) : List.of();
                // A transaction that spans the listener fails the call as a whole, unless an interceptor repeats it.
                runs = spanned;
                mustBeRepeated = outermost && runs == null && !isWoven;
                if (isWoven) {
                    wovenRolledBack = !committed;
                }
                if (runs != null && outcome == Outcome.SILENT_ROLLBACK) {
                    silentlyRolledBack.add(runs);
                }
            }
            if (committed) {
                ended.forEach(Effect::commit);
            } else {
                undo(ended, mustBeRepeated);
                if (runs != null) {
                    runs.rolledBack();
                }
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
