package io.ngrid.simulation;

import static io.ngrid.simulation.Text.bytes;
import static io.ngrid.simulation.Text.text;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares the calls of {@link WorkerWorkload} with the log. No later step or receive of a worker overtakes its step [S1], a caller learns the
 * step's true result [S3], and the parts of an element's steps are applied once, with its acknowledgement [Q19]. It also records what
 * {@link StartRules} must know about the log.
 */
final class WorkerMonitor {
    /** Counts for each element how often the parts of its steps were applied. */
    static final String EFFECTS = "effects";

    /** A step or a receive. Calls are numbered in the order in which they were made. */
    static final class Call {
        private final long worker;
        private final long number;
        private @Nullable Result logged;
        private boolean refused;

        private Call(long worker, long number) {
            this.worker = worker;
            this.number = number;
        }
    }

    private final InvariantMonitor monitor;
    private final Map<Object, Call> calls = new HashMap<>();
    private final Map<Long, Long> lastExecutedByWorker = new HashMap<>();
    private final Set<String> acknowledged = new HashSet<>();
    private final Set<String> unchecked = new TreeSet<>();

    /** For each queue of a worker, the last receipt before it became strict; {@link Long#MAX_VALUE} while it is not strict. */
    private final Map<String, Long> lastReceiptBeforeStrict = new TreeMap<>();

    private final Map<String, Long> lastReceipts = new HashMap<>();
    private final Map<DeliveryRef, Long> lastReceiptBeforeHold = new HashMap<>();

    WorkerMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    static String effectOf(DeliveryRef delivery) {
        return delivery.queue() + "/" + delivery.sequence();
    }

    /** Records a call before it is made. No two steps may begin with the same acknowledgement and the same kind of part, and no two receives may have the same lease. */
    Call calling(long worker, Action action) {
        Call call = new Call(worker, calls.size() + 1L);
        calls.put(identity(action), call);
        return call;
    }

    private static Object identity(Action action) {
        if (action instanceof CompositeAction.Atomically step && !step.steps().isEmpty()) {
            // The key of an addition is an array, so only its kind can be compared.
            Object second = step.steps().size() == 1 ? "" : step.steps().get(1).getClass();
            return List.of(step.steps().getFirst(), second);
        }
        return action instanceof DeliveryAction.Receive receive ? receive.leaseNanos() : "";
    }

    /** Records a result in the log, which may be that of a retry. */
    void executed(Action action, Result result) {
        if (action instanceof DeliveryAction.Receive receive && result instanceof Result.Received received) {
            lastReceipts.merge(receive.queue(), received.receipt(), Math::max);
        } else if (action instanceof DeliveryAction.Release release && result.equals(new Result.Flag(true))) {
            lastReceiptBeforeHold.putIfAbsent(
                    release.delivery(),
                    lastReceipts.getOrDefault(release.delivery().queue(), 0L));
        }
        Call call =
                result instanceof Result.Step || result instanceof Result.Received ? calls.get(identity(action)) : null;
        if (call == null) {
            return;
        }
        long last = lastExecutedByWorker.merge(call.worker, call.number, Math::max);
        if (action instanceof CompositeAction.Atomically step && call.logged == null) {
            call.logged = result;
            monitor.require(last == call.number, "[S1]", () -> "a later call has overtaken the step " + step);
            monitor.require(!call.refused, "[S4]", () -> "a step is executed after it was refused: " + step);
            recordEffects(step, ((Result.Step) result).verdict() == Result.Verdict.DONE);
        }
    }

    private void recordEffects(CompositeAction.Atomically step, boolean done) {
        for (Action part : step.steps()) {
            if (part instanceof MapAction.Add add) {
                String effect = text(add.key());
                unchecked.add(effect);
                monitor.require(
                        !done || acknowledged.add(effect), "[Q19]", () -> "two steps have succeeded for " + effect);
            }
        }
    }

    void afterApply(GridState state) {
        for (String effect : unchecked) {
            StoredValue value = state.value(EFFECTS, bytes(effect));
            String count = value == null ? "0" : text(value.value());
            String expected = acknowledged.contains(effect) ? "1" : "0";
            monitor.require(
                    count.equals(expected),
                    "[Q19]",
                    () -> "the parts for " + effect + " were applied " + count + " times instead of " + expected);
        }
        unchecked.clear();
        lastReceiptBeforeStrict.replaceAll((name, receipt) -> {
            ReadOnlyQueue queue = state.queue(name);
            return queue != null && queue.isStrict()
                    ? Math.min(receipt, queue.totals().receipts())
                    : Long.MAX_VALUE;
        });
    }

    /** Tracks the order of a queue from the next entry on. */
    void watch(String queue) {
        lastReceiptBeforeStrict.putIfAbsent(queue, Long.MAX_VALUE);
    }

    /** Whether a queue was strict before a receive, and has been strict ever since. */
    boolean isStrictSince(String queue, long receipt) {
        return receipt > lastReceiptBeforeStrict.getOrDefault(queue, Long.MAX_VALUE);
    }

    /** The last receipt of its queue before a delivery was released with a hold; empty if no such release has succeeded. */
    Optional<Long> lastReceiptBeforeHold(DeliveryRef delivery) {
        return Optional.ofNullable(lastReceiptBeforeHold.get(delivery));
    }

    void answered(Call step, Result.Step result) {
        monitor.require(
                result.equals(step.logged),
                "[S3]",
                () -> "a step has returned " + result + ", but its result was " + step.logged);
    }

    /** Records that a step was reported to have no effect. */
    void refused(Call step) {
        step.refused = true;
        monitor.require(step.logged == null, "[S4]", () -> "a step is refused, but its result was " + step.logged);
    }

    /** Whether a step has succeeded, whatever its caller has learned. */
    static boolean isDone(Call step) {
        return step.logged instanceof Result.Step result && result.verdict() == Result.Verdict.DONE;
    }
}
