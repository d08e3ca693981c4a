package io.ngrid.node;

import static io.ngrid.api.ElementState.DEAD;
import static io.ngrid.api.ElementState.DELAYED;
import static io.ngrid.api.ElementState.IN_FLIGHT;
import static io.ngrid.api.ElementState.READY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementPage;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@link QueueAdmin} on three real nodes. The application uses node 1 and the operator node 2. */
@Timeout(600)
class QueueAdminTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    static Path directory;

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = new TestCluster(directory, 3, NGridNodes::start).start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void listsAndChangesElementsInEveryState() throws InterruptedException {
        DistributedQueue<String> queue = queue("states");
        queue.offerAll(List.of("dead", "retrying", "in flight", "ready"));
        queue.offerDelayed("delayed", HOUR);
        receive(queue).reject("bad IBAN");
        receive(queue).nack(HOUR);
        receive(queue);
        QueueAdmin<String> admin = admin("states");

        assertThat(list(admin, READY)).containsExactly("ready");
        assertThat(list(admin, DELAYED)).containsExactly("retrying", "delayed");
        assertThat(list(admin, IN_FLIGHT)).containsExactly("in flight");
        assertThat(list(admin, DEAD)).containsExactly("dead");
        QueueElement<String> dead = admin.get(1).orElseThrow();
        assertThat(dead.state()).isEqualTo(DEAD);
        assertThat(dead.reason()).contains("bad IBAN");
        assertThat(dead.node()).contains("node-1");
        assertThat(dead.attempts()).isEqualTo(1);
        assertThat(dead.remaining()).isEmpty();
        assertThat(admin.get(5).orElseThrow().remaining().orElseThrow())
                .isBetween(HOUR.dividedBy(2), HOUR.plusSeconds(1));

        assertNotExecuted(() -> admin.retry(4), "element 4 of queue states is not a dead letter");
        assertNotExecuted(() -> admin.deliverNow(3), "element 3 of queue states is not delayed");
        admin.retry(1);
        admin.deliverNow(2);
        admin.deliverNow(5);
        assertThat(admin.delete(4)).isTrue();
        assertThat(queue.pollBatch(10)).containsExactly("dead", "retrying", "delayed");
    }

    @Test
    void rejectsMissingElementsAndInvalidArguments() {
        queue("missing").add("a");
        QueueAdmin<String> admin = admin("missing");

        for (long sequence : new long[] {Long.MIN_VALUE, -1, 0, 2, Long.MAX_VALUE}) {
            assertThat(admin.get(sequence)).isEmpty();
            assertThat(admin.delete(sequence)).isFalse();
            assertNotExecuted(() -> admin.retry(sequence), "does not exist");
            assertNotExecuted(() -> admin.deliverNow(sequence), "does not exist");
            assertNotExecuted(() -> admin.move(sequence, "missing"), "does not exist");
        }
        assertThat(admin.list(READY, Long.MAX_VALUE, 1).elements()).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> admin.list(READY, 0, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> admin.list(READY, 0, QueueAdmin.MAX_PAGE + 1));
        assertThatThrownBy(() -> admin.move(1, "not a name")).isInstanceOf(ConfigurationException.class);
        assertThat(list(admin, READY)).containsExactly("a");
    }

    @Test
    void largeElementsShortenPagesAndCanBeMoved() {
        DistributedQueue<byte[]> queue = cluster.node(1).queue("large", Codecs.bytes());
        List<byte[]> bodies = new ArrayList<>();
        for (int mebibytes : new int[] {3, 8, 1}) {
            byte[] body = new byte[mebibytes << 20];
            new Random(mebibytes).nextBytes(body);
            bodies.add(body);
            queue.add(body);
        }

        ElementPage<byte[]> first = queue.admin().list(READY, 0, 10);
        assertThat(first.elements()).extracting(QueueElement::bytes).containsExactly(bodies.get(0), bodies.get(1));
        ElementPage<byte[]> second = queue.admin().list(READY, first.next().orElseThrow(), 10);
        assertThat(second.elements()).extracting(QueueElement::bytes).containsExactly(bodies.get(2));
        assertThat(second.next()).isEmpty();

        assertThat(queue.admin().move(2, "large")).isEqualTo(4);
        assertThat(queue.pollBatch(3)).containsExactly(bodies.get(0), bodies.get(2), bodies.get(1));
    }

    @Test
    @Tag("slow")
    void listingContinuesPastTheScanLimit() throws InterruptedException {
        for (int i = 0; i < 51; i++) {
            queue("sparse").offerAll(Collections.nCopies(1_000, ""), _ -> OfferOptions.NONE.withDelay(HOUR));
        }
        queue("sparse").add("last");
        receive(queue("sparse"));

        assertThat(admin("sparse").list(IN_FLIGHT, 0, 1).elements())
                .extracting(QueueElement::element)
                .containsExactly("last");
        assertThat(admin("sparse").list(DELAYED, 0, QueueAdmin.MAX_PAGE).elements())
                .hasSize(QueueAdmin.MAX_PAGE);
    }

    @Test
    void undecodableElementIsListedAndStays() {
        queue("poison").offerAll(List.of("1", "x"));
        Codec<Integer> numbers = new Codec<>() {
            @Override
            public String name() {
                return "string";
            }

            @Override
            public byte[] encode(Integer number) {
                return Codecs.string().encode(number.toString());
            }

            @Override
            public Integer decode(byte[] bytes) {
                return Integer.valueOf(Codecs.string().decode(bytes));
            }
        };

        List<QueueElement<Integer>> page = cluster.node(2)
                .queue("poison", numbers)
                .admin()
                .list(READY, 0, 10)
                .elements();

        assertThat(page.get(0).element()).isEqualTo(1);
        assertThatThrownBy(page.get(1)::element)
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("in place");
        assertThat(page.get(1).bytes()).containsExactly('x');
        assertThat(queue("poison")).containsExactly("1", "x");
    }

    @Test
    void pausedQueueAcceptsOffersAndAcknowledgementsButDeliversNothing() throws InterruptedException {
        DistributedQueue<String> queue = queue("paused");
        queue.offerAll(List.of("a", "b"));
        Delivery<String> received = receive(queue);
        admin("paused").pause();
        admin("paused").pause();

        assertThat(queue.admin().isPaused()).isTrue();
        received.ack();
        queue.offerAll(Collections.nCopies(2_000, "c"));
        assertThat(queue.poll()).isNull();
        assertThat(queue.poll(Duration.ofMillis(20))).isNull();
        assertThat(queue.receive(Duration.ZERO, HOUR)).isEmpty();
        assertThat(queue.drainTo(new ArrayList<>())).isZero();
        assertThat(queue.drainTo(new ArrayList<>(), 5)).isZero();
        assertThat(queue.peek()).isEqualTo("b");

        admin("paused").resume();
        assertThat(queue.admin().isPaused()).isFalse();
        assertThat(queue.drainTo(new ArrayList<>())).isEqualTo(2_001);
    }

    @Test
    void resumeWakesBlockedPolls() throws Exception {
        DistributedQueue<String> queue = queue("blocked");
        Future<String> earlier = block(queue::take);
        admin("blocked").pause();
        Future<String> later =
                block(() -> cluster.node(3).queue("blocked", Codecs.string()).poll(HOUR));
        queue.offerAll(List.of("a", "b"));
        assertThat(queue.poll(Duration.ofMillis(200))).isNull();
        assertThat(list(admin("blocked"), READY)).containsExactly("a", "b");

        admin("blocked").resume();

        assertThat(List.of(earlier.get(), later.get())).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void workerWaitsDuringAPause() throws InterruptedException {
        DistributedQueue<String> queue = queue("worked");
        BlockingQueue<String> handled = new LinkedBlockingQueue<>();
        QueueConsumer worker = QueueConsumer.start(
                queue, ConsumerSettings.DEFAULT.withLease(HOUR).withHandlingMax(HOUR), handled::add);
        try (worker) {
            queue.add("before");
            assertThat(handled.take()).isEqualTo("before");
            admin("worked").pause();
            queue.add("during");
            assertThat(queue.poll(Duration.ofMillis(200))).isNull();
            assertThat(list(admin("worked"), READY)).containsExactly("during");

            admin("worked").resume();
            assertThat(handled.take()).isEqualTo("during");
        }
    }

    @Test
    void removingAnElementInFlightEndsItsLeaseAndUnblocksAStrictQueue() throws Exception {
        DistributedQueue<String> queue = cluster.node(1)
                .queue(
                        QueueSettings.of("strict", "string").with(DeliverySettings.UNSET.withStrict(true)),
                        Codecs.string());
        assertThat(queue("parked").size()).isZero(); // creates it
        queue.offerAll(List.of("deleted", "moved", "last"));
        Delivery<String> deleted = receive(queue);
        Future<Delivery<String>> next = block(() -> queue.receive(HOUR, HOUR).orElseThrow());

        assertThat(admin("strict").delete(deleted.sequence())).isTrue();
        Delivery<String> moved = next.get();
        assertThat(admin("strict").move(moved.sequence(), "parked")).isEqualTo(1);

        assertThatThrownBy(deleted::ack).isInstanceOf(StaleDeliveryException.class);
        assertThatThrownBy(moved::ack).isInstanceOf(StaleDeliveryException.class);
        assertThat(receive(queue).element()).isEqualTo("last");
        assertThat(queue("parked")).containsExactly("moved");
    }

    @Test
    void fullQueueRejectsRetryAndMoveAndDeletingWakesAProducer() throws Exception {
        DistributedQueue<String> queue = cluster.node(1)
                .queue(new QueueSettings("full", "string", List.of(), 1, FullPolicy.REJECT), Codecs.string());
        queue.add("dead");
        receive(queue).reject("why");
        queue.add("ready");
        assertNotExecuted(() -> queue.admin().retry(1), "queue full is full");
        assertNotExecuted(() -> queue.admin().move(1, "full"), "queue full is full");
        Future<Boolean> producer = block(() -> queue.offer("waiting", HOUR));

        queue.admin().delete(2);

        assertThat(producer.get()).isTrue();
        assertThat(queue).containsExactly("waiting");
        assertThat(list(queue.admin(), DEAD)).containsExactly("dead");
    }

    @Test
    void deadLetterQueueHandleReachesOnlyDeadLetters() throws InterruptedException {
        DistributedQueue<String> queue = queue("source");
        queue.offerAll(List.of("leased", "retried", "moved", "alive"));
        queue.receive(3, Duration.ZERO, HOUR).forEach(delivery -> delivery.reject("why"));
        queue.admin().pause();
        receive(queue("source.dlq"));
        QueueAdmin<String> letters = admin("source.dlq");

        assertThat(list(letters, IN_FLIGHT)).containsExactly("leased");
        assertThat(list(letters, READY)).containsExactly("retried", "moved");
        assertThat(list(letters, DEAD)).isEqualTo(list(queue.admin(), DEAD)).hasSize(3);
        assertThat(letters.delete(4)).isFalse();
        assertThat(letters.isPaused()).isFalse();
        assertThatIllegalArgumentException().isThrownBy(letters::pause);
        assertThatIllegalArgumentException().isThrownBy(() -> queue.admin().move(4, "source.dlq"));
        assertNotExecuted(() -> letters.retry(1), "is leased to a consumer of the dead-letter queue on node-1");

        letters.retry(2);
        letters.move(3, "source");
        assertThat(queue).containsExactly("retried", "alive", "moved");
    }

    private static DistributedQueue<String> queue(String name) {
        return cluster.node(1).queue(name, Codecs.string());
    }

    private static QueueAdmin<String> admin(String name) {
        return cluster.node(2).queue(name, Codecs.string()).admin();
    }

    private static Delivery<String> receive(DistributedQueue<String> queue) throws InterruptedException {
        return queue.receive(Duration.ZERO, HOUR).orElseThrow();
    }

    /** Reads all pages of one element. */
    private static List<String> list(QueueAdmin<String> admin, ElementState state) {
        List<String> all = new ArrayList<>();
        for (OptionalLong next = OptionalLong.of(0); next.isPresent(); ) {
            ElementPage<String> page = admin.list(state, next.getAsLong(), 1);
            page.elements().forEach(element -> all.add(element.element()));
            next = page.next();
        }
        return all;
    }

    /** Starts a call on another thread, and returns once that thread waits. */
    private static <T> Future<T> block(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task, "blocked-caller");
        thread.setDaemon(true);
        thread.start();
        await().atMost(Timeouts.HANG).until(() -> thread.getState() == Thread.State.TIMED_WAITING || task.isDone());
        assertThat(task).isNotDone();
        return task;
    }

    private static void assertNotExecuted(Runnable call, String message) {
        assertThatThrownBy(call::run).isInstanceOf(NotExecutedException.class).hasMessageContaining(message);
    }
}
