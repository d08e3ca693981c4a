package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queue and map operations on a three-node cluster. */
class ThreeNodesTest {
    @TempDir
    static Path directory;

    private static TestCluster nodes;
    private static ExecutorService threads;

    @BeforeAll
    static void start() throws IOException {
        nodes = new TestCluster(directory, 3, NGridNodes::start).start();
        threads = Executors.newFixedThreadPool(16);
        await().atMost(Timeouts.HANG).until(() -> nodes.node(1).leader().isPresent());
    }

    @AfterAll
    static void stop() {
        threads.shutdownNow();
        nodes.close();
    }

    private static void concurrently(int count, IndexedWork work) throws Exception {
        List<Future<?>> running = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = i;
            running.add(threads.submit((Callable<?>) () -> {
                work.run(number);
                return null;
            }));
        }
        for (Future<?> one : running) {
            one.get();
        }
    }

    private interface IndexedWork {
        void run(int number) throws Exception;
    }

    private static DistributedQueue<String> queue(int node, String name) {
        return nodes.node(node).queue(name, Codecs.string());
    }

    @Test
    void anElementOfferedOnOneNodeIsTakenOnAnother() throws InterruptedException {
        assertThat(queue(1, "one").offer("hello")).isTrue();
        assertThat(queue(2, "one").size()).isEqualTo(1);
        assertThat(queue(3, "one").peek()).isEqualTo("hello");
        assertThat(queue(2, "one").poll(Duration.ofSeconds(5))).isEqualTo("hello");
        assertThat(queue(3, "one").poll()).isNull();
    }

    @Test
    void aWaitingPollIsWokenByAnOfferOnAnotherNode() throws Exception {
        Future<String> waiting = threads.submit(() -> queue(2, "waiting").poll(Timeouts.HANG));
        assertThat(queue(1, "waiting").size()).isZero();
        queue(1, "waiting").put("wake");
        assertThat(waiting.get()).isEqualTo("wake");
    }

    @Test
    void blockedPutResumesWhenCapacityIsFreed() throws Exception {
        QueueSettings settings = new QueueSettings("small", "string", List.of(), 1, FullPolicy.REJECT);
        DistributedQueue<String> producer = nodes.node(1).queue(settings, Codecs.string());
        DistributedQueue<String> consumer = nodes.node(2).queue(settings, Codecs.string());
        producer.put("first");
        assertThat(producer.offer("no room")).isFalse();
        assertThat(producer.remainingCapacity()).isZero();
        Future<?> waiting = threads.submit((Callable<?>) () -> {
            producer.put("second");
            return null;
        });
        assertThat(consumer.take()).isEqualTo("first");
        waiting.get();
        assertThat(consumer.take()).isEqualTo("second");
    }

    @Test
    void declarationOfAnotherNodeAppliesOnce() {
        QueueSettings one = new QueueSettings("agreed", "string", List.of(), 1, FullPolicy.REJECT);
        assertThat(nodes.node(1).queue(one, Codecs.string()).offer("x")).isTrue();
        QueueSettings two = new QueueSettings("agreed", "string", List.of(), 2, FullPolicy.REJECT);
        DistributedQueue<String> queue = nodes.node(2).queue(two, Codecs.string());
        assertThat(queue.offer("y")).isTrue();
        assertThat(queue.poll()).isEqualTo("x");
        assertThat(nodes.node(3).queue(one, Codecs.string()).offer("x")).isTrue();
        nodes.node(3).changeQueue(two.withCapacity(3));
        assertThat(queue.offer("z")).isTrue();
        assertThatThrownBy(() -> nodes.node(2)
                        .queue(QueueSettings.of("agreed", "bytes"), Codecs.bytes())
                        .offer(new byte[1]))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("codec = string");
    }

    @Test
    void aDeletedQueueIsGoneOnAllNodesUntilItIsCreatedAgain() {
        DistributedQueue<String> queue = queue(1, "old");
        queue.offer("x");
        nodes.node(2).deleteQueue("old", true);
        assertThatThrownBy(() -> queue.offer("y"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("queue old was deleted");
        nodes.node(3).createQueue(QueueSettings.of("old", "string"));
        queue.offer("z");
        assertThat(queue(2, "old")).containsExactly("z");
    }

    @Test
    void everyNodeSeesTheQueuesThatExist() {
        queue(1, "seen").offer("x");
        await().atMost(Timeouts.HANG)
                .until(() -> IntStream.rangeClosed(1, 3)
                        .allMatch(node -> nodes.node(node).queues().stream()
                                .anyMatch(settings -> settings.name().equals("seen"))));
    }

    @Test
    void H04_concurrentOffersToManyQueuesOnAllNodes() throws Exception {
        concurrently(9, number -> {
            DistributedQueue<String> queue = queue(number % 3 + 1, "many-" + number / 3);
            for (int i = 0; i < 50; i++) {
                assertThat(queue.offer(number + "-" + i)).isTrue();
            }
        });
        for (int q = 0; q < 3; q++) {
            assertThat(queue(1, "many-" + q).sizeAsLong()).isEqualTo(150);
        }
    }

    @Test
    void H06_statesAreEqualAtEqualIndexUnderConcurrentWrites() throws Exception {
        concurrently(16, number -> {
            DistributedQueue<String> queue = queue(number % 3 + 1, "equal");
            DistributedMap<String, String> map =
                    nodes.node(number % 3 + 1).map("equal", Codecs.string(), Codecs.string());
            for (int i = 0; i < 30; i++) {
                queue.offer(number + "-" + i);
                map.put("key-" + i % 4, number + "-" + i);
                if (i % 3 == 0) {
                    queue.poll();
                }
            }
        });
        long last = status(1).log().lastIndex();
        await().atMost(Timeouts.HANG)
                .until(() -> IntStream.rangeClosed(1, 3)
                        .allMatch(node -> status(node).applied().agreedIndex() >= last));
        await().atMost(Timeouts.HANG)
                .until(() -> IntStream.rangeClosed(1, 3)
                                .mapToObj(node -> status(node).applied().index() + " "
                                        + status(node).applied().hash())
                                .distinct()
                                .count()
                        == 1);
    }

    /** Holds on the node that made the change, on the leader, and on any other node. */
    @Test
    void statusNowReflectsPrecedingChange() {
        for (int i = 1; i <= 30; i++) {
            QueueSettings settings = new QueueSettings("looked-after", "string", List.of(), i, FullPolicy.REJECT);
            if (i == 1) {
                nodes.node(1).createQueue(settings);
            } else {
                nodes.node(i % 3 + 1).changeQueue(settings);
            }
            NodeAdmin view = (NodeAdmin) nodes.node(i / 3 % 3 + 1);
            long startNanos = System.nanoTime();
            NodeStatus status = view.statusNow();
            if (System.nanoTime() - startNanos
                    >= TimeUnit.SECONDS.toNanos(1)) { // it timed out, and may have returned a stale status
                long capacity = i;
                status = await().until(
                                view::status,
                                later -> later.queues().stream()
                                        .anyMatch(queue ->
                                                queue.name().equals("looked-after") && queue.capacity() == capacity));
            }
            assertThat(status.queues())
                    .filteredOn(queue -> queue.name().equals("looked-after"))
                    .extracting(NodeStatus.QueueView::capacity)
                    .containsExactly((long) i);
            assertThat(view.node().queues()).contains(settings);
        }
    }

    private static NodeStatus status(int node) {
        return ((NodeAdmin) nodes.node(node)).status();
    }

    @Test
    void H33_sixteenPollersTakeEachElementOnceAndInOrder() throws Exception {
        int count = 3_000;
        DistributedQueue<String> producer = queue(1, "busy");
        List<String> batch = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            batch.add("" + i);
        }
        assertThat(producer.offerAll(batch)).isTrue();
        Set<String> taken = ConcurrentHashMap.newKeySet();
        List<String> duplicates = Collections.synchronizedList(new ArrayList<>());
        concurrently(16, number -> {
            int last = -1;
            DistributedQueue<String> queue = queue(number % 3 + 1, "busy");
            for (String element = queue.poll(); element != null; element = queue.poll()) {
                if (!taken.add(element)) {
                    duplicates.add(element);
                }
                assertThat(Integer.parseInt(element)).isGreaterThan(last);
                last = Integer.parseInt(element);
            }
        });
        assertThat(duplicates).isEmpty();
        assertThat(taken).hasSize(count);
    }

    @Test
    void H36_concurrentPutsReturnAChain() throws Exception {
        Set<String> previous = ConcurrentHashMap.newKeySet();
        DistributedMap<String, String> first = nodes.node(1).map("chain", Codecs.string(), Codecs.string());
        first.put("key", "start");
        concurrently(12, number -> {
            DistributedMap<String, String> map =
                    nodes.node(number % 3 + 1).map("chain", Codecs.string(), Codecs.string());
            for (int i = 0; i < 20; i++) {
                assertThat(previous.add(map.put("key", number + "-" + i))).isTrue();
            }
        });
        assertThat(previous).hasSize(240).contains("start");
    }

    @Test
    void mapsAreAtomic() throws Exception {
        concurrently(6, number -> {
            DistributedMap<String, String> map =
                    nodes.node(number % 3 + 1).map("sums", Codecs.string(), Codecs.string());
            for (int i = 0; i < 10; i++) {
                map.merge("sum", "1", (old, one) -> "" + (Integer.parseInt(old) + Integer.parseInt(one)));
            }
        });
        DistributedMap<String, String> map = nodes.node(1).map("sums", Codecs.string(), Codecs.string());
        assertThat(map.get("sum")).isEqualTo("60");
        assertThat(map.keySet()).containsExactly("sum");
        assertThat(map.remove("sum", "59")).isFalse();
        assertThat(map.remove("sum", "60")).isTrue();
        assertThat(map.containsKey("sum")).isFalse();
    }

    /** Uses the operations behind JMX and the shell. */
    @Test
    void inspectingQueuesAndMapsWritesNoEntries() {
        MapSettings settings = MapSettings.of("looked-at", "string", "string");
        nodes.node(1).map(settings, Codecs.string(), Codecs.string()).put("key", "value");
        for (int node = 1; node <= 3; node++) {
            assertThat(queue(node, "looked-at").offer("x"))
                    .as("opens the session of this node")
                    .isTrue();
        }
        for (int node = 1; node <= 3; node++) {
            NGridNode reader = nodes.node(node);
            await().atMost(Timeouts.HANG)
                    .until(() ->
                            reader.queues().size() == nodes.node(1).queues().size()
                                    && reader.maps().contains(settings));
        }
        long before = indexOfAnOffer();
        for (int node = 1; node <= 3; node++) {
            NGridNode managed = ((NodeAdmin) nodes.node(node)).managedNode();
            DistributedQueue<byte[]> queue = managed.queue(QueueSettings.of("looked-at", "string"), Codecs.bytes());
            DistributedMap<byte[], byte[]> entries = managed.map(settings, Codecs.bytes(), Codecs.bytes());
            assertThat(queue.browse(0, 10)).hasSize(3);
            assertThat(queue.peek()).asString().isEqualTo("x");
            assertThat(queue.admin().list(ElementState.READY, 0, 10).elements()).hasSize(3);
            assertThat(entries.keySet().stream().map(Codecs.string()::decode)).containsExactly("key");
            assertThat(entries.get(Codecs.string().encode("key"))).asString().isEqualTo("value");
            assertThat(queue(node, "looked-at").size()).isEqualTo(3);
        }
        assertThat(indexOfAnOffer()).as("the next entry").isEqualTo(before + 1);
    }

    private static long indexOfAnOffer() {
        DistributedQueue<String> end = queue(1, "end");
        assertThat(end.offer("x")).isTrue();
        long size = end.sizeAsLong();
        NodeAdmin view = (NodeAdmin) nodes.node(1);
        await().atMost(Timeouts.HANG)
                .until(() -> view.status().queues().stream()
                        .anyMatch(queue -> queue.name().equals("end") && queue.size() == size));
        return view.status().applied().index();
    }

    @Test
    void runningNodeVerifiesItsFiles() {
        DistributedQueue<String> queue = queue(1, "verified");
        for (int node = 1; node <= 3; node++) {
            assertThat(queue.offer("x")).isTrue();
            StorageReport report = ((NodeAdmin) nodes.node(node)).verify();
            assertThat(report.summary()).startsWith("verify: OK files=");
            assertThat(report.files().stream().map(FileCheck::content)).contains("identity", "epoch and vote", "log");
        }
    }

    /** A batch whose bodies exceed one response is still a single operation. */
    @Test
    void largeBatchIsDeliveredCompletely() {
        DistributedQueue<byte[]> queue = nodes.node(1).queue("large", Codecs.bytes());
        for (int i = 0; i < 12; i++) {
            byte[] body = new byte[1 << 20];
            body[0] = (byte) i;
            assertThat(queue.offer(body)).isTrue();
        }
        List<byte[]> taken = nodes.node(2).queue("large", Codecs.bytes()).pollBatch(100);
        assertThat(taken).hasSize(12);
        assertThat(taken.stream().map(body -> (int) body[0])).isSorted();
    }

    @Test
    void maximumSizeElementAndValueWorkOnEveryNode() {
        byte[] body = new byte[8 << 20];
        body[body.length - 1] = 7;
        byte[] value = Arrays.copyOfRange(body, 1, body.length); // leaves room for a one-byte key
        for (int node = 1; node <= 3; node++) {
            assertThat(nodes.node(node).queue("largest", Codecs.bytes()).offer(body))
                    .isTrue();
            nodes.node(node).map("largest", Codecs.string(), Codecs.bytes()).put("" + node, value);
        }
        for (int node = 1; node <= 3; node++) {
            assertThat(nodes.node(node).queue("largest", Codecs.bytes()).poll()).isEqualTo(body);
            assertThat(nodes.node(node)
                            .map("largest", Codecs.string(), Codecs.bytes())
                            .get("" + (node % 3 + 1)))
                    .as("put on another node")
                    .isEqualTo(value);
        }
    }

    @Test
    void H44_interruptedCallersDoNotAffectTheNode() throws Exception {
        for (int i = 0; i < 200; i++) {
            Future<?> call = threads.submit((Callable<?>) () -> {
                queue(1, "storm").put("x");
                return queue(1, "storm").poll(Duration.ofSeconds(5));
            });
            call.cancel(true);
        }
        assertThat(queue(1, "storm").offer("after")).isTrue();
        for (int node = 1; node <= 3; node++) {
            assertThat(nodes.node(node).state()).isIn(NodeState.LEADER, NodeState.FOLLOWER);
        }
    }
}
