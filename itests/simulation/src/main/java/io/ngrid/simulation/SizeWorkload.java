package io.ngrid.simulation;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.node.state.session.StoredResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Calls whose requests or answers are near the size limits, singly and in bursts [R7]. The network rejects a message that exceeds a frame,
 * which fails the run. This class checks that values arrive intact, that sessions remember a bounded amount, and that all calls succeed once
 * the faults have ended.
 */
final class SizeWorkload {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final String MAP = "documents";
    private static final String QUEUE = "attachments";
    private static final int KEYS = 6;
    private static final List<Action> CREATE = List.of(
            new CatalogAction.CreateMap(MapSettings.of(MAP, "bytes", "bytes")),
            new CatalogAction.CreateQueue(new QueueSettings(QUEUE, "bytes", List.of(), 4, FullPolicy.REJECT)));

    /** A burst of calls, which one node makes at one instant. */
    private enum Burst {
        PUTS,
        FAILING_PUTS,
        GETS,
        PAGES,
        REMOVALS,
        OFFERS,
        BROWSES,
        POLLS,
        EMPTY_ELEMENTS
    }

    private final SimulatedCluster cluster;
    private final SizeLimits limits;
    private final SplittableRandom random;
    private final List<CompletableFuture<?>> pending = new ArrayList<>();
    private long timeoutNanos;
    private long calls;
    private boolean stopped;

    SizeWorkload(SimulatedCluster cluster, Plan plan) {
        this.cluster = cluster;
        this.limits = plan.limits();
        this.random = new SplittableRandom(plan.seed() * 31 + 11);
        this.timeoutNanos = plan.operationTimeoutNanos();
        cluster.onCrash(node -> pending.clear()); // the calls of a crashed node never complete
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextLong(SECOND), () -> {
            if (!stopped) {
                SimulatedNode node =
                        cluster.nodes().get(random.nextInt(cluster.nodes().size()));
                if (node.isUp() && !node.isPaused() && pending() < KEYS) {
                    create(node);
                    call(node, Burst.values()[random.nextInt(Burst.values().length)], 1 + random.nextInt(KEYS));
                }
                start();
            }
        });
    }

    void stop() {
        stopped = true;
    }

    int pending() {
        pending.removeIf(CompletableFuture::isDone);
        return pending.size();
    }

    long calls() {
        return calls;
    }

    /** Makes every kind of burst on a healthy cluster. Calls may fail only if a node detects earlier damage to its disk meanwhile [D2]. */
    void checkWithoutFaults(SimulatedNode node) {
        timeoutNanos = 20 * SECOND;
        cluster.time().runFor(2 * SECOND); // nodes measure their free disk space once a second [D3]
        for (Burst burst : Burst.values()) {
            if (!node.isUp()) {
                return;
            }
            create(node);
            call(node, burst, KEYS);
            CompletableFuture<?> all = CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new));
            cluster.time().tryRunUntil(all::isDone, timeoutNanos + SECOND);
            Throwable error = all.handle((result, failure) -> failure).getNow(new IllegalStateException("no answer"));
            require(
                    error == null || cluster.nodes().stream().anyMatch(SimulatedNode::isDamaged),
                    burst + " fail after all faults: " + error);
            cluster.monitor().check();
            pending.clear();
        }
    }

    private void create(SimulatedNode node) {
        CREATE.stream().filter(create -> !node.client().hasCreated(create)).forEach(create -> write(node, create));
    }

    private void call(SimulatedNode node, Burst burst, int count) {
        for (int i = 0; i < count; i++) {
            byte[] key = {(byte) i};
            switch (burst) {
                case PUTS -> write(node, put(key, value(), MapAction.Condition.ALWAYS));
                // All return the value of the first, which is not applied yet when the leader admits them.
                case FAILING_PUTS ->
                    write(
                            node,
                            i == 0
                                    ? put(key, filled(limits.payloadBytes() * 7 / 8), MapAction.Condition.ALWAYS)
                                    : put(new byte[1], filled(1), MapAction.Condition.ABSENT));
                case GETS -> IntStream.range(0, 4).forEach(repeat -> read(node, new Query.Get(MAP, key)));
                case PAGES -> read(node, new Query.MapPage(MAP, i == 0 ? null : key, KEYS));
                case REMOVALS -> write(node, new MapAction.Remove(MAP, key, null));
                case OFFERS -> write(node, new QueueAction.Offer(QUEUE, List.of(value())));
                case BROWSES -> read(node, new Query.Browse(QUEUE, i, KEYS));
                case POLLS -> write(node, new QueueAction.Poll(QUEUE, count - i));
                // These have no payload, but their encoding is large. The queue has no room for them.
                case EMPTY_ELEMENTS ->
                    write(
                            node,
                            new QueueAction.Offer(
                                    QUEUE, Collections.nCopies(limits.payloadBytes() * 3 / 8, new byte[0])));
            }
        }
    }

    private static Action put(byte[] key, byte[] value, MapAction.Condition condition) {
        return new MapAction.Put(MAP, key, value, condition, 0);
    }

    /** Returns a value of any legal size, but mostly one just below a limit. */
    private byte[] value() {
        int max = limits.payloadBytes();
        int[] bounds = {
            1, limits.batchBytes(), limits.pageBytes(), limits.responseBytes(), max, max, 1 + random.nextInt(max)
        };
        return filled(bounds[random.nextInt(bounds.length)] - 1);
    }

    /** The content depends on the length, so that a truncated or mixed value is detected. */
    private static byte[] filled(int length) {
        byte[] value = new byte[length];
        Arrays.fill(value, (byte) ('a' + length % 23));
        return value;
    }

    private void write(SimulatedNode node, Action action) {
        calls++;
        pending.add(node.client().write(action, timeoutNanos).thenAccept(done -> {
            done.bodies().forEach(this::checkIntact);
            if (done.result() instanceof Result.Previous previous) {
                checkIntact(previous.value());
            }
            cluster.monitor().states.latest().sessions().values().forEach(this::checkRemembered);
        }));
    }

    private void read(SimulatedNode node, Query query) {
        pending.add(node.client().read(query, timeoutNanos).thenAccept(done -> {
            done.bodies().forEach(this::checkIntact);
            if (done.answer() instanceof Answer.Value found) {
                checkIntact(found.value());
            } else if (done.answer() instanceof Answer.Page page) {
                page.values().forEach(this::checkIntact);
            } else if (done.answer() instanceof Answer.Failed failed) {
                require(done.isUnknownName(), query + " fails: " + failed.message());
            }
        }));
    }

    private void checkIntact(byte @Nullable [] value) {
        require(value == null || Arrays.equals(value, filled(value.length)), "a value has changed on its way");
    }

    private void checkRemembered(SessionState session) {
        long bytes = 0;
        for (StoredResults.Run run : session.results().runs()) {
            byte[] value = run.result() instanceof Result.Previous previous ? previous.value() : null;
            bytes += value == null ? 0 : value.length;
        }
        require(bytes <= limits.frameBytes() * 7L / 4, "a session remembers values of " + bytes + " bytes");
    }

    private void require(boolean condition, String message) {
        cluster.monitor().require(condition, "[R7]", () -> message);
    }
}
