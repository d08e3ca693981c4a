package io.ngrid.simulation;

import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.Request;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Makes the asynchronous calls of one node in a {@link LoadSimulation}, and counts their results. */
final class LoadCaller {
    static final String QUEUE = "documents";
    static final String MAP = "images";
    static final byte[] KEY = {1};
    private static final long STEP_NANOS = 5_000_000;

    SimulatedNode node;
    long completed;
    long unknown;
    long notExecuted;

    private final SimulatedCluster cluster;
    private final LoadPlan plan;
    private final byte[] element;
    private double callsPerStep;
    private double due;
    private long maxPending;
    private long pending;

    LoadCaller(SimulatedCluster cluster, LoadPlan plan, SimulatedNode node) {
        this.cluster = cluster;
        this.plan = plan;
        this.node = node;
        element = new byte[plan.elementBytes()];
        step();
    }

    /** Keeps a number of calls pending. */
    void limitTo(long calls) {
        maxPending = calls;
        callsPerStep = (double) calls;
    }

    /** Makes calls at a rate, however many are pending. */
    void offer(double callsPerSecond) {
        maxPending = Long.MAX_VALUE;
        callsPerStep = callsPerSecond * STEP_NANOS / SimulatedCluster.SECOND;
    }

    /** Continues on another node, and ignores the calls that are pending on this one. */
    void moveTo(SimulatedNode other) {
        node = other;
        pending = 0;
    }

    private void step() {
        for (due += callsPerStep; due >= 1 && mayCall(); due--) {
            pending++;
            SimulatedNode called = node;
            var _ = call().whenComplete((result, error) -> {
                if (called != node) {
                    return;
                }
                pending--;
                if (error == null) {
                    completed++;
                } else if (error instanceof OutcomeUnknownException) {
                    unknown++;
                    cluster.trace().note(node + ": " + error.getMessage());
                } else {
                    notExecuted++;
                }
            });
        }
        due = Math.min(due, 1);
        cluster.time().after(STEP_NANOS, STEP_NANOS, this::step);
    }

    /** The only thread cannot block, so a caller omits its calls while the node's admission would block it. */
    private boolean mayCall() {
        long callBytes = Request.OVERHEAD_BYTES + (plan.calls() == LoadPlan.Calls.OFFERS ? element.length : 0);
        return node.isUp()
                && !node.isPaused()
                && pending < maxPending
                && !(isPaced() && pending * callBytes >= node.backlogLimit());
    }

    boolean isPaced() {
        return plan.blocks() && plan.calls() != LoadPlan.Calls.POLLS;
    }

    private CompletableFuture<?> call() {
        long timeout = plan.operationTimeoutNanos();
        return switch (plan.calls()) {
            case OFFERS -> node.client().write(new QueueAction.Offer(QUEUE, List.of(element)), timeout);
            case GETS -> node.client().read(new Query.Get(MAP, KEY), timeout);
            case POLLS -> node.client().write(new QueueAction.Poll(QUEUE, 1), timeout);
        };
    }
}
