package io.ngrid.spring;

import io.ngrid.api.consumer.ListenerTransactions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/** Gives each transaction a {@link TransactionWatch}. Spring Boot would add a listener only to the managers that it creates itself. */
final class TransactionManagers implements BeanPostProcessor {
    TransactionManagers() {
        // The transaction of a manager that is no bean is noticed when the listener uses its delivery.
        ListenerTransactions.setProbe(() -> {
            var _ = TransactionWatch.current(false);
        });
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AbstractPlatformTransactionManager manager) {
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.add(0, new Beginnings());
            manager.setTransactionExecutionListeners(listeners);
        }
        return bean;
    }

    private static final class Beginnings implements TransactionExecutionListener {
        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null) {
                var _ = TransactionWatch.current(true);
            }
        }
    }
}
