package io.ngrid.node.state.queue;

import org.jspecify.annotations.Nullable;

/**
 * What a queue knows of an element that is not simply ready for the first time [Q1].
 *
 * @param place where it is
 * @param attempts how often it has been handed out, as far as that counts [Q10]
 * @param receipt the receipt of the receive that has it, 0 unless it is in flight
 * @param end when its lease or its delay ends; {@link #NO_END} if it is ready
 * @param node the node that has it, or had it last; null if none had
 * @param lasting whether no time to live ends it, because it was a dead letter [Q14]
 * @param letter why it is a dead letter; null if it is none
 */
public record DeliveryRecord(
        Status place,
        int attempts,
        long receipt,
        long end,
        @Nullable String node,
        boolean lasting,
        @Nullable DeadLetter letter) {
    public static final long NO_END = Long.MAX_VALUE;

    /** Where an element is. */
    public enum Status {
        /** It can be handed out. */
        READY,
        /** Somebody has it. */
        IN_FLIGHT,
        /** Its offer was delayed. */
        DELAYED,
        /** It was given back with a delay. */
        RETURNED;

        /** Whether it keeps its place in the order, so that a strict queue waits for it [Q6]. */
        public boolean isInOrder() {
            return this == IN_FLIGHT || this == RETURNED;
        }
    }

    /**
     * Why an element is a dead letter, and since when.
     *
     * @param reason why, for people
     * @param time log time
     * @param attempts how often it was handed out before
     * @param size its size, if its queue is bounded in bytes, otherwise 0
     */
    public record DeadLetter(String reason, long time, int attempts, int size) {}

    static DeliveryRecord delayed(long end) {
        return new DeliveryRecord(Status.DELAYED, 0, 0, end, null, false, null);
    }

    /** Handed out to somebody. */
    public static DeliveryRecord inFlight(@Nullable DeliveryRecord before, long receipt, long end, String node) {
        return new DeliveryRecord(
                Status.IN_FLIGHT,
                before == null ? 1 : before.attempts + 1,
                receipt,
                end,
                node,
                before != null && before.lasting,
                before == null ? null : before.letter);
    }

    public DeliveryRecord extended(long later) {
        return new DeliveryRecord(place, attempts, receipt, Math.max(end, later), node, lasting, letter);
    }

    /** Given back, or its delay is over. */
    public DeliveryRecord ready(int counted) {
        return new DeliveryRecord(Status.READY, counted, 0, NO_END, node, lasting, letter);
    }

    public DeliveryRecord returned(int counted, long until) {
        return new DeliveryRecord(Status.RETURNED, counted, 0, until, node, lasting, letter);
    }

    /** A dead letter begins anew: those who read them have attempts of their own. */
    public DeliveryRecord dead(String reason, long now, int size) {
        return new DeliveryRecord(Status.READY, 0, 0, NO_END, node, false, new DeadLetter(reason, now, attempts, size));
    }

    /** Back in the queue that it comes from. */
    public static DeliveryRecord redriven() {
        return new DeliveryRecord(Status.READY, 0, 0, NO_END, null, true, null);
    }

    /** Whether it says no more than that the element is ready for the first time. */
    public boolean isTrivial() {
        return place == Status.READY && attempts == 0 && !lasting && letter == null;
    }
}
