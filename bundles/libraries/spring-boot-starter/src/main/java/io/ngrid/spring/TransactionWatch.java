package io.ngrid.spring;

import io.ngrid.runtime.worker.ListenerTransactions;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Follows one Spring transaction with synchronization for the workers and the outbox. Spring itself still reports a transaction as active during its after-commit
 * callbacks, and does not tell the resources that it commits from those that were merely used during it.
 */
final class TransactionWatch implements TransactionSynchronization {
    static final boolean HAS_JDBC = ClassUtils.isPresent(
            "org.springframework.jdbc.datasource.ConnectionHolder", TransactionWatch.class.getClassLoader());

    private final List<Object> resources =
            List.copyOf(TransactionSynchronizationManager.getResourceMap().values());
    private final @Nullable TransactionExecution status;
    private final ListenerTransactions.@Nullable Transaction ofListener;
    private final Map<Object, Integer> savepoints = new IdentityHashMap<>(0);
    private final List<Runnable> afterCommit = new ArrayList<>(0);
    private boolean ended;

    private TransactionWatch(
            @Nullable TransactionExecution status, ListenerTransactions.@Nullable Transaction ofListener) {
        this.status = status;
        this.ofListener = ofListener;
    }

    /** @param status null unless the transaction has just begun */
    static TransactionWatch register(
            @Nullable TransactionExecution status, ListenerTransactions.@Nullable Transaction ofListener) {
        TransactionWatch watch = new TransactionWatch(status, ofListener);
        TransactionSynchronizationManager.registerSynchronization(watch);
        return watch;
    }

    /**
     * Returns the watch of this thread's transaction, and creates it if necessary.
     *
     * @return null unless a transaction that can write is in progress
     */
    static @Nullable TransactionWatch current() {
        if (!TransactionSynchronizationManager.isSynchronizationActive()
                || !TransactionSynchronizationManager.isActualTransactionActive()
                || TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            return null;
        }
        for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
            if (each instanceof TransactionWatch watch) {
                return watch.ended ? null : watch;
            }
        }
        ListenerTransactions listener = ListenerTransactions.current();
        return register(null, listener == null ? null : listener.begin(new Object(), null));
    }

    /** False if the manager is no bean, or if a method has joined a completed transaction from one of its callbacks, which Spring reports as active. */
    boolean isSeenFromStart() {
        return status != null;
    }

    /** Whether the transaction commits what is written through this factory of connections. */
    boolean covers(Object factory) {
        Object resource = TransactionSynchronizationManager.getResource(factory);
        return resource != null && resources.contains(resource);
    }

    /** Runs an action once after the commit, however often it is added. */
    void runAfterCommit(Runnable action) {
        if (!afterCommit.contains(action)) {
            afterCommit.add(action);
        }
    }

    /** The application's callbacks must find the transaction ended. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void savepoint(Object savepoint) {
        if (ofListener != null) {
            savepoints.put(savepoint, ofListener.savepoint());
        }
    }

    @Override
    public void savepointRollback(Object savepoint) {
        if (ofListener != null) {
            ofListener.rollBackTo(savepoints.getOrDefault(savepoint, 0));
        }
    }

    /** Checks the connections that {@link TransactionEvents} cannot: those of a manager that is no bean, and those that have joined later, as under JTA. */
    @Override
    public void beforeCommit(boolean readOnly) {
        if (HAS_JDBC && ofListener != null) {
            TransactionSynchronizationManager.getResourceMap().values().stream()
                    .filter(resource -> status == null || !resources.contains(resource))
                    .forEach(AbortedTransactions::refuse);
        }
    }

    @Override
    public void afterCommit() {
        afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public void afterCompletion(int completion) {
        if (ended) {
            return;
        }
        ended = true;
        if (completion == STATUS_COMMITTED) {
            afterCommit.forEach(Runnable::run);
        }
        if (ofListener != null) {
            ofListener.end(TransactionEvents.outcome(status, completion == STATUS_COMMITTED));
        }
    }
}
