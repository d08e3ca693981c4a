package io.ngrid.spring;

import io.ngrid.api.consumer.ListenerTransactions;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Follows one Spring transaction for the workers and the outbox. Spring itself still reports a transaction as active during its after-commit
 * callbacks, and does not tell the resources that it commits from those that were merely used during it.
 */
final class TransactionWatch implements TransactionSynchronization {
    private static final boolean HAS_JDBC = ClassUtils.isPresent(
            "org.springframework.jdbc.datasource.ConnectionHolder", TransactionWatch.class.getClassLoader());

    private final List<Object> resources =
            List.copyOf(TransactionSynchronizationManager.getResourceMap().values());
    private final boolean seenFromStart;
    private final ListenerTransactions.@Nullable Transaction ofListener;
    private final Map<Object, Integer> savepoints = new IdentityHashMap<>(0);
    private final List<Runnable> afterCommit = new ArrayList<>(0);
    private boolean ended;

    private TransactionWatch(boolean seenFromStart) {
        this.seenFromStart = seenFromStart;
        ListenerTransactions listener = ListenerTransactions.current();
        this.ofListener = listener == null ? null : listener.begin(spansListenerMethod());
    }

    /** Spring names a declarative transaction after its method. */
    private static boolean spansListenerMethod() {
        String name = TransactionSynchronizationManager.getCurrentTransactionName();
        return name != null
                && Stream.of(".onElement", ".onDelivery", ".onBatch").anyMatch(name::endsWith);
    }

    /**
     * Returns the watch of this thread's transaction, and creates it if necessary.
     *
     * @param beginning whether the transaction has just begun
     * @return null unless a transaction that can write is in progress
     */
    static @Nullable TransactionWatch current(boolean beginning) {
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
        TransactionWatch watch = new TransactionWatch(beginning);
        TransactionSynchronizationManager.registerSynchronization(watch);
        return watch;
    }

    /** False if the manager is no bean, or if a method has joined a completed transaction from one of its callbacks, which Spring reports as active. */
    boolean isSeenFromStart() {
        return seenFromStart;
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

    @Override
    public void beforeCommit(boolean readOnly) {
        if (HAS_JDBC && ofListener != null && ofListener.decidesAnAcknowledgement()) {
            resources.forEach(AbortedTransactions::refuse);
        }
    }

    @Override
    public void afterCommit() {
        afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public void afterCompletion(int status) {
        if (ended) {
            return;
        }
        ended = true;
        if (status == STATUS_COMMITTED) {
            afterCommit.forEach(Runnable::run);
        }
        if (ofListener != null) {
            ofListener.end(status == STATUS_COMMITTED);
        }
    }
}
