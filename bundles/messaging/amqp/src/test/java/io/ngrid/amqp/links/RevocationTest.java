package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.ServerSession;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** NGrid's factory skips the prefetched messages that an operator has taken away. */
@Tag("jms")
class RevocationTest extends LinksFixture {
    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1, server -> server.settings(Map.of("lease", "3s")));
    }

    @ParameterizedTest
    @CsvSource({"0, false, true", "0, true, false", "1, false, true", "2, true, true"})
    void onlyTheMovedOrDeletedMessageIsSkipped(int mode, boolean grouped, boolean moves) throws Exception {
        name += mode + "" + grouped;
        DistributedQueue<String> queue = queue();
        DistributedQueue<String> target = queue(name + "-target", settings -> settings);
        if (grouped) {
            offerToGroup(queue, "g", numbers(0, 6));
        } else {
            queue.addAll(numbers(0, 6));
        }
        Connection connection = cluster.ngrid(
                cluster.uri(1) + "?jms.receiveLocalOnly=true"); // a drain would hide a server that has stopped sending
        List<JMSException> failures = new CopyOnWriteArrayList<>();
        connection.setExceptionListener(failures::add);
        Session session = connection.createSession(mode);
        MessageConsumer consumer = consumer(session);
        assertThat(text(next(consumer))).isEqualTo("0");
        await().until(() -> elements(queue, ElementState.IN_FLIGHT).stream()
                                .filter(element -> element.sequence() == 2)
                                .count()
                        == 1
                && elements(queue, ElementState.IN_FLIGHT).stream()
                        .anyMatch(element -> element.sequence() == (mode == Session.AUTO_ACKNOWLEDGE ? 3 : 1)));

        queue.admin().pause();
        if (moves) {
            queue.admin().move(2, target.name());
        } else {
            assertThat(queue.admin().delete(2)).isTrue();
        }
        awaitRenewal(queue);
        awaitRenewal(queue); // it starts after the server has dealt with the result of the first
        connection.createSession().close(); // its answer follows the revocation
        queue.admin().resume();

        Message last = null;
        for (String expected : numbers(2, 6)) {
            last = next(consumer);
            assertThat(text(last)).isEqualTo(expected);
            assertThat(last.getJMSRedelivered()).isFalse();
        }
        if (session.getTransacted()) {
            session.commit();
        } else {
            last.acknowledge();
        }
        await().untilAsserted(() -> assertGone(queue));
        assertThat(target).hasSize(moves ? 1 : 0);
        assertThat(failures).isEmpty();
    }

    @Test
    void aConnectionConsumerSkipsAMessageThatWasMovedWhileItWaitedForASession() throws Exception {
        DistributedQueue<String> queue = queue();
        DistributedQueue<String> target = queue(name + "-target", settings -> settings);
        queue.addAll(numbers(0, 3));
        Connection connection = cluster.ngrid(cluster.uri(1));
        Session worker = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
        List<Message> seen = new CopyOnWriteArrayList<>();
        worker.setMessageListener(seen::add);
        AtomicInteger starts = new AtomicInteger();
        ServerSession manual = new ServerSession() {
            @Override
            public Session getSession() {
                return worker;
            }

            @Override
            public void start() {
                starts.incrementAndGet();
            }
        };
        connection.createConnectionConsumer(worker.createQueue(name), null, () -> manual, 1);
        await().until(() -> starts.get() == 1);
        worker.run();
        await().until(() -> starts.get() == 2);

        queue.admin().move(2, target.name());
        await().until(() -> starts.get() == 3);
        worker.run();

        assertThat(seen).extracting(LinksFixture::text).containsExactly("0", "2");
        assertThat(target).containsExactly("1");
    }

    private static void awaitRenewal(DistributedQueue<String> queue) {
        AtomicReference<Duration> previous = new AtomicReference<>(Duration.ofDays(1));
        await().until(() -> {
            Duration left =
                    elements(queue, ElementState.IN_FLIGHT).get(0).remaining().orElseThrow();
            return left.compareTo(previous.getAndSet(left)) > 0;
        });
    }
}
