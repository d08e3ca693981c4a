package io.ngrid.testkit.jms;

import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Timeouts;
import io.ngrid.testkit.jms.JmsHistory.Flow;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsConnectionFactory;

/**
 * Qpid JMS clients with {@code failover:} addresses, which start on different nodes. They send with and without deduplication, in transactions
 * and in groups, subscribe durably, and use temporary destinations. Their destinations begin with {@code load.}.
 *
 * <p>A test calls {@link #start}, then {@link #awaitProgress} around each fault, and {@link #finish} when all nodes serve again.
 */
public final class JmsWorkload implements AutoCloseable {
    private static final String OFFLINE_CLIENT = "offline-subscriber";
    private static final int END = -1;
    private static final int STEPS = 5;

    private final List<String> nodes;
    private final String user;
    private final String password;
    private final JmsHistory history = new JmsHistory();
    private final JmsSteps steps = new JmsSteps(history);
    private final List<FailoverClient> clients = new ArrayList<>();
    private final List<FailoverClient> senders = new ArrayList<>();
    private final List<FailoverClient> relays = new ArrayList<>();
    private Duration pause = Duration.ZERO;

    /** Takes the address of each node, such as {@code amqp://127.0.0.1:5672}. */
    public JmsWorkload(List<String> nodes, String user, String password) {
        this.nodes = List.copyOf(nodes);
        this.user = user;
        this.password = password;
    }

    /** Subscribes, and then starts the clients. */
    public void start() throws JMSException {
        start(Duration.ofMillis(20));
    }

    /** Each client pauses for this time after each step, so that the load does not take the processors from the nodes. */
    public void start(Duration pause) throws JMSException {
        this.pause = pause;
        try (Connection offline = connect(OFFLINE_CLIENT, 0)) {
            offline.createSession().createDurableConsumer(JmsSteps.EVENTS, JmsSteps.SUBSCRIPTION);
        }
        FailoverClient subscriber = client("subscriber");
        subscriber.repeat(steps.durableSubscriber(subscriber.connection()));
        for (String name : List.of("relay-1", "relay-2")) {
            FailoverClient relay = client(name);
            relays.add(relay);
            relay.repeat(steps.relay(relay.connection()));
        }
        startSender("plain", JmsSteps.PLAIN, Flow.PLAIN);
        startSender("deduplicated", JmsSteps.DEDUPLICATED, Flow.DEDUPLICATED);
        startSender("grouped", JmsSteps.GROUPED, Flow.GROUPED);
        startSender("publisher", JmsSteps.EVENTS, Flow.LIVE_SUBSCRIPTION, Flow.OFFLINE_SUBSCRIPTION);
        FailoverClient transacted = client("transacted");
        senders.add(transacted);
        transacted.repeat(steps.transactedSender(transacted.connection()));
        FailoverClient responder = client("responder");
        responder.repeat(steps.responder(responder.connection()));
        FailoverClient requester = client("requester");
        senders.add(requester);
        requester.repeat(steps.requester(requester.connection()));
    }

    private void startSender(String name, Destination destination, Flow... flows) throws JMSException {
        FailoverClient sender = client(name);
        senders.add(sender);
        sender.repeat(steps.sender(sender.connection(), destination, flows));
    }

    private FailoverClient client(String name) throws JMSException {
        FailoverClient client = new FailoverClient(name, connect(name, clients.size()), history, pause);
        clients.add(client);
        return client;
    }

    private JmsConnection connect(String clientId, int firstNode) throws JMSException {
        List<String> order = new ArrayList<>(nodes);
        Collections.rotate(order, -firstNode);
        String address = "failover:(" + String.join(",", order) + ")?failover.maxReconnectDelay=500"
                + "&jms.prefetchPolicy.all=20&jms.clientID=" + clientId;
        return (JmsConnection) new JmsConnectionFactory(user, password, address).createConnection();
    }

