package io.ngrid.jms.provider;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsProducerInfo;
import org.apache.qpid.jms.meta.JmsResource;
import org.apache.qpid.jms.meta.JmsResourceId;
import org.apache.qpid.jms.meta.JmsTransactionInfo;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.Provider;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.exceptions.ProviderIOException;
import org.apache.qpid.jms.provider.exceptions.ProviderOperationTimedOutException;
import org.apache.qpid.jms.provider.exceptions.ProviderResourceAllocationException;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/**
 * Restores the sessions and links of a connection after a failover. Qpid JMS would wait forever for some steps, and would start again
 * for each link that the server refuses.
 */
final class Recovery {
    static final Duration STEP_TIMEOUT = Duration.ofSeconds(10);

    /** The resources that this attempt has restored, or that the server has refused. */
    final Set<JmsResourceId> handled = new HashSet<>();

    private final Provider server;
    private final Lifetime connection;
    private final BiConsumer<JmsResource, ProviderException> onRefusal;
    private final Consumer<JmsTransactionInfo> onTransaction;

    Recovery(
            Provider server,
            Lifetime connection,
            BiConsumer<JmsResource, ProviderException> onRefusal,
            Consumer<JmsTransactionInfo> onTransaction) {
        this.server = server;
        this.connection = connection;
        this.onRefusal = onRefusal;
        this.onTransaction = onTransaction;
    }

    /** Returns the provider for Qpid JMS to restore its resources with. It completes each request before it returns. */
    Provider provider() {
        return (Provider) Proxy.newProxyInstance(
                Recovery.class.getClassLoader(),
                new Class<?>[] {Provider.class},
                (proxy, method, arguments) -> invoke(method, arguments));
    }

    private @Nullable Object invoke(Method method, Object @Nullable [] arguments) throws Throwable {
        if (arguments != null
                && arguments.length == 2
                && arguments[0] instanceof JmsResource resource
                && arguments[1] instanceof AsyncResult request) {
            if (method.getName().equals("create")) {
                create(resource, request);
            } else {
                complete(
                        request,
                        Resources.loss(resource.getId()) != null
                                ? null
                                : connection.await(
                                        Limit.after(STEP_TIMEOUT), result -> server.start(resource, result)));
            }
            return null;
        }
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private void create(JmsResource resource, AsyncResult request) {
        boolean isLink = resource instanceof JmsProducerInfo || resource instanceof JmsConsumerInfo;
        if (resource instanceof JmsTransactionInfo transaction) {
            onTransaction.accept(transaction);
        }
        ProviderException failure =
                connection.await(Limit.after(STEP_TIMEOUT), result -> server.create(resource, result));
        handled.add(resource.getId());
        if (failure != null && isLink && isPermanent(failure)) {
            Resources.lose(resource.getId(), failure);
            // Another thread closes the link, because a close waits for a listener that may wait for this recovery.
            onRefusal.accept(resource, failure);
            failure = null;
        }
        complete(request, failure);
    }

    private boolean isPermanent(ProviderException failure) {
        Symbol condition = QpidErrorTexts.condition(failure);
        return !(connection.hasEnded()
                || failure instanceof ProviderIOException
                || failure instanceof ProviderOperationTimedOutException
                || failure instanceof ProviderResourceAllocationException
                || AmqpError.RESOURCE_LOCKED.equals(condition)
                || AmqpError.INTERNAL_ERROR.equals(condition));
    }

    /** The exception is unchecked, so that the option closeLinksThatFailOnReconnect does not close a link for it. */
    private static void complete(AsyncResult request, @Nullable ProviderException failure) {
        if (failure != null) {
            request.onFailure(failure);
            throw new Failed(failure);
        }
        request.onSuccess();
    }

    /** Abandons this attempt. */
    static final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1;

        final ProviderException reason;

        Failed(ProviderException reason) {
            super(reason);
            this.reason = reason;
        }
    }
}
