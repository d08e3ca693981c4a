package io.ngrid.node.command;

import io.ngrid.spi.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The payload of a {@link io.ngrid.spi.EntryKind#COMMAND} entry. */
public sealed interface Command {
    /**
     * Opens a session, and ends the sessions from earlier starts of the same storage [S1]. Idempotent.
     *
     * @param owner the node and its storage
     * @param start the node's start number
     */
    record OpenSession(UUID session, Member owner, long start) implements Command {}

    /** Ends a session [S2]. */
    record CloseSession(UUID session) implements Command {}

    /**
     * Drops the older half of a temporary queue that exceeds its share of memory or disk, or below level 11 all of it [Q37]. The leader
     * proposes it without a session.
     */
    record DropElements(String queue) implements Command {}

    /**
     * Sets aside elements of which no reachable member has an intact copy, or reinstates repaired ones [D7]. The leader proposes it without
     * a session.
     *
     * @param created the creation index of the queue
     */
    record MarkDamaged(String queue, long created, List<Long> sequences, boolean damaged) implements Command {}

    /**
     * Executes an operation exactly once [S1].
     *
     * @param sequence the operation's sequence in its session, from 1
     * @param floor the lowest sequence that the proxy has not settled
     * @param closed sequences above the floor that the proxy has settled, ascending
     * @param readEmpty polls that the leader served as reads of an empty queue; they count as executed with an empty
     *     result
     */
    record Execute(UUID session, long sequence, long floor, List<Long> closed, List<Long> readEmpty, Action action)
            implements Command {}

    /**
     * Executes consecutive operations of one session, each exactly once [S1]. Each is deduplicated separately, because
     * some may have been executed already. The other components are as in {@link Execute}.
     *
     * @param first sequence of the first operation
     */
    record Batch(UUID session, long first, long floor, List<Long> closed, List<Long> readEmpty, List<Step> steps)
            implements Command {
        /** Returns a copy with the given {@link #readEmpty} sequences. */
        public Batch with(List<Long> sequences) {
            return new Batch(session, first, floor, closed, sequences, steps);
        }

        /** Whether it consists of one action that must not share its entry with others. */
        public boolean isExclusive() {
            return steps.size() == 1
                    && steps.getFirst() instanceof Single single
                    && !single.action().isBatchable();
        }

        /** The number of operations. */
        public int count() {
            int count = 0;
            for (Step step : steps) {
                count += step.count();
            }
            return count;
        }
    }

    /** One or more consecutive operations of a batch. */
    sealed interface Step {
        int count();

        Action action(int position);

        /** Total size of their elements, keys and values. */
        long bytes();
    }

    /** Consecutive single-element offers to one queue. */
    record Offers(String queue, PackedBodies elements) implements Step {
        @Override
        public int count() {
            return elements.count();
        }

        @Override
        public long bytes() {
            return elements.bytes();
        }

        @Override
        public Action action(int position) {
            return new QueueAction.Offer(queue, List.of(elements.get(position)));
        }
    }

    /** Any other operation. */
    record Single(Action action) implements Step {
        @Override
        public int count() {
            return 1;
        }

        @Override
        public long bytes() {
            return action.bytes();
        }

        @Override
        public Action action(int position) {
            return action;
        }
    }

    /** Groups actions into steps, merging consecutive single-element offers to the same queue. */
    static List<Step> steps(List<Action> actions) {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < actions.size(); ) {
            List<byte[]> bodies = new ArrayList<>();
            String queue = "";
            while (i + bodies.size() < actions.size()
                    && actions.get(i + bodies.size()) instanceof QueueAction.Offer offer
                    && offer.bodies().size() == 1
                    && (bodies.isEmpty() || offer.queue().equals(queue))) {
                queue = offer.queue();
                bodies.add(offer.bodies().getFirst());
            }
            steps.add(bodies.isEmpty() ? new Single(actions.get(i)) : new Offers(queue, PackedBodies.of(bodies)));
            i += Math.max(1, bodies.size());
        }
        return steps;
    }
}
