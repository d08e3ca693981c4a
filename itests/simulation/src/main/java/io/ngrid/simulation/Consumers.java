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
import io.ngrid.spi.FeatureLevel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Consumers and producers of one queue on all nodes: they receive elements, and acknowledge, give back, keep or forget them. */
final class Consumers {
    private static final long MILLI = 1_000_000;

    private final SimulatedCluster cluster;
    private final Plan plan;
    private final Recorder recorder;
    private final SplittableRandom random;
    private final QueueSettings settings;
    private final @Nullable Goods goods;
    private final List<CompletableFuture<?>> pending = new ArrayList<>();
    private final Set<Long> acknowledged = new HashSet<>();
    private long produced;
    private long calls;
    private boolean over;

    Consumers(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.plan = plan;
        this.recorder = recorder;
        this.random = new SplittableRandom(plan.seed());
        DeliverySettings deliveries = new DeliverySettings(random.nextInt(4), null, null, random.nextInt(4) == 0, null);
        this.settings = QueueSettings.of(DeliveryWatch.QUEUE, "bytes").with(deliveries);
        this.goods = plan.seed() % 2 == 0 ? new Goods(cluster, plan, recorder) : null;
        cluster.onCrash(node -> pending.removeIf(future -> !future.isDone()));
    }

    void begin() {
        cluster.nodes().forEach(this::goOn);
    }

    void end() {
        over = true;
    }

    int pending() {
        pending.removeIf(CompletableFuture::isDone);
        return pending.size();
    }

    private void goOn(SimulatedNode node) {
        long pause = 1 + (long) (-Math.log(1 - random.nextDouble()) * plan.thinkNanos() * 3);
        cluster.time().at(cluster.time().now() + pause, () -> {
            if (!over) {
                if (isReady(node)) {
                    act(node);
                }
                if (goods != null && isReady(node)) {
                    goods.act(node).forEach(this::follow);
                }
                goOn(node);
            }
        });
    }

    private static boolean isReady(SimulatedNode node) {
        return node.isUp() && !node.isPaused() && node.client().level() >= FeatureLevel.DELIVERIES;
    }

    private void act(SimulatedNode node) {
        GridClient client = node.client();
        int kind = random.nextInt(20);
        boolean level6 = client.level() >= FeatureLevel.FULL_RESTORE && calls % 2 == 0;
        if (!client.hasCreated(new CatalogAction.CreateQueue(settings))) {
            write(node, new CatalogAction.CreateQueue(settings));
        } else if (kind < 7) {
            write(node, new QueueAction.Offer(DeliveryWatch.QUEUE, values()));
        } else if (kind < 8) {
            write(
                    node,
                    level6
                            ? restore(values(), nanos())
                            : new QueueAction.OfferDelayed(DeliveryWatch.QUEUE, values(), nanos()));
        } else if (kind < 9) {
            Action offer = new QueueAction.Offer(DeliveryWatch.QUEUE, values());
            Action once = new CompositeAction.Idempotent("producer-" + node, ++produced, offer);
            write(node, once);
            write(node, once); // as after a restart of the producer's process
        } else if (kind < 10) {
            int max = 1 + random.nextInt(3);
            write(
                    node,
                    level6
                            ? new DeliveryAction.RedrivePage(DeliveryWatch.QUEUE, max, 0, Long.MAX_VALUE)
                            : new DeliveryAction.Redrive(DeliveryWatch.QUEUE, max));
        } else {
            String queue = kind < 11 ? DeliveryWatch.LETTERS : DeliveryWatch.QUEUE;
            DeliveryAction.Receive receive = new DeliveryAction.Receive(queue, 1 + random.nextInt(3), nanos());
            CompletableFuture<GridClient.Done> received = random.nextBoolean()
                    ? client.receiveWaiting(receive, random.nextInt(3_000) * MILLI, plan.operationTimeoutNanos())
                    : client.write(receive, plan.operationTimeoutNanos());
            int starts = node.starts();
            follow(received).thenAccept(done -> {
                if (done.result() instanceof Result.Received got) {
                    handle(node, starts, queue, got, done.bodies());
                }
            });
        }
    }

    /** A delayed element, followed by dead letters. */
    private static Action restore(List<byte[]> bodies, long delay) {
        List<SavedElement> elements = new ArrayList<>();
        for (byte[] body : bodies) {
            SavedElement.DeadLetter letter =
                    elements.isEmpty() ? null : new SavedElement.DeadLetter("restored", 1, delay);
            elements.add(new SavedElement(
                    body, 0, letter == null ? delay : 0, false, RestoreAction.DEFAULT_TTL, null, letter));
        }
        return new RestoreAction.AddElements(DeliveryWatch.QUEUE, elements);
    }

    private List<byte[]> values() {
        List<byte[]> values = new ArrayList<>();
        for (int i = random.nextInt(8) == 0 ? 4 : 1; i > 0; i--) {
            values.add(recorder.bytes(recorder.newValue()));
        }
        return values;
    }

    private long nanos() {
        return (1 + random.nextInt(random.nextBoolean() ? 100 : 3_000)) * MILLI;
    }

    private void handle(SimulatedNode node, int starts, String queue, Result.Received got, List<byte[]> bodies) {
        for (int i = 0; i < bodies.size(); i++) {
            long sequence = got.sequences().get(i);
            long value = Values.decode(bodies.get(i));
            cluster.watch()
                    .require(
                            cluster.watch().states.value(got.queue(), sequence) == value
                                    || cluster.watch().states.isLost(value),
                            "[R5]",
                            () -> "element " + sequence + " of " + queue + " was told to be " + value);
            DeliveryRef id = new DeliveryRef(queue, got.queue(), sequence, got.receipt());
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
            Action offer = new QueueAction.Offer(DeliveryWatch.QUEUE, values());
            acknowledge(
                    node, new CompositeAction.Atomically(List.of(), List.of(offer, new DeliveryAction.Ack(id))), value);
        } else if (kind < 15) {
            long delay = random.nextBoolean() ? 0 : nanos();
            write(node, new DeliveryAction.Nack(id, delay, random.nextInt(3) > 0, "not now"));
        } else if (kind < 16) {
            write(node, new DeliveryAction.Extend(id, nanos()));
            acknowledge(node, new DeliveryAction.Ack(id), value);
        } else if (kind < 17) {
            write(node, new DeliveryAction.Reject(id, "cannot be handled"));
        } // otherwise its lease ends
    }

    private void acknowledge(SimulatedNode node, Action action, long value) {
        write(node, action).thenAccept(done -> {
            boolean acked = done.result() instanceof Result.Flag flag && flag.value()
                    || done.result() instanceof Result.Step step && step.verdict() == Result.Verdict.DONE;
            cluster.watch()
                    .require(
                            !acked
                                    || acknowledged.add(value)
                                    || cluster.watch().states.isLost(value)
                                    || cluster.mayLoseWrites,
                            "[Q4]",
                            () -> "value " + value + " was acknowledged twice");
        });
    }

    private CompletableFuture<GridClient.Done> write(SimulatedNode node, Action action) {
        return follow(node.client().write(action, plan.operationTimeoutNanos()));
    }

    /** How many calls there were. */
    long calls() {
        return calls;
    }

    private <T extends CompletableFuture<?>> T follow(T call) {
        calls++;
        if (!call.isDone()) {
            pending.add(call);
        }
        return call;
    }

    /** Whether nothing is in flight or waits any more: all has ended by itself [Q7]. */
    boolean isIdle() {
        return cluster.watch().states.latest().nextDeadline() == Long.MAX_VALUE;
    }
}
