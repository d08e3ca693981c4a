package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A queue that takes all the memory it can get, and a small one that must keep working [Q33]. The first offers with deduplication keys, and
 * lets most of its leases expire into dead letters.
 */
final class GreedyWorkload {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long LONG_LEASE = 600 * SECOND;
    private static final byte[] BODY = {1};
    private static final String GREEDY = "greedy";
    private static final String DEAD_LETTERS = GREEDY + ".dlq";
    private static final String INNOCENT = "innocent";

    /** Long enough to exhaust the budget, and shorter than the time in which a run expects all deadlines to pass. */
    private static final Duration WINDOW = Duration.ofSeconds(16);

    private static final List<Action> CREATE = List.of(
            new CatalogAction.CreateQueue(QueueSettings.of(GREEDY, "bytes")
                    .with(DeliverySettings.UNSET.withMaxDeliveries(1).withDedupWindow(WINDOW))),
            new CatalogAction.CreateQueue(new QueueSettings(INNOCENT, "bytes", List.of(), 20, FullPolicy.REJECT)
                    .with(DeliverySettings.UNSET.withMaxDeliveries(0))));

    /** Their keys alone exceed every budget of a run. */
    private static final int TOO_MANY_OFFERS = 4_000;

    /** The rejections that a call may get. */
    private enum Allowed {
        NONE,
        DISK,
        DISK_OR_MEMORY
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final List<CompletableFuture<?>> pending = new ArrayList<>();
    private long timeoutNanos;
    private long keys;
    private long confirmedOffers;
    private boolean purged;
    private boolean stopped;

    GreedyWorkload(SimulatedCluster cluster, Plan plan) {
        this.cluster = cluster;
        this.random = new SplittableRandom(plan.seed() * 31 + 5);
        this.timeoutNanos = plan.operationTimeoutNanos();
        cluster.onCrash(node -> pending.clear()); // the calls of a crashed node never complete
    }

