package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.ClientLink;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.admin.NodeAdmin;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.JmsTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The limits on messages that wait for a full queue. */
@Tag("jms")
@EnabledOnOs(OS.LINUX)
class WaitingMemoryTest extends LinksFixture {
    private static final int MIB = 1 << 20;
    private static final int BUFFER = 4 * MIB;

    /** With its headers and its weight, such a message counts a little less than a quarter of the buffer. */
    private static final int LARGE = MIB - 4_096;

    private final List<String> full = new ArrayList<>();

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(
                directory,
                1,
                server -> server.settings(
                        Map.of("message.size.max", String.valueOf(MIB), "buffer.max", String.valueOf(BUFFER))));
    }

    @AfterEach
    void releaseSenders() {
        full.forEach(queue -> cluster.node(1).deleteQueue(queue, true));
        full.clear();
        await().until(() -> fileBytes() == 0);
    }

    @Test
    void messagesReturnIntactFromFilesAndNewSendersWaitBeforeTheLimit() throws Exception {
        DistributedQueue<String> queue = fullQueue(name);
        List<Future<?>> sends = block(new JmsQueue(name), name, 13);
        await().until(() -> fileBytes() > 10L * MIB);

        Session late = session();
        MessageProducer producer = producer(late);
        await().until(() -> links(1, ClientLink.Role.PRODUCER).stream()
                .anyMatch(link -> link.blocked().contains("too many messages")));
        sends.add(background(() -> send(late, producer, List.of(large(13)))));

        assertThat(queue.take()).isEqualTo("first");
        Set<String> missing = IntStream.range(0, sends.size())
                .mapToObj(WaitingMemoryTest::large)
                .collect(Collectors.toCollection(HashSet::new));
        while (!missing.isEmpty()) {
            assertThat(missing.remove(queue.take())).isTrue();
        }
        for (Future<?> send : sends) {
            send.get();
        }
    }

    @Test
    void sendersThatAlreadyHaveCreditAreRejectedAtTheLimit() throws Exception {
        fullQueue(name);
        List<Callable<?>> sends = new ArrayList<>();
        for (int i = 0; i < 17; i++) {
            Session session = session();
            MessageProducer producer = producer(session);
            sends.add(() -> background(() -> send(session, producer, List.of(large(0)))));
        }
        await().until(() -> links(1, ClientLink.Role.PRODUCER).stream().allMatch(link -> link.credit() > 0));
        for (int i = 0; i < 16; i++) {
            sends.get(i).call();
            awaitWaiters(name, i + 1);
        }
        assertThatThrownBy(((Future<?>) sends.get(16).call())::get)
                .hasMessageContaining("buffer.max")
                .hasMessageContaining("is full");
    }

    @Test
    void aTransactionThatConsumesFromTheFullQueueStillCommits() throws Exception {
        DistributedQueue<String> queue = fullQueue(name);
        block(new JmsQueue(name), name, 13);

        Session session = session(Session.SESSION_TRANSACTED, NO_PREFETCH);
        assertThat(text(next(consumer(session)))).isEqualTo("first");
        send(session, producer(session), List.of("again"));
        session.commit();
        assertThat(queue).containsExactly("again");
    }

    @Test
    void aPublicationThatTheFullSubscriptionExcludesPasses() throws Exception {
        cluster.node(1).createTopic(TopicSettings.of(name, "string"));
        DistributedQueue<String> all = queue(
                name + ".full",
                settings -> settings.withCapacity(1)
                        .with(DeliverySettings.UNSET
                                .withTopic(name)
                                .withFilter(HeaderFilter.selector("region IS NULL"))));
        full.add(all.name());
        all.add("first");
        block(new JmsTopic(name), all.name(), 6);

        Session session = session();
        Message message = session.createTextMessage("excluded");
        message.setStringProperty("region", "us");
        session.createProducer(new JmsTopic(name)).send(message);
        assertThat(all).containsExactly("first");
    }

    @Test
    void rejectionsEndAndFilesStaySmallOnceTheQueueIsConsumed() throws Exception {
        fullQueue(name + ".other");
        block(new JmsQueue(name + ".other"), name + ".other", 1); // uses up the memory for waiting messages
        DistributedQueue<String> queue = fullQueue(name);
        Session session = session("jms.forceAsyncSend=true");
        MessageProducer anonymous = session.createProducer(null);
        AtomicBoolean done = new AtomicBoolean();
        long before = rejected();
        Future<?> flood = background(() -> {
            while (!done.get()) {
                anonymous.send(new JmsQueue(name), session.createTextMessage("x".repeat(100_000)));
            }
        });
        await().until(() -> rejected() > before);

        queue.take();
        queue.take();
        long whenResumed = rejected();
        for (int i = 0; i < 300; i++) {
            queue.take();
            assertThat(fileBytes()).isLessThan(16L * MIB);
        }
        // A pause of this thread can still cause some, but no longer does each commit.
        assertThat(rejected() - whenResumed).isLessThan(100);
        done.set(true);
        while (!flood.isDone()) {
            queue.clear();
        }
    }

    @Test
    void nonPersistentSendsWaitInsteadOfBeingRejected() throws Exception {
        DistributedQueue<String> queue = fullQueue(name);
        Session session = session();
        MessageProducer anonymous = session.createProducer(null);
        anonymous.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        long before = rejected();
        Future<?> flood = background(() -> {
            for (int i = 0; i < 100; i++) {
                anonymous.send(new JmsQueue(name), session.createTextMessage(i + " " + "x".repeat(100_000)));
            }
        });
        await().during(Duration.ofSeconds(3)).until(() -> !flood.isDone() && rejected() == before);

        queue.take();
        for (int i = 0; i < 100; i++) {
            assertThat(queue.take().split(" ", 2)[0]).isEqualTo("" + i);
        }
    }

    @Test
    void openTransactionsOfOneConnectionDoNotBlockTheirOwnCommits() throws Exception {
        DistributedQueue<String> queue = queue();
        Connection connection = cluster.jms(1);
        List<Session> sessions = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            send(session, producer(session), List.of(large(i)));
            sessions.add(session);
        }
        for (int i = 0; i < sessions.size(); i++) {
            sessions.get(i).commit();
            assertThat(large(i).equals(queue.poll())).isTrue();
        }
    }

    @Test
    void withoutTemporaryFilesTransactionsFailInsteadOfWaitingForEachOther(@TempDir Path directory) throws Exception {
        DistributedQueue<String> queue = queue();
        Connection connection = cluster.ngrid(cluster.uri(1));
        List<Session> sessions = new ArrayList<>();
        String usable = System.setProperty(
                "java.io.tmpdir", directory.resolve("missing").toString());
        try {
            for (int i = 0; i < 4; i++) {
                Session session = connection.createSession(Session.SESSION_TRANSACTED);
                sessions.add(session);
                background(() -> send(session, producer(session), List.of(large(0))))
                        .get(HANG, TimeUnit.MILLISECONDS);
            }
            // A send in a transaction returns before the server has it, so the directory stays missing until all have
            // ended.
            assertThatThrownBy(sessions.get(1)::commit)
                    .isInstanceOf(TransactionRolledBackException.class)
                    .hasMessageContaining("java.io.tmpdir");
            sessions.get(0).commit();
            connection.close();
        } finally {
            System.setProperty("java.io.tmpdir", usable);
        }
        assertThat(queue.size()).isEqualTo(1);
    }

    private DistributedQueue<String> fullQueue(String queue) {
        DistributedQueue<String> created = queue(queue, settings -> settings.withCapacity(1));
        created.add("first");
        full.add(queue);
        return created;
    }

    /** Sends large messages from separate connections, each after the previous one has begun to wait. */
    private List<Future<?>> block(Destination destination, String queue, int count) throws JMSException {
        List<Future<?>> sends = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Session session = session();
            MessageProducer producer = session.createProducer(destination);
            String text = large(i);
            sends.add(background(() -> send(session, producer, List.of(text))));
            awaitWaiters(queue, i + 1);
        }
        return sends;
    }

    private static String large(int number) {
        return (number + "abcdefghijklmnopqrstuvwxyz").repeat(LARGE / 20).substring(0, LARGE);
    }

    private void awaitWaiters(String queue, int count) {
        await().until(() -> ((NodeAdmin) cluster.node(1))
                .statusNow().queues().stream().anyMatch(view -> view.name().equals(queue) && view.waiters() == count));
    }

    private long rejected() {
        return cluster.server(1).count(ClientGateway.Counter.MESSAGES_REJECTED);
    }

    /** The files have no names, so only the process's descriptors show them. */
    private static long fileBytes() throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors
                    .mapToLong(descriptor -> {
                        try {
                            return Files.readSymbolicLink(descriptor)
                                            .toString()
                                            .matches(".*/ngrid-amqp-.*\\.tmp \\(deleted\\)")
                                    ? Files.size(descriptor)
                                    : 0;
                        } catch (IOException e) {
                            return 0; // it has just been closed
                        }
                    })
                    .sum();
        }
    }

    private interface Task {
        void run() throws JMSException;
    }

    private static Future<?> background(Task task) {
        FutureTask<Boolean> future = new FutureTask<>(() -> {
            task.run();
            return true;
        });
        new Thread(future).start();
        return future;
    }
}
