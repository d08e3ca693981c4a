package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.node.command.Footprint.Kind;
import io.ngrid.spi.ReplayLevels;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Actions on leases and dead letters. */
public sealed interface DeliveryAction extends Action {
    /** Maximum duration of a lease [Q4]. */
    long MAX_LEASE_NANOS = 3_600_000_000_000L;

    /** Maximum delay of an element: 366 days. */
    long MAX_DELAY_NANOS = 366L * 24 * MAX_LEASE_NANOS;

    /** Maximum length of a reason; longer ones are truncated [Q13]. */
    int MAX_REASON = 200;

    /** Maximum total number of conditions and steps in a {@link CompositeAction.Atomically} [Q19]. */
    int MAX_STEPS = 10_000;

    /** The bit of an encoded lease that stands for {@link Leasing#forClient}. No valid lease has it. */
    long FOR_CLIENT = 1L << 62;

    /**
     * An action on one delivery. Returns {@link Result.Flag}: false, with no effect, if the lease is no longer valid
     * [Q4].
     */
    sealed interface Settling extends DeliveryAction {
        DeliveryRef delivery();

        @Override
        default long bytes() {
            return 0;
        }
    }

    /** An action that can make a dead letter of a delivery. Only its stack trace needs room on the disk [Q32]. */
    sealed interface Failing extends Settling {
        String reason();

        /** Kept only if this action makes a dead letter; empty if there is none. Requires feature level 14. */
        String stackTrace();

        Failing withStackTrace(String changed);

        default FailureText failure() {
            return new FailureText(reason(), stackTrace());
        }

        @Override
        default long bytes() {
            return FailureText.sizeOf(stackTrace());
        }

        @Override
        default Footprint footprint(StateView state) {
            return stackTrace().isEmpty() ? Footprint.NONE : Footprint.DISK;
        }
    }

    /** An action that leases elements. Returns {@link Result.Received}; a retry gets the deliveries that are still valid [Q9]. */
    sealed interface Leasing extends DeliveryAction {
        String queue();

        long leaseNanos();

        /** Whether a gateway receives for a client, so that an expired lease is a loss instead of an attempt [Q45]. */
        boolean forClient();

        @Override
        default int level() {
            return forClient() ? ReplayLevels.CLIENT_FAILOVER : opcode().level;
        }

        /** The last field of the encoding. */
        default long encodedLease() {
            return forClient() ? leaseNanos() | FOR_CLIENT : leaseNanos();
        }
    }

    /** Leases those of the elements that are ready [Q40]. */
    record ReceiveChosen(String queue, List<Long> sequences, long leaseNanos, boolean forClient) implements Leasing {
        public ReceiveChosen(String queue, List<Long> sequences, long leaseNanos) {
            this(queue, sequences, leaseNanos, false);
        }

        /** An upper bound, which keeps a batch of these within the size of a frame. */
        @Override
        public long bytes() {
            return 10L * sequences.size();
        }

        @Override
        public Opcode opcode() {
            return Opcode.RECEIVE_CHOSEN;
        }

        @Override
        public Footprint footprint(StateView state) {
            return state.isDeadLetterQueue(queue)
                    ? Footprint.NONE
                    : Footprint.NONE.adding(queue, Kind.LEASE, sequences.size());
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(sequences.size());
            sequences.forEach(out::varint);
            out.varint(encodedLease());
        }
    }

    /** Leases up to {@code max} elements that follow valid deliveries in their ordering keys [Q41]. */
    record ReceiveFollowing(String queue, List<DeliveryRef> held, int max, long leaseNanos, boolean forClient)
            implements Leasing {
        public ReceiveFollowing(String queue, List<DeliveryRef> held, int max, long leaseNanos) {
            this(queue, held, max, leaseNanos, false);
        }

        /** An upper bound, which keeps a batch of these within the size of a frame. */
        @Override
        public long bytes() {
            return held.size() * (queue.length() + 32L);
        }

        @Override
        public Opcode opcode() {
            return Opcode.RECEIVE_FOLLOWING;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE.adding(queue, Kind.LEASE, max);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(held.size());
            held.forEach(delivery -> delivery.encode(out));
            out.varint(max);
            out.varint(encodedLease());
        }
    }

    /**
     * Leases ready elements in delivery order [Q3]. Returns {@link Result.Received}, which is empty if none is
     * ready.
     *
     * @param max maximum number of elements, at least 1
     * @param leaseNanos from 1 to {@link #MAX_LEASE_NANOS}
     */
    record Receive(String queue, int max, long leaseNanos, boolean forClient) implements Leasing {
        public Receive(String queue, int max, long leaseNanos) {
            this(queue, max, leaseNanos, false);
        }

        /** Whether the arguments are in range. */
        public boolean isValid() {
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
            return state.isDeadLetterQueue(queue) ? Footprint.NONE : Footprint.NONE.adding(queue, Kind.LEASE, max);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(max);
            out.varint(encodedLease());
        }

        @Override
        public @Nullable String sourceQueue() {
            return isValid() ? queue : null;
        }
    }

    /** Removes an element that was processed. */
    record Ack(DeliveryRef delivery) implements Settling {
        @Override
        public Opcode opcode() {
            return Opcode.ACK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.ofAck(delivery);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            delivery.encode(out);
        }
    }

