package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Actions on leases and dead letters. */
public sealed interface DeliveryAction extends Action {
    /** A lease lasts so long at most [Q4]. */
    long MAX_LEASE_NANOS = 3_600_000_000_000L;

    /** An element can be delayed for so long at most: 366 days. */
    long MAX_DELAY_NANOS = 366L * 24 * MAX_LEASE_NANOS;

    /** Most characters of a reason; the rest is cut off [Q13]. */
    int MAX_REASON = 200;

    /** Most conditions and steps of an {@link CompositeAction.Atomically} together [Q19]. */
    int MAX_STEPS = 1_000;

    /** What is done with one delivery. {@link Result.Flag}: false, and nothing happens, if the delivery is not valid [Q4]. */
    sealed interface Settling extends DeliveryAction {
        /**
         * The delivery.
         *
         * @return its ID
         */
        DeliveryRef delivery();

        @Override
        default long bytes() {
            return 0;
        }
    }

    /**
     * Hands out elements, lowest first, for a time [Q3]. {@link Result.Received}, without elements if none is ready.
     *
     * @param queue name of the queue
     * @param max how many at most, from 1
     * @param leaseNanos how long nobody else gets them; from 1 to {@link #MAX_LEASE_NANOS}
     */
    record Receive(String queue, int max, long leaseNanos) implements DeliveryAction {
        /** Whether its numbers are in their limits. */
        public boolean isAllowed() {
            return max > 0 && leaseNanos > 0 && leaseNanos <= MAX_LEASE_NANOS;
        }

        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RECEIVE;
        }

        @Override
        public Footprint footprint(StateView state) {
            boolean alreadyHeld = state.isDeadLetterQueue(queue);
            return alreadyHeld ? Footprint.NONE : Footprint.NONE.holding(max);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(max);
            out.varint(leaseNanos);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.deliveries().execute(this);
        }

        @Override
        public @Nullable String sourceQueue() {
            return isAllowed() ? queue : null;
        }
    }

    /**
     * Removes an element that was handled.
     *
     * @param delivery the delivery
     */
    record Ack(DeliveryRef delivery) implements Settling {
        @Override
        public Opcode opcode() {
            return Opcode.ACK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE.holding(-1);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            delivery.encode(out);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.deliveries().execute(this);
        }
    }

    /**
     * Gives an element back to its own place. It becomes a dead letter if it was handed out too often [Q10].
     *
     * @param delivery the delivery
     * @param delayNanos nobody gets it for so long; from 0 to {@link #MAX_DELAY_NANOS}
     * @param counted whether this attempt counts; false if nobody has begun to handle it
     * @param reason why, for people; kept with a dead letter
     */
    record Nack(DeliveryRef delivery, long delayNanos, boolean counted, String reason) implements Settling {
        @Override
        public Opcode opcode() {
            return Opcode.NACK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            delivery.encode(out);
            out.varint(delayNanos);
            out.bool(counted);
            out.string(reason);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.deliveries().execute(this);
        }
    }

    /**
     * Moves the end of a lease to so long from now, never to an earlier time.
     *
     * @param delivery the delivery
     * @param leaseNanos from 1 to {@link #MAX_LEASE_NANOS}
     */
    record Extend(DeliveryRef delivery, long leaseNanos) implements Settling {
        @Override
        public Opcode opcode() {
            return Opcode.EXTEND;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            delivery.encode(out);
            out.varint(leaseNanos);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.deliveries().execute(this);
        }
    }

    /**
     * Makes an element a dead letter. One that is a dead letter is given back.
     *
     * @param delivery the delivery
     * @param reason why, for people
     */
    record Reject(DeliveryRef delivery, String reason) implements Settling {
        @Override
        public Opcode opcode() {
            return Opcode.REJECT;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            delivery.encode(out);
            out.string(reason);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.deliveries().execute(this);
        }
    }

    /**
     * Appends elements as dead letters: what was polled and cannot be decoded. {@link Result.Flag}: always true.
     *
     * @param queue name of the queue whose dead letters they become
     * @param bodies the elements, at least one
     * @param reason why, for people
     */
    record AddDeadLetters(String queue, List<byte[]> bodies, String reason) implements DeliveryAction {
        @Override
        public long bytes() {
            return Action.total(bodies);
        }

        @Override
        public Opcode opcode() {
            return Opcode.ADD_DEAD_LETTERS;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.POLLED_DEAD_LETTERS;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.arrays(bodies);
            out.string(reason);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.deliveries().execute(this);
        }
    }

    /**
     * Puts dead letters back into their own places in the queue that they come from, lowest first, as far as there is room [Q14].
     * {@link Result.Count}: how many.
     *
     * @param queue name of the queue that gets them
     * @param max how many at most, from 1
     */
    record Redrive(String queue, int max) implements DeliveryAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.REDRIVE;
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
            return executor.deliveries().execute(this);
        }
    }

    /**
     * One page of a redrive that moves each dead letter at most once, and none that is newer than its first page [Q14]. {@link
     * Result.Redriven}.
     *
     * @param queue name of the queue that gets them
     * @param max the maximum number to move, from 1
     * @param from the lowest sequence to consider
     * @param cutoff log time after which dead letters are skipped; {@link Long#MAX_VALUE} for the first page
     */
    record RedrivePage(String queue, int max, long from, long cutoff) implements DeliveryAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.REDRIVE_PAGE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(max);
            out.varint(from);
            out.varint(cutoff);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.deliveries().execute(this);
        }
    }

    /** A reason as it is stored. */
    static String shortened(@Nullable String reason) {
        String text = reason == null ? "" : reason;
        if (text.length() <= MAX_REASON) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(MAX_REASON - 1)) ? MAX_REASON - 1 : MAX_REASON;
        return text.substring(0, end);
    }

    /** Implemented by the state machine. */
    interface Handler {
        Result execute(Receive action);

        Result execute(Ack action);

        Result execute(Nack action);

        Result execute(Extend action);

        Result execute(Reject action);

        Result execute(AddDeadLetters action);

        Result execute(Redrive action);

        Result execute(RedrivePage action);
    }
}
