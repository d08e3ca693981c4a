package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that a consumer sends on, or that an operator moves or redrives. */
class ForwardingTest extends LinksFixture {
    private static final String KEY = "NGRID_DEDUP_KEY";
    private static final String MARKER = "NGRID_DEDUP_INHERITED";

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {KEY, "_AMQ_DUPL_ID"})
    void anInheritedKeyDropsNoCopy(String property) throws Exception {
        name += property;
        DistributedQueue<String> queue = queue();
        Session session = session();
        MessageProducer producer = producer(session);
        Message order = session.createTextMessage("order");
        order.setIntProperty(property, 7);
        producer.send(order);

        Message received = take(session);
        producer.send(copy(session, received, "first part"));
        producer.send(copy(session, received, "second part"));
        producer.send(received);
        producer.send(order);

        assertThat(queue).containsExactly("first part", "second part", "order");
    }

    @Test
    void aKeyFromAWorkerIsMarkedToo() throws Exception {
        queue().offer("order", OfferOptions.NONE.withHeader(KEY, "a"));
        assertThat(take(session()).getStringProperty(MARKER)).isEqualTo("a");
    }

    @Test
    void aKeyIsForwardedOnPurposeWithAnotherValueOrWithoutItsMarker() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.offer("order", OfferOptions.NONE.withHeader(KEY, "a"));
        Session session = session();
        MessageProducer producer = producer(session);
        Message received = take(session);
        Message changed = copy(session, received, "changed");
        changed.setStringProperty(KEY, "b");
        Message unmarked = copy(session, received, "unmarked");
        unmarked.setStringProperty(MARKER, null);

        for (int i = 0; i < 2; i++) {
            producer.send(changed);
            producer.send(unmarked);
        }

        assertThat(queue).containsExactly("changed", "unmarked");
        MessageConsumer consumer = consumer(session);
        assertThat(next(consumer).getStringProperty(MARKER)).isEqualTo("b");
        assertThat(next(consumer).getStringProperty(MARKER)).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMovedOrRedrivenDeadLetterHasNoExpiryTime(boolean moved) throws Exception {
        name += moved;
        DistributedQueue<String> queue = queue();
        Session session = session();
        MessageProducer producer = producer(session);
        producer.setTimeToLive(Duration.ofHours(1).toMillis());
        producer.send(session.createTextMessage("order"));
        queue.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow().reject("no customer");

        if (moved) {
            name = queue(name + ".parked", settings -> settings).name();
            queue.admin().move(elements(queue, ElementState.DEAD).get(0).sequence(), name);
        } else {
            queue.redrive(1);
        }

        assertThat(take(session).getJMSExpiration()).isZero();
    }

    private Message take(Session session) throws JMSException {
        try (MessageConsumer consumer = consumer(session)) {
            return next(consumer);
        }
    }

    /** Copies the properties, as Camel does. */
    private static Message copy(Session session, Message original, String text) throws JMSException {
        Message copy = session.createTextMessage(text);
        for (Object property : Collections.list((Enumeration<?>) original.getPropertyNames())) {
            if (property instanceof String key && !key.startsWith("JMSX")) {
                copy.setObjectProperty(key, original.getObjectProperty(key));
            }
        }
        return copy;
    }
}