    /**
     * Returns an element to its original position, or dead-letters it if it has reached the delivery limit [Q10].
     *
     * @param delayNanos delay before the next delivery, from 0 to {@link #MAX_DELAY_NANOS}
     * @param counted whether the attempt counts; false if processing never began
     * @param reason free text, kept as the last error, or as the reason if the element is dead-lettered
     */
    record Nack(DeliveryRef delivery, long delayNanos, boolean counted, String reason, String stackTrace)
            implements Failing {
        /** Checks the size of the stack trace. */
        public Nack {
            FailureText.checkSize(stackTrace);
        }

        public Nack(DeliveryRef delivery, long delayNanos, boolean counted, String reason) {
            this(delivery, delayNanos, counted, reason, "");
        }

        @Override
        public Nack withStackTrace(String changed) {
            return new Nack(delivery, delayNanos, counted, reason, changed);
        }

        @Override
        public Opcode opcode() {
            return stackTrace.isEmpty() ? Opcode.NACK : Opcode.NACK_WITH_TRACE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            delivery.encode(out);
            out.varint(delayNanos);
            out.bool(counted);
            out.string(reason);
            if (!stackTrace.isEmpty()) {
                out.string(stackTrace);
            }
        }
    }

    /**
     * An application's release with a delay. Like a {@link Nack} that does not count, but also holds the element's ordering key back in a fair
     * queue [Q59].
     *
     * @param delayNanos from 1 to {@link #MAX_DELAY_NANOS}
     */
    record Release(DeliveryRef delivery, long delayNanos) implements Settling {
        @Override
        public Opcode opcode() {
            return Opcode.RELEASE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            delivery.encode(out);
            out.varint(delayNanos);
        }
    }

    /** Ends a delivery whose client is not at fault, without counting its attempt [Q45]. Returns a {@link Result.Flag}, like {@link Nack}. */
    record Abandon(DeliveryRef delivery, Cause cause, long delayNanos) implements Settling {
        /** Why the delivery ends. */
        public enum Cause {
            /** The client may have seen the element. */
            INTERRUPTED(1),
            /** The client has disappeared, possibly because of the element. */
            LOST(2),
            /** The element has expired in the client's buffer. */
            EXPIRED(3);

            final int code;

            Cause(int code) {
                this.code = code;
            }
        }

        @Override
        public Opcode opcode() {
            return Opcode.ABANDON;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            delivery.encode(out);
            out.u8(cause.code);
            out.varint(delayNanos);
        }
    }

    /**
     * Extends a lease to the given time from now. Never shortens it.
     *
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
    }

    /** Dead-letters an element. An element of a dead-letter queue is returned to that queue instead. */
    record Reject(DeliveryRef delivery, String reason, String stackTrace) implements Failing {
        /** Checks the size of the stack trace. */
        public Reject {
            FailureText.checkSize(stackTrace);
        }

        public Reject(DeliveryRef delivery, String reason) {
            this(delivery, reason, "");
        }

        @Override
        public Reject withStackTrace(String changed) {
            return new Reject(delivery, reason, changed);
        }

        @Override
        public Opcode opcode() {
            return stackTrace.isEmpty() ? Opcode.REJECT : Opcode.REJECT_WITH_TRACE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            delivery.encode(out);
            out.string(reason);
            if (!stackTrace.isEmpty()) {
                out.string(stackTrace);
            }
        }
    }

    /**
     * Adds elements that were polled but cannot be decoded as dead letters. Returns {@link Result.Flag}, always true.
     *
     * @param queue name of the source queue
     * @param bodies at least one element
     */
    record AddDeadLetters(String queue, List<byte[]> bodies, String reason) implements DeliveryAction {
        @Override
        public long bytes() {
            return Action.totalBytes(bodies);
        }

        @Override
        public Opcode opcode() {
            return Opcode.ADD_DEAD_LETTERS;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.DISK.adding(queue, Kind.POLLED_DEAD_LETTER, bodies.size());
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.arrays(bodies);
            out.string(reason);
        }
    }

    /** Adds a client's message to the dead letters of a queue, within the queue's shares [Q49]. Returns what {@link AddDeadLetters} does. */
    record SendDeadLetter(String queue, Slice body) implements DeliveryAction {
        /** It is stored, so all releases must use the same text. */
        public static final String REASON = "a client sent it to the dead-letter queue";

        @Override
        public long bytes() {
            return body.length();
        }

        @Override
        public Opcode opcode() {
            return Opcode.SEND_DEAD_LETTER;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.DISK.adding(queue, Kind.ELEMENT, 1).adding(queue, Kind.DEAD_LETTER, 1);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.slice(body);
        }
    }

    /**
     * Moves dead letters back to their original positions in the source queue, lowest first, while there is room [Q14].
     * Returns the number moved as a {@link Result.Count}.
     *
     * @param queue name of the source queue
     * @param max maximum number to move, at least 1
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
            return Footprint.NONE.adding(queue, Kind.REDRIVE, max);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(max);
        }
    }

    /**
     * One page of a redrive that moves each dead letter at most once, and none that is newer than its first page [Q14].
     * Returns {@link Result.Redriven}.
     *
     * @param queue name of the source queue
     * @param max maximum number to move, at least 1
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
            return Footprint.NONE.adding(queue, Kind.REDRIVE, max);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(max);
            out.varint(from);
            out.varint(cutoff);
        }
    }

    /** Truncates a reason to its stored length. */
    static String truncateReason(@Nullable String reason) {
        String text = reason == null ? "" : reason;
        if (text.length() <= MAX_REASON) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(MAX_REASON - 1)) ? MAX_REASON - 1 : MAX_REASON;
        return text.substring(0, end);
    }
}