    /**
     * The value of {@code queues.memory.max} for a node. Nodes differ, so that the budget changes with the connections. They differ by less than
     * an eighth, because a node whose disk is replaced would otherwise stay a stopped learner until an operator raises its limit [M12].
     */
    static String memoryLimit(Plan plan, int node) {
        return (64 + (plan.seed() + node) % 4 * 2) + "K";
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextInt(100) * MILLI, () -> {
            if (!stopped) {
                SimulatedNode node =
                        cluster.nodes().get(random.nextInt(cluster.nodes().size()));
                if (KeyWorkload.isReady(node)) {
                    act(node);
                }
                checkNothingIsDropped();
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

    private void act(SimulatedNode node) {
        List<Action> missing = CREATE.stream()
                .filter(create -> !node.client().hasCreated(create))
                .toList();
        int kind = random.nextInt(100);
        if (!missing.isEmpty()) {
            missing.forEach(create -> write(node, create, Allowed.DISK));
        } else if (kind < 45) {
            offerGreedily(node, 1 + random.nextInt(40));
        } else if (kind < 57) {
            consume(node, GREEDY, 30, Allowed.DISK_OR_MEMORY);
        } else if (kind < 72) {
            write(node, new QueueAction.OfferDelayed(INNOCENT, List.of(BODY), 10 * MILLI), Allowed.DISK);
        } else if (kind < 87) {
            consume(node, INNOCENT, 2, Allowed.NONE);
        } else if (kind < 91) {
            consume(node, DEAD_LETTERS, 2, Allowed.NONE);
        } else if (kind < 95) {
            write(node, new QueueAction.Poll(GREEDY, 2), Allowed.NONE);
        } else if (kind < 99) {
            readDeadLetters(node);
        } else {
            purge(node, DEAD_LETTERS);
        }
    }

    /** Acknowledges the first two elements, and lets the other leases expire. */
    private void consume(SimulatedNode node, String queue, int max, Allowed allowed) {
        int starts = node.starts();
        write(node, new DeliveryAction.Receive(queue, max, 500 * MILLI), allowed)
                .thenAccept(done -> cluster.time().at(cluster.time().now() + MILLI, () -> {
                    if (!stopped && KeyWorkload.isReady(node) && node.starts() == starts) {
                        acks(queue, done.result()).limit(2).forEach(ack -> write(node, ack, Allowed.NONE));
                    }
                }));
    }

    private static Stream<Action> acks(String queue, @Nullable Result result) {
        return result instanceof Result.Received batch
                ? batch.sequences().stream()
                        .map(sequence -> new DeliveryAction.Ack(
                                new DeliveryRef(queue, batch.queue(), sequence, batch.receipt())))
                : Stream.empty();
    }

    private CompletableFuture<GridClient.WriteResult> offerGreedily(SimulatedNode node, int count) {
        List<Action> offers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            offers.add(new QueueAction.OfferWith(GREEDY, BODY, new UUID(1, ++keys), 0));
        }
        var call = write(node, new CompositeAction.Atomically(List.of(), offers), Allowed.DISK_OR_MEMORY);
        call.thenAccept(done -> {
            if (done.result() instanceof Result.Step step && step.verdict() == Result.Verdict.DONE) {
                confirmedOffers += count;
            }
        });
        return call;
    }

    private CompletableFuture<?> readDeadLetters(SimulatedNode node) {
        Query query = new Query.DeadLetters(GREEDY, 0, 5);
        return track(node.client().read(query, timeoutNanos), query, Allowed.NONE);
    }

    private CompletableFuture<?> purge(SimulatedNode node, String queue) {
        purged = true;
        return write(node, new QueueAction.Clear(queue), Allowed.NONE);
    }

    private void checkNothingIsDropped() {
        GridState state = cluster.monitor().states.latest();
        ReadOnlyQueue queue = state.queue(GREEDY);
        if (queue != null && queue.deadLetters() != null) {
            QueueCounts counts = state.counts(queue);
            long found = queue.totalSize()
                    + counts.dead()
                    + queue.polled()
                    + counts.acked()
                    + (purged ? counts.dropped() : 0);
            require(found >= confirmedOffers, "only " + found + " of " + confirmedOffers + " offers are accounted for");
        }
    }

    /** On a healthy cluster, exhausts the greedy queue's share, and checks that all other calls then succeed. */
    void checkAtTheLimit(SimulatedNode node) {
        if (!KeyWorkload.isReady(node)) {
            return;
        }
        timeoutNanos = 20 * SECOND;
        CREATE.forEach(create -> succeed(node, create));
        succeed(node, new QueueAction.Clear(INNOCENT));
        long first = keys;
        for (int count = 64; count > 0; count /= 4) {
            while (isAdmitted(offerGreedily(node, count))) {
                require(keys - first < TOO_MANY_OFFERS, "the offers of the greedy queue are never rejected");
                cluster.monitor().check();
            }
        }
        List<Action> acks = new ArrayList<>();
        for (int before = -1; acks.size() > before; ) {
            before = acks.size();
            var receive = write(node, new DeliveryAction.Receive(GREEDY, 100, LONG_LEASE), Allowed.DISK_OR_MEMORY);
            acks(GREEDY, isAdmitted(receive) ? receive.join().result() : null).forEach(acks::add);
        }
        succeed(node, new QueueAction.OfferWith(INNOCENT, BODY, new UUID(2, 0), 0));
        Result received = succeed(node, new DeliveryAction.Receive(INNOCENT, 1, LONG_LEASE));
        require(received == null || acks(INNOCENT, received).count() == 1, "the innocent queue delivers " + received);
        acks(INNOCENT, received).forEach(ack -> succeed(node, ack));
        acks.stream().limit(1).forEach(ack -> succeed(node, ack));
        succeed(node, new QueueAction.Poll(GREEDY, 1));
        succeed(node, new DeliveryAction.Receive(DEAD_LETTERS, 1, LONG_LEASE));
        isAdmitted(readDeadLetters(node));
        checkNothingIsDropped();
        isAdmitted(purge(node, DEAD_LETTERS));
        isAdmitted(purge(node, GREEDY));
        cluster.monitor().check();
    }

    private @Nullable Result succeed(SimulatedNode node, Action action) {
        var call = write(node, action, Allowed.NONE);
        return isAdmitted(call) ? call.join().result() : null;
    }

    /** Waits for a call. Only a rejection may fail it, unless a node detects earlier damage to its disk meanwhile [D2]. */
    private boolean isAdmitted(CompletableFuture<?> call) {
        cluster.time().tryRunUntil(call::isDone, timeoutNanos + SECOND);
        Throwable error =
                call.handle((result, failure) -> cause(failure)).getNow(new IllegalStateException("no answer"));
        require(
                error == null
                        || error instanceof StorageFullException
                        || cluster.nodes().stream().anyMatch(SimulatedNode::isDamaged),
                "a call fails after all faults: " + error);
        cluster.monitor().check();
        return error == null;
    }

    private CompletableFuture<GridClient.WriteResult> write(SimulatedNode node, Action action, Allowed allowed) {
        return track(node.client().write(action, timeoutNanos), action, allowed);
    }

    private <T> CompletableFuture<T> track(CompletableFuture<T> call, Object operation, Allowed allowed) {
        pending.add(call);
        call.whenComplete((result, failure) -> {
            if (cause(failure) instanceof StorageFullException full) {
                boolean memory = String.valueOf(full.getMessage()).contains("has no memory left");
                require(
                        allowed == Allowed.DISK_OR_MEMORY || (allowed == Allowed.DISK && !memory),
                        operation + " is rejected: " + full.getMessage());
            }
        });
        return call;
    }

    private static @Nullable Throwable cause(@Nullable Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    private void require(boolean condition, String message) {
        cluster.monitor().require(condition, "[Q33]", () -> message);
    }
}
