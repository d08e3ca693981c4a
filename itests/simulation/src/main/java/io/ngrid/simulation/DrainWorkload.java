package io.ngrid.simulation;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.ReplayLevels;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Drains a queue on all nodes into targets that are slow, and that reject the rest of some batches [S3]. Checks that a returned element keeps
 * its body, and that no element is accepted twice.
 */
final class DrainWorkload {
    private static final String QUEUE = "drained";
    private static final long MILLI = 1_000_000;
    private static final Action CREATE = new CatalogAction.CreateQueue(QueueSettings.of(QUEUE, "bytes"));

    private final SimulatedCluster cluster;
    private final Recorder recorder;
    private final CoordinationCalls calls;
    private final SplittableRandom random;
    private final long timeoutNanos;
    private final Set<Long> accepted = new HashSet<>();
    private final Set<Long> returned = new HashSet<>();
    private boolean stopped;

    DrainWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = new CoordinationCalls(cluster, plan);
        this.random = new SplittableRandom(plan.seed() * 31 + 16);
        this.timeoutNanos = plan.operationTimeoutNanos();
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextInt(400) * MILLI, () -> {
            if (!stopped) {
                act(cluster.nodes().get(random.nextInt(cluster.nodes().size())));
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

    private void act(SimulatedNode node) {
        if (!node.isUp() || node.isPaused() || node.client().level() < ReplayLevels.KEPT_PLACES) {
            return;
        }
        GridClient client = node.client();
        if (!client.hasCreated(CREATE)) {
            calls.write(node, CREATE);
        } else if (random.nextBoolean()) {
            calls.write(
                    node,
                    new QueueAction.Offer(
                            QUEUE, List.of(recorder.bytes(recorder.newValue()), recorder.bytes(recorder.newValue()))));
        } else {
            CompletableFuture<Boolean> processed = new CompletableFuture<>();
            calls.track(
                    node,
                    client.pollReturnable(new QueueAction.Poll(QUEUE, 4), processed, timeoutNanos),
                    polled -> cluster.time()
                            .at(
                                    cluster.time().now() + random.nextInt(300) * MILLI,
                                    () -> process(node, client, polled, processed)),
                    () -> {});
        }
    }

    private void process(
            SimulatedNode node, GridClient client, GridClient.WriteResult batch, CompletableFuture<Boolean> processed) {
        if (stopped
                || !node.isUp()
                || node.isPaused()
                || !node.client().isSameNode(client)
                || !(batch.result() instanceof Result.Polled polled)) {
            processed.complete(true);
            return;
        }
        List<Long> sequences = polled.sequences();
        int rejected = random.nextInt(sequences.size() + 1);
        for (int i = 0; i < rejected; i++) {
            accept(
                    polled.queue(),
                    sequences.get(i),
                    Values.decode(batch.bodies().get(i)));
        }
        if (rejected == sequences.size()) {
            processed.complete(true);
            client.flush();
            return;
        }
        List<Long> rest = List.copyOf(sequences.subList(rejected, sequences.size()));
        CompletableFuture<GridClient.WriteResult> call =
                client.renew(new ElementAction.ReturnRest(QUEUE, polled.queue(), rest), timeoutNanos);
        calls.track(
                node,
                call.whenComplete((result, error) -> processed.complete(true)),
                result -> returned.addAll(result.flag() ? rest : List.of()),
                () -> {});
    }

    private void accept(long queue, long sequence, long value) {
        InvariantMonitor monitor = cluster.monitor();
        monitor.require(
                monitor.states.value(queue, sequence) == value && accepted.add(sequence),
                "[S3]",
                () -> "a drain has accepted element " + sequence + " twice, or with the wrong value " + value);
        if (returned.contains(sequence)) {
            monitor.reached(CoordinationCase.DRAINED_AFTER_RETURN);
        }
    }
}
