package io.ngrid.simulation.check;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks a history for consistency. Queues must be FIFO ({@link QueueChecker}), each map key must be linearizable and
 * multi-key calls atomic ({@link MapChecker}), and each session's writes must take effect in order across all queues and
 * maps ({@link IntervalAnalysis}).
 */
public final class Checker {
    private final History history;
    private final List<Finding> findings = new ArrayList<>();

    private Checker(History history) {
        this.history = history;
    }

    /**
     * Checks a history.
     *
     * @param history the history
     * @return the anomalies found
     * @throws IllegalArgumentException if two writes use the same value, which makes the history impossible to check
     */
    public static List<Finding> check(History history) {
        Checker checker = new Checker(history);
        checker.run();
        return checker.findings;
    }

    private void run() {
        IntervalAnalysis intervals = new IntervalAnalysis(history);
        findings.addAll(intervals.narrow());
        if (!findings.isEmpty()) {
            return;
        }
        for (History.Queue queue : history.queues()) {
            findings.addAll(new QueueChecker(queue, intervals.of(queue.name())).check());
        }
        for (String map : history.maps()) {
            findings.addAll(new MapChecker(map, intervals.of(map)).check());
        }
    }
}
