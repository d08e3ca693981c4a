package io.ngrid.benchmarks.cluster;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.benchmarks.LoadGenerator.Call;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;

/** A dimension in which an NGrid cluster can grow, with the call whose cost might depend on it. */
public enum Growth {
    /** Number of voters. */
    NODES("growth: nodes", 1, 3, 5, 7) {
        @Override
        Call prepare(NGridCluster cluster, int size) {
            return (thread, number) -> cluster.follower().offerOne(element());
        }
    },
    /** Number of elements in the queue. */
    WAITING("growth: waiting elements", 1_000, 10_000, 100_000, 1_000_000, 10_000_000) {
        @Override
        Call prepare(NGridCluster cluster, int size) throws Exception {
            cluster.follower().fill(size);
            return offerAndPoll(List.of(cluster.queue("bench")));
        }
    },
    /** Number of elements that consumers have received but not acknowledged. */
    LEASED("growth: leased elements", 1_000, 10_000, 100_000, 1_000_000) {
        @Override
        Call prepare(NGridCluster cluster, int size) throws Exception {
            cluster.follower().fill(size);
            DistributedQueue<byte[]> queue = cluster.queue("bench");
            for (int left = size; left > 0; left -= BATCH) {
                queue.receive(Math.min(left, BATCH), Duration.ZERO, Delivery.MAX_LEASE);
            }
            return (thread, number) -> {
                queue.offer(element());
                queue.receive(Duration.ZERO, Duration.ofMinutes(1))
                        .orElseThrow()
                        .ack();
            };
        }
    },
    /** Number of entries in the map. */
    ENTRIES("growth: map entries", 1_000, 10_000, 100_000, 1_000_000) {
        @Override
        Call prepare(NGridCluster cluster, int size) {
            Map<String, byte[]> map = cluster.map("bench");
            for (int from = 0; from < size; from += BATCH) {
                Map<String, byte[]> batch = new HashMap<>();
                IntStream.range(from, Math.min(size, from + BATCH)).forEach(i -> batch.put("key-" + i, element()));
                map.putAll(batch);
            }
            return (thread, number) -> map.put("key-" + (number * THREADS + thread) * SCATTER % size, element());
        }
    },
    /** Number of queues, all used equally. */
    QUEUES("growth: queues", 1, 10, 100, 1_000) {
        @Override
        Call prepare(NGridCluster cluster, int size) {
            return offerAndPoll(IntStream.range(0, size)
                    .<Queue<byte[]>>mapToObj(i -> cluster.queue("queue-" + i))
                    .toList());
        }
    };

    static final int THREADS = 16;

    private static final int BATCH = 1_000;

    /** A prime, so that all keys are visited in scattered order. */
    private static final long SCATTER = 7_919;

    private final String title;
    private final int[] sizes;

    Growth(String title, int... sizes) {
        this.title = title;
        this.sizes = sizes;
    }

    private static byte[] element() {
        return new byte[100];
    }

    private static Call offerAndPoll(List<Queue<byte[]>> queues) {
        return (thread, number) -> {
            Queue<byte[]> queue = queues.get((int) ((number * THREADS + thread) % queues.size()));
            queue.offer(element());
            queue.poll();
        };
    }

    /** Grows the cluster to a size, and returns the call to measure. */
    abstract Call prepare(NGridCluster cluster, int size) throws Exception;

    /** The sizes up to a limit, in ascending order. */
    List<Integer> sizes(int largest) {
        return Arrays.stream(sizes).filter(size -> size <= largest).boxed().toList();
    }

    @Override
    public String toString() {
        return title;
    }
}
