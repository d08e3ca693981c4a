package io.ngrid.amqp.checker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.checker.History.Send;
import io.ngrid.amqp.checker.Scenario.Source;
import io.ngrid.amqp.checker.Scenario.Target;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.JmsTopic;

/** The destinations of one scenario. It reads them through the native API of a sound node. */
final class Queues {
    static final String SELECTED = "selected";

    private static final String CODEC = "ngrid.amqp";
    private static final int PAGE = 1_000;
    private static final List<ElementState> PENDING =
            List.of(ElementState.IN_FLIGHT, ElementState.READY, ElementState.DELAYED);
    private static final AtomicLong LAST = new AtomicLong();

    private final String name = "s" + LAST.incrementAndGet();
    private final Scenario scenario;
    private final History history;
    private final Cluster cluster;
    private String sourceQueue = name;
    private long lastArrival = -1;

    Queues(Scenario scenario, History history, Cluster cluster) {
        this.scenario = scenario;
        this.history = history;
        this.cluster = cluster;
    }

    Destination source() {
        return scenario.source() == Source.QUEUE ? new JmsQueue(name) : new JmsTopic(name);
    }

    Destination target() {
        return new JmsQueue(targetQueue());
    }

    private String targetQueue() {
        return name + "-target";
    }

    /** Gives a consumer's connection the client ID that its subscription needs. */
    void identify(Connection connection) throws JMSException {
        if (scenario.source() == Source.SUBSCRIPTION) {
            connection.setClientID(name);
        }
    }

    MessageConsumer consumer(Session session) throws JMSException {
        String selector = scenario.hasSelector() ? SELECTED + " = TRUE" : null;
        return switch (scenario.source()) {
            case QUEUE -> session.createConsumer(source(), selector);
            case SHARED_SUBSCRIPTION -> session.createSharedDurableConsumer(new JmsTopic(name), name, selector);
            case SUBSCRIPTION -> session.createDurableConsumer(new JmsTopic(name), name, selector, false);
        };
    }

    void create() throws JMSException {
        NGridNode node = cluster.soundNode();
        if (scenario.source() == Source.QUEUE) {
            node.createQueue(limited(QueueSettings.of(name, CODEC)));
        } else {
            subscribe();
            QueueSettings subscription = node.queues().stream()
                    .filter(queue -> name.equals(queue.deliveries().topic()))
                    .findFirst()
                    .orElseThrow();
            sourceQueue = subscription.name();
            node.changeQueue(limited(subscription));
        }
        if (scenario.target() != Target.NONE) {
            int capacity = scenario.target() == Target.OPEN
                    ? PAGE
                    : scenario.consuming().batch();
            node.createQueue(QueueSettings.of(targetQueue(), CODEC).withCapacity(capacity));
        }
        node.catchUp();
        for (int count = 0;
                scenario.target() == Target.FULL && count < scenario.consuming().batch();
                count++) {
            queue(targetQueue()).add(new byte[1]);
        }
    }

    private QueueSettings limited(QueueSettings queue) {
        return queue.with(queue.deliveries().withMaxDeliveries(scenario.maxDeliveries()));
    }

    private void subscribe() throws JMSException {
        String address = "amqp://127.0.0.1:" + cluster.port(cluster.sound());
        try (Connection connection = new NGridConnectionFactory(
                        address + "?jms.prefetchPolicy.all=0", AmqpCluster.USER, AmqpCluster.PASSWORD)
                .createConnection()) {
            identify(connection);
            consumer(connection.createSession()).close();
        }
        cluster.soundNode().catchUp();
    }

    /** Whether the source has no message for the consumers. The lists can miss one that changes its state, so it then tries each sequence. */
    boolean isDrained() {
        if (cluster.soundNode().queueSettings(sourceQueue).isEmpty()) {
            return false; // no consumer has created the subscription yet
        }
        int stored = history.sends.stream()
                .filter(send -> !send.isForward)
                .mapToInt(send -> send.transmissions.get())
                .sum();
        return PENDING.stream()
                        .allMatch(state -> list(sourceQueue, state).stream().noneMatch(this::isWork))
                && IntStream.rangeClosed(0, stored)
                        .noneMatch(sequence -> queue(sourceQueue)
                                .admin()
                                .get(sequence)
                                .filter(this::isWork)
                                .isPresent());
    }

    private boolean isWork(QueueElement<byte[]> element) {
        return PENDING.contains(element.state())
                && send(element.bytes()).orElseThrow().job.selected();
    }

    /** Records what the source still holds, to explain a violation. */
    void logRemains() {
        for (ElementState state : PENDING) {
            list(sourceQueue, state).forEach(element -> log(state.toString(), element));
        }
    }

    /** A send whose outcome is unknown can be stored after the source was found drained. */
    void readLatecomers() {
        for (ElementState state : PENDING) {
            list(sourceQueue, state).stream()
                    .filter(this::isWork)
                    .forEach(element -> log(state.toString(), element).isLeft = true);
        }
    }

    void readDeadLetters() {
        cluster.soundNode().catchUp();
        if (cluster.soundNode().queueSettings(sourceQueue + ".dlq").isPresent()) {
            for (QueueElement<byte[]> element : list(sourceQueue + ".dlq", ElementState.READY)) {
                log("dead", element).isDead = true;
            }
        }
    }

    private Send log(String state, QueueElement<byte[]> element) {
        Send send = send(element.bytes()).orElseThrow();
        String reason = element.reason().or(element::lastError).orElse("");
        history.log("queue", state + " after " + element.attempts() + " attempts: " + reason, List.of(send));
        return send;
    }

    /** Takes the forwarded messages. It deletes them one by one, because that is safe to repeat after a change of the leader. */
    void emptyTarget() {
        if (scenario.target() != Target.NONE) {
            for (QueueElement<byte[]> element : list(targetQueue(), ElementState.READY)) {
                if (element.sequence() > lastArrival) {
                    lastArrival = element.sequence();
                    send(element.bytes()).ifPresent(send -> send.arrivals.incrementAndGet());
                }
                queue(targetQueue()).admin().delete(element.sequence());
            }
        }
    }

    private Optional<Send> send(byte[] stored) {
        return Label.find(new String(stored, ISO_8859_1)).map(label -> history.sends.get(label.message()));
    }

    private List<QueueElement<byte[]>> list(String queue, ElementState state) {
        return queue(queue).admin().list(state, 0, PAGE).elements();
    }

    private DistributedQueue<byte[]> queue(String queue) {
        NGridNode node = cluster.soundNode();
        return node.queue(node.queueSettings(queue).orElseThrow(), Codecs.bytes());
    }

    /** Keeps the cluster small during a long run. */
    void delete() {
        NGridNode node = cluster.soundNode();
        Stream.of(sourceQueue, targetQueue())
                .filter(queue -> node.queueSettings(queue).isPresent())
                .forEach(queue -> node.deleteQueue(queue, true));
        if (scenario.source() != Source.QUEUE) {
            node.deleteTopic(name, true);
        }
    }
}
