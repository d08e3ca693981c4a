package io.ngrid.simulation;

import io.ngrid.api.NotExecutedException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Starts and tracks the calls of a workload. */
final class CoordinationCalls {
    private record Pending(SimulatedNode node, CompletableFuture<?> call) {}

    private final InvariantMonitor monitor;
    private final long timeoutNanos;
    private final List<Pending> pending = new ArrayList<>();

    CoordinationCalls(SimulatedCluster cluster, Plan plan) {
        this.monitor = cluster.monitor();
        this.timeoutNanos = plan.operationTimeoutNanos();
        cluster.onCrash(node -> pending.removeIf(each -> each.node.equals(node))); // they never complete
    }

    int pending() {
        pending.removeIf(each -> each.call.isDone());
        return pending.size();
    }

    void write(SimulatedNode node, Action action) {
        write(node, action, result -> {}, () -> {});
    }

    /** Neither callback runs if the outcome is unknown. */
    void write(SimulatedNode node, Action action, Consumer<Result> onResult, Runnable onNotExecuted) {
        track(node, node.client().write(action, timeoutNanos), done -> onResult.accept(done.result()), onNotExecuted);
    }

    void readIndex(SimulatedNode node, Consumer<GridClient.ReadResult> onResult) {
        track(node, node.client().readIndex(timeoutNanos), onResult, () -> {});
    }

    <T> void track(SimulatedNode node, CompletableFuture<T> call, Consumer<T> onResult, Runnable onNotExecuted) {
        pending.add(new Pending(node, call.whenComplete((result, error) -> {
            try {
                if (error == null) {
                    onResult.accept(result);
                } else if (error instanceof NotExecutedException) {
                    onNotExecuted.run();
                }
            } catch (RuntimeException e) { // the future would hide it
                monitor.fail("[S4]", "a caller on " + node + " cannot handle " + result + ": " + e);
            }
        })));
    }
}
