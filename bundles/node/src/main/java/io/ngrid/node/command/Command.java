package io.ngrid.node.command;

import io.ngrid.spi.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The payload of a {@link io.ngrid.spi.EntryKind#COMMAND} entry. */
public sealed interface Command {
    /**
     * Opens a session, and ends those of earlier starts of the same storage [S1]. Opening again changes nothing.
     *
     * @param session its ID
     * @param owner the node and its storage
     * @param start the node's start number
     */
    record OpenSession(UUID session, Member owner, long start) implements Command {}

    /**
     * Ends a session [S2].
     *
     * @param session its ID
     */
    record CloseSession(UUID session) implements Command {}

    /**
     * Executes an operation exactly once [S1].
     *
     * @param session its session
     * @param sequence its sequence, from 1
     * @param floor lowest sequence that its proxy has not settled
     * @param closed sequences above the floor that its proxy has settled, rising
     * @param readEmpty sequences of polls that the leader has answered as empty by a read: they count as executed, with
     *     that result
     * @param action what to do
     */
    record Execute(UUID session, long sequence, long floor, List<Long> closed, List<Long> readEmpty, Action action)
            implements Command {}

    /**
     * Executes operations of one session, each exactly once [S1]. Each is judged by itself: some may have been executed before.
     *
     * @param session their session
     * @param first the sequence of the first one; the others follow
     * @param floor as in {@link Execute}
     * @param closed as in {@link Execute}
     * @param readEmpty as in {@link Execute}
     * @param steps what to do
     */
    record Batch(UUID session, long first, long floor, List<Long> closed, List<Long> readEmpty, List<Step> steps)
            implements Command {
        /**
         * The same with polls that the leader has answered as empty.
         *
         * @param sequences their sequences
         * @return the batch
         */
        public Batch with(List<Long> sequences) {
            return new Batch(session, first, floor, closed, sequences, steps);
        }

        /** How many operations there are. */
        public int count() {
            return steps.stream().mapToInt(Step::count).sum();
        }
    }

    /** One or more operations in a row. */
    sealed interface Step {
        /** How many. */
        int count();

        /** One of them. */
        Action action(int position);

        /** Size of the elements, keys and values of all of them. */
        long bytes();
    }

    /**
     * Offers of one element each, to one queue.
     *
     * @param queue name of the queue
     * @param elements the elements
     */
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

    /**
     * Any other operation.
     *
     * @param action what to do
     */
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

    /** Makes steps of operations: offers to one queue are one step. */
    static List<Step> steps(List<Action> actions) {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < actions.size(); ) {
            List<byte[]> row = new ArrayList<>();
            String queue = "";
            while (i + row.size() < actions.size()
                    && actions.get(i + row.size()) instanceof QueueAction.Offer offer
                    && offer.bodies().size() == 1
                    && (row.isEmpty() || offer.queue().equals(queue))) {
                queue = offer.queue();
                row.add(offer.bodies().get(0));
            }
            steps.add(row.isEmpty() ? new Single(actions.get(i)) : new Offers(queue, PackedBodies.of(row)));
            i += Math.max(1, row.size());
        }
        return steps;
    }
}
