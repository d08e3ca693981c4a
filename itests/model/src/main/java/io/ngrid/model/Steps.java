package io.ngrid.model;

import io.ngrid.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The steps of one run in the format of {@code NGridSteps.tla}, up to a limit. */
final class Steps {
    private final Set<NodeId> voters;
    private final int limit;
    private final Consumer<String> listener;
    private final List<String> steps = new ArrayList<>();
    private long highestEpoch = 1;
    private String end = "";

    /**
     * @param voters the nodes that the specification models
     * @param limit maximum number of steps to record
     * @param listener receives every step
     */
    Steps(Set<NodeId> voters, int limit, Consumer<String> listener) {
        this.voters = voters;
        this.limit = limit;
        this.listener = listener;
    }

    /**
     * Adds a step with its name, the acting node, and arguments that are numbers, node names or lists of epochs. Steps
     * of learners are omitted: they count towards no quorum, and the specification has no learners until the voters
     * change.
     */
    void add(String name, NodeId node, Object... values) {
        if (isStopped() || !voters.contains(node)) {
            return;
        }
        StringBuilder step =
                new StringBuilder("<<\"").append(name).append("\", ").append(text(node));
        for (Object value : values) {
            step.append(", ").append(text(value));
        }
        steps.add(step.append(">>").toString());
        listener.accept("step " + steps.size() + " " + step);
        if (steps.size() >= limit) {
            end("the step limit");
        }
    }

    /** Records an epoch, so that the specification's bound can cover it. */
    void epoch(long epoch) {
        if (!isStopped()) {
            highestEpoch = Math.max(highestEpoch, epoch);
        }
    }

    /** Stops the recording. */
    void end(String reason) {
        if (!isStopped()) {
            end = reason;
        }
    }

    private boolean isStopped() {
        return !end.isEmpty();
    }

    List<String> list() {
        return List.copyOf(steps);
    }

    long highestEpoch() {
        return highestEpoch;
    }

    /** Why the recording stopped. */
    String endReason() {
        return isStopped() ? end : "the end of the run";
    }

    static String name(String step) {
        return step.substring(step.indexOf('"') + 1, step.indexOf('"', step.indexOf('"') + 1));
    }

    private static String text(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Steps::text).collect(Collectors.joining(", ", "<<", ">>"));
        }
        return value instanceof Number ? value.toString() : "\"" + value + "\"";
    }
}
