package io.ngrid.simulation;

import static io.ngrid.simulation.Text.bytes;
import static io.ngrid.simulation.Text.text;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.map.StoredValue;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Adds to counters, and checks the sums against the outcomes that callers observed [Q51]. Each addition to a counter is another power of four, so each
 * digit of a sum in base four shows how often one addition was applied.
 */
final class CounterWorkload {
    static final String MAP = "counters";

    private static final int ADDITIONS_PER_COUNTER = 30;

    /** Only failing steps write this key. */
    private static final String INVALID = "invalid";

    /** The numbers are sets of additions, with one bit for each. */
    private static final class Counter {
        final String key;

        /** Atomic steps subtract from this key what they add to the counter. */
        final String opposite;

        long possible;
        long acknowledged;
        long inSteps;

        Counter(int number) {
            this.key = "credit-" + number;
            this.opposite = "debit-" + number;
        }
    }

    private final InvariantMonitor monitor;
    private final CoordinationCalls calls;
    private final SplittableRandom random;
    private final List<Counter> counters = new ArrayList<>();
    private int additions;

    CounterWorkload(InvariantMonitor monitor, CoordinationCalls calls, SplittableRandom random) {
        this.monitor = monitor;
        this.calls = calls;
        this.random = random;
    }

    void act(SimulatedNode node) {
        int digit = additions++ % ADDITIONS_PER_COUNTER;
        if (digit == 0) {
            counters.add(new Counter(counters.size()));
        }
        Counter counter = counters.get(counters.size() - 1);
        long delta = 1L << (2 * digit);
        switch (random.nextInt(6)) {
            case 0 -> addInFailingStep(node, counter, delta);
            case 1, 2 -> addInStep(node, counter, delta);
            default -> addAlone(node, counter, delta);
        }
    }

    private void addAlone(SimulatedNode node, Counter counter, long delta) {
        long required = counter.acknowledged | delta;
        submit(
                node,
                counter,
                delta,
                add(counter.key, delta),
                result -> checkSum(counter, ((Result.Count) result).value(), required));
    }

    private void addInStep(SimulatedNode node, Counter counter, long delta) {
        counter.inSteps |= delta;
        submit(node, counter, delta, step(add(counter.key, delta), add(counter.opposite, -delta)), result -> {
            monitor.require(
                    result instanceof Result.Step step && step.verdict() == Result.Verdict.DONE,
                    "[Q51]",
                    () -> "a valid step returns " + result);
            monitor.reached(CoordinationCase.ADDITION_IN_STEP);
        });
    }

    private void addInFailingStep(SimulatedNode node, Counter counter, long delta) {
        Action cause = random.nextBoolean()
                ? add(INVALID, Long.MAX_VALUE)
                : new MapAction.Put(MAP, bytes(INVALID), bytes("007"), MapAction.Condition.ALWAYS, 0);
        calls.write(
                node,
                step(add(counter.key, delta), cause, add(INVALID, 1)),
                result -> {
                    if (!isRejected(result)) {
                        monitor.require(
                                result instanceof Result.Failed failed && failed.reason() == Result.Reason.ARITHMETIC,
                                "[Q51]",
                                () -> "an invalid addition returns " + result);
                        monitor.reached(CoordinationCase.ADDITION_ROLLED_BACK);
                    }
                },
                () -> {});
    }

    private void submit(SimulatedNode node, Counter counter, long delta, Action action, Consumer<Result> check) {
        long epoch = monitor.states.latest().appliedEpoch();
        counter.possible |= delta;
        Runnable notExecuted = () -> counter.possible &= ~delta;
        calls.write(
                node,
                action,
                result -> {
                    if (isRejected(result)) {
                        notExecuted.run();
                        return;
                    }
                    check.accept(result);
                    counter.acknowledged |= delta;
                    if (monitor.states.latest().appliedEpoch() > epoch) {
                        monitor.reached(CoordinationCase.ADDITION_ACROSS_FAILOVER);
                    }
                },
                notExecuted);
    }

    private static boolean isRejected(Result result) {
        return result instanceof Result.Failed failed && failed.reason() == Result.Reason.STORAGE_FULL;
    }

    private void checkSum(Counter counter, long sum, long required) {
        monitor.require(
                (sum & required) == required && (sum & ~counter.possible) == 0,
                "[Q51]",
                () -> "in base four, " + counter.key + " is " + Long.toString(sum, 4)
                        + ", but each digit must be between those of " + Long.toString(required, 4) + " and "
                        + Long.toString(counter.possible, 4));
    }

    void checkStored() {
        for (Counter counter : counters) {
            long sum = stored(counter.key);
            checkSum(counter, sum, counter.acknowledged);
            monitor.require(
                    -stored(counter.opposite) == (sum & counter.inSteps),
                    "[Q51]",
                    () -> "a step on " + counter.key + " was applied in part");
            if (sum != counter.acknowledged) {
                monitor.reached(CoordinationCase.ADDITION_UNANSWERED_BUT_APPLIED);
            }
        }
        monitor.require(stored(INVALID) == 0, "[Q51]", () -> "a failed step has left a value");
    }

    private long stored(String key) {
        StoredValue value = monitor.states.latest().value(MAP, bytes(key));
        return value == null ? 0 : Long.parseLong(text(value.value()));
    }

    private static Action add(String key, long delta) {
        return new MapAction.Add(MAP, bytes(key), delta, 0, true);
    }

    private static Action step(Action... parts) {
        return new CompositeAction.Atomically(List.of(), List.of(parts));
    }
}
