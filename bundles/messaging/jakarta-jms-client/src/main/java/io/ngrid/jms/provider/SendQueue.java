package io.ngrid.jms.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.RejectedExecutionException;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.amqp.AmqpFixedProducer;
import org.apache.qpid.jms.provider.exceptions.ProviderExceptionSupport;

/**
 * Passes asynchronous sends to the I/O thread of one physical connection without waiting for it, so that one wake-up and one socket
 * write serve many messages. It accepts only sends for which their link has credit, so the server still bounds their memory. Thread-safe.
 *
 * <p>A queued send is in flight, like one in the socket. If the connection is lost, its outcome is unknown, and it is not repeated.
 */
final class SendQueue {
    /** The request of a send that has already returned to the application. */
    private record Queued(AmqpFixedProducer link, JmsOutboundMessageDispatch envelope) implements AsyncResult {
        void transmit() {
            try {
                link.send(envelope, this);
            } catch (ProviderException | RuntimeException e) {
                onFailure(ProviderExceptionSupport.createNonFatalOrPassthrough(e));
            }
        }

        @Override
        public void onSuccess() {}

        @Override
        public void onFailure(ProviderException cause) {
            envelope.getMessage().onSendComplete();
            link.getSession()
                    .getProvider()
                    .getProviderListener()
                    .onFailedMessageSend(
                            envelope, Objects.requireNonNullElse(Resources.loss(envelope.getProducerId()), cause));
        }

        @Override
        public boolean isComplete() {
            return true;
        }
    }

    private final PhysicalConnection connection;

    /** A lower bound on the credit that each link has after its queued sends. Qpid JMS knows the credit only on the I/O thread. */
    private final Map<AmqpFixedProducer, Integer> credits = new WeakHashMap<>();

    private List<Queued> queued = new ArrayList<>();
    private boolean closed;

    SendQueue(PhysicalConnection connection) {
        this.connection = connection;
    }

    /**
     * Queues a send and completes its request, or returns false. Later requests run after it, because they use the same I/O thread.
     * The lock registers the send with its session before it can have an outcome, and before a failover fails the sends in flight.
     */
    synchronized boolean offer(AmqpFixedProducer link, JmsOutboundMessageDispatch envelope, AsyncResult request) {
        int credit = credits.getOrDefault(link, 0);
        if (credit <= 0 || closed || connection.isFailed()) {
            return false;
        }
        if (queued.isEmpty()) {
            try {
                connection.executeWithOneFlush(this::transmit);
            } catch (RejectedExecutionException ended) {
                return false;
            }
        }
        credits.put(link, credit - 1);
        queued.add(new Queued(link, envelope));
        request.onSuccess();
        return true;
    }

    /** Call this before a link sends without this queue, which uses credit too. */
    synchronized void forgetCredit(AmqpFixedProducer link) {
        credits.remove(link);
    }

    /** Call this on the I/O thread, while the link's session waits for a send that has just been transmitted. */
    synchronized void readCredit(AmqpFixedProducer link) {
        credits.put(link, link.getEndpoint().getCredit());
    }

    synchronized void close() {
        closed = true;
    }

    private void transmit() {
        List<Queued> due;
        synchronized (this) {
            due = queued;
            queued = new ArrayList<>();
        }
        due.forEach(Queued::transmit);
    }
}
