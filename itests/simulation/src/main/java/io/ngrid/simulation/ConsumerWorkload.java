package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Producers and consumers of one queue, on all nodes. Consumers receive elements and then acknowledge, release, extend,
 * reject or abandon them.
 */
final class ConsumerWorkload {
    private static final long MILLI = 1_000_000;

    private final SimulatedCluster cluster;
    private final Plan plan;
    private final Recorder recorder;
    private final SplittableRandom random;
    private final QueueSettings settings;
    private final @Nullable ExpiryWorkload expiry;
    private final @Nullable OperatorWorkload operators;
    private final List<CompletableFuture<?>> pending = new ArrayList<>();
    private final Set<Long> acknowledged = new HashSet<>();
    private long produced;
    private long calls;
    private boolean stopped;

    ConsumerWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.plan = plan;
        this.recorder = recorder;
        this.random = new SplittableRandom(plan.seed());
        DeliverySettings deliveries = new DeliverySettings(random.nextInt(4), null, null, random.nextInt(4) == 0, null);
        this.settings = QueueSettings.of(DeliveryMonitor.QUEUE, "bytes").with(deliveries);
        this.expiry = plan.seed() % 2 == 0 ? new ExpiryWorkload(cluster, plan, recorder) : null;
        this.operators =
                plan.variations().contains(Variation.OPERATORS) ? new OperatorWorkload(cluster, plan, recorder) : null;
        cluster.onCrash(node -> pending.removeIf(future -> !future.isDone()));
    }

    void start() {
        cluster.nodes().forEach(this::scheduleNext);
    }

    void stop() {
        stopped = true;
    }

    int pending() {
        pending.removeIf(CompletableFuture::isDone);
        return pending.size();
    }

    /** The number of pending calls that wait for a turn. */
    long waitingTurns() {
        return expiry == null ? 0 : expiry.waitingTurns(pending);
    }

    private void scheduleNext(SimulatedNode node) {
        long pause = 1 + (long) (-Math.log(1 - random.nextDouble()) * plan.thinkNanos() * 3);
        cluster.time().at(cluster.time().now() + pause, () -> {
            if (!stopped) {
                if (isReady(node)) {
                    act(node);
                }
                if (expiry != null && isReady(node)) {
                    expiry.act(node).forEach(this::track);
                }
                if (operators != null && isReady(node)) {
                    track(operators.act(node.client()));
                }
                scheduleNext(node);
            }
        });
    }

    private static boolean isReady(SimulatedNode node) {
        return node.isUp() && !node.isPaused() && node.hasServedLevel();
    }

    private void act(SimulatedNode node) {
        GridClient client = node.client();
        int kind = random.nextInt(20);
        boolean useFullRestore = calls % 2 == 0;
        if (!client.hasCreated(new CatalogAction.CreateQueue(settings))) {
            write(node, new CatalogAction.CreateQueue(settings));
        } else if (kind < 7) {
            write(node, new QueueAction.Offer(DeliveryMonitor.QUEUE, values()));
        } else if (kind < 8) {
            write(
                    node,
                    useFullRestore
                            ? restore(values(), randomNanos())
                            : new QueueAction.OfferDelayed(DeliveryMonitor.QUEUE, values(), randomNanos()));
        } else if (kind < 9) {
            Action offer = new QueueAction.Offer(DeliveryMonitor.QUEUE, values());
            Action idempotent = new CompositeAction.Idempotent("producer-" + node, ++produced, offer);
            write(node, idempotent);
            write(node, idempotent); // duplicate, as after a restart of the producer process
        } else if (kind < 10) {
            int max = 1 + random.nextInt(3);
            write(
                    node,
                    useFullRestore
                            ? new DeliveryAction.RedrivePage(DeliveryMonitor.QUEUE, max, 0, Long.MAX_VALUE)
                            : new DeliveryAction.Redrive(DeliveryMonitor.QUEUE, max));
        } else {
            String queue = kind < 11 ? DeliveryMonitor.DEAD_LETTERS : DeliveryMonitor.QUEUE;
            DeliveryAction.Receive receive = new DeliveryAction.Receive(queue, 1 + random.nextInt(3), randomNanos());
            CompletableFuture<GridClient.WriteResult> received = random.nextBoolean()
                    ? client.receiveWaiting(receive, random.nextInt(3_000) * MILLI, plan.operationTimeoutNanos())
                    : client.write(receive, plan.operationTimeoutNanos());
            int starts = node.starts();
            track(received).thenAccept(done -> {
                if (done.result() instanceof Result.Received batch) {
                    handle(node, starts, queue, batch, done.bodies());
                }
            });
        }
    }

    /** Restores one delayed element followed by dead letters. */
    private static Action restore(List<byte[]> bodies, long delay) {
        List<SavedElement> elements = new ArrayList<>();
        for (byte[] body : bodies) {
            SavedElement.DeadLetter letter =
                    elements.isEmpty() ? null : new SavedElement.DeadLetter("restored", 1, delay);
            elements.add(new SavedElement(
                    body, 0, letter == null ? delay : 0, false, RestoreAction.DEFAULT_TTL, null, letter));
        }
        return new RestoreAction.AddElements(DeliveryMonitor.QUEUE, elements);
    }

    private List<byte[]> values() {
        List<byte[]> values = new ArrayList<>();
        for (int i = random.nextInt(8) == 0 ? 4 : 1; i > 0; i--) {
            values.add(recorder.bytes(recorder.newValue()));
        }
        return values;
    }

    private long randomNanos() {
        return (1 + random.nextInt(random.nextBoolean() ? 100 : 3_000)) * MILLI;
    }

    private void handle(SimulatedNode node, int starts, String queue, Result.Received result, List<byte[]> bodies) {
        for (int i = 0; i < bodies.size(); i++) {
            long sequence = result.sequences().get(i);
            long value = Values.decode(bodies.get(i));
            cluster.monitor()
                    .require(
                            cluster.monitor().states.value(result.queue(), sequence) == value
                                    || cluster.monitor().states.isLost(value),
                            "[R5]",
                            () -> "element " + sequence + " of " + queue + " was returned as " + value);
            DeliveryRef id = new DeliveryRef(queue, result.queue(), sequence, result.receipt());
            cluster.time().at(cluster.time().now() + random.nextInt(200) * MILLI, () -> {
                if (node.isUp() && node.starts() == starts && !node.isPaused()) {
                    settle(node, id, value);
                }
            });
        }
    }

    private void settle(SimulatedNode node, DeliveryRef id, long value) {
        int kind = random.nextInt(20);
        if (kind < 11) {
            acknowledge(node, new DeliveryAction.Ack(id), value);
        } else if (kind < 12) {
            Action offer = new QueueAction.Offer(DeliveryMonitor.QUEUE, values());
            acknowledge(
                    node, new CompositeAction.Atomically(List.of(), List.of(offer, new DeliveryAction.Ack(id))), value);
        } else if (kind < 15) {
            long delay = random.nextBoolean() ? 0 : randomNanos();
            write(node, new DeliveryAction.Nack(id, delay, random.nextInt(3) > 0, "not now", stackTrace(node, id)));
        } else if (kind < 16) {
            write(node, new DeliveryAction.Extend(id, randomNanos()));
            acknowledge(node, new DeliveryAction.Ack(id), value);
        } else if (kind < 17) {
            write(node, new DeliveryAction.Reject(id, "cannot be handled", stackTrace(node, id)));
        } // otherwise the lease expires
    }

    /** Unlike a worker, this sends traces with any attempt, as a node with an outdated replica could. */
    private static String stackTrace(SimulatedNode node, DeliveryRef id) {
        return id.receipt() % 4 != 0 ? "at " + id : "";
    }

    private void acknowledge(SimulatedNode node, Action action, long value) {
        write(node, action).thenAccept(done -> {
            boolean acked = done.result() instanceof Result.Flag flag && flag.value()
                    || done.result() instanceof Result.Step step && step.verdict() == Result.Verdict.DONE;
            cluster.monitor()
                    .require(
                            !acked
                                    || acknowledged.add(value)
                                    || cluster.monitor().states.isLost(value)
                                    || cluster.mayLoseWrites,
                            "[Q4]",
                            () -> "value " + value + " was acknowledged twice");
        });
    }

    private CompletableFuture<GridClient.WriteResult> write(SimulatedNode node, Action action) {
        return track(node.client().write(action, plan.operationTimeoutNanos()));
    }

    long calls() {
        return calls;
    }

    private <T extends CompletableFuture<?>> T track(T call) {
        calls++;
        if (!call.isDone()) {
            pending.add(call);
        }
        return call;
    }

    /** Whether every lease and delay has expired [Q7]. */
    boolean isIdle() {
        return cluster.monitor().states.latest().nextDeadline() == Long.MAX_VALUE;
    }
}
