package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.GridState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Fills the queues of {@link ConsumerWorkload} and {@link KeyWorkload}, and starts {@link SimulatedWorker}s on them. These compete with the
 * consumers of those workloads, and the same monitors check them.
 */
final class WorkerWorkload implements SimulatedWorker.Context {
    /** The queue to which steps offer. It is often full. */
    static final String RESULTS = "results";

    private static final long MILLI = 1_000_000;

    private final SimulatedCluster cluster;
    private final Recorder recorder;
    private final CoordinationCalls calls;
    private final SplittableRandom random;
    private final long timeoutNanos;
    private final List<Action> creations = new ArrayList<>();
    private long lastNumber;
    private boolean stopped;

    WorkerWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = new CoordinationCalls(cluster, plan);
        this.random = new SplittableRandom(plan.seed() * 31 + 17);
        this.timeoutNanos = plan.operationTimeoutNanos();
        creations.add(new CatalogAction.CreateMap(MapSettings.of(WorkerMonitor.EFFECTS, "string", "string")));
        creations.add(new CatalogAction.CreateQueue(new QueueSettings(RESULTS, "bytes", List.of(), 2, FullPolicy.REJECT)
                .with(DeliverySettings.UNSET.withDedupWindow(Duration.ofSeconds(2)))));
        if (!plan.variations().contains(Variation.CONSUMERS)) {
            creations.add(new CatalogAction.CreateQueue(QueueSettings.of(DeliveryMonitor.QUEUE, "bytes")
                    .with(DeliverySettings.UNSET.withMaxDeliveries(0).withStrict(random.nextBoolean()))));
        }
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextInt(400) * MILLI, () -> {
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
    }

    int pending() {
        return calls.pending();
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
        String queue = random.nextBoolean() ? DeliveryMonitor.QUEUE : KeyMonitor.QUEUE;
        GridState state = node.client().state();
        if (state == null || state.queue(queue) == null) {
            return;
        }
        if (random.nextInt(6) == 0) {
            calls.write(node, new QueueAction.Clear(RESULTS));
        }
        for (int i = random.nextInt(8); i > 0; i--) {
            calls.write(node, offer(queue));
        }
        SimulatedWorker.Style[] styles = SimulatedWorker.Style.values();
        new SimulatedWorker(this, node, queue, styles[random.nextInt(styles.length)], random.split()).start();
    }

    /** The elements have the form that the other consumers of their queue expect. */
    private Action offer(String queue) {
        long value = recorder.newValue();
        byte[] body = Values.encode(value, 0);
        if (queue.equals(DeliveryMonitor.QUEUE)) {
            return new QueueAction.Offer(queue, List.of(body));
        }
        Map<String, String> headers = Map.of("value", Long.toString(value));
        return new QueueAction.OfferWith(queue, Envelope.wrap(body, "account-" + random.nextInt(4), headers), null, 0);
    }

    @Override
    public SimulatedCluster cluster() {
        return cluster;
    }

    @Override
    public CoordinationCalls calls() {
        return calls;
    }

    @Override
    public long timeoutNanos() {
        return timeoutNanos;
    }

    @Override
    public boolean isStopped() {
        return stopped;
    }

    @Override
    public long nextNumber() {
        return ++lastNumber;
    }
}
