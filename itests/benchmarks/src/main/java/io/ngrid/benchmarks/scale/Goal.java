package io.ngrid.benchmarks.scale;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.benchmarks.LoadGenerator;
import io.ngrid.spi.admin.NodeAdmin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A kind of item that takes memory, with the number that must fit into the heap of {@link ScaleBench}. */
public enum Goal {
    /** Each has another reason of 200 characters. */
    DEAD_LETTERS("dead letters", 10_000_000) {
        @Override
        void add(NGridNode node, int from, int to, int size) throws Exception {
            DistributedQueue<String> queue = queue(node, size);
            int threads = 200; // a rejection has no asynchronous form
            int batch = 50;
            new LoadGenerator(threads, FOREVER, (to - from) / threads / batch, 0).run((thread, number) -> {
                require(queue.offerAll(Collections.nCopies(batch, ELEMENT)), "the queue is full");
                for (int left = batch; left > 0; ) {
                    for (Delivery<String> delivery : queue.receive(left, LEASE, LEASE)) {
                        delivery.reject(("order " + delivery.sequence() + " " + PADDING).substring(0, 200));
                        left--;
                    }
                }
            });
        }

        @Override
        void verify(NGridNode node, int size) {
            String reason = queue(node, size).deadLetters(0, 1).get(0).reason();
            require(reason.startsWith("order ") && reason.length() == 200, "a reason has changed: " + reason);
            requireSize(node.queue(QUEUE + ".dlq", Codecs.string()).sizeAsLong(), size);
        }
    },
    /** Their deadlines are scattered over a month. */
    DELAYED("delayed elements", 10_000_000) {
        @Override
        void add(NGridNode node, int from, int to, int size) {
            DistributedQueue<String> queue = queue(node, size);
            Duration day = Duration.ofDays(1);
            inSteps(node, from, to, i -> queue.offering(ELEMENT, day.plusSeconds(i * 7_919L % (30 * day.toSeconds()))));
        }

        @Override
        void verify(NGridNode node, int size) {
            requireSize(elements(node), size);
        }
    },
    /** All but one element of each key are blocked. */
    ORDERED("elements with 1,000 ordering keys", 10_000_000) {
        @Override
        void add(NGridNode node, int from, int to, int size) {
            DistributedQueue<String> queue = queue(node, size);
            inSteps(node, from, to, i -> queue.offering(ELEMENT, options(i)));
        }

        @Override
        OfferOptions options(long number) {
            return OfferOptions.NONE.withOrderingKey("customer-" + Math.floorMod(number, 1_000));
        }

        @Override
        void verify(NGridNode node, int size) {
            requireSize(elements(node), size);
        }
    },
    /** 10,000 offers per second for two windows, which is twice as many offers as keys. The full size has the default window. */
    DEDUPLICATED("deduplication keys", 3_000_000) {
        @Override
        void add(NGridNode node, int from, int to, int size) throws Exception {
            DistributedQueue<String> queue = queue(node, size);
            int batch = 200;
            new LoadGenerator(1, FOREVER, 2L * (to - from) / batch, RATE / batch).run((thread, number) -> {
                List<CompletableFuture<?>> offers = new ArrayList<>();
                for (int i = 0; i < batch; i++) {
                    offers.add(queue.offerAsync(ELEMENT, options(2L * from + number * batch + i)));
                }
                offers.forEach(CompletableFuture::join);
                requireSize(queue.pollBatch(batch).size(), batch);
            });
        }

        @Override
        OfferOptions options(long number) {
            return OfferOptions.NONE.withDeduplicationKey("order-" + number);
        }

        @Override
        void verify(NGridNode node, int size) {
            requireSize(elements(node), 0);
        }
    },
    /** Each has one element. */
    QUEUES("queues", 10_000) {
        @Override
        void add(NGridNode node, int from, int to, int size) {
            IntStream.range(from, to)
                    .mapToObj(i -> node.queue("tenant-" + i, Codecs.string()).offerAsync(ELEMENT))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        @Override
        void verify(NGridNode node, int size) {
            requireSize(elements(node), size);
        }
    };

    private static final String QUEUE = "bench";
    private static final String ELEMENT = "x";
    private static final String PADDING = "failed: 503 Service Unavailable. ".repeat(7);
    private static final Duration FOREVER = Duration.ofDays(1);
    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final int RATE = 10_000;
    private static final int STEP = 1_000;

    private final String title;
    private final int fullSize;

    Goal(String title, int fullSize) {
        this.title = title;
        this.fullSize = fullSize;
    }

    /** Adds the items from one number up to another, of {@code size} in all. */
    abstract void add(NGridNode node, int from, int to, int size) throws Exception;

    /** Fails unless the node still has the items. */
    abstract void verify(NGridNode node, int size);

    OfferOptions options(long number) {
        return OfferOptions.NONE;
    }

    int fullSize() {
        return fullSize;
    }

    /** The calls whose latency is measured. They use the queue that has the items, and keep their number. */
    void offerReceiveAndAck(DistributedQueue<String> queue, long number) throws InterruptedException {
        queue.offer(ELEMENT, options(-1 - number));
        queue.receive(LEASE, LEASE).orElseThrow().ack();
    }

    DistributedQueue<String> queue(NGridNode node, int size) {
        QueueSettings settings = QueueSettings.of(QUEUE, "string");
        if (this == DEDUPLICATED) {
            settings = settings.with(DeliverySettings.UNSET.withDedupWindow(Duration.ofSeconds(size / RATE)));
        }
        return node.queue(settings, Codecs.string());
    }

    private static void inSteps(NGridNode node, int from, int to, IntFunction<AtomicPart> part) {
        for (int first = from; first < to; first += STEP) {
            List<AtomicPart> parts = IntStream.range(first, Math.min(to, first + STEP))
                    .mapToObj(part)
                    .toList();
            require(node.atomically(parts).isDone(), "a step was not done");
        }
    }

    private static long elements(NGridNode node) {
        node.queue(QUEUE, Codecs.string()).sizeAsLong(); // returns once the node has applied its whole log
        return ((NodeAdmin) node)
                .statusNow().queues().stream()
                        .mapToLong(queue -> queue.size() + queue.deliveries().delayed())
                        .sum();
    }

    private static void requireSize(long actual, long expected) {
        require(actual == expected, "expected " + expected + " items, but found " + actual);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }

    @Override
    public String toString() {
        return title;
    }
}
