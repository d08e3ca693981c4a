package io.ngrid.benchmarks.cluster;

import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientConsumer;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ClientSessionFactory;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.jspecify.annotations.Nullable;

/** A network client of ActiveMQ Artemis. Sessions are single-threaded, so it pools one per concurrent call. */
final class ArtemisCaller implements Client, AutoCloseable {
    /** No prefetch, to match a poll. Otherwise a consumer would hold messages that others are waiting for. */
    private static final int CONSUMER_WINDOW = 0;

    private static final int CONFIRMATION_WINDOW = 1 << 20;
    private static final long POLL_MILLIS = 10_000;

    /** One thread's producer, either with blocking sends or transacted. */
    private record Sender(ClientSession session, ClientProducer producer) {}

    /** One thread's consumer. */
    private record Receiver(ClientSession session, ClientConsumer consumer) {}

    private final ServerLocator locator;
    private final ClientSessionFactory connection;
    private final ServerLocator confirming;
    private final Sender inFlight;
    private final ClientSession admin;
    private final Deque<Sender> senders = new ConcurrentLinkedDeque<>();
    private final Deque<Sender> transactions = new ConcurrentLinkedDeque<>();
    private final Deque<Receiver> receivers = new ConcurrentLinkedDeque<>();
    private int queues;
    private volatile SimpleString queue = SimpleString.of("");

    ArtemisCaller(String url) throws Exception {
        locator = ActiveMQClient.createServerLocator(url)
                .setBlockOnDurableSend(true)
                .setBlockOnAcknowledge(true)
                .setAckBatchSize(0)
                .setConsumerWindowSize(CONSUMER_WINDOW);
        connection = locator.createSessionFactory();
        admin = connection.createSession();
        confirming = ActiveMQClient.createServerLocator(url).setConfirmationWindowSize(CONFIRMATION_WINDOW);
        ClientSession session = confirming.createSessionFactory().createSession(true, true);
        inFlight = new Sender(session, session.createProducer());
        clear();
    }

    private Sender sender(boolean autoCommit) throws ActiveMQException {
        ClientSession session = connection.createSession(autoCommit, autoCommit);
        return new Sender(session, session.createProducer());
    }

    private static ClientMessage message(Sender sender, byte[] element) {
        ClientMessage message = sender.session.createMessage(true);
        message.getBodyBuffer().writeBytes(element);
        return message;
    }

    @Override
    public CompletableFuture<?> offer(byte[] element) throws Exception {
        CompletableFuture<Boolean> call = new CompletableFuture<>();
        inFlight.producer.send(queue, message(inFlight, element), confirmed -> call.complete(true));
        return call;
    }

    @Override
    public void offerOne(byte[] element) throws Exception {
        Sender idle = senders.poll();
        Sender sender = idle == null ? sender(true) : idle;
        sender.producer.send(queue, message(sender, element));
        senders.push(sender);
    }

    @Override
    public void offerAll(List<byte[]> elements) throws Exception {
        Sender idle = transactions.poll();
        Sender sender = idle == null ? sender(false) : idle;
        for (byte[] element : elements) {
            sender.producer.send(queue, message(sender, element));
        }
        sender.session.commit();
        transactions.push(sender);
    }

    @Override
    public @Nullable Object poll() throws Exception {
        Receiver idle = receivers.poll();
        Receiver receiver = idle == null ? receiver() : idle;
        ClientMessage message = receiver.consumer.receive(POLL_MILLIS);
        if (message != null) {
            message.individualAcknowledge();
        }
        receivers.push(receiver);
        return message;
    }

    private Receiver receiver() throws ActiveMQException {
        ClientSession session = connection.createSession(true, true, 0);
        session.start();
        return new Receiver(session, session.createConsumer(queue));
    }

    @Override
    public Object put(String key, byte[] value) {
        throw new UnsupportedOperationException("Artemis has no maps");
    }

    @Override
    public Object get(String key) {
        throw new UnsupportedOperationException("Artemis has no maps");
    }

    /** Switches to a new queue. */
    @Override
    public void clear() throws Exception {
        for (Receiver receiver = receivers.poll(); receiver != null; receiver = receivers.poll()) {
            receiver.session.close();
        }
        SimpleString before = queue;
        queue = SimpleString.of("bench-" + queues++);
        admin.createQueue(QueueConfiguration.of(queue).setRoutingType(RoutingType.ANYCAST));
        if (!before.isEmpty()) {
            admin.deleteQueue(before);
        }
    }

    @Override
    public void close() {
        confirming.close();
        locator.close();
    }
}
