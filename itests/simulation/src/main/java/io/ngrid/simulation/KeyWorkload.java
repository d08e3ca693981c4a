package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Producers that repeat their offers blindly on any node [Q26], and consumers of a few ordering keys that fail in every
 * way [Q27]. Also drives the {@link LockWorkload}.
 */
final class KeyWorkload {
    private static final long MILLI = 1_000_000;
    private static final String QUEUE = KeyMonitor.QUEUE;
    private static final Action CREATE = new CatalogAction.CreateQueue(
            new QueueSettings(QUEUE, "bytes", List.of(), KeyMonitor.CAPACITY, FullPolicy.REJECT)
                    .with(DeliverySettings.UNSET.withMaxDeliveries(0).withDedupWindow(KeyMonitor.WINDOW)));

    private final SimulatedCluster cluster;
    private final Recorder recorder;
    private final SplittableRandom random;
    private final long timeoutNanos;
    private final LockWorkload locks;
    private final List<QueueAction.OfferWith> offers = new ArrayList<>();
    private final List<Long> rejected = new ArrayList<>();
    private final List<CompletableFuture<?>> pending = new ArrayList<>();
    private long lastSequence = 1;
    private boolean stopped;

    KeyWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.random = new SplittableRandom(plan.seed() * 31 + 3);
        this.timeoutNanos = plan.operationTimeoutNanos();
        this.locks = new LockWorkload(cluster, plan, recorder, random.split(), this::write);
        cluster.onCrash(node -> pending.clear()); // the calls of a crashed node never complete
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextInt(160) * MILLI, () -> {
            if (!stopped) {
                SimulatedNode node =
                        cluster.nodes().get(random.nextInt(cluster.nodes().size()));
                if (isReady(node)) {
                    act(node);
                }
                locks.act();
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

    static boolean isReady(SimulatedNode node) {
        return node.isUp() && !node.isPaused() && node.hasServedLevel();
    }

    private void act(SimulatedNode node) {
        int kind = random.nextInt(20);
        if (!node.client().hasCreated(CREATE)) {
            write(node, CREATE);
        } else if (kind < 10) {
            offer(node, anyOffer());
        } else if (kind < 11) {
            write(node, new QueueAction.Poll(QUEUE, 3));
        } else if (kind < 12) {
            write(
                    node,
                    rejected.isEmpty()
                            ? new ElementAction.Cancel(QUEUE, Math.max(1, lastSequence - random.nextInt(8)))
                            : new ElementAction.Retry(QUEUE, rejected.remove(random.nextInt(rejected.size()))));
        } else {
            receive(node);
        }
    }

    /** A new offer, or an earlier one whatever its outcome was. Some of those are older than the window. */
    private QueueAction.OfferWith anyOffer() {
        if (!offers.isEmpty() && random.nextInt(5) < 2) {
            int recent = Math.min(offers.size(), random.nextBoolean() ? 3 : 30);
            return offers.get(offers.size() - 1 - random.nextInt(recent));
        }
        long value = recorder.newValue();
        String key = random.nextInt(8) == 0 ? null : "account-" + random.nextInt(4);
        QueueAction.OfferWith offer = new QueueAction.OfferWith(
                QUEUE,
                Envelope.wrap(Values.encode(value, 0), key, Map.of("value", Long.toString(value))),
                random.nextInt(8) == 0 ? null : new UUID(0, value),
                random.nextInt(8) == 0 ? randomNanos() : 0);
        offers.add(offer);
        return offer;
    }

    private void offer(SimulatedNode node, QueueAction.OfferWith offer) {
        write(node, offer).thenAccept(done -> {
            if (done.result() instanceof Result.Offered offered && offered.verdict() != Result.Verdict.FULL) {
                lastSequence = Math.max(lastSequence, offered.sequence());
                checkBody("[Q26]", offered.sequence(), offer.body());
            }
        });
    }

    private void receive(SimulatedNode node) {
        DeliveryAction.Receive receive =
                new DeliveryAction.Receive(QUEUE, 1 + random.nextInt(4), 100 * MILLI + randomNanos());
        int starts = node.starts();
        track(node.client().receiveWaiting(receive, random.nextInt(3) * (200 * MILLI), timeoutNanos))
                .thenAccept(done -> {
                    if (done.result() instanceof Result.Received batch) {
                        for (int i = 0; i < done.bodies().size(); i++) {
                            long sequence = batch.sequences().get(i);
                            checkBody("[Q25]", sequence, done.bodies().get(i));
                            DeliveryRef id = new DeliveryRef(QUEUE, batch.queue(), sequence, batch.receipt());
                            cluster.time().at(cluster.time().now() + random.nextInt(200) * MILLI, () -> {
                                if (!stopped && isReady(node) && node.starts() == starts) {
                                    settle(node, id);
                                }
                            });
                        }
                    }
                });
    }

    private void checkBody(String rule, long sequence, byte[] body) {
        StateMonitor states = cluster.monitor().states;
        long stored = states.value(states.latest().queues().get(QUEUE).get().created(), sequence);
        Envelope envelope = Envelope.of(body);
        cluster.monitor()
                .require(
                        Values.decode(Envelope.payload(body)) == stored
                                && envelope.headers().equals(Map.of("value", Long.toString(stored))),
                        rule,
                        () -> "element " + sequence + " is " + stored + ", but a caller got it for " + envelope);
    }

    private void settle(SimulatedNode node, DeliveryRef id) {
        int kind = random.nextInt(20);
        if (kind < 11) {
            write(node, new DeliveryAction.Ack(id));
        } else if (kind < 13) {
            write(node, new CompositeAction.Atomically(List.of(), List.of(new DeliveryAction.Ack(id), anyOffer())));
        } else if (kind < 16) {
            write(node, new DeliveryAction.Nack(id, random.nextBoolean() ? 0 : randomNanos(), kind < 15, "not now"));
        } else if (kind < 17) {
            rejected.add(id.sequence());
            write(node, new DeliveryAction.Reject(id, "poison"));
        } // otherwise the lease expires
    }

    private long randomNanos() {
        return (1 + random.nextInt(800)) * MILLI;
    }

    private CompletableFuture<GridClient.WriteResult> write(SimulatedNode node, Action action) {
        GridClient client = action instanceof LockAction.Break ? node.client() : node.application();
        return track(client.write(action, timeoutNanos));
    }

    private CompletableFuture<GridClient.WriteResult> track(CompletableFuture<GridClient.WriteResult> call) {
        pending.add(call);
        return call;
    }
}
