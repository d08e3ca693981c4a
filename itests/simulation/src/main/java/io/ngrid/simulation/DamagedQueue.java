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
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * One producer and one consumer of a queue in a {@link DamageSimulation}. Their node never crashes and their timeout is long, so every call
 * must succeed, and every element must arrive exactly once.
 */
final class DamagedQueue {

    /** The order that must survive the absence of an element's only intact copy [D7]. */
    enum Order {
        NONE,
        BY_KEY,
        STRICT
    }

    private static final long MILLI = 1_000_000;
    private static final long TIMEOUT_NANOS = 60 * SimulatedCluster.SECOND;
    private static final int KEYS = 5;
    private static final int BACKLOG = 50;

    final String name;

    /** The number of elements that the consumer leaves in the queue, so that the others reach the disks. */
    int backlog = BACKLOG;

    boolean producing = true;
    long consumed;

    /** Whether an element has arrived before an older one. */
    boolean reordered;

    private final SimulatedCluster cluster;
    private final GridClient client;
    private final SplittableRandom random;
    private final Order order;
    private final boolean leases;
    private final int maxPadding;
    private final TreeSet<Long> outstanding = new TreeSet<>();
    private long lastValue;

    DamagedQueue(SimulatedCluster cluster, SimulatedNode node, Order order, SplittableRandom random) {
        this.cluster = cluster;
        this.client = node.client();
        this.order = order;
        this.random = random;
        name = "damaged-" + order.ordinal();
        leases = random.nextBoolean();
        maxPadding = (int) Plan.pick(random, 100, 600, 3_000);
        lastValue = (order.ordinal() + 1) * 1_000_000L;
        // A limit of one delivery shows any attempt that damage has used up, and a full queue must still take an
        // element back.
        QueueSettings settings = new QueueSettings(
                        name, "bytes", List.of(), Plan.pick(random, BACKLOG + 10, Long.MAX_VALUE), FullPolicy.REJECT)
                .with(DeliverySettings.UNSET.withStrict(order == Order.STRICT).withMaxDeliveries(1));
        cluster.await(client.write(new CatalogAction.CreateQueue(settings), TIMEOUT_NANOS));
        produce();
        consume();
    }

    Set<Long> outstanding() {
        return outstanding;
    }

    private void produce() {
        if (!producing) {
            return;
        }
        List<Long> values = LongStream.range(0, 1 + random.nextInt(10))
                .mapToObj(any -> ++lastValue)
                .toList();
        outstanding.addAll(values);
        call(new CompositeAction.OfferEach(values.stream().map(this::offer).toList()), done -> {
            if (((Result.OfferedEach) done.result()).offers().isEmpty()) {
                values.forEach(outstanding::remove);
            }
            cluster.time().after(200 * MILLI, 700 * MILLI, this::produce);
        });
    }

    private QueueAction.OfferWith offer(long value) {
        byte[] body = Envelope.wrap(
                Values.encode(value, random.nextInt(maxPadding)),
                order == Order.BY_KEY ? "key-" + value % KEYS : null,
                Map.of());
        return new QueueAction.OfferWith(name, body, null, 0);
    }

    private void consume() {
        Runnable next = () -> cluster.time().after(20 * MILLI, 300 * MILLI, this::consume);
        if (outstanding.size() <= backlog) {
            next.run();
        } else if (random.nextInt(10) == 0) {
            await(client.read(new Query.Browse(name, random.nextInt(BACKLOG), 10), TIMEOUT_NANOS), browsed -> {
                browsed.bodies().forEach(body -> require(outstanding.contains(value(body)), "shows " + value(body)));
                next.run();
            });
        } else {
            int max = (int) Plan.pick(random, 1, 5, 30);
            call(
                    leases
                            ? new DeliveryAction.Receive(name, max, 10 * TIMEOUT_NANOS)
                            : new QueueAction.Poll(name, max),
                    done -> {
                        done.bodies().forEach(body -> arrived(value(body)));
                        if (done.result() instanceof Result.Received received) {
                            received.sequences()
                                    .forEach(sequence -> call(
                                            new DeliveryAction.Ack(new DeliveryRef(
                                                    name, received.queue(), sequence, received.receipt())),
                                            acked -> require(
                                                    !acked.result().isNoOp(), "has ended the lease of " + sequence)));
                        }
                        next.run();
                    });
        }
    }

    private static long value(byte[] body) {
        return Values.decode(Envelope.payload(body));
    }

    private void arrived(long value) {
        require(outstanding.remove(value), "delivers " + value + ", which is wrong or has arrived before");
        consumed++;
        for (long older : outstanding.headSet(value)) {
            reordered |= order == Order.NONE;
            require(
                    order == Order.NONE || (order == Order.BY_KEY && older % KEYS != value % KEYS),
                    "delivers " + value + " before " + older);
        }
    }

    private void call(Action action, Consumer<GridClient.WriteResult> then) {
        await(client.write(action, TIMEOUT_NANOS), then);
    }

    private <T> void await(CompletableFuture<T> call, Consumer<T> then) {
        var _ = call.thenAccept(then).whenComplete((done, error) -> require(error == null, "fails a call: " + error));
    }

    private void require(boolean condition, String message) {
        cluster.monitor().require(condition, "[D7]", () -> name + " " + message);
    }
}
