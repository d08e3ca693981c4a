package io.ngrid.simulation;

import io.ngrid.node.command.Result;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Records the {@link CoordinationCase}s that the acknowledgements of one worker reach. Each method for a call returns the observer of its reply. */
final class StepCases {
    /** A step with parts that has no reply yet. */
    private static final class Step {
        final long caller;
        boolean precedesReceive;

        Step(long caller) {
            this.caller = caller;
        }
    }

    private final SimulatedCluster cluster;
    private final InvariantMonitor monitor;
    private final String queue;
    private final List<Step> inFlight = new ArrayList<>();

    /** The elements of failed groups, with the outcome of each group. */
    private final Map<Element, Outcome> separated = new HashMap<>();

    StepCases(SimulatedCluster cluster, String queue) {
        this.cluster = cluster;
        this.monitor = cluster.monitor();
        this.queue = queue;
    }

    void receiving() {
        inFlight.forEach(step -> step.precedesReceive |= step.caller == cluster.caller());
    }

    void unansweredButApplied() {
        monitor.reached(CoordinationCase.STEP_UNANSWERED_BUT_APPLIED);
    }

    Function<WorkerCalls.Reply, WorkerCalls.Reply> stepSent() {
        boolean isPipelined = inFlight.size() >= 2;
        long epoch = monitor.states.latest().appliedEpoch();
        Step step = new Step(cluster.caller());
        inFlight.add(step);
        return reply -> {
            inFlight.remove(step);
            Result.Verdict verdict = reply.step();
            if (verdict != null && step.precedesReceive) {
                reachedBeforeReceive(verdict);
            }
            if (verdict != null && isPipelined) {
                monitor.reached(
                        monitor.states.latest().appliedEpoch() > epoch
                                ? CoordinationCase.STEPS_PIPELINED_ACROSS_FAILOVER
                                : CoordinationCase.STEPS_PIPELINED);
            }
            return reply;
        };
    }

    private void reachedBeforeReceive(Result.Verdict verdict) {
        monitor.reached(
                switch (verdict) {
                    case FULL, KEY_FULL -> CoordinationCase.JOINED_STEP_FULL;
                    case CHANGED -> CoordinationCase.JOINED_STEP_CHANGED;
                    case DUPLICATE -> CoordinationCase.JOINED_STEP_DUPLICATE;
                    case STALE -> CoordinationCase.JOINED_STEP_STALE;
                    case DONE, KEPT, LOCK_LOST -> CoordinationCase.JOINED_STEP_DONE;
                });
        if (verdict == Result.Verdict.FULL || verdict == Result.Verdict.DUPLICATE) {
            if (queue.equals(KeyMonitor.QUEUE)) {
                monitor.reached(CoordinationCase.JOINED_STEP_UNDONE_WITH_KEYS);
            } else if (queue.equals(DeliveryMonitor.QUEUE) && monitor.deliveries.isStrict()) {
                monitor.reached(CoordinationCase.JOINED_STEP_UNDONE_IN_STRICT_QUEUE);
            }
        }
    }

    Function<WorkerCalls.Reply, WorkerCalls.Reply> groupSent(List<Element> elements) {
        return reply -> {
            if (reply.outcome() == Outcome.DONE) {
                monitor.reached(CoordinationCase.ACKS_GROUPED);
            } else {
                elements.forEach(element -> separated.put(element, reply.outcome()));
            }
            return reply;
        };
    }

    Function<WorkerCalls.Reply, WorkerCalls.Reply> ackSent(Element element) {
        return reply -> {
            Outcome group = separated.get(element);
            if (group == Outcome.STALE && reply.outcome() == Outcome.DONE) {
                monitor.reached(CoordinationCase.ACKS_SEPARATED_AFTER_STALE);
            } else if (group != null && group.isTransient() && !reply.outcome().isTransient()) {
                monitor.reached(CoordinationCase.ACKS_SEPARATED_AFTER_ERROR);
            }
            return reply;
        };
    }
}