    /** Waits until every client has completed further work. The relays compete, so their work counts as one. */
    public void awaitProgress() {
        Map<String, Integer> before = progress();
        await().atMost(Timeouts.HANG).untilAsserted(() -> {
            clients.stream().filter(FailoverClient::hasEnded).findAny().ifPresent(client -> {
                throw new IllegalStateException(client.name() + " has ended: " + history.errors());
            });
            Map<String, Integer> waiting = progress();
            waiting.entrySet().removeIf(now -> now.getValue() >= before.getOrDefault(now.getKey(), 0) + STEPS);
            if (!waiting.isEmpty()) {
                throw new AssertionError(
                        "no progress in " + waiting.keySet() + "; " + history + "; errors: " + history.errors());
            }
        });
    }

    private Map<String, Integer> progress() {
        Map<String, Integer> progress = new LinkedHashMap<>();
        clients.forEach(client ->
                progress.merge(relays.contains(client) ? "relays" : client.name(), client.progress(), Integer::sum));
        // An idle relay must have reconnected too, because stock Qpid JMS can hang if a fault interrupts that.
        relays.forEach(relay -> progress.put(relay.name(), relay.steps()));
        return progress;
    }

    /** How often each client, by its client ID, has reconnected. */
    public Map<String, Integer> failovers() {
        Map<String, Integer> failovers = new LinkedHashMap<>();
        clients.forEach(client -> failovers.put(client.name(), client.failovers()));
        return failovers;
    }

    /**
     * Removes the first message of a queue without recording it, to show that the check notices a loss.
     *
     * @return the violation that must be reported
     */
    public String plantLoss() throws JMSException {
        try (Connection connection = connect("loss", 0)) {
            connection.start();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            int number = next(session.createConsumer(JmsSteps.DEDUPLICATED));
            session.commit();
            return Flow.DEDUPLICATED + ": lost [" + number + "]";
        }
    }

    /** Stops the senders, receives all messages, and closes the clients. Messages that a dead node had leased delay this. */
    public JmsHistory finish() throws JMSException, InterruptedException {
        for (FailoverClient sender : senders) {
            sender.stop();
        }
        try (Connection connection = connect(OFFLINE_CLIENT, 1)) {
            connection.start();
            Session session = connection.createSession();
            drain(session, JmsSteps.PLAIN, Flow.PLAIN);
            drain(session, JmsSteps.DEDUPLICATED, Flow.DEDUPLICATED);
            for (Queue queue : JmsSteps.TRANSACTED) {
                drain(session, queue, Flow.TRANSACTED);
            }
            MessageConsumer relayed = session.createConsumer(JmsSteps.RELAYED);
            receiveUntil(
                    () -> history.missing(Flow.GROUPED).isEmpty()
                            && history.missing(Flow.LIVE_SUBSCRIPTION).isEmpty(),
                    relayed);
            for (FailoverClient client : clients) {
                client.stop();
            }
            close();
            drain(session, JmsSteps.RELAYED, relayed, Flow.GROUPED);
            MessageConsumer offline = session.createDurableConsumer(JmsSteps.EVENTS, JmsSteps.SUBSCRIPTION);
            drain(session, JmsSteps.EVENTS, offline, Flow.OFFLINE_SUBSCRIPTION);
        }
        return history;
    }

    /** Gives up without an exception, because the history then reports what is missing. */
    private void receiveUntil(BooleanSupplier complete, MessageConsumer relayed) throws JMSException {
        long start = System.nanoTime();
        while (!complete.getAsBoolean() && System.nanoTime() - start < Timeouts.HANG.toNanos()) {
            Message message = relayed.receive(100);
            if (message != null) {
                history.received(Flow.GROUPED, JmsSteps.number(message));
            }
        }
    }

    private void drain(Session session, Queue queue, Flow flow) throws JMSException {
        drain(session, queue, session.createConsumer(queue), flow);
    }

    /** Sends a last message, and receives everything before it. */
    private void drain(Session session, Destination destination, MessageConsumer consumer, Flow flow)
            throws JMSException {
        session.createProducer(destination).send(session.createTextMessage(String.valueOf(END)));
        for (int number = next(consumer); number != END; number = next(consumer)) {
            history.received(flow, number);
        }
    }

    private static int next(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(Timeouts.HANG.toMillis());
        if (message == null) {
            throw new AssertionError("no message arrived within " + Timeouts.HANG);
        }
        return JmsSteps.number(message);
    }

    @Override
    public void close() {
        clients.forEach(FailoverClient::close);
    }
}
