package io.ngrid.node.command;

import java.util.List;
import java.util.UUID;

/** What applying a command entry came to [S1]. */
public sealed interface Outcome {
    /** Whether a node that has applied it can answer its callers without the leader [R5]: no results refer to elements, or are vain. */
    default boolean isWhole() {
        return this instanceof Executed executed
                        && executed.result().elements().isEmpty()
                        && !executed.result().isVain()
                || this instanceof Batch batch
                        && batch.parts().stream()
                                .allMatch(part -> part.outcome().isWhole());
    }

    /**
     * The session is open.
     *
     * @param session the session
     */
    record Opened(UUID session) implements Outcome {}

    /**
     * Executed, now or by an earlier entry.
     *
     * @param result the result
     */
    record Executed(Result result) implements Outcome {}

    /** Below the floor or closed: never executed by this entry, outcome unknown. */
    record Settled() implements Outcome {}

    /**
     * Not executed: a lower sequence is neither executed nor closed.
     *
     * @param from the first such sequence
     */
    record Gap(long from) implements Outcome {}

    /**
     * What the operations of a batch came to, in their order. Equal outcomes in a row are one part.
     *
     * @param first the sequence of the first operation
     * @param parts the parts
     */
    record Batch(long first, List<Part> parts) implements Outcome {}

    /**
     * Operations in a row that came to the same.
     *
     * @param count how many
     * @param outcome what each came to
     */
    record Part(int count, Outcome outcome) {
        private boolean isContinuedBy(Outcome next) {
            return outcome.equals(next)
                    && !(outcome instanceof Executed executed
                            && !executed.result().isShort());
        }

        /** Adds one more outcome to others. */
        public static void add(List<Part> parts, int count, Outcome outcome) {
            int last = parts.size() - 1;
            if (last >= 0 && parts.get(last).isContinuedBy(outcome)) {
                parts.set(last, new Part(parts.get(last).count + count, outcome));
            } else {
                parts.add(new Part(count, outcome));
            }
        }
    }

    /** The session does not exist: expired, outcome unknown [S2]. */
    record SessionUnknown() implements Outcome {}
}
