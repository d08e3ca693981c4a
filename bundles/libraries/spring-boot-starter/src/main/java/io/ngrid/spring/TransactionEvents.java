package io.ngrid.spring;

import io.ngrid.runtime.worker.ListenerTransactions;
import io.ngrid.runtime.worker.ListenerTransactions.Outcome;
import io.ngrid.runtime.worker.ListenerTransactions.Transaction;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Reports the transactions that can write to the worker of the current thread. A manager sends these events even without synchronization. */
enum TransactionEvents implements TransactionExecutionListener {
    INSTANCE;

    @Override
    public void afterBegin(TransactionExecution status, @Nullable Throwable failure) {
        if (failure != null || status.isReadOnly()) {
            return;
        }
        ListenerTransactions listener = ListenerTransactions.current();
        Transaction ofListener = listener == null ? null : listener.begin(status, status.getTransactionName());
        if (TransactionWatch.HAS_JDBC && ofListener != null && status.isNewTransaction()) {
            AbortedTransactions.watch(status);
        }
        if (status.isNewTransaction() && TransactionSynchronizationManager.isSynchronizationActive()) {
            var _ = TransactionWatch.register(status, ofListener);
        }
    }

    /** It follows the application's callbacks, which can also catch the exception of a statement. */
    @Override
    public void beforeCommit(TransactionExecution status) {
        if (TransactionWatch.HAS_JDBC && status.isNewTransaction() && find(status) != null) {
            AbortedTransactions.refuseOwnConnection(status);
        }
    }

    @Override
    public void afterCommit(TransactionExecution status, @Nullable Throwable failure) {
        end(status, failure == null);
    }

    @Override
    public void afterRollback(TransactionExecution status, @Nullable Throwable failure) {
        end(status, false);
    }

    private static void end(TransactionExecution status, boolean committed) {
        Transaction transaction = find(status);
        if (transaction != null) {
            transaction.end(outcome(status, committed));
        }
    }

    /** Spring rolls back without an exception only if the transaction's own status was marked. Without a status, that cannot be excluded. */
    static Outcome outcome(@Nullable TransactionExecution status, boolean committed) {
        if (committed) {
            return Outcome.COMMITTED;
        }
        return status instanceof AbstractTransactionStatus known && !known.isLocalRollbackOnly()
                ? Outcome.FAILED
                : Outcome.SILENT_ROLLBACK;
    }

    private static @Nullable Transaction find(TransactionExecution status) {
        ListenerTransactions listener = ListenerTransactions.current();
        return listener == null ? null : listener.find(status);
    }
}
