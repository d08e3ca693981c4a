package io.ngrid.node.client.topic;

import io.ngrid.api.Codec;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Creates, renews and deletes the temporary queues that the applications of one node own [Q37]. Thread-safe. */
public final class TemporaryQueues implements AutoCloseable {
    private static final long LEASE_NANOS = TemporaryQueue.LEASE.toNanos();

    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A stopping node does not wait longer for deletions, because the leases expire anyway. */
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int NAMES_PER_RENEWAL = 1_000;

    private final GridClient client;
    private final long timeoutNanos;
    final ListenerThreads listenerThreads;
    private final TaskTimer timer;
    private final Set<OwnedQueue<?>> owned = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private boolean scheduled;
    private boolean closed;

    private volatile LeaseTimer renewals = new LeaseTimer(LEASE_NANOS, System.nanoTime());

    public TemporaryQueues(NodeId node, GridClient client, long timeoutNanos, ListenerThreads listenerThreads) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.listenerThreads = listenerThreads;
        this.timer = new TaskTimer("ngrid-" + node + "-temporary-queues");
    }

    /** The temporary queues of one application. */
    public final class Scope {
        private final NGridNode node;
        private final String bundle;

        /**
         * Creates a scope.
         *
         * @param node opens queues on behalf of the application
         * @param bundle the name of its bundle; empty in plain Java
         */
        public Scope(NGridNode node, String bundle) {
            this.node = node;
            this.bundle = bundle;
        }

        /**
         * Creates a temporary queue.
         *
         * @param deliveries its capacity in bytes and, for a subscription, its topic and filter
         */
        public <E> TemporaryQueue<E> create(DeliverySettings deliveries, Codec<E> codec) {
            QueueSettings opened = QueueSettings.of(Names.ofTemporary(UUID.randomUUID()), codec.name());
            // The backlog of a gateway's subscriber is limited only by its bytes, and by its share of memory.
            boolean remote = node instanceof GatewayNode && deliveries.topic() != null;
            QueueSettings settings = opened.with(deliveries)
                    .withCapacity(remote ? Integer.MAX_VALUE : TemporaryQueue.CAPACITY)
                    .withFullPolicy(deliveries.topic() == null ? FullPolicy.REJECT : FullPolicy.DROP_OLDEST);
            Action creation = new CatalogAction.CreateTemporary(settings, LEASE_NANOS);
            client.selectors().check(creation);
            write(Result.Done.class, creation);
            OwnedQueue<E> queue = own(opened, codec, false); // renews the lease during the wait
            client.selectors().awaitKnown(creation, timeoutNanos);
            return queue;
        }

        /** See {@link NGridNode#resumeTemporaryQueue}. */
        public <E> TemporaryQueue<E> resume(String name, Codec<E> codec) {
            QueueSettings opened = QueueSettings.of(name, codec.name());
            if (!Names.isTemporary(name)) {
                throw new IllegalArgumentException("queue " + name + " is not temporary, so it has no owner");
            }
            boolean exists = write(Result.Count.class, new CatalogAction.RenewTemporary(List.of(name), LEASE_NANOS))
                            .value()
                    > 0;
            OwnedQueue<E> queue = own(opened, codec, true);
            if (!exists) {
                queue.lose();
            }
            return queue;
        }

        private <E> OwnedQueue<E> own(QueueSettings opened, Codec<E> codec, boolean resumed) {
            OwnedQueue<E> queue = new OwnedQueue<>(TemporaryQueues.this, node.queue(opened, codec), bundle, resumed);
            add(queue);
            return queue;
        }
    }

    private <T extends Result> T write(Class<T> type, Action action) {
        return Failures.expect(type, ClusterCalls.write(client, action, timeoutNanos));
    }

    private synchronized void add(OwnedQueue<?> queue) {
        if (closed) {
            throw new NodeClosedException("the node is closing; queue " + queue.name() + " ends with its lease");
        }
        if (!scheduled) {
            renewals = new LeaseTimer(LEASE_NANOS, System.nanoTime());
            timer.schedule(CHECK_NANOS, this::check);
            scheduled = true;
        }
        owned.add(queue);
    }

    /** Stops renewing a queue. Returns false if that had already happened. */
    boolean remove(OwnedQueue<?> queue) {
        return owned.remove(queue);
    }

    private void check() {
        try {
            long now = System.nanoTime();
            if (renewals.isDue(now)) {
                var _ = renewals.renew(now, this::renewAll);
            }
            GridState state = client.state();
            if (state != null) {
                owned.forEach(queue -> queue.check(state));
            }
        } finally {
            reschedule();
        }
    }

    private synchronized void reschedule() {
        if (owned.isEmpty()) {
            scheduled = false;
        } else {
            timer.schedule(CHECK_NANOS, this::check);
        }
    }

    /** The queues that this node renews. */
    public List<String> renewedNames() {
        return owned.stream().map(OwnedQueue::name).toList();
    }

    private CompletableFuture<?> renewAll() {
        List<String> names = renewedNames();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int from = 0; from < names.size(); from += NAMES_PER_RENEWAL) {
            calls.add(renew(names.subList(from, Math.min(names.size(), from + NAMES_PER_RENEWAL))));
        }
        return CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new));
    }

    /** The result is the number of these queues that still exist. */
    CompletableFuture<Long> renew(List<String> names) {
        return client.renew(new CatalogAction.RenewTemporary(names, LEASE_NANOS), LEASE_NANOS)
                .thenApply(response ->
                        Failures.expect(Result.Count.class, response).value());
    }

    /** Deletes a queue, and waits unless the current thread must not block. */
    void delete(OwnedQueue<?> queue) {
        CompletableFuture<?> deletion = startDeletion(queue);
        if (!client.onCallbackThread()) {
            await(deletion, timeoutNanos);
        }
    }

    private CompletableFuture<?> startDeletion(OwnedQueue<?> queue) {
        try {
            CompletableFuture<?> call =
                    client.write(new CatalogAction.DeleteQueue(queue.name(), "", true), LEASE_NANOS);
            client.awaited(call);
            return call;
        } catch (NotExecutedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static void await(CompletableFuture<?> deletion, long nanos) {
        try {
            deletion.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The queue is no longer renewed, so it is deleted when its lease expires.
        }
    }

    /** Deletes the queues of a bundle that has stopped, without waiting. */
    public void bundleStopped(String bundle) {
        var _ = deleteAll(bundle::equals);
    }

    private CompletableFuture<@Nullable Void> deleteAll(Predicate<String> bundles) {
        return CompletableFuture.allOf(owned.stream()
                .filter(queue -> bundles.test(queue.bundle) && queue.release())
                .map(this::startDeletion)
                .toArray(CompletableFuture[]::new));
    }

    /** Deletes the queues of plain Java. Those of bundles remain, so that the next node of the container can resume them. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        timer.close();
        await(deleteAll(String::isEmpty), CLOSE_NANOS);
        owned.forEach(OwnedQueue::release);
    }
}
