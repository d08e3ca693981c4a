package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Client calls, on all nodes, against a queue with element expiry and a byte limit, and against a map with TTLs,
 * conditional atomic steps and listeners.
 */
final class ExpiryWorkload {
    private static final long MILLI = 1_000_000;
    private static final int KEYS = 3;

    private final Plan plan;
    private final Recorder recorder;
    private final SplittableRandom random;
    private final QueueSettings queue;
    private final Action createMap = new CatalogAction.CreateMap(MapSettings.of(TtlMapMonitor.MAP, "bytes", "bytes"));
    private final Map<SimulatedNode, MirroringListener> listeners = new HashMap<>();
    private final Map<CompletableFuture<?>, CompletableFuture<?>> turns = new HashMap<>();

    ExpiryWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.plan = plan;
        this.recorder = recorder;
        this.random = new SplittableRandom(plan.seed() + 1);
        this.queue = new QueueSettings(
                        BoundedQueueMonitor.QUEUE,
                        "bytes",
                        List.of(),
                        Long.MAX_VALUE,
                        random.nextBoolean() ? FullPolicy.REJECT : FullPolicy.DROP_OLDEST)
                .with(DeliverySettings.UNSET
                        .withElementTtl(Duration.ofMillis(1_000 + random.nextInt(2_000)))
                        .withCapacityBytes(50L + random.nextInt(300)));
        if (!cluster.mayLoseWrites) {
            cluster.nodes().forEach(node -> listeners.put(node, new MirroringListener(cluster.monitor(), node)));
        }
    }

    /** Starts one or two calls on a node and returns their futures. */
    List<CompletableFuture<?>> act(SimulatedNode node) {
        GridClient client = node.client();
        if (!client.hasCreated(new CatalogAction.CreateQueue(queue)) || !client.hasCreated(createMap)) {
            return List.of(write(client, new CatalogAction.CreateQueue(queue)), write(client, createMap));
        }
        MirroringListener listener = listeners.get(node);
        if (listener != null && random.nextInt(3) == 0) {
            listener.listen();
        }
        int key = random.nextInt(KEYS);
        int kind = random.nextInt(20);
        if (kind < 5) {
            QueueAction.Offer offer = new QueueAction.Offer(BoundedQueueMonitor.QUEUE, values(1 + random.nextInt(3)));
            return List.of(
                    random.nextBoolean() ? write(client, offer) : offerWaiting(client, offer, random.nextInt(2_000)));
        } else if (kind < 8) {
            return List.of(write(client, new QueueAction.Poll(BoundedQueueMonitor.QUEUE, 1 + random.nextInt(3))));
        } else if (kind < 10) {
            return List.of(write(client, new MapAction.Remove(TtlMapMonitor.MAP, bytes(key), null)));
        } else if (kind < 13) {
            return List.of(write(client, put(key)));
        } else if (kind < 16) {
            long ttl = (1 + random.nextInt(2_000)) * MILLI;
            return List.of(write(client, new MapAction.PutWithTtl(put(key), ttl)));
        }
        return List.of(step(client, key));
    }

    /** Waits as a blocking offer does, or as a gateway does for a step. Both use the same rotation [S5]. */
    private CompletableFuture<?> offerWaiting(GridClient client, QueueAction.Offer offer, int millis) {
        if (millis % 3 != 0) {
            return client.offerWaiting(offer, millis * MILLI, plan.operationTimeoutNanos());
        }
        CompletableFuture<GridClient.WriteResult> turn = client.awaitTurn(offer.queue(), millis % 2 == 0);

        Action step = new CompositeAction.Atomically(List.of(), List.of(offer));
        CompletableFuture<?> call =
                turn.thenCompose(woken -> client.writeInTurn(step, turn, plan.operationTimeoutNanos()));
        turns.put(call, turn);
        return call;
    }

    /** Returns how many of these calls wait for a turn. */
    long waitingTurns(List<CompletableFuture<?>> calls) {
        return calls.stream()
                .map(turns::get)
                .filter(turn -> turn != null && !turn.isDone())
                .count();
    }

    /**
     * Updates several keys atomically, provided that one key still has the version just read and, optionally, that
     * another key is absent.
     */
    private CompletableFuture<?> step(GridClient client, int key) {
        int other = (key + 1) % KEYS;
        boolean strict = random.nextBoolean();
        List<Action> parts = List.of(
                put(key),
                new MapAction.Remove(TtlMapMonitor.MAP, bytes(other), null),
                put(KEYS),
                new QueueAction.Offer(
                        BoundedQueueMonitor.QUEUE, values(1 + random.nextInt(3)))); // the queue may be full
        return client.read(new Query.Get(TtlMapMonitor.MAP, bytes(key)), plan.operationTimeoutNanos())
                .thenCompose(read -> {
                    List<CompositeAction.Condition> conditions = new ArrayList<>();
                    if (read.answer() instanceof Answer.Value value) {
                        conditions.add(new CompositeAction.Condition(TtlMapMonitor.MAP, bytes(key), value.version()));
                    }
                    if (strict) {
                        conditions.add(new CompositeAction.Condition(TtlMapMonitor.MAP, bytes(other), 0));
                    }
                    return write(client, new CompositeAction.Atomically(conditions, parts));
                });
    }

    private MapAction.Put put(int key) {
        return new MapAction.Put(
                TtlMapMonitor.MAP, bytes(key), recorder.bytes(recorder.newValue()), MapAction.Condition.ALWAYS, 0);
    }

    private List<byte[]> values(int count) {
        List<byte[]> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            values.add(recorder.bytes(recorder.newValue()));
        }
        return values;
    }

    private static byte[] bytes(int key) {
        return new byte[] {(byte) key};
    }

    private CompletableFuture<GridClient.WriteResult> write(GridClient client, Action action) {
        return client.write(action, plan.operationTimeoutNanos());
    }
}
