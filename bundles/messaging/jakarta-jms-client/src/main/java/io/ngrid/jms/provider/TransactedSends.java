package io.ngrid.jms.provider;

import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsProducerId;
import org.apache.qpid.jms.meta.JmsProducerInfo;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.WrappedAsyncResult;
import org.apache.qpid.jms.provider.exceptions.ProviderExceptionSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets the sends of a transaction return before the server's answer, and remembers why one was refused. Thread-safe.
 *
 * <p>Sends wait until the server has accepted one of the same transaction, producer and destination. That reports a missing
 * permission or destination early. It also ties the link to the transaction, so that servers of every release roll back if they end it.
 *
 * <p>The commit needs none of the other answers. Each message is written before its send returns, and so precedes the commit. The
 * server rolls the transaction back if it refuses one, and Qpid JMS does so if the connection is lost.
 */
final class TransactedSends {
    private record Route(JmsProducerId producer, JmsDestination destination) {}

    private record Refusal(JmsDestination destination, ProviderException reason) {}

    /** The sends of one transaction, which continues after a failover until the application ends it. */
    static final class Transaction {
        private final Set<Route> confirmed = ConcurrentHashMap.newKeySet();
        private final AtomicReference<@Nullable Refusal> firstRefusal = new AtomicReference<>();

        void refused(JmsDestination destination, ProviderException reason) {
            firstRefusal.compareAndSet(null, new Refusal(destination, reason));
        }

        /**
         * Returns the exception of a failed commit, or null if no refusal is known. Neither the end of a link nor a failover leaves
         * its reason in the exception of Qpid JMS.
         */
        @Nullable
        TransactionRolledBackException explain(Exception rollback) {
            Refusal refusal = firstRefusal.get();
            if (refusal == null) {
                return null;
            }
            JMSException cause = refusal.reason().toJMSException();
            TransactionRolledBackException explained =
                    new TransactionRolledBackException("The transaction was rolled back. Its send to "
                            + refusal.destination() + " was refused: " + cause.getMessage());
            explained.initCause(cause);
            explained.setLinkedException(cause);
            explained.addSuppressed(rollback);
            return explained;
        }
    }

    private final Map<JmsSessionId, Transaction> open = new ConcurrentHashMap<>();
    private volatile boolean alwaysWaits;

    /** Makes every send wait for its answer. */
    void waitAlways() {
        alwaysWaits = true;
    }

    /** Decides whether a send without a completion listener waits for its answer, and returns the request to use. */
    AsyncResult prepare(NumberedSend send, AsyncResult request) throws ProviderException {
        if (alwaysWaits) {
            return request;
        }
        Transaction transaction = open.computeIfAbsent(UnconfirmedSends.sessionOf(send), session -> new Transaction());
        Route route = new Route(send.getProducerId(), send.getDestination());
        if (transaction.confirmed.contains(route)) {
            releaseMessage(send);
            send.transaction = transaction;
            send.setSendAsync(true);
            send.setCompletionRequired(true); // otherwise Qpid JMS reports a refusal to the exception listener
            return request;
        }
        send.setSendAsync(false);
        return new WrappedAsyncResult(request) {
            @Override
            public void onSuccess() {
                transaction.confirmed.add(route);
                super.onSuccess();
            }
        };
    }

    /** Qpid JMS keeps a message read-only until its answer, and makes a copy only for the sends that it regards as asynchronous. */
    private static void releaseMessage(JmsOutboundMessageDispatch send) throws ProviderException {
        if (!send.isSendAsync()) {
            var original = send.getMessage();
            try {
                send.setMessage(original.copy());
            } catch (JMSException e) {
                throw ProviderExceptionSupport.createNonFatalOrPassthrough(e);
            }
            original.onSendComplete();
        }
    }

    /** Notes that the server has ended a link, which rolls back the transaction that has sent on it. */
    void detached(JmsProducerInfo producer, ProviderException reason) {
        Transaction transaction = open.get(producer.getParentId());
        if (transaction != null) {
            transaction.confirmed.stream()
                    .filter(route -> route.producer().equals(producer.getId()))
                    .findAny()
                    .ifPresent(route -> transaction.refused(route.destination(), reason));
        }
    }

    /** Returns null unless the session's transaction has sent. */
    @Nullable
    Transaction current(JmsSessionId session) {
        return open.get(session);
    }

    /** A later answer still goes to the transaction of its send, and so does not affect the next one. */
    void ended(JmsSessionId session) {
        open.remove(session);
    }
}
