package io.ngrid.simulation;

import static io.ngrid.simulation.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.Request;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Consumers saturate the link to their node, while other threads of that node make small calls [R8]. */
final class ConsumerLoad {
    static final long TIMEOUT = 10 * SECOND;
    private static final long PORT = 10 * Bandwidth.MEGABIT;
    private static final int ELEMENT_BYTES = 32 << 10;
    private static final int SECONDS = 30;
    private static final long SMALL_CALL_BYTES = Request.OVERHEAD_BYTES + 16;

    private final SimulatedCluster cluster =
            new SimulatedCluster(3, 0, 1, Duration.ofSeconds(1), 32 << 20, Components.real(), null);
    private final List<Throwable> smallCallErrors = new ArrayList<>();
    private final List<Throwable> consumerErrors = new ArrayList<>();
    private final Queue<Runnable> blocked = new ArrayDeque<>();
    private final SimulatedNode follower;
    private long pendingCalls;
    private long smallCalls;
    private long consumedBytes;
    private long slowestSmallCallNanos;

    ConsumerLoad() {
        for (int i = 0; i < 3; i++) {
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.segmentBytes = 4 << 20;
            cluster.add(machine, 500_000, 1_000_000);
        }
        cluster.monitor().hidesReplicas = true; // so that all bodies cross the link [R9]
        cluster.startAll();
        cluster.time().runUntil(cluster.node(3)::isLeader, 20 * SECOND);
        follower = cluster.node(1);
        write(new CatalogAction.CreateQueue(QueueSettings.of("documents", "bytes")));
        write(new CatalogAction.CreateMap(MapSettings.of("sessions", "bytes", "bytes")));
        for (long bytes = 0; bytes < 2 * SECONDS * PORT; bytes += 32L * ELEMENT_BYTES) {
            write(new QueueAction.Offer("documents", Collections.nCopies(32, new byte[ELEMENT_BYTES])));
        }
        cluster.network().limitPorts(PORT);
    }

    private void write(Action action) {
        cluster.await(cluster.node(3).client().write(action, TIMEOUT));
    }

    private void consume(Function<GridClient, CompletableFuture<WriteResult>> call) {
        var _ = call.apply(follower.client()).whenComplete((result, error) -> {
            if (error == null) {
                consumedBytes += Action.totalBytes(result.bodies());
            } else {
                consumerErrors.add(error);
            }
            cluster.time().after(1_000_000, 2_000_000, () -> consume(call));
        });
    }

    /** The only thread cannot block, so calls wait here while the node's admission would block them. */
    private void callRepeatedly(byte[] key, boolean puts) {
        long deadline = cluster.time().now() + TIMEOUT;
        blocked.add(() -> {
            pendingCalls++;
            long timeout = deadline - cluster.time().now();
            Action put = new MapAction.Put("sessions", key, key, MapAction.Condition.ALWAYS, 0);
            CompletableFuture<?> call = puts
                    ? follower.client().write(put, timeout)
                    : follower.client().read(new Query.Get("sessions", key), timeout);
            var _ = call.whenComplete((result, error) -> {
                pendingCalls--;
                smallCalls++;
                slowestSmallCallNanos =
                        Math.max(slowestSmallCallNanos, cluster.time().now() - (deadline - TIMEOUT));
                if (error != null) {
                    smallCallErrors.add(error);
                }
                cluster.time().after(SECOND / 2, SECOND, () -> callRepeatedly(key, !puts));
            });
        });
    }

    /** Requires that no small call fails. The consumers start one after another, because a node cannot foresee the size of its first answers. */
    ConsumerLoad run(int consumers, int callers, Function<GridClient, CompletableFuture<WriteResult>> call) {
        for (int i = 0; i < callers; i++) {
            callRepeatedly(new byte[] {(byte) i, (byte) (i >> 8)}, i % 2 == 0);
        }
        for (int i = 0; i < consumers; i++) {
            long start = i < 1 ? 0 : 3 * SECOND + i * SECOND / 10;
            cluster.time().after(start, start, () -> consume(call));
        }
        for (int step = 0; step < 100 * SECONDS; step++) {
            while (!blocked.isEmpty() && pendingCalls * SMALL_CALL_BYTES < follower.backlogLimit()) {
                blocked.remove().run();
            }
            cluster.time().runFor(SECOND / 100);
        }
        assertThat(smallCallErrors).isEmpty();
        assertThat(smallCalls).isGreaterThan(callers * SECONDS / 5L);
        return this;
    }

    /** Requires that no small call waits for more than some elements to cross the link. */
    void assertSmallCallsWaitedForAtMost(int elements) {
        assertThat(slowestSmallCallNanos).isLessThan(SECOND * elements * ELEMENT_BYTES / PORT);
    }

    void assertConsumersUsedTheLink() {
        assertThat(consumerErrors).isEmpty();
        assertThat(consumedBytes).isGreaterThan(SECONDS * PORT * 8 / 10);
    }
}
