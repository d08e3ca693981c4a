package io.ngrid.node;

import static io.ngrid.api.OfferOptions.NONE;
import static io.ngrid.api.OfferResult.Status.ADDED;
import static io.ngrid.api.OfferResult.Status.DUPLICATE;
import static io.ngrid.api.OfferResult.Status.FULL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Calls on many elements at their limits, and calls that wait, on three real nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BulkCallsTest {
    private static final Duration LEASE = Duration.ofHours(1);
    private static final int MAX = NGridNode.MAX_PARTS;

    private TestCluster cluster;
    private NGridNode node;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 3, NGridNodes::start).start();
        node = cluster.node(1);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private DistributedQueue<String> bounded(String name, long capacity) {
        return node.queue(QueueSettings.of(name, "string").withCapacity(capacity), Codecs.string());
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private static List<Delivery<String>> receive(DistributedQueue<String> queue, int count) {
        List<Delivery<String>> held = new ArrayList<>();
        while (held.size() < count) {
            held.addAll(queue.receiveAsync(Math.min(1_000, count - held.size()), Timeouts.HANG, LEASE)
                    .join());
        }
        return held;
    }

    @Test
    void batchOmitsDuplicatesAndAddsAllOthersOrNone() {
        DistributedQueue<String> queue = bounded("batch", 3);
        assertThat(queue.offerAll(List.of(), NONE::withDeduplicationKey)).isEmpty();
        assertThat(queue.offerAll(List.of("a", "b", "a"), NONE::withDeduplicationKey))
                .containsExactly(new OfferResult(ADDED, 1), new OfferResult(ADDED, 2), new OfferResult(DUPLICATE, 1));
        assertThat(queue.offerAll(List.of("c", "a", "d"), NONE::withDeduplicationKey))
                .isEqualTo(Collections.nCopies(3, new OfferResult(FULL, 0)));
        assertThat(queue.offerAll(List.of("b", "c"), NONE::withDeduplicationKey))
                .containsExactly(new OfferResult(DUPLICATE, 2), new OfferResult(ADDED, 3));
        assertThat(queue).containsExactly("a", "b", "c");
    }

    @Test
    @Tag("slow")
    void receiveEndsAtItsSizeLimitAndLeavesTheRestInOrder() throws InterruptedException {
        DistributedQueue<byte[]> queue = node.queue("large", Codecs.bytes());
        for (int i = 0; i < 40; i++) {
            byte[] element = new byte[1 << 20];
            element[0] = (byte) i;
            queue.add(element);
        }

        List<Delivery<byte[]>> held = new ArrayList<>(queue.receive(1_000, Timeouts.HANG, LEASE));
        assertThat(held).hasSize(32);
        held.addAll(queue.receiveAsync(1_000, Timeouts.HANG, LEASE).join());

        assertThat(held).map(delivery -> String.valueOf(delivery.element()[0])).isEqualTo(numbers(40));
        assertThat(held).allMatch(delivery -> delivery.attempt() == 1 && delivery.element().length == 1 << 20);
        held.forEach(Delivery::ack);
    }

    @Test
    @Tag("slow")
    void laterReceivesAlsoReachTheSizeLimit() throws InterruptedException {
        DistributedQueue<byte[]> queue = node.queue("uneven", Codecs.bytes());
        for (int i = 0; i < 22; i++) {
            queue.add(new byte[3 << 20]);
        }
        for (int i = 0; i < 2; i++) {
            List<Delivery<byte[]>> held = queue.receive(1_000, Timeouts.HANG, LEASE);
            assertThat(held).hasSize(11);
            held.forEach(Delivery::ack);
        }
    }

    @Test
    void fullHeapInTheCodecCostsOneAttempt() throws InterruptedException {
        AtomicBoolean full = new AtomicBoolean(true);
        DistributedQueue<byte[]> queue = node.queue("heap", new Codec<>() {
            @Override
            public String name() {
                return "bytes";
            }

            @Override
            public byte[] encode(byte[] element) {
                return element;
            }

            @Override
            public byte[] decode(byte[] bytes) {
                if (full.getAndSet(false)) {
                    throw new OutOfMemoryError("planted");
                }
                return bytes;
            }
        });
        queue.addAll(List.of(new byte[1], new byte[2]));

        assertThat(queue.receive(2, Timeouts.HANG, LEASE))
                .map(Delivery::sequence)
                .containsExactly(2L);
        assertThat(queue.receive(2, Timeouts.HANG, LEASE))
                .map(Delivery::attempt)
                .containsExactly(2);
    }

    @Test
    void largestBatchAndStepFitIntoAFrame() {
        DistributedQueue<byte[]> queue = node.queue("n".repeat(Names.MAX_NAME), Codecs.bytes());
        byte[] largest = new byte[(8 << 20) / MAX - 16];
        byte[] tooLarge = new byte[largest.length + 1];
        assertThat(queue.offerAll(Collections.nCopies(MAX, largest), element -> NONE))
                .hasSize(MAX)
                .endsWith(new OfferResult(ADDED, MAX));
        assertThat(node.atomically(Collections.nCopies(MAX, queue.offering(largest)))
                        .isDone())
                .isTrue();

        assertThatThrownBy(() -> queue.offerAll(Collections.nCopies(MAX, tooLarge), element -> NONE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("8 MiB");
        assertThatThrownBy(() -> queue.offerAll(Collections.nCopies(MAX + 1, new byte[0]), element -> NONE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at most 10000");
        assertThat(queue.size()).isEqualTo(2 * MAX);
    }

    /** Compares the memory that all nodes allocate, which does not depend on the load of the machine. */
    @Test
    void workOfBatchesAndStepsIsLinear() {
        long small = allocatedBy(MAX / 10);
        assertThat(allocatedBy(MAX)).isLessThan(25 * small);
    }

    private long allocatedBy(int parts) {
        DistributedQueue<String> in = node.queue("in" + parts, Codecs.string());
        DistributedQueue<String> out = node.queue("out" + parts, Codecs.string());
        DistributedMap<String, String> map = node.map("map" + parts, Codecs.string(), Codecs.string());
        long before = allocatedBytes();
        in.offerAll(
                numbers(parts),
                key -> NONE.withDeduplicationKey(key).withOrderingKey(key).withPriority(key.length()));
        AtomicPart[] step = receive(in, parts / 4).stream()
                .flatMap(delivery -> Stream.of(
                        delivery.acking(),
                        out.offering(
                                "e",
                                NONE.withDeduplicationKey(delivery.element()).withTimeToLive(LEASE)),
                        map.expecting(delivery.element(), 0),
                        map.putting(delivery.element(), "v")))
                .toArray(AtomicPart[]::new);
        assertThat(node.atomically(step).isDone()).isTrue();
        long allocated = allocatedBytes() - before;
        assertThat(List.of(step.length, in.size(), out.size(), map.size()))
                .containsExactly(parts, parts - parts / 4, parts / 4, parts / 4);
        return allocated;
    }

    private static long allocatedBytes() {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
                .sum();
    }

    @Test
    void extendsAndReturnsTheMostDeliveriesOnAnyNode() {
        DistributedQueue<String> queue = node.queue("many", Codecs.string());
        queue.offerAll(numbers(MAX));
        List<Delivery<String>> held = receive(queue, MAX);
        held.get(7).ack();
        assertThat(queue.extendAllAsync(held, LEASE).join()).containsExactly(held.get(7));
        assertThat(cluster.node(2)
                        .queue("many", Codecs.string())
                        .releaseAllAsync(held)
                        .join())
                .containsExactly(held.get(7));
        assertThat(queue.size()).isEqualTo(MAX - 1);
        assertThat(held).noneMatch(Delivery::isHeld);

        assertThat(queue.releaseAllAsync(List.of()).join()).isEmpty();
        assertThatThrownBy(() -> queue.releaseAllAsync(Collections.nCopies(MAX + 1, held.get(0)))
                        .join())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at most 10000");
        assertThatThrownBy(() -> node.queue("other", Codecs.string())
                        .releaseAllAsync(held)
                        .join())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not a delivery of queue other");
    }

    @Test
    void offerWithOptionsWaitsForRoom() throws Exception {
        DistributedQueue<String> queue = bounded("room", 1);
        queue.offer("a", NONE.withDeduplicationKey("a"));
        assertThat(queue.offer("a", NONE.withDeduplicationKey("a"), LEASE)).isEqualTo(new OfferResult(DUPLICATE, 1));
        assertThat(queue.offer("b", NONE.withPriority(9), Duration.ofMillis(50)))
                .isEqualTo(new OfferResult(FULL, 0));

        FutureTask<OfferResult> waiting = new FutureTask<>(() -> queue.offer("b", NONE.withPriority(9), LEASE));
        new Thread(waiting).start();
        awaitWaiters("room", 1);
        assertThat(queue.poll()).isEqualTo("a");
        assertThat(waiting.get()).isEqualTo(new OfferResult(ADDED, 2));
        assertThat(queue.admin().get(2).orElseThrow().priority()).isEqualTo(9);
    }

    @Test
    void waitingReceivesNeedNoThreads() {
        DistributedQueue<String> queue = node.queue("waiting", Codecs.string());
        assertThat(queue.receiveAsync(1, Duration.ofMillis(50), LEASE).join()).isEmpty();
        int threads = Thread.activeCount();
        List<CompletableFuture<List<Delivery<String>>>> waiting = Stream.generate(
                        () -> queue.receiveAsync(1, LEASE, LEASE))
                .limit(1_000)
                .toList();
        awaitWaiters("waiting", 1_000);
        assertThat(Thread.activeCount()).isLessThan(threads + 50);

        waiting.subList(0, 500).forEach(receive -> receive.cancel(false));
        cluster.node(2).queue("waiting", Codecs.string()).offerAll(numbers(500));
        assertThat(waiting.subList(500, 1_000))
                .flatMap(CompletableFuture::join)
                .allMatch(delivery -> delivery.attempt() == 1)
                .extracting(Delivery::element)
                .containsExactlyInAnyOrderElementsOf(numbers(500));
    }

    private void awaitWaiters(String queue, int count) {
        await().atMost(Timeouts.HANG)
                .until(() -> ((NodeAdmin) node)
                        .status().queues().stream()
                                .anyMatch(status -> status.name().equals(queue) && status.waiters() == count));
    }
}
