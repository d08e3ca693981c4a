package io.ngrid.simulation;

import static io.ngrid.simulation.MessagingWorkload.MILLI;
import static io.ngrid.simulation.MessagingWorkload.RANKED;

import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryAction.Abandon.Cause;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.gateway.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Consumes the queues of the {@link MessagingWorkload} with polls and all kinds of receive [Q38] [Q40] [Q41]. Deliveries are settled in any
 * order and in every way, or left to expire. In half of the runs, most consumers are gateways [Q45] [Q46].
 */
final class MessagingConsumers {
    private final SimulatedCluster cluster;
    private final MessagingWorkload workload;
    private final SplittableRandom random;
    private final long timeoutNanos;
    private final List<DeliveryRef> rejected = new ArrayList<>();
    private final SplittableRandom gateways;
    private final boolean hasGateways;
    private long lastMark;

    MessagingConsumers(
            SimulatedCluster cluster,
            MessagingWorkload workload,
            SplittableRandom random,
            long timeoutNanos,
            long seed) {
        this.gateways = new SplittableRandom(seed * 31 + 11);
        this.hasGateways = gateways.nextBoolean();
        this.cluster = cluster;
        this.workload = workload;
        this.random = random;
        this.timeoutNanos = timeoutNanos;
    }

    void act(SimulatedNode node, @Nullable String temporary) {
        int which = random.nextInt(MessagingWorkload.CONSUMED.size() + 3);
        String name = which < MessagingWorkload.CONSUMED.size()
                ? MessagingWorkload.CONSUMED.get(which).name()
                : temporary != null && which == MessagingWorkload.CONSUMED.size() ? temporary : RANKED;
        GridState state = node.client().state();
        ReadOnlyQueue queue = state == null ? null : state.queue(name);
        int kind = random.nextInt(100);
        if (queue == null) {
            return;
        } else if (queue.isPaused() ? kind < 30 : kind < 2) {
            workload.write(node, new ElementAction.Pause(name, !queue.isPaused()));
        } else if (kind < 10 && !rejected.isEmpty()) {
            DeliveryRef letter = rejected.remove(random.nextInt(rejected.size()));
            workload.write(node, new ElementAction.Retry(letter.queue(), letter.sequence()));
        } else if (kind < 16) {
            browse(node);
        } else if (kind < 36) {
            workload.write(node, new QueueAction.Poll(name, 1 + random.nextInt(8)))
                    .thenAccept(done -> {
                        if (done.result() instanceof Result.Polled polled) {
                            checkBodies(polled.queue(), polled.sequences(), done.bodies());
                        }
                    });
        } else if (kind < 56) {
            consume(
                    node,
                    name,
                    workload.write(
                            node, new DeliveryAction.ReceiveChosen(name, choose(queue), anyLease(), isGateway(node))));
        } else {
            DeliveryAction.Receive receive =
                    new DeliveryAction.Receive(name, 1 + random.nextInt(5), anyLease(), isGateway(node));
            consume(
                    node,
                    name,
                    workload.track(
                            node.client().receiveWaiting(receive, random.nextInt(2) * (300 * MILLI), timeoutNanos)));
        }
    }

    /** Sequences in any order from the node's replica, which may be behind. Some are repeated, not ready, or gone. */
    private List<Long> choose(ReadOnlyQueue queue) {
        long from = Math.max(1, queue.tail() - 16);
        return random.longs(1 + random.nextInt(4), from, queue.tail() + 1)
                .map(sequence -> Math.min(queue.tail(), queue.elementFrom(sequence)))
                .boxed()
                .toList();
    }

    private void browse(SimulatedNode node) {
        workload.track(node.client().read(new Query.Browse(RANKED, 0, 100), timeoutNanos))
                .thenAccept(read -> {
                    if (read.answer() instanceof Answer.Elements elements) {
                        cluster.monitor().messaging.browsed(elements.sequences());
                        checkBodies(elements.queue(), elements.sequences(), read.bodies());
                    }
                });
    }

