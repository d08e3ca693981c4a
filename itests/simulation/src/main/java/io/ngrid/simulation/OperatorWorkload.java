package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** Operators on all nodes list, change and pause two queues, in competition with their producers and consumers. */
final class OperatorWorkload {
    private static final long MILLI = 1_000_000;
    private static final CompletableFuture<GridClient.WriteResult> NOTHING = CompletableFuture.completedFuture(null);

    private final SimulatedCluster cluster;
    private final Recorder recorder;
    private final SplittableRandom random;
    private final long timeoutNanos;

    OperatorWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.random = new SplittableRandom(plan.seed() + 2);
        this.timeoutNanos = plan.operationTimeoutNanos();
    }

    /** Starts a call. The future completes after the call that follows from its result, if any. */
    CompletableFuture<?> act(GridClient client) {
        for (String name : ElementMonitor.QUEUES) {
            Action create = new CatalogAction.CreateQueue(
                    new QueueSettings(name, "bytes", List.of(), ElementMonitor.CAPACITY, FullPolicy.REJECT)
                            .with(DeliverySettings.UNSET.withMaxDeliveries(0)));
            if (!client.hasCreated(create)) {
                return client.write(create, timeoutNanos);
            }
        }
        String queue = anyQueue();
        int kind = random.nextInt(20);
        if (kind < 4) {
            return client.write(new QueueAction.Offer(queue, value()), timeoutNanos);
        } else if (kind < 6) {
            return client.write(new QueueAction.OfferDelayed(queue, value(), randomNanos()), timeoutNanos);
        } else if (kind < 7) {
            return client.pollWaiting(new QueueAction.Poll(queue, 2), randomNanos(), timeoutNanos);
        } else if (kind < 10) {
            return client.write(new DeliveryAction.Receive(queue, 1, randomNanos()), timeoutNanos)
                    .thenCompose(done -> settle(client, queue, done.result()));
        } else if (kind < 12) {
            return client.write(new ElementAction.Pause(queue, random.nextInt(3) == 0), timeoutNanos);
        }
        ElementState state = ElementState.values()[random.nextInt(ElementState.values().length)];
        return client.read(new Query.Listing(queue, state, 0, 5), timeoutNanos)
                .thenCompose(read -> change(client, queue, read));
    }

    private CompletableFuture<GridClient.WriteResult> settle(GridClient client, String queue, Result result) {
        int kind = random.nextInt(4);
        if (!(result instanceof Result.Received received)
                || received.sequences().isEmpty()
                || kind == 0) {
            return NOTHING;
        }
        DeliveryRef id =
                new DeliveryRef(queue, received.queue(), received.sequences().get(0), received.receipt());
        return client.write(
                kind == 1 ? new DeliveryAction.Ack(id) : new DeliveryAction.Reject(id, "poison"), timeoutNanos);
    }

    private CompletableFuture<GridClient.WriteResult> change(
            GridClient client, String queue, GridClient.ReadResult read) {
        if (!(read.answer() instanceof Answer.Listing page) || page.items().isEmpty()) {
            return NOTHING;
        }
        int position = random.nextInt(page.items().size());
        long sequence = page.items().get(position).sequence();
        byte[] body = read.bodies().get(position);
        cluster.monitor()
                .require(
                        cluster.mayLoseWrites
                                || cluster.monitor().states.value(page.queue(), sequence) == Values.decode(body),
                        "[Q23]",
                        () -> "element " + sequence + " of " + queue + " was listed as " + Values.decode(body));
        Action action = switch (random.nextInt(4)) {
            case 0 -> new ElementAction.Delete(queue, sequence);
            case 1 -> new ElementAction.Retry(queue, sequence);
            case 2 -> new ElementAction.DeliverNow(queue, sequence);
            default -> new ElementAction.Move(queue, page.queue(), sequence, anyQueue(), body);
        };
        return client.write(action, timeoutNanos);
    }

    private String anyQueue() {
        return ElementMonitor.QUEUES.get(random.nextInt(ElementMonitor.QUEUES.size()));
    }

    private List<byte[]> value() {
        return List.of(recorder.bytes(recorder.newValue()));
    }

    private long randomNanos() {
        return (1 + random.nextInt(2_000)) * MILLI;
    }
}
