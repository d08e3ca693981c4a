package io.ngrid.node.state;

import io.ngrid.spi.FeatureLevel;
import java.util.List;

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
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.DISK;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.OFFER);
            out.string(queue);
            out.arrays(bodies);
        }

        @Override
        public Result execute(Execution execution) {
            QueueState target = execution.queue(queue);
            return target == null ? Execution.unknownQueue(queue) : execution.queueing.offer(target, bodies, 0);
        }

        @Override
        public boolean mayShareAnEntry() {
            return true;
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
        public int level() {
            return FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.DISK.holding(bodies.size());
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.OFFER_DELAYED);
            out.string(queue);
            out.arrays(bodies);
            out.varint(delayNanos);
        }

        @Override
        public Result execute(Execution execution) {
            QueueState target = execution.queue(queue);
            return target == null ? Execution.unknownQueue(queue) : execution.queueing.offer(target, this);
        }

        @Override
        public boolean mayShareAnEntry() {
            return true;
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
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.POLL);
            out.string(queue);
            out.varint(max);
        }

        @Override
        public Result execute(Execution execution) {
            QueueState target = execution.queue(queue);
            return target == null ? Execution.unknownQueue(queue) : execution.queueing.poll(target, max);
        }

        @Override
        public String takesFrom() {
            return max > 0 ? queue : "";
        }

        @Override
        public boolean mayShareAnEntry() {
            return true;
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
        public int level() {
            return SECOND_LEVEL;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.DISK;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.MOVE);
            out.string(from);
            out.varint(first);
            out.string(to);
            out.arrays(bodies);
        }

        @Override
        public Result execute(Execution execution) {
            QueueState source = execution.queue(from);
            QueueState target = execution.queue(to);
            return source == null || target == null
                    ? Execution.unknownQueue(source == null ? from : to)
                    : execution.queueing.move(source, target, this);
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
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.CLEAR);
            out.string(queue);
        }

        @Override
        public Result execute(Execution execution) {
            QueueState target = execution.queue(queue);
            return target == null ? Execution.unknownQueue(queue) : execution.queueing.clear(target);
        }
    }
}