    private void consume(SimulatedNode node, String queue, CompletableFuture<GridClient.WriteResult> receive) {
        int starts = node.starts();
        receive.thenAccept(done -> {
            if (done.result() instanceof Result.Received batch
                    && !batch.sequences().isEmpty()) {
                checkBodies(batch.queue(), batch.sequences(), done.bodies());
                List<DeliveryRef> held = batch.sequences().stream()
                        .map(sequence -> new DeliveryRef(queue, batch.queue(), sequence, batch.receipt()))
                        .toList();
                if (random.nextInt(4) > 0) {
                    Action following = new DeliveryAction.ReceiveFollowing(
                            queue, held, 1 + random.nextInt(4), anyLease(), isGateway(node));
                    later(node, starts, 5, () -> consume(node, queue, workload.write(node, following)));
                }
                held.forEach(id -> later(node, starts, 300, () -> settle(node, id)));
            }
        });
    }

    private void later(SimulatedNode node, int starts, int maxMillis, Runnable task) {
        cluster.time().at(cluster.time().now() + random.nextInt(maxMillis) * MILLI, () -> {
            if (workload.isReady(node) && node.starts() == starts) {
                task.run();
            }
        });
    }

    private boolean isGateway(SimulatedNode node) {
        return hasGateways && gateways.nextInt(4) > 0;
    }

    private void settleAsGateway(SimulatedNode node, DeliveryRef id) {
        int kind = gateways.nextInt(10);
        if (kind < 6) {
            Cause cause = kind < 4 ? Cause.LOST : kind < 5 ? Cause.INTERRUPTED : Cause.EXPIRED;
            workload.write(node, new DeliveryAction.Abandon(id, cause, gateways.nextInt(4) == 0 ? anyLease() : 0));
        } else if (kind < 8) {
            // The step, its repetition and a fence race, as after a failover of a client.
            Mark mark = new Mark(new UUID(5, gateways.nextInt(3)), ++lastMark);
            Action step = new CompositeAction.Atomically(
                    List.of(),
                    List.of(new DeliveryAction.Ack(id), workload.offer(RANKED), new CompositeAction.RecordMark(mark)));
            for (Action action : List.of(step, step, new CompositeAction.Fence(mark))) {
                SimulatedNode any =
                        cluster.nodes().get(gateways.nextInt(cluster.nodes().size()));
                later(any, any.starts(), 30, () -> {
                    if (any.hasServedLevel()) {
                        workload.write(any, action);
                    }
                });
            }
        } else if (kind < 9) {
            Action check = new CompositeAction.CheckCodec(RANKED, gateways.nextBoolean() ? "bytes" : "string");
            // Two writes of one turn share an entry.
            workload.write(node, new CompositeAction.Atomically(List.of(), List.of(check, new DeliveryAction.Ack(id))));
            workload.write(node, new CompositeAction.Atomically(List.of(), List.of(check, workload.offer(RANKED))));
            // The second part undoes the first if the queue is full.
            Action letter = new DeliveryAction.SendDeadLetter(
                    RANKED, workload.offer(RANKED).element());
            workload.write(
                    node, new CompositeAction.Atomically(List.of(), List.of(check, letter, workload.offer(RANKED))));
            workload.keepExpired(node, gateways.nextBoolean());
        } // otherwise the lease expires
    }

    private void settle(SimulatedNode node, DeliveryRef id) {
        int kind = random.nextInt(20);
        if (isGateway(node)) {
            settleAsGateway(node, id);
        } else if (kind < 10) {
            workload.write(node, new DeliveryAction.Ack(id));
        } else if (kind < 11) {
            List<Action> parts = List.of(new DeliveryAction.Ack(id), workload.publication(), workload.offer(RANKED));
            workload.write(node, new CompositeAction.Atomically(List.of(), parts));
        } else if (kind < 15) {
            workload.write(node, new DeliveryAction.Nack(id, kind < 12 ? anyLease() : 0, kind < 14, "not now"));
        } else if (kind < 16) {
            workload.write(node, new DeliveryAction.Extend(id, anyLease()));
        } else if (kind < 17) {
            rejected.add(id);
            workload.write(node, new DeliveryAction.Reject(id, "poison"));
        } // otherwise the lease expires
    }

    /** The monitor has compared the stored values with the model. */
    private void checkBodies(long queue, List<Long> sequences, List<byte[]> bodies) {
        List<Long> stored = sequences.stream()
                .map(sequence -> cluster.monitor().states.value(queue, sequence))
                .toList();
        List<Long> got = bodies.stream()
                .map(body -> Values.decode(Envelope.payload(body)))
                .toList();
        cluster.monitor()
                .require(
                        got.equals(stored),
                        "[Q25]",
                        () -> "elements " + sequences + " are " + stored + ", but a caller got " + got);
    }

    private long anyLease() {
        return (100 + random.nextInt(800)) * MILLI;
    }
}
