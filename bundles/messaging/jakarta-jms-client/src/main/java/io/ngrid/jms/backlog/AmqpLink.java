package io.ngrid.jms.backlog;

import static java.util.Objects.requireNonNull;

import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.amqp.AmqpConsumer;
import org.apache.qpid.jms.provider.amqp.AmqpEventSink;
import org.apache.qpid.jms.provider.amqp.AmqpProvider;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.EndpointState;
import org.apache.qpid.proton.engine.Link;
import org.apache.qpid.proton.engine.Receiver;
import org.jspecify.annotations.Nullable;

/**
 * Receives the encoded messages of a consumer in place of Qpid JMS, which has two unsafe habits. It refuses a message that it cannot
 * decode, so that the broker discards it. And it accepts each message on receipt, so that a rollback uses up a delivery attempt.
 */
final class AmqpLink implements AmqpEventSink {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private record Arrival(Delivery delivery, Binary encoded) {}

    private final AmqpProvider provider;
    private final AmqpConsumer consumer;

    /** Used only on the provider's thread. */
    private final Receiver receiver;

    /** Holds at most one message, because the link has at most one credit. */
    private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();

    private final CompletableFuture<Boolean> hasMessage = new CompletableFuture<>();
    private final List<Delivery> received = new ArrayList<>();
    private boolean requested;

    private AmqpLink(AmqpProvider provider, AmqpConsumer consumer) {
        this.provider = provider;
        this.consumer = consumer;
        receiver = consumer.getEndpoint();
    }

    /** Takes over the connection's latest consumer, which must not have had credit. */
    static AmqpLink takeOverLatest(AmqpProvider provider) throws JMSException {
        return call(provider, () -> {
            EnumSet<EndpointState> active = EnumSet.of(EndpointState.ACTIVE);
            AmqpConsumer latest = null;
            for (Link link = provider.getProtonConnection().linkHead(active, active);
                    link != null;
                    link = link.next(active, active)) {
                if (link.getContext() instanceof AmqpConsumer consumer) {
                    latest = consumer;
                }
            }
            AmqpLink link = new AmqpLink(provider, requireNonNull(latest, "the broker has closed the consumer"));
            link.receiver.setContext(link);
            return link;
        });
    }

    AmqpConsumer consumer() {
        return consumer;
    }

    /** A timeout leaves the credit as it is. With a new one, ActiveMQ would skip a message that it has failed to convert. */
    byte @Nullable [] receive(Duration timeout) throws JMSException {
        if (!requested) {
            requested = true;
            provider.scheduleExecuteAndPump(() -> receiver.flow(1));
        }
        Arrival arrival;
        int partialBytes = 0;
        while ((arrival = poll(timeout)) == null) {
            requireOpen();
            int before = partialBytes;
            partialBytes = call(
                    provider,
                    () -> receiver.current() == null ? 0 : receiver.current().available());
            if (partialBytes == before && arrivals.isEmpty()) {
                return null;
            }
        }
        requested = false;
        received.add(arrival.delivery());
        return arrival.encoded().getArray();
    }

    /** Asks the broker to either deliver a message or confirm that it has none. */
    boolean hasMessage() throws JMSException {
        provider.scheduleExecuteAndPump(() -> receiver.drain(1));
        return result(hasMessage);
    }

    void acceptInTransaction() throws JMSException {
        requireOpen();
        List<Delivery> batch = List.copyOf(received);
        received.clear();
        provider.scheduleExecuteAndPump(() -> batch.forEach(delivery -> {
            delivery.disposition(consumer.getSession().getTransactionContext().getTxnAcceptState());
            delivery.settle();
        }));
    }

    void requireOpen() throws JMSException {
        if (provider.isFailed()) {
            throw new JMSException(provider.getFailureCause().getMessage());
        } else if (call(provider, receiver::getRemoteState) != EndpointState.ACTIVE) {
            throw new JMSException("it has closed the consumer with " + call(provider, receiver::getRemoteCondition));
        }
    }

    @Override
    public void processDeliveryUpdates(AmqpProvider ignored, Delivery delivery) {
        if (delivery.isReadable() && !delivery.isPartial()) {
            byte[] encoded = new byte[delivery.available()];
            receiver.recv(encoded, 0, encoded.length);
            receiver.advance();
            arrivals.add(new Arrival(delivery, new Binary(encoded)));
            hasMessage.complete(true);
        }
    }

    @Override
    public void processFlowUpdates(AmqpProvider ignored) throws ProviderException {
        if (receiver.getDrain() && receiver.getCredit() <= 0) {
            hasMessage.complete(false);
        }
        consumer.processFlowUpdates(provider);
    }

    @Override
    public void processRemoteOpen(AmqpProvider ignored) throws ProviderException {
        consumer.processRemoteOpen(provider);
    }

    @Override
    public void processRemoteDetach(AmqpProvider ignored) throws ProviderException {
        consumer.processRemoteDetach(provider);
    }

    @Override
    public void processRemoteClose(AmqpProvider ignored) throws ProviderException {
        consumer.processRemoteClose(provider);
    }

    private static <T> T call(AmqpProvider provider, Supplier<T> task) throws JMSException {
        return result(CompletableFuture.supplyAsync(task, provider::scheduleExecuteAndPump));
    }

    private static <T> T result(CompletableFuture<T> future) throws JMSException {
        try {
            return future.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new JMSException(e.getMessage());
        } catch (TimeoutException e) {
            throw new JMSException("the old broker has not answered within " + PATIENCE.toSeconds() + " s");
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private @Nullable Arrival poll(Duration timeout) throws JMSException {
        try {
            return arrivals.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static JMSException interrupted() {
        Thread.currentThread().interrupt();
        return new JMSException("the command was interrupted");
    }
}
