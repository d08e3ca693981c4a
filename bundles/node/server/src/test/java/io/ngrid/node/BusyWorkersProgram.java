package io.ngrid.node;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueAdmin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills the heap while each kind of worker is in the middle of a backlog, and counts each element in the step that acknowledges it. It ends
 * normally only if every element is counted exactly once. The arguments are a directory and a port.
 */
public final class BusyWorkersProgram {
    private static final List<String> KINDS = List.of("ackWith", "addToAck", "prefetch", "batches");
    private static final List<String> ELEMENTS =
            IntStream.range(0, 60).mapToObj(Integer::toString).toList();

    /** The workers have loaded their classes before this element, and continue with it when the heap is full. */
    private static final String MIDDLE = "30";

    private static final CountDownLatch IN_THE_MIDDLE = new CountDownLatch(KINDS.size());
    private static final CountDownLatch FULL = new CountDownLatch(1);

    private BusyWorkersProgram() {}

    public static void main(String[] arguments) throws InterruptedException {
        try (NGridNode node = NGridNodes.start(NGridConfig.builder()
                .port(Integer.parseInt(arguments[1]))
                .dataDirectory(Path.of(arguments[0], "data"))
                .build())) {
            KINDS.forEach(kind -> startWorker(node, kind));
            IN_THE_MIDDLE.await();

            FullHeapProgram.fillHeap(FULL::countDown);

            for (String kind : KINDS) {
                System.out.println("waiting until the worker " + kind + " has counted every element");
                while (!hasCountedAll(node, kind)) {
                    TimeUnit.MILLISECONDS.sleep(200); // limits the output of a node that does not recover
                }
            }
            KINDS.forEach(kind -> requireNothingLeft(node, kind));
        }
    }

    private static void startWorker(NGridNode node, String kind) {
        DistributedQueue<String> queue = node.queue(kind, Codecs.string());
        DistributedMap<String, String> counts = counts(node, kind);
        queue.offerAll(ELEMENTS);
        DeliveryListener<String> single = delivery -> {
            if (delivery.element().equals(MIDDLE) && FULL.getCount() > 0) {
                IN_THE_MIDDLE.countDown();
                FULL.await();
            }
            if (kind.equals("ackWith")) {
                delivery.ackWith(counts.adding(delivery.element(), 1));
            } else {
                delivery.addToAck(counts.adding(delivery.element(), 1));
            }
        };
        BatchListener<String> batches = deliveries -> {
            for (Delivery<String> delivery : deliveries) {
                single.onDelivery(delivery);
            }
        };
        ConsumerSettings settings = ConsumerSettings.DEFAULT.withLease(FullHeapProgram.LEASE);
        var _ = switch (kind) {
            case "prefetch" -> queue.consume(settings.withPrefetch(10), single);
            case "batches" -> queue.consume(settings.withBatch(10, Duration.ZERO), batches);
            default -> queue.consume(settings, single);
        };
    }

    private static DistributedMap<String, String> counts(NGridNode node, String kind) {
        return node.map(kind + "-counts", Codecs.string(), Codecs.string());
    }

    private static boolean hasCountedAll(NGridNode node, String kind) {
        try {
            return counts(node, kind).size() == ELEMENTS.size();
        } catch (NGridException e) {
            System.out.println(e.getMessage());
            return false;
        }
    }

    private static void requireNothingLeft(NGridNode node, String kind) {
        Map<String, String> repeated = new TreeMap<>(counts(node, kind));
        repeated.values().removeIf("1"::equals);
        QueueAdmin<String> admin = node.queue(kind, Codecs.string()).admin();
        int left = Stream.of(ElementState.values())
                .mapToInt(state ->
                        admin.list(state, 0, ELEMENTS.size()).elements().size())
                .sum();
        if (!repeated.isEmpty() || left != 0) {
            throw new AssertionError("the worker " + kind + " has repeated " + repeated + ", and left " + left);
        }
    }
}
