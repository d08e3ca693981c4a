package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Fills a {@link WorkerQueue} and the queues of {@link ConsumerWorkload} and {@link KeyWorkload}, and runs {@link VirtualWorker}s on them for a few
 * seconds each. These compete with the consumers of those workloads, and the same monitors check them.
 */
final class WorkerWorkload {
    /** The queue to which steps offer. It is often full. */
    static final String RESULTS = "results";

    private static final long MILLI = 1_000_000;
    private static final int MAX_WORKERS = 4;

    /** Further elements would only make a run slower. */
    private static final int MAX_BACKLOG = 20;

    private static final List<String> QUEUES = List.of(DeliveryMonitor.QUEUE, KeyMonitor.QUEUE, WorkerQueue.NAME);

    /** The other workloads use lower caller IDs. */
    private static final long FIRST_CALLER = 1_000_000;

    private final SimulatedCluster cluster;
    private final Recorder recorder;
    private final CoordinationCalls calls;
    private final SplittableRandom random;
    private final long timeoutNanos;
    private final List<Action> creations = new ArrayList<>();
    private final WorkerQueue kind;
    private final List<VirtualWorker> workers = new ArrayList<>();
    private long lastNumber;
    private long nextCaller = FIRST_CALLER;
    private boolean stopped;

    WorkerWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = new CoordinationCalls(cluster, plan);
        this.random = new SplittableRandom(plan.seed() * 31 + 17);
        this.timeoutNanos = plan.operationTimeoutNanos();
        this.kind = WorkerQueue.of(plan.seed());
        creations.add(new CatalogAction.CreateMap(MapSettings.of(WorkerMonitor.EFFECTS, "string", "string")));
        creations.add(new CatalogAction.CreateQueue(new QueueSettings(RESULTS, "bytes", List.of(), 2, FullPolicy.REJECT)
                .with(DeliverySettings.UNSET.withDedupWindow(Duration.ofSeconds(2)))));
        if (!plan.variations().contains(Variation.CONSUMERS)) {
            creations.add(new CatalogAction.CreateQueue(QueueSettings.of(DeliveryMonitor.QUEUE, "bytes")
                    .with(DeliverySettings.UNSET.withMaxDeliveries(0).withStrict(random.nextBoolean()))));
        }
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextInt(500) * MILLI, () -> {
            if (!stopped) {
                SimulatedNode node =
                        cluster.nodes().get(random.nextInt(cluster.nodes().size()));
                if (KeyWorkload.isReady(node) && prepare(node)) {
                    act(node);
                }
                start();
            }
        });
    }

    void stop() {
        stopped = true;
        workers.forEach(worker -> worker.close(0));
    }

    int pending() {
        workers.removeIf(worker -> !worker.isRunning());
        return workers.size() + calls.pending();
    }

    /** Creates what is missing, and returns whether the node can use everything already. */
    private boolean prepare(SimulatedNode node) {
        List<Action> missing = creations.stream()
                .filter(creation -> !node.client().hasCreated(creation))
                .toList();
        missing.forEach(creation -> calls.write(node, creation));
        return missing.isEmpty();
    }

    private void act(SimulatedNode node) {
        GridState state = node.client().state();
        if (state == null) {
            return;
        }
        operate(node, state);
        workers.removeIf(worker -> !worker.isRunning());
        List<VirtualWorker> open =
                workers.stream().filter(worker -> !worker.isClosing()).toList();
        boolean startsWorker = open.size() < MAX_WORKERS;
        List<String> queues = (startsWorker ? QUEUES.stream() : open.stream().map(worker -> worker.queue))
                .filter(name -> state.queue(name) != null)
                .toList();
        if (queues.isEmpty()) {
            return;
        }
        String queue = queues.get(random.nextInt(queues.size()));
        long room = MAX_BACKLOG - Objects.requireNonNull(state.queue(queue)).totalSize();
        for (long i = Math.min(random.nextInt(9), room); i > 0; i--) {
            calls.write(node, offer(queue));
        }
        if (startsWorker) {
            SimulatedClient remote = node.remote();
            if (remote != null && remote.calls.canServe() && random.nextBoolean()) {
                // A client's handle waits for the view of its queue too.
                calls.track(
                        node,
                        remote.engine.follow(false, queue, state.appliedIndex(), timeoutNanos),
                        _ -> startWorker(node, remote.calls, queue),
                        () -> {});
            } else {
                startWorker(node, node.client(), queue);
            }
        }
    }

    /** Makes the calls of an operator. */
    private void operate(SimulatedNode node, GridState state) {
        if (random.nextInt(6) == 0) {
            calls.write(node, new QueueAction.Clear(RESULTS));
        }
        ReadOnlyQueue queue = state.queue(WorkerQueue.NAME);
        if (queue == null) {
            if (kind.existsAt(node.client().level())) {
                calls.write(node, new CatalogAction.DefineQueue(kind.settings(false), false));
            }
        } else if (random.nextInt(queue.isPaused() ? 2 : 20) == 0) {
            calls.write(node, new ElementAction.Pause(WorkerQueue.NAME, !queue.isPaused()));
        } else if (random.nextInt(30) == 0) {
            calls.write(node, new QueueAction.Clear(WorkerQueue.NAME));
        } else if (kind == WorkerQueue.CHANGING_ORDER && random.nextInt(5) == 0) {
            calls.write(node, new CatalogAction.DefineQueue(kind.settings(!queue.isStrict()), true));
        }
    }

    private void startWorker(SimulatedNode node, GridClient client, String queue) {
        if (stopped) {
            return;
        }
        VirtualWorker worker = new VirtualWorker(this, node, client, queue, WorkerProfile.any(random), random.split());
        workers.add(worker);
        worker.start();
        long lifeNanos = random.nextLong(WorkerProfile.pick(random, 500, 2_000, 5_000) * MILLI);
        if (random.nextInt(4) == 0) {
            worker.pause(random.nextLong(lifeNanos + 1), random.nextLong(WorkerProfile.pick(random, 5, 400) * MILLI));
        }
        worker.close(lifeNanos);
    }

    /** The elements have the form that the other consumers of their queue expect. */
    private Action offer(String queue) {
        long value = recorder.newValue();
        byte[] body = Values.encode(value, 0);
        if (queue.equals(KeyMonitor.QUEUE)) {
            Map<String, String> headers = Map.of("value", Long.toString(value));
            return new QueueAction.OfferWith(
                    queue, Envelope.wrap(body, "account-" + random.nextInt(4), headers), null, 0);
        } else if (queue.equals(WorkerQueue.NAME) && kind == WorkerQueue.CONCURRENT_KEYS) {
            return new QueueAction.OfferWith(
                    queue, Envelope.wrap(body, "team-" + random.nextInt(2), Map.of()), null, 0);
        }
        return new QueueAction.Offer(queue, List.of(body));
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    CoordinationCalls calls() {
        return calls;
    }

    long timeoutNanos() {
        return timeoutNanos;
    }

    /** A caller ID that no earlier call has returned. */
    long nextCaller() {
        return nextCaller++;
    }

    /** A number that no earlier call has returned. */
    long nextNumber() {
        return ++lastNumber;
    }
}
