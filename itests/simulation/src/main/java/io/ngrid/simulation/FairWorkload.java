package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.JobId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.OptionActions;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.settings.DeliveryOrder;
import io.ngrid.spi.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Offers the elements of a few tenants, one of which has a backlog, and consumes them in every way. Meanwhile, the order of the queue and its
 * limits change [Q60]. The {@link FairMonitor} checks the results. It starts at feature level 15.
 */
final class FairWorkload {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final String QUEUE = FairMonitor.QUEUE;
    static final int CAPACITY = 40;

    /** Without a limit on deliveries, no element is delivered alone [Q10]. */
    private static final QueueSettings PLAIN =
            QueueSettings.of(QUEUE, "bytes").withCapacity(CAPACITY).with(DeliverySettings.UNSET.withMaxDeliveries(0));

    private static final List<String> KEY_RATES = List.of("2/1s", "3/1s", "5/1s", "120/1s");
    private static final List<String> QUEUE_RATES = List.of("5/1s", "12/1s", "120/1s");

    /** The longest time without a delivery after the faults: a grace period [Q8], a lease or hold, an interval of a rate, and a call. */
    private static final long STALL_NANOS = 8 * SECOND;

    private final SimulatedCluster cluster;
    private final FairMonitor monitor;
    private final Recorder recorder;
    private final SplittableRandom random;
    private final long timeoutNanos;

    /** The mean number of calls between two changes of the settings. A rate must last for a period before it can be exceeded. */
    private final int callsPerChange;

    private final List<Long> rejected = new ArrayList<>();
    private final List<CompletableFuture<?>> pending = new ArrayList<>();
    private final boolean hasJobs;
    private long lastReleased = 1;
    private boolean stopped;

    FairWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.monitor = cluster.monitor().fair;
        this.recorder = recorder;
        this.random = new SplittableRandom(plan.seed() * 31 + 23);
        this.timeoutNanos = plan.operationTimeoutNanos();
        this.callsPerChange = (int) Plan.pick(random, 10, 30, 80);
        this.hasJobs = plan.hasJobs();
        monitor.activate();
        cluster.onCrash(node -> pending.clear()); // the calls of a crashed node never complete
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextInt(80) * MILLI, () -> {
            if (!stopped) {
                SimulatedNode node =
                        cluster.nodes().get(random.nextInt(cluster.nodes().size()));
                if (isReady(node)) {
                    act(node);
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

    private boolean isReady(SimulatedNode node) {
        return !stopped && KeyWorkload.isReady(node) && node.client().level() >= ReplayLevels.FAIR_QUEUES;
    }

    private void act(SimulatedNode node) {
        GridState state = node.client().state();
        ReadOnlyQueue queue = state == null ? null : state.queue(QUEUE);
        int kind = random.nextInt(100);
        boolean usesJobs = hasJobs && node.client().level() >= FeatureLevel.JOBS;
        if (queue == null) {
            write(node, new CatalogAction.DefineQueue(PLAIN, false));
        } else if (random.nextInt(queue.isFair() ? callsPerChange : 10) == 0) {
            write(node, new CatalogAction.DefineQueue(anySettings(usesJobs), true));
        } else if (usesJobs && kind < 4) {
            write(node, OptionActions.cancel(QUEUE, anyJob(anyTenant())));
        } else if (kind < 35) {
            for (int i = random.nextInt(4); i >= 0; i--) {
                write(node, anyOffer(usesJobs));
            }
        } else if (kind < 42) {
            operate(node, queue);
        } else if (kind < 47) {
            write(node, new QueueAction.Poll(QUEUE, 1 + random.nextInt(6)));
        } else if (kind < 52) {
            track(node.client().pollWaiting(new QueueAction.Poll(QUEUE, 2), 500 * MILLI, timeoutNanos));
        } else if (kind < 58) {
            List<Long> chosen = List.of(anyElement(queue), anyElement(queue), anyElement(queue));
            consume(node, write(node, new DeliveryAction.ReceiveChosen(QUEUE, chosen, anyNanos(), false)));
        } else {
            DeliveryAction.Receive receive = new DeliveryAction.Receive(QUEUE, 1 + random.nextInt(6), anyNanos());
            consume(
                    node,
                    track(node.client().receiveWaiting(receive, random.nextInt(2) * (500 * MILLI), timeoutNanos)));
        }
    }

    private QueueSettings anySettings(boolean usesJobs) {
        int kind = random.nextInt(10);
        DeliveryOrder order = kind < 7 ? DeliveryOrder.FAIR : kind < 9 ? DeliveryOrder.NORMAL : DeliveryOrder.STRICT;
        DeliverySettings settings = Settings.withOrder(PLAIN.deliveries(), order)
                .withOption("delivery.rate", sometimes(3, QUEUE_RATES))
                .withOption("in.flight.max", sometimes(6, List.of("2", "5")));
        return PLAIN.with(
                order == DeliveryOrder.FAIR
                        ? settings.withOption("key.rate", sometimes(2, KEY_RATES))
                                .withOption("key.in.flight.max", sometimes(1, List.of("1", "1", "2", "2", "4")))
                                .withOption("key.capacity", usesJobs ? sometimes(2, List.of("1", "3", "8")) : null)
                        : settings);
    }

    private @Nullable String sometimes(int oneIn, List<String> values) {
        return random.nextInt(oneIn) == 0 ? values.get(random.nextInt(values.size())) : null;
    }

    /** Most elements have the same priority, because only those compete for turns. */
    private Action anyOffer(boolean usesJobs) {
        String tenant = anyTenant();
        OfferOptions options = tenant == null ? OfferOptions.NONE : OfferOptions.NONE.withOrderingKey(tenant);
        if (usesJobs && random.nextInt(3) > 0) {
            options = random.nextBoolean() ? options.replacing(anyJob(tenant)) : options.keeping(anyJob(tenant));
        }
        options = random.nextInt(6) == 0 ? options.withPriority(random.nextBoolean() ? 1 : 8) : options;
        options = random.nextInt(8) == 0 ? options.withDelay(Duration.ofNanos(anyNanos())) : options;
        options =
                random.nextInt(8) == 0 ? options.withTimeToLive(options.delay().plusNanos(2 * anyNanos())) : options;
        long value = recorder.newValue();
        QueueAction.OfferWith offer = OptionActions.offer(QUEUE, Values.encode(value, 0), options);
        monitor.contents.put(
                value, new ModelElement.Content(value, options, offer.element().length()));
        return offer;
    }

    private @Nullable String anyTenant() {
        int tenant = random.nextInt(3) == 0 ? 1 : random.nextInt(5);
        return tenant == 0 ? null : "tenant-" + tenant;
    }

    private JobId anyJob(@Nullable String tenant) {
        return new JobId(tenant, "job-" + random.nextInt(3));
    }

    private void operate(SimulatedNode node, ReadOnlyQueue queue) {
        int kind = random.nextInt(6);
        if (kind < 3 && !rejected.isEmpty()) {
            write(node, new ElementAction.Retry(QUEUE, rejected.remove(random.nextInt(rejected.size()))));
        } else if (kind < 5) {
            write(node, new ElementAction.DeliverNow(QUEUE, random.nextBoolean() ? lastReleased : anyElement(queue)));
        } else {
            write(node, new ElementAction.Delete(QUEUE, anyElement(queue)));
        }
    }

    /** A sequence from the node's replica, which may lag. */
    private long anyElement(ReadOnlyQueue queue) {
        long from = random.nextLong(Math.max(1, queue.tail() - CAPACITY), queue.tail() + 1);
        return Math.min(queue.tail(), queue.elementFrom(from));
    }

    private void consume(SimulatedNode node, CompletableFuture<GridClient.WriteResult> receive) {
        int starts = node.starts();
        receive.thenAccept(done -> {
            Map<String, DeliveryRef> holders = new LinkedHashMap<>();
            List<DeliveryRef> held = deliveries(done);
            for (int i = 0; i < held.size(); i++) {
                DeliveryRef id = held.get(i);
                holders.put(String.valueOf(Envelope.of(done.bodies().get(i)).orderingKey()), id);
                later(node, starts, 400, () -> settle(node, id));
            }
            if (!held.isEmpty() && random.nextInt(3) == 0) {
                Action following = new DeliveryAction.ReceiveFollowing(
                        QUEUE, List.copyOf(holders.values()), 1 + random.nextInt(3), anyNanos(), false);
                later(node, starts, 200, () -> consume(node, write(node, following)));
            }
        });
    }

    private static List<DeliveryRef> deliveries(GridClient.WriteResult done) {
        return done.result() instanceof Result.Received batch
                ? batch.sequences().stream()
                        .map(sequence -> new DeliveryRef(QUEUE, batch.queue(), sequence, batch.receipt()))
                        .toList()
                : List.of();
    }

    private void later(SimulatedNode node, int starts, int maxMillis, Runnable task) {
        cluster.time().at(cluster.time().now() + random.nextInt(maxMillis) * MILLI, () -> {
            if (isReady(node) && node.starts() == starts) {
                task.run();
            }
        });
    }

    private void settle(SimulatedNode node, DeliveryRef id) {
        int kind = random.nextInt(20);
        if (kind < 11) {
            write(node, new DeliveryAction.Ack(id));
        } else if (kind < 15) {
            write(node, new DeliveryAction.Nack(id, kind < 13 ? anyNanos() : 0, random.nextBoolean(), "not now"));
        } else if (kind < 17) {
            lastReleased = id.sequence();
            write(node, new DeliveryAction.Release(id, anyNanos()));
        } else if (kind < 19) {
            rejected.add(id.sequence());
            write(node, new DeliveryAction.Reject(id, "poison"));
        } // otherwise the lease expires
    }

    private long anyNanos() {
        return (100 + random.nextInt(900)) * MILLI;
    }

    /**
     * One consumer drains the queue under its last settings. Its wait is longer than a stall may last, so only the leader's wakes can keep it
     * going [S5].
     */
    void checkWithoutFaults(SimulatedNode node) {
        while (monitor.size() > 0) {
            long epoch = cluster.monitor().states.latest().appliedEpoch();
            CompletableFuture<GridClient.WriteResult> receive = node.client()
                    .receiveWaiting(
                            new DeliveryAction.Receive(QUEUE, 8, 10 * SECOND), 2 * STALL_NANOS + SECOND, 5 * SECOND);
            cluster.time().tryRunUntil(() -> receive.isDone() || monitor.size() == 0, STALL_NANOS);
            if (cluster.monitor().states.latest().appliedEpoch() > epoch) { // a handback has begun another grace period
                cluster.time().tryRunUntil(() -> receive.isDone() || monitor.size() == 0, Grace.NANOS);
            }
            List<DeliveryRef> held =
                    receive.isDone() && !receive.isCompletedExceptionally() ? deliveries(receive.join()) : List.of();
            cluster.monitor()
                    .require(
                            !held.isEmpty() || monitor.size() == 0, // the last elements may expire
                            "[S5]",
                            () -> "a waiting consumer gets nothing after the faults: " + receive + "; " + monitor);
            cluster.monitor().check();
            held.forEach(id -> write(node, new DeliveryAction.Ack(id)));
            cluster.time().tryRunUntil(() -> receive.isDone() && pending() == 0, 2 * STALL_NANOS + SECOND);
        }
    }

    private CompletableFuture<GridClient.WriteResult> write(SimulatedNode node, Action action) {
        return track(node.client().write(action, timeoutNanos));
    }

    private CompletableFuture<GridClient.WriteResult> track(CompletableFuture<GridClient.WriteResult> call) {
        pending.add(call);
        return call;
    }
}
