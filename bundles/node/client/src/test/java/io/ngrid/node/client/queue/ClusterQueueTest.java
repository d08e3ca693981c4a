package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.QueueDeletedException;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterQueueTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("q");
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void close() {
        threads.shutdownNow();
        grid.close();
    }

    @Test
    void supportsBasicQueueOperations() throws InterruptedException {
        assertThat(queue.offer("a")).isTrue();
        assertThat(queue.add("b")).isTrue();
        queue.put("c");
        assertThat(queue.offer("d", 1, TimeUnit.SECONDS)).isTrue();
        assertThat(queue.offer("e", Duration.ofSeconds(1))).isTrue();
        assertThat(queue.addAll(List.of("f", "g"))).isTrue();
        assertThat(queue).hasSize(7).containsExactly("a", "b", "c", "d", "e", "f", "g");
        assertThat(queue.sizeAsLong()).isEqualTo(7);
        assertThat(queue.isEmpty()).isFalse();
        assertThat(queue.peek()).isEqualTo("a");
        assertThat(queue.element()).isEqualTo("a");
        assertThat(queue.contains("c")).isTrue();
        assertThat(queue.contains("x")).isFalse();
        assertThat(queue.containsAll(List.of("a", "g"))).isTrue();
        assertThat(queue.toArray()).containsExactly("a", "b", "c", "d", "e", "f", "g");
        assertThat(queue.poll()).isEqualTo("a");
        assertThat(queue.remove()).isEqualTo("b");
        assertThat(queue.take()).isEqualTo("c");
        assertThat(queue.poll(1, TimeUnit.SECONDS)).isEqualTo("d");
        assertThat(queue.poll(Duration.ofSeconds(1))).isEqualTo("e");
        queue.clear();
        assertThat(queue.peek()).isNull();
        assertThat(queue.poll()).isNull();
        assertThatThrownBy(queue::remove).isInstanceOf(NoSuchElementException.class);
        assertThatThrownBy(queue::element).isInstanceOf(NoSuchElementException.class);
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void isCreatedOnceBeforeItsFirstOperation() {
        queue.offer("a");
        queue.offer("b");
        assertThat(creations()).hasSize(1);
    }

    @Test
    void skipsCreationWhenLocalStateHasQueue() {
        queue.offer("a");
        grid.queue(queue.name()).offer("b");
        assertThat(creations()).hasSize(1);
        ClusterQueue<String> byName = byName(QueueSettings.of(queue.name(), "string"));
        assertThat(byName.offer("c")).isTrue();
        assertThat(creations()).hasSize(1);
    }

    @Test
    void proposesCreationOnlyToAddClasses() {
        queue.offer("a");
        assertThat(grid.queue(queue.name(), 3).offer("b")).isTrue();
        assertThat(creations())
                .as("another capacity is a matter of declarations")
                .hasSize(1);
        QueueSettings more =
                new QueueSettings(queue.name(), "string", List.of("a.B"), Long.MAX_VALUE, FullPolicy.REJECT);
        byName(more).offer("c");
        assertThat(creations()).as("the cluster learns the class").hasSize(2);
        byName(more).offer("d");
        assertThat(creations()).hasSize(2);
    }

    @Test
    void proposesCreationWhenOnlyLocalStateHasQueue() {
        grid.fakeLocalQueue(OneNodeGrid.settings(queue.name(), Long.MAX_VALUE));
        assertThat(queue.offer("a")).isTrue();
        assertThat(creations()).hasSize(1);
        assertThat(queue.poll()).isEqualTo("a");
    }

    private List<Request> creations() {
        return grid.sentRequests.stream()
                .filter(request -> request.toString().contains("CreateQueue"))
                .toList();
    }

    private ClusterQueue<String> byName(QueueSettings settings) {
        return new ClusterQueue<>(
                settings,
                Codecs.string(),
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
    }

    @Test
    void asynchronousCallsKeepOrderDuringCreation() throws Exception {
        List<CompletableFuture<Boolean>> offers = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            offers.add(queue.offerAsync("" + i));
        }
        for (CompletableFuture<Boolean> offer : offers) {
            assertThat(offer.get()).isTrue();
        }
        assertThat(queue)
                .containsExactlyElementsOf(
                        IntStream.range(0, 500).mapToObj(Integer::toString).toList());
        assertThat(queue.pollAsync().get()).isEqualTo("0");
        assertThat(queue.pollBatchAsync(3).get()).containsExactly("1", "2", "3");
        assertThat(queue.offerAllAsync(List.of("x", "y")).get()).isTrue();
        assertThat(queue.offerAllAsync(List.of()).get()).isTrue();
    }

    @Test
    void clusterCapacityTakesPrecedence() {
        grid.queue("bounded", 2).offer("a");
        assertThat(grid.queue("bounded", 3).offer("b")).isTrue();
        assertThat(grid.queue("bounded", 3).offer("c")).isFalse();
        ClusterQueue<String> byName = byName(QueueSettings.of("bounded", "string"));
        assertThat(byName.offer("c")).isFalse();
        assertThat(byName.remainingCapacity()).isZero();
        assertThat(queue.remainingCapacity()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void handleSurvivesDeletionAndRecreation() throws Exception {
        CatalogClient definitions = new CatalogClient(grid.client, grid.timeoutNanos);
        queue.offer("a");
        assertThatThrownBy(() -> definitions.deleteQueue(queue.name(), false))
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContaining("has 1 element:");
        definitions.deleteQueue(queue.name(), true);
        String deleted = "queue " + queue.name() + " was deleted";
        assertThatThrownBy(() -> queue.offer("b"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(deleted)
                .hasMessageContaining("ngrid:queue-create")
                .satisfies(e -> assertThat(FailureReason.of(e).text("")).contains("ConfigurationException: " + deleted))
                .cause()
                .isInstanceOfSatisfying(
                        QueueDeletedException.class, e -> assertThat(e.queue()).isEqualTo(queue.name()));
        assertThatThrownBy(() -> grid.queue(queue.name()).size())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(deleted);

        definitions.define(new CatalogAction.DefineQueue(QueueSettings.of(queue.name(), "string"), false));
        assertThat(queue.offer("c")).isTrue();
        assertThat(queue).containsExactly("c");
        definitions.deleteQueue(queue.name(), true);
        definitions.define(new CatalogAction.DefineQueue(QueueSettings.of(queue.name(), "bytes"), false));
        assertThatThrownBy(() -> queue.offer("d"))
                .as("the recreated queue has another codec")
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("codec = bytes");
    }

    @Test
    void redriveDoesNotCreateLegacyDeadLetterQueue() {
        grid.startWithOldData(ReplayLevels.DELIVERIES - 1, creation("q", "string"), creation("q.dlq", "bytes"));
        new CatalogClient(grid.client, grid.timeoutNanos).deleteQueue("q.dlq", false);

        assertThat(queue.redrive(10)).isZero();
        assertThat(grid.state().queues().keySet()).doesNotContain("q.dlq");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 128})
    void legacyDeadLettersAreRedrivenAndDeletedWithTheirQueue(int nameLength) {
        String name = "n".repeat(nameLength);
        String legacy = CatalogClient.legacyDeadLetterQueue(name);
        grid.startWithOldData(
                ReplayLevels.DELIVERIES - 1,
                creation(name, "string"),
                creation(legacy, "bytes"),
                new QueueAction.Offer(legacy, List.of(bytes("bad 1"), bytes("bad 2"))));
        ClusterQueue<String> upgraded = grid.queue(name);

        assertThat(upgraded.redrive(1)).isEqualTo(1);
        assertThat(upgraded.redrive(10)).isEqualTo(1);
        assertThat(upgraded.redrive(10)).isZero();
        assertThat(upgraded.pollBatch(10)).containsExactly("bad 1", "bad 2");

        new CatalogClient(grid.client, grid.timeoutNanos).deleteQueue(name, false);
        assertThat(grid.state().queues().keySet()).isEmpty();
    }

    @Test
    void deadLettersThatAnEarlierLevelHasOrphanedCanBeDeleted() {
        grid.startWithOldData(
                ReplayLevels.ORPHANED_DEAD_LETTERS - 1,
                creation("old", "string"),
                creation("letters", "bytes"),
                new CatalogAction.DeleteQueue("old", "letters", false));
        assertThat(grid.state().queues().keySet()).containsExactly("letters.dlq");

        new CatalogClient(grid.client, grid.timeoutNanos).deleteQueue("letters.dlq", false);

        assertThat(grid.state().queues().keySet()).isEmpty();
    }

    private static CatalogAction creation(String name, String codec) {
        return new CatalogAction.CreateQueue(QueueSettings.of(name, codec));
    }

    @Test
    void waitingCallFailsWhenQueueIsDeleted() throws Exception {
        queue.offer("a");
        queue.poll();
        CompletableFuture<String> waiting = CompletableFuture.supplyAsync(() -> {
            try {
                return String.valueOf(queue.poll(1, TimeUnit.DAYS));
            } catch (InterruptedException e) {
                return "interrupted";
            }
        });
        await().until(() -> grid.waiters(queue.name()) == 1);
        new CatalogClient(grid.client, grid.timeoutNanos).deleteQueue(queue.name(), true);
        assertThatThrownBy(() -> waiting.get())
                .hasCauseInstanceOf(ConfigurationException.class)
                .hasMessageContaining("was deleted");
    }

    @Test
    void rejectsDifferentCodecBeforePolling() {
        grid.queue("bounded", 2).offer("a");
        ClusterQueue<String> other = byName(QueueSettings.of("bounded", "kryo"));
        assertThatThrownBy(other::poll)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("queue bounded", "codec = string", "kryo");
        assertThatThrownBy(() -> other.offerAsync("b").get()).hasCauseInstanceOf(ConfigurationException.class);
        assertThat(byName(QueueSettings.of("bounded", "string"))).containsExactly("a");
    }

    /** The lazy creation, which checks the codec, fails with the same exceptions as any other operation. */
    @Test
    void queueOpenedByNameThrowsNoQuorumWithoutLeader() {
        try (OneNodeGrid leaderless = new OneNodeGrid()) {
            leaderless.loseLeader();
            leaderless.expireUnansweredCalls(true);
            ClusterQueue<String> byName = new ClusterQueue<>(
                    QueueSettings.of("q", "string"),
                    Codecs.string(),
                    leaderless.client,
                    leaderless.timeoutNanos,
                    (worker, listener) -> {},
                    Application.UNTRACKED);
            assertThatThrownBy(byName::poll).isInstanceOf(NoQuorumException.class);
            leaderless.restoreLeader();
            assertThat(byName.poll()).isNull();
        }
    }

    @Test
    void fullQueueReturnsFalseThrowsOrBlocks() throws Exception {
        ClusterQueue<String> full = grid.queue("full", 1);
        full.put("a");
        assertThat(full.offer("b")).isFalse();
        assertThat(full.offer("b", 20, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(full.offer("b", Duration.ZERO)).isFalse();
        assertThatThrownBy(() -> full.add("b"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("Queue full");
        assertThat(full.offerAll(List.of("b", "c"))).isFalse();
        Future<?> put = threads.submit(() -> {
            full.put("b");
            return null;
        });
        await().until(() -> grid.waiters("full") == 1);
        assertThat(full.poll()).isEqualTo("a");
        put.get();
        assertThat(full.poll()).isEqualTo("b");
    }

    @Test
    void takeWaitsBeyondOperationTimeout() throws Exception {
        try (OneNodeGrid timingOut = new OneNodeGrid()) {
            ClusterQueue<String> slow = timingOut.queue("slow");
            assertThat(slow.isEmpty()).isTrue();
            Future<String> take = threads.submit(slow::take);
            Future<String> poll = threads.submit(() -> slow.poll(Duration.ofDays(1)));
            for (int i = 0; i < 3; i++) {
                await().until(() -> timingOut.waiters("slow") == 2);
                timingOut.skipTimeout();
            }
            await().until(() -> timingOut.count(Request.Write.class) >= 6);
            slow.offerAll(List.of("a", "b"));
            assertThat(List.of(take.get(), poll.get())).containsExactlyInAnyOrder("a", "b");
        }
    }

    @Test
    void timedPollsOfEmptyQueueReturnNothing() throws InterruptedException {
        assertThat(queue.poll(10, TimeUnit.MILLISECONDS)).isNull();
        assertThat(queue.poll(Duration.ZERO)).isNull();
        assertThat(queue.poll(Duration.ofSeconds(-1))).isNull();
        assertThat(queue.pollBatch(5, Duration.ofMillis(10))).isEmpty();
        assertThat(queue.pollBatch(5)).isEmpty();
    }

    @Test
    void batchesAreAtomicAndBounded() throws InterruptedException {
        assertThat(queue.offerAll(List.of("a", "b", "c", "d"))).isTrue();
        assertThat(queue.offerAll(List.of())).isTrue();
        assertThat(queue.pollBatch(3)).containsExactly("a", "b", "c");
        assertThat(queue.pollBatch(3, Duration.ofSeconds(1))).containsExactly("d");
        assertThatThrownBy(() -> queue.pollBatch(0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> queue.pollBatch(10_001)).hasMessageContaining("1 to 10000");
        assertThatThrownBy(() -> queue.browse(-1, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> queue.browse(0, 10_001)).isInstanceOf(IllegalArgumentException.class);
        assertThat(queue.offerAll(Collections.nCopies(10_001, "x"))).isTrue();
        assertThat(queue.browse(0, 10_000)).hasSize(10_000);
        assertThat(queue.pollBatch(10_000)).hasSize(10_000);
        assertThat(queue.size()).isEqualTo(1);
    }

    @Test
    void rejectsOversizedOffersAndNamesTheLimit() {
        ClusterQueue<byte[]> bytes = new ClusterQueue<>(
                QueueSettings.of("bytes", "bytes"),
                Codecs.bytes(),
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
        assertThat(bytes.offer(new byte[8 << 20])).isTrue();
        assertThat(bytes.poll()).hasSize(8 << 20);
        assertThatThrownBy(() -> bytes.offer(new byte[(8 << 20) + 1]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("8388608");
        byte[] half = new byte[4 << 20];
        assertThatThrownBy(() -> bytes.offerAll(List.of(half, half))).hasMessageContaining("8388608");
        assertThatThrownBy(() -> bytes.offerAll(Collections.nCopies(600_000, new byte[0])))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(bytes.offerAll(List.of(half, new byte[(4 << 20) - 32]))).isTrue();
    }

    @Test
    void drainToTakesEverythingUpToALimit() {
        queue.offerAll(IntStream.range(0, 2_500).mapToObj(Integer::toString).toList());
        List<String> drained = new ArrayList<>();
        assertThat(queue.drainTo(drained, 0)).isZero();
        assertThat(queue.drainTo(drained, 1_200)).isEqualTo(1_200);
        assertThat(queue.drainTo(drained)).isEqualTo(1_300);
        assertThat(drained).hasSize(2_500).startsWith("0", "1").endsWith("2499");
        assertThat(queue.drainTo(drained)).isZero();
        assertThatThrownBy(() -> queue.drainTo(queue)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> queue.drainTo(null)).isInstanceOf(NullPointerException.class);
    }

    @Test
    void rejectsNull() {
        List<String> withNull = Collections.singletonList(null);
        assertThatThrownBy(() -> queue.offer(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> queue.add(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> queue.put(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> queue.offer(null, Duration.ZERO)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> queue.offerAll(withNull)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> queue.offerAsync(null)).isInstanceOf(NullPointerException.class);
        assertThat(grid.count(Request.Write.class)).isZero();
    }

    @Test
    void rejectsRemovalFromTheMiddle() {
        queue.offer("a");
        Collection<String> some = List.of("a");
        assertThatThrownBy(() -> queue.remove("a")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> queue.removeAll(some)).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> queue.retainAll(some)).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> queue.removeIf("a"::equals)).isInstanceOf(UnsupportedOperationException.class);
        Iterator<String> iterator = queue.iterator();
        iterator.next();
        assertThatThrownBy(iterator::remove).isInstanceOf(UnsupportedOperationException.class);
        assertThat(queue).hasToString("DistributedQueue[q]");
        assertThat(queue).isNotEqualTo(grid.queue("q"));
        assertThat((BlockingQueue<String>) queue).isEqualTo(queue);
    }

    @Test
    void iteratorReadsPagesDuringConcurrentPolls() {
        queue.offerAll(IntStream.range(0, 250).mapToObj(Integer::toString).toList());
        Iterator<String> iterator = queue.iterator();
        assertThat(iterator.next()).isEqualTo("0");
        queue.pollBatch(150);
        List<String> rest = new ArrayList<>();
        iterator.forEachRemaining(rest::add);
        assertThat(rest)
                .startsWith("1", "2")
                .endsWith("249")
                .contains("99", "150")
                .doesNotContain("120");
        assertThatThrownBy(iterator::next).isInstanceOf(NoSuchElementException.class);
        assertThat(queue.browse(10, 5)).containsExactly("160", "161", "162", "163", "164");
    }

    @Test
    void undecodableElementIsReportedByQueueAndSequence() {
        ClusterQueue<String> reader = reader(() -> {
            throw new IllegalArgumentException("invalid element");
        });
        queue.offerAll(List.of("bad", "b", "bad too", "d"));
        assertThatThrownBy(reader::peek)
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("queue q")
                .hasMessageContaining("left in place");
        Iterator<String> iterator = reader.iterator();
        assertThatThrownBy(iterator::next).isInstanceOf(CodecException.class);
        assertThat(iterator.next()).as("the iteration continues").isEqualTo("b");
        assertThatThrownBy(reader::poll)
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("element 1 of queue q")
                .hasMessageContaining("taken")
                .hasMessageContaining("invalid element");
        List<String> drained = new ArrayList<>();
        assertThatThrownBy(() -> reader.drainTo(drained)).isInstanceOf(CodecException.class);
        assertThat(drained).as("the decodable elements were drained").containsExactly("b", "d");
    }

    @Test
    void batchWithUndecodableElementsStillYieldsTheOthers() {
        ClusterQueue<String> reader = reader(() -> {
            throw new IllegalArgumentException("invalid element");
        });
        List<String> batch = List.of("a", "bad", "c", "bad too", "e");
        queue.offerAll(batch);
        assertThatThrownBy(() -> reader.pollBatch(10))
                .satisfies(ClusterQueueTest::assertReportsBothFailuresAndDecodedElements);
        queue.offerAll(batch);
        assertThatThrownBy(() -> reader.pollBatch(10, Duration.ofSeconds(1)))
                .isInstanceOfSatisfying(
                        CodecException.class, e -> assertThat(e.decoded()).isEqualTo(List.of("a", "c", "e")));
        queue.offerAll(batch);
        assertThatThrownBy(() -> reader.pollBatchAsync(10).get())
                .cause()
                .isInstanceOfSatisfying(
                        CodecException.class, e -> assertThat(e.decoded()).isEqualTo(List.of("a", "c", "e")));
        queue.add("shows the handle that its elements are small");
        assertThat(reader.drainTo(new ArrayList<>())).isOne();
        queue.offerAll(batch);
        List<String> drained = new ArrayList<>();
        assertThatThrownBy(() -> reader.drainTo(drained)).isInstanceOfSatisfying(CodecException.class, e -> {
            assertThat(e.decoded()).as("they are in the collection").isEmpty();
            assertThat(e.getSuppressed()).hasSize(1);
        });
        assertThat(drained).containsExactly("a", "c", "e");
        assertThat(queue).isEmpty();
    }

    @Test
    void undecodableElementsThatExceedOneWriteAllBecomeDeadLetters() {
        ClusterQueue<String> reader = reader(() -> {
            throw new IllegalArgumentException("invalid element");
        });
        for (int i = 0; i < 20; i++) {
            queue.add("bad" + "x".repeat(1 << 20));
        }

        assertThatThrownBy(() -> reader.pollBatch(20))
                .isInstanceOfSatisfying(
                        CodecException.class, e -> assertThat(e.undecoded()).isEmpty())
                .hasMessageContaining("; kept ");
    }

    private static void assertReportsBothFailuresAndDecodedElements(Throwable thrown) {
        assertThat(thrown)
                .hasMessageContaining("element 2 of queue q (taken")
                .hasMessageContaining("invalid element")
                .hasCauseInstanceOf(IllegalArgumentException.class);
        assertThat(thrown.getSuppressed())
                .singleElement()
                .satisfies(other -> assertThat(other).hasMessageContaining("element 4 of queue q"));
        assertThat(((CodecException) thrown).decoded()).isEqualTo(List.of("a", "c", "e"));
    }

    @Test
    void undecodableElementsBecomeDeadLettersAndCanBeRedriven() throws Exception {
        ClusterQueue<String> reader = reader(() -> {
            throw new IllegalArgumentException("invalid element");
        });
        queue.offerAll(List.of("bad 1", "b", "bad 2", "d"));
        assertThatThrownBy(reader::poll).hasMessageContaining("invalid element; kept among the dead letters of q");
        assertThat(reader.poll()).as("the next poll gets the next element").isEqualTo("b");
        assertThatThrownBy(() -> reader.pollBatchAsync(5).get())
                .hasCauseInstanceOf(CodecException.class)
                .hasMessageContaining("; kept");
        assertThat(grid.queue("q.dlq")).containsExactly("bad 1", "bad 2");

        assertThat(reader.redrive(1)).isEqualTo(1);
        assertThat(reader.redrive(10)).isEqualTo(1);
        assertThat(reader.redrive(10)).isZero();
        assertThat(queue.pollBatch(10)).containsExactly("bad 1", "bad 2");
    }

    /** Some JVM languages throw undeclared checked exceptions, and a codec may return null on failure. */
    @Test
    void keepsElementWhenCodecThrowsCheckedExceptionOrReturnsNull() {
        for (boolean throwing : new boolean[] {true, false}) {
            ClusterQueue<String> reader = new ClusterQueue<>(
                    OneNodeGrid.settings("q", Long.MAX_VALUE),
                    new Codec<>() {
                        @Override
                        public String name() {
                            return "string";
                        }

                        @Override
                        public byte[] encode(String object) {
                            return bytes(object);
                        }

                        @Override
                        public String decode(byte[] stored) {
                            if (stored[0] != 'x') {
                                return new String(stored, java.nio.charset.StandardCharsets.UTF_8);
                            }
                            return throwing
                                    ? ClusterQueueTest.<String, RuntimeException>sneakyThrow(new IOException("old"))
                                    : null;
                        }
                    },
                    grid.client,
                    grid.timeoutNanos,
                    (worker, listener) -> {},
                    Application.UNTRACKED);
            queue.offerAll(List.of("a1", "x2", "a3", "x4"));
            assertThatThrownBy(() -> reader.pollBatch(10))
                    .isInstanceOfSatisfying(
                            CodecException.class, e -> assertThat(e.decoded()).isEqualTo(List.of("a1", "a3")));
            assertThat(grid.queue("q.dlq").pollBatch(10)).containsExactly("x2", "x4");
        }
    }

    @SuppressWarnings("unchecked") // the unchecked cast hides the checked exception
    private static <T, E extends Throwable> T sneakyThrow(Throwable checked) throws E {
        throw (E) checked;
    }

    @Test
    void queuesWithLongNamesHaveSeparateDeadLetterQueues() {
        String longest = "n".repeat(127);
        for (String end : List.of("1", "2")) {
            ClusterQueue<String> longNamed = new ClusterQueue<>(
                    OneNodeGrid.settings(longest + end, 10),
                    failing(),
                    grid.client,
                    grid.timeoutNanos,
                    (worker, listener) -> {},
                    Application.UNTRACKED);
            grid.queue(longest + end, 10).offer("bad " + end);
            assertThatThrownBy(longNamed::poll).hasMessageContainingAll("; kept", "nnn");
        }
        assertThat(grid.queue(longest + "1", 10).redrive(10)).isEqualTo(1);
        assertThat(grid.queue(longest + "1", 10).poll()).isEqualTo("bad 1");
    }

    private static Codec<String> failing() {
        return new Codec<>() {
            @Override
            public String name() {
                return "string";
            }

            @Override
            public byte[] encode(String object) {
                return bytes(object);
            }

            @Override
            public String decode(byte[] stored) {
                throw new IllegalArgumentException("invalid element");
            }
        };
    }

    @Test
    void exceptionCarriesBytesThatCannotBeStored() {
        ClusterQueue<String> reader = reader(() -> {
            throw new IllegalArgumentException("invalid element");
        });
        queue.offer("bad");
        grid.fillDisk();
        assertThatThrownBy(reader::poll)
                .hasMessageContaining("in this exception only")
                .isInstanceOfSatisfying(
                        CodecException.class, e -> assertThat(e.undecoded()).containsExactly(bytes("bad")));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(java.nio.charset.StandardCharsets.UTF_8);
    }

    /** For example, a class of the element is missing on the node that decodes it. */
    @Test
    void H02_asynchronousCallCompletesWhenCodecThrowsError() {
        ClusterQueue<String> missing = reader(() -> {
            throw new NoClassDefFoundError("com/acme/Line");
        });
        ClusterQueue<String> broken = reader(() -> {
            throw new AssertionError("bug in the codec");
        });
        queue.offerAll(List.of("bad", "bad", "bad"));
        assertThatThrownBy(() -> missing.pollAsync().get())
                .hasCauseInstanceOf(CodecException.class)
                .hasMessageContaining("queue q")
                .hasMessageContaining("com/acme/Line");
        assertThatThrownBy(() -> broken.pollAsync().get())
                .hasCauseInstanceOf(CodecException.class)
                .hasRootCauseInstanceOf(AssertionError.class);
        assertThatThrownBy(missing::poll).isInstanceOf(CodecException.class);
    }

    /** A handle whose codec runs {@code onBad} when it decodes a string that starts with "bad". */
    private ClusterQueue<String> reader(Runnable onBad) {
        Codec<String> codec = new Codec<>() {
            @Override
            public String name() {
                return "string";
            }

            @Override
            public byte[] encode(String object) {
                return Codecs.string().encode(object);
            }

            @Override
            public String decode(byte[] bytes) {
                String text = Codecs.string().decode(bytes);
                if (text.startsWith("bad")) {
                    onBad.run();
                }
                return text;
            }
        };
        return new ClusterQueue<>(
                OneNodeGrid.settings("q", Long.MAX_VALUE),
                codec,
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
    }

    @Test
    void throwsSpecificExceptionForEachFailure() {
        try (OneNodeGrid faulty = new OneNodeGrid()) {
            ClusterQueue<String> q = faulty.queue("q");
            q.offer("a");
            faulty.loseLeader();
            faulty.expireUnansweredCalls(true);
            assertThatThrownBy(() -> q.offer("b"))
                    .isInstanceOf(NoQuorumException.class)
                    .hasMessageContaining("the test removed the leader");

            assertThatThrownBy(q::size).isInstanceOf(NoQuorumException.class);
            assertThatThrownBy(q::take).isInstanceOf(NoQuorumException.class);
            faulty.restoreLeader();
            faulty.rejectWrites(true);
            assertThatThrownBy(() -> q.offer("b")).isInstanceOf(NoQuorumException.class);
            assertThat(q.size()).as("reads still work").isEqualTo(1);
            faulty.rejectWrites(false);
            faulty.silence(true);
            assertThatThrownBy(() -> q.offer("b"))
                    .isInstanceOf(OperationTimeoutException.class)
                    .satisfies(e -> assertThat(e.getStackTrace())
                            .as("the caller's stack")
                            .anyMatch(frame -> frame.getClassName().equals(ClusterQueueTest.class.getName())));
            assertThatThrownBy(() -> q.offerAsync("c").get()).hasCauseInstanceOf(OperationTimeoutException.class);
            faulty.close();
            assertThatThrownBy(() -> q.offer("b")).isInstanceOf(NodeClosedException.class);
        }
    }

    @Test
    void retriesFailedCreationOnNextOperation() {
        try (OneNodeGrid slow = new OneNodeGrid()) {
            slow.loseLeader();
            slow.expireUnansweredCalls(true);
            ClusterQueue<String> q = slow.queue("q");
            assertThatThrownBy(() -> q.offer("a")).isInstanceOf(NoQuorumException.class);
            slow.restoreLeader();
            assertThat(q.offer("a")).isTrue();
        }
    }

    @Test
    void limitsBytesQueuedForCreation() {
        ClusterQueue<byte[]> large = new ClusterQueue<>(
                QueueSettings.of("large", "bytes"),
                Codecs.bytes(),
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
        grid.silence(true);
        byte[] element = new byte[8 << 20];
        List<CompletableFuture<Boolean>> offers =
                IntStream.range(0, 12).mapToObj(i -> large.offerAsync(element)).toList();
        List<CompletableFuture<Boolean>> rejected =
                offers.stream().filter(CompletableFuture::isDone).toList();
        assertThat(rejected)
                .hasSizeBetween(4, 5)
                .allSatisfy(offer -> assertThatThrownBy(offer::join)
                        .hasCauseInstanceOf(OverloadedException.class)
                        .hasMessageContaining("not executed"));
        grid.loseLeader();
    }

    @Test
    void blockingCallInCallbackDoesNotDeadlock() throws Exception {
        queue.offer("a");
        CompletableFuture<Object> result = queue.offerAsync("b").handle((ok, error) -> {
            try {
                return queue.poll();
            } catch (RuntimeException e) {
                return e;
            }
        });
        Object answer = result.get();
        // Whether the callback ran on the callback thread, or here because it had completed already, is a race.
        assertThat(answer)
                .satisfiesAnyOf(
                        a -> assertThat(a).isInstanceOf(IllegalStateException.class),
                        a -> assertThat(a).isEqualTo("a"));
        CompletableFuture<Boolean> chained = queue.offerAsync("c").thenCompose(ok -> queue.offerAsync("d"));
        assertThat(chained.get()).isTrue();
    }

    @Test
    void cancellingAResultStopsTheWaitNotTheOperation() throws Exception {
        queue.offer("a");
        grid.silence(true);
        CompletableFuture<Boolean> offer = queue.offerAsync("b");
        await().until(() -> grid.pending() == 1);
        assertThat(offer.cancel(true)).isTrue();
        assertThat(offer).isCancelled();
        grid.silence(false);
        assertThat(queue.size()).isEqualTo(2);
    }

    @Test
    void H33_sixteenPollersTakeEachElementOnceAndInOrder() throws Exception {
        int elements = 3_000;
        ConcurrentLinkedQueue<Integer> taken = new ConcurrentLinkedQueue<>();
        List<Callable<Boolean>> pollers = new ArrayList<>();
        for (int p = 0; p < 16; p++) {
            boolean takes = p % 2 == 0;
            pollers.add(() -> {
                int last = -1;
                while (true) {
                    String element = takes ? queue.take() : queue.poll(Timeouts.HANG);
                    if (element == null || element.equals("end")) {
                        return element != null;
                    }
                    int number = Integer.parseInt(element);
                    if (number <= last) {
                        return false;
                    }
                    last = number;
                    taken.add(number);
                }
            });
        }
        List<Future<Boolean>> results = new ArrayList<>();
        pollers.forEach(poller -> results.add(threads.submit(poller)));
        for (int i = 0; i < elements; i++) {
            if (i % 3 == 0) {
                queue.put("" + i);
            } else {
                CompletableFuture<Boolean> unused = queue.offerAsync("" + i);
            }
        }
        for (int p = 0; p < 16; p++) {
            queue.put("end");
        }
        for (Future<Boolean> result : results) {
            assertThat(result.get()).as("each poller sees ascending numbers").isTrue();
        }
        assertThat(taken).hasSize(elements).doesNotHaveDuplicates();
        assertThat(grid.pending()).isZero();
    }

    @Test
    void queuesAsManyCallsBeforeCreationAsANodeMayHavePending() {
        grid.silence(true);
        List<CompletableFuture<Boolean>> offers = IntStream.range(0, GridClient.MAX_PENDING_CALLS)
                .mapToObj(i -> queue.offerAsync("" + i))
                .toList();
        assertThat(offers).noneMatch(CompletableFuture::isDone);
        assertThatThrownBy(() -> queue.offerAsync("refused").join())
                .cause()
                .isInstanceOf(OverloadedException.class)
                .hasMessageContaining("65536 calls")
                .hasMessageContaining("retry");

        grid.silence(false);
        assertThat(offers).allMatch(CompletableFuture::join);
        assertThat(queue.sizeAsLong()).isEqualTo(offers.size());
        assertThat(queue.pollBatch(3)).containsExactly("0", "1", "2");
    }
}
