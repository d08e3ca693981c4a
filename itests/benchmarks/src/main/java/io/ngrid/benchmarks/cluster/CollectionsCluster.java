package io.ngrid.benchmarks.cluster;

import io.ngrid.api.DistributedQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of a product that implements the Java collection interfaces.
 *
 * @param <N> the node type
 */
abstract class CollectionsCluster<N> implements Cluster {
    private final List<N> nodes = new ArrayList<>();
    private @Nullable Client leader;
    private final List<Client> followers = new ArrayList<>();

    /** Starts {@code count} nodes, numbered from 0. */
    CollectionsCluster(int count, IntFunction<N> start) {
        for (int i = 0; i < count; i++) {
            nodes.add(start.apply(i));
        }
    }

    /** Opens the queue and the map on all nodes, once the leader is known. */
    final void open(N leaderNode, Function<N, Client> opener) {
        for (N node : nodes) {
            Client caller = opener.apply(node);
            if (node == leaderNode) {
                leader = caller;
            } else {
                followers.add(caller);
            }
        }
    }

    final List<N> nodes() {
        return nodes;
    }

    @Override
    public final Client leader() {
        if (leader == null) {
            throw new IllegalStateException("the cluster has not been opened");
        }
        return leader;
    }

    @Override
    public final Client follower() {
        return followers.isEmpty() ? leader() : followers.get(0);
    }

    @Override
    public final Client secondFollower() {
        return followers.isEmpty() ? leader() : followers.get(followers.size() - 1);
    }

    abstract void stop(N node);

    @Override
    public final void close() {
        nodes.forEach(this::stop);
    }

    /**
     * A client backed by a queue and a map.
     *
     * @param queue the queue
     * @param map the map
     * @param asynchronous offers an element without blocking
     */
    record CollectionsClient(
            Queue<byte[]> queue, Map<String, byte[]> map, Function<byte[], CompletableFuture<?>> asynchronous)
            implements Client {
        private static final Duration LEASE = Duration.ofMinutes(1);

        @Override
        public CompletableFuture<?> offer(byte[] element) {
            return asynchronous.apply(element);
        }

        @Override
        public void offerOne(byte[] element) {
            if (!queue.offer(element)) {
                throw new IllegalStateException("the queue is full");
            }
        }

        @Override
        public void offerAll(List<byte[]> elements) {
            queue.addAll(elements);
        }

        @Override
        public @Nullable Object poll() {
            return queue.poll();
        }

        @Override
        public void receiveAndAck() throws Exception {
            if (!(queue instanceof DistributedQueue<byte[]> leasing)) {
                throw new UnsupportedOperationException("leases are not supported");
            }
            leasing.receive(Duration.ZERO, LEASE).orElseThrow().ack();
        }

        @Override
        public @Nullable Object put(String key, byte[] value) {
            return map.put(key, value);
        }

        @Override
        public @Nullable Object get(String key) {
            return map.get(key);
        }

        @Override
        public void clear() {
            queue.clear();
        }
    }
}
