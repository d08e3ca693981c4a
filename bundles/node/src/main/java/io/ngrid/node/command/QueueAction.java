package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Actions that add elements to a queue, or remove them without a lease. */
public sealed interface QueueAction extends Action {
    /**
     * Appends elements, all or none. {@link Result.Flag}: false if they do not fit.
     *
     * @param queue name of the queue
     * @param bodies the elements, at least one
     */
    record Offer(String queue, List<byte[]> bodies) implements QueueAction {
        @Override
        public long bytes() {
            return Action.total(bodies);
        }

        @Override
        public Opcode opcode() {
            return Opcode.OFFER;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.DISK;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.arrays(bodies);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.queues().execute(this);
        }
    }

    /**
     * Appends elements that become ready after a delay, all or none [Q12]. {@link Result.Flag}: false if they do not fit.
     *
     * @param queue name of the queue
     * @param bodies the elements, at least one
     * @param delayNanos from 1 to {@link DeliveryAction#MAX_DELAY_NANOS}
     */
    record OfferDelayed(String queue, List<byte[]> bodies, long delayNanos) implements QueueAction {
        @Override
        public long bytes() {
            return Action.total(bodies);
        }

        @Override
        public Opcode opcode() {
            return Opcode.OFFER_DELAYED;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.DISK.holding(bodies.size());
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.arrays(bodies);
            out.varint(delayNanos);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.queues().execute(this);
        }
    }

    /**
     * Takes elements. {@link Result.Polled}, without elements if the queue is empty.
     *
     * @param queue name of the queue
     * @param max how many at most, from 1
     */
    record Poll(String queue, int max) implements QueueAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.POLL;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(max);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.queues().execute(this);
        }

        @Override
        public @Nullable String sourceQueue() {
            return max > 0 ? queue : null;
        }
    }

    /**
     * Moves the first elements of a queue to the end of another. {@link Result.Flag}: false, and nothing happens, if the first
     * element is another one by now, or they do not fit.
     *
     * @param from name of the queue that has them
     * @param first sequence of its first element
     * @param to name of the queue that gets them
     * @param bodies the elements, at least one; brought along, because the state has no bodies
     */
    record Move(String from, long first, String to, List<byte[]> bodies) implements QueueAction {
        @Override
        public long bytes() {
            return Action.total(bodies);
        }

        @Override
        public Opcode opcode() {
            return Opcode.MOVE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.DISK;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(from);
            out.varint(first);
            out.string(to);
            out.arrays(bodies);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.queues().execute(this);
        }
    }

    /**
     * Takes all elements and drops them. {@link Result.Done}.
     *
     * @param queue name of the queue
     */
    record Clear(String queue) implements QueueAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.CLEAR;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.queues().execute(this);
        }
    }

    /** Implemented by the state machine. */
    interface Handler {
        Result execute(Offer action);

        Result execute(OfferDelayed action);

        Result execute(Poll action);

        Result execute(Move action);

        Result execute(Clear action);

        Result execute(RestoreAction.AddElements action);
    }
}
