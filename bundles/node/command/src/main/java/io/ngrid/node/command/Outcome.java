package io.ngrid.node.command;

import java.util.List;
import java.util.UUID;

/** The outcome of applying a command entry [S1]. */
public sealed interface Outcome {
    /**
     * Whether a follower that has applied the entry can complete its calls without the leader [R5]: no result
     * references elements or is a no-op.
     */
    default boolean isSelfContained() {
        return switch (this) {
            case Executed(Result result) -> result.elements().isEmpty() && !result.isNoOp();
            case Batch batch -> {
                for (Part part : batch.parts()) {
                    if (!part.outcome().isSelfContained()) {
                        yield false;
                    }
                }
                yield true;
            }
            case Opened _, Settled _, Gap _, SessionUnknown _ -> false;
        };
    }

    /** The session is open. */
    record Opened(UUID session) implements Outcome {}

    /** The operation was executed, by this entry or an earlier one. */
    record Executed(Result result) implements Outcome {}

    /**
     * The sequence is below the floor or closed. This entry did not execute it, and the original outcome is unknown.
     */
    record Settled() implements Outcome {}

    /**
     * Not executed, because a lower sequence is neither executed nor closed.
     *
     * @param from the lowest such sequence
     */
    record Gap(long from) implements Outcome {}

    /**
     * The outcomes of a batch, in order and run-length encoded.
     *
     * @param first sequence of the first operation
     */
    record Batch(long first, List<Part> parts) implements Outcome {}

    /** Consecutive operations with the same outcome. */
    record Part(int count, Outcome outcome) {
        private boolean isContinuedBy(Outcome next) {
            return outcome.equals(next)
                    && !(outcome instanceof Executed executed
                            && !executed.result().isMergeable());
        }

        /** Appends an outcome, merging it into the last part if possible. */
        public static void add(List<Part> parts, int count, Outcome outcome) {
            int last = parts.size() - 1;
            if (last >= 0 && parts.get(last).isContinuedBy(outcome)) {
                parts.set(last, new Part(parts.get(last).count + count, outcome));
            } else {
                parts.add(new Part(count, outcome));
            }
        }
    }

    /** The session does not exist or has expired. The outcome is unknown [S2]. */
    record SessionUnknown() implements Outcome {}
}
