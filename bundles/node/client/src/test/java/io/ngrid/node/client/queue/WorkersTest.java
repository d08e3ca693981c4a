package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.metrics.Consumers;
import io.ngrid.node.rpc.Request;
import io.ngrid.runtime.WorkerDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs workers on real threads. Leases and retry delays expire only when a test advances log time. */
class WorkersTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final ConsumerSettings SHORT_LIMITS =
            ConsumerSettings.DEFAULT.withLease(SECOND).withHandlingMax(SECOND);
    private static final List<String> FIVE = List.of("1", "2", "3", "4", "5");

    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("jobs");
    private final List<QueueConsumer> consumers = new ArrayList<>();
    private final List<String> done = new CopyOnWriteArrayList<>();

    /** Its {@code join} ignores interrupts; its {@code get} does not. */
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

    @BeforeEach
    void create() {
        queue.clear();
    }

    @AfterEach
    void close() {
        gate.complete(true);
        consumers.forEach(QueueConsumer::close);
        try {
            await().until(() -> threads() == 0);
        } finally {
            grid.close();
        }
    }

    private static long threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("ngrid-consumer-jobs-"))
                .count();
    }

    private QueueConsumer consume(ConsumerSettings settings, QueueListener<String> listener) {
        QueueConsumer consumer = QueueConsumer.start(queue, settings, listener);
        consumers.add(consumer);
        return consumer;
    }

    private void set(DeliverySettings settings) {
        grid.client
                .write(
                        new CatalogAction.DefineQueue(
                                QueueSettings.of("jobs", "string").with(settings), true),
                        grid.timeoutNanos)
                .join();
    }

    private QueueCounts counts() {
        return Failures.expect(
                        Answer.Deliveries.class,
                        grid.client
                                .read(new Query.Deliveries("jobs"), grid.timeoutNanos)
                                .join())
                .counts();
    }

    private void endRetryDelay() {
        await().until(() -> counts().waiting() == 1);
        grid.advanceLogTime(Duration.ofSeconds(2));
    }

    private DeliveryListener<String> failingOnceAt(String element) {
        return delivery -> {
            gate.join();
            if (delivery.element().equals(element) && delivery.attempt() == 1) {
                throw new IllegalStateException("first attempt");
            }
            done.add(delivery.element());
        };
    }

    private void awaitDone(List<String> expected) {
        await().until(() -> done.size() >= expected.size());
        assertThat(done).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 5", "1, 4, 0", "3, 4, 5"})
    void preservesStrictOrder(int workers, int concurrency, int prefetch) {
        set(DeliverySettings.UNSET.withStrict(true));
        gate.complete(true);
        queue.offerAll(FIVE);
        for (int i = 0; i < workers; i++) {
            consume(ConsumerSettings.DEFAULT.withConcurrency(concurrency).withPrefetch(prefetch), failingOnceAt("2"));
        }
        endRetryDelay();
        awaitDone(FIVE);
    }

    @Test
    void queueMayBecomeStrictWhileWorkerWaitsForBatch() {
        gate.complete(true);
        consume(ConsumerSettings.DEFAULT.withConcurrency(4).withPrefetch(5), failingOnceAt("2"));
        queue.offer("0");
        await().until(() -> counts().acked() == 1 && grid.waiters("jobs") == 1);
        done.clear();
        set(DeliverySettings.UNSET.withStrict(true));
        queue.offerAll(FIVE);
        endRetryDelay();
        awaitDone(FIVE);
    }

    @Test
    void prefetchedElementsDoNotOvertakeFailedOneOnceQueueIsStrict() {
        queue.offerAll(FIVE);
        consume(ConsumerSettings.DEFAULT.withPrefetch(5), failingOnceAt("2"));
        await().until(() -> counts().inFlight() == 5 && grid.waiters("jobs") == 1);
        set(DeliverySettings.UNSET.withStrict(true));
        gate.complete(true);
        endRetryDelay();
        awaitDone(FIVE);
    }

    @Test
    void interruptsHungListenerAndFailsAttemptWhenItReturns() {
        set(DeliverySettings.UNSET.withStrict(true).withMaxDeliveries(1));
        queue.offerAll(FIVE);
        consume(SHORT_LIMITS.withConcurrency(3).withPrefetch(2), element -> {
            try {
                if (element.equals("2")) {
                    gate.get();
                }
                done.add(element);
            } catch (InterruptedException e) {
                done.add("interrupted with " + counts().inFlight() + " in flight");
            }
        });
        awaitDone(List.of("1", "interrupted with 1 in flight", "3", "4", "5"));
        assertThat(queue.deadLetters(0, 10))
                .singleElement()
                .satisfies(letter -> assertThat(letter.reason()).isEqualTo("its listener exceeded handling.max"));
    }

    @Test
    @Tag("slow")
    void replacesHungThreadsUpToLimitThenSuspendsUntilTheyReturn() {
        int limit = ConsumerSettings.MAX_HUNG_THREADS;
        queue.offerAll(Collections.nCopies(limit, "hangs"));
        queue.offer("1");
        QueueConsumer consumer = consume(SHORT_LIMITS.withConcurrency(limit).withPrefetch(2), element -> {
            if (element.equals("hangs")) {
                gate.join();
            } else {
                done.add(element);
            }
        });
        awaitDone(List.of("1"));
        await().until(() -> threads() == 2L * limit + 3);
        assertThat(consumer.isSuspended()).isFalse();

        queue.offer("hangs");
        await().until(consumer::isSuspended);
        queue.offer("2");
        await().until(() -> grid.waiters("jobs") == 0 && counts().ready() == 1);
        assertThat(done).containsExactly("1");
        assertThat(threads()).isEqualTo(2L * limit + 3);

        gate.complete(true);
        awaitDone(List.of("1", "2"));
        assertThat(consumer.isSuspended()).isFalse();
        await().until(() -> threads() == limit + 3);
    }

    @Test
    void replacesListenerThatHangsAfterAck() {
        queue.offerAll(List.of("1", "2"));
        consume(SHORT_LIMITS, (DeliveryListener<String>) delivery -> {
            delivery.ack();
            done.add(delivery.element());
            gate.join();
        });
        awaitDone(List.of("1", "2"));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    @Tag("slow")
    void hungCodecNeitherStopsWorkerNorRejectsElement(boolean interruptible, boolean afterAck) {
        Codec<String> codec = new Codec<>() {
            @Override
            public String name() {
                return "string";
            }

            @Override
            public byte[] encode(String element) {
                return Codecs.string().encode(element);
            }

            @Override
            public String decode(byte[] bytes) {
                String element = Codecs.string().decode(bytes);
                try {
                    return !element.equals("hangs") || (interruptible ? gate.get() : gate.join()) ? element : "";
                } catch (InterruptedException | ExecutionException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
        if (afterAck) { // the worker thread then receives, and decodes, the next element
            queue.offer("0");
        }
        queue.offerAll(List.of("hangs", "1"));
        consumers.add(QueueConsumer.start(
                new ClusterQueue<>(
                        QueueSettings.of("jobs", "string"),
                        codec,
                        grid.client,
                        grid.timeoutNanos,
                        (worker, listener) -> {},
                        Application.UNTRACKED),
                ConsumerSettings.DEFAULT.withLease(SECOND),
                done::add));
        await().until(() -> done.contains("1"));
        assertThat(done.remove("0")).isEqualTo(afterAck);
        assertThat(counts().acked()).isGreaterThanOrEqualTo(afterAck ? 1 : 0);
        awaitDone(List.of("1"));
        gate.complete(true);
        if (interruptible) {
            endRetryDelay();
        }
        awaitDone(List.of("1", "hangs"));
    }

    private static final class Unprintable extends Error {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new IllegalStateException("no message");
        }
    }

    @Test
    void resetsThreadStateBetweenCalls() {
        queue.offerAll(List.of("1", "2"));
        consume(ConsumerSettings.DEFAULT.withPrefetch(1), element -> {
            Thread thread = Thread.currentThread();
            boolean clean =
                    !thread.isInterrupted() && thread.getContextClassLoader() == WorkersTest.class.getClassLoader();
            done.add(clean ? element : "dirty");
            thread.setContextClassLoader(null);
            thread.interrupt();
            throw new Unprintable();
        });
        awaitDone(List.of("1", "2"));
        await().until(() -> counts().waiting() == 2);
    }

    @Test
    void listenerThatClosesItsConsumerKeepsItsLease() {
        CompletableFuture<QueueConsumer> self = new CompletableFuture<>();
        self.complete(consume(ConsumerSettings.DEFAULT.withLease(SECOND), element -> {
            self.join().close();
            done.add(element);
            gate.join();
        }));
        queue.offerAll(FIVE);
        awaitDone(List.of("1"));
        long writes = grid.count(Request.Write.class);
        await("two extensions").until(() -> grid.count(Request.Write.class) >= writes + 2);
        gate.complete(true);
        await().until(() -> counts().acked() == 1);
        assertThat(queue).containsExactly("2", "3", "4", "5");
    }

    @Test
    void reportsBacklogOnlyIfAnotherElementCanBeReceived() throws Exception {
        queue.offer("1");
        WorkerDelivery delivery =
                (WorkerDelivery) queue.receive(Duration.ZERO, SECOND).orElseThrow();
        assertThat(delivery.traits().hasBacklog()).isFalse();
        set(DeliverySettings.UNSET.withStrict(true));
        assertThat(delivery.traits().hasBacklog()).isFalse();
        queue.offer("2");
        assertThat(delivery.traits().hasBacklog())
                .as("after its acknowledgement")
                .isTrue();
        set(DeliverySettings.UNSET.withStrict(false));
        assertThat(delivery.traits().hasBacklog()).isTrue();
    }

    @Test
    void startedAcknowledgementReportsExpiredLease() throws Exception {
        queue.offer("1");
        WorkerDelivery delivery =
                (WorkerDelivery) queue.receive(Duration.ZERO, SECOND).orElseThrow();
        grid.advanceLogTime(Duration.ofMinutes(1));
        assertThatThrownBy(delivery.startAck(List.of(), true)::await).isInstanceOf(StaleDeliveryException.class);
        assertThat(queue).containsExactly("1");
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "4, 0", "4, 50"})
    void preservesOrderOfEachKeyAndMeasuresEachHandling(int concurrency, int prefetch) {
        Consumers meters = new Consumers();
        ClusterQueue<String> metered = new ClusterQueue<>(
                QueueSettings.of("jobs", "string"),
                Codecs.string(),
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                new Application(Application.UNTRACKED.audit(), name -> meters.of(name, "shop", System::nanoTime)));
        List<String> elements =
                IntStream.range(0, 150).mapToObj(i -> i % 5 + "/" + i).toList();
        elements.forEach(element -> queue.offer(element, OfferOptions.NONE.withOrderingKey(element.substring(0, 1))));
        consumers.add(QueueConsumer.start(
                metered, ConsumerSettings.DEFAULT.withConcurrency(concurrency).withPrefetch(prefetch), done::add));
        await().until(() -> counts().acked() == elements.size());

        Collector<String, ?, Map<Character, List<String>>> byKey = Collectors.groupingBy(element -> element.charAt(0));
        assertThat(done.stream().collect(byKey)).isEqualTo(elements.stream().collect(byKey));
        assertThat(meters.histograms().get(0).counts().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .isEqualTo(elements.size());
    }

    @Test
    void readsStrictnessFromClusterOnlyWhenLocalStateLags() throws Exception {
        set(DeliverySettings.UNSET.withStrict(true));
        queue.offerAll(FIVE);
        assertThat(queue.receive(5, Duration.ZERO, SECOND)).hasSize(5);
        long reads = grid.count(Request.Read.class);
        assertThat(queue.isStrictlyOrdered()).isTrue();
        assertThat(grid.count(Request.Read.class)).isEqualTo(reads);

        grid.fakeLocalQueue(QueueSettings.of("jobs", "string"));
        assertThat(queue.isStrictlyOrdered()).isTrue();
    }
}
