package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import io.ngrid.spi.gateway.GatewayDelivery;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The delivery state of an element. Elements that are simply ready for their first delivery have none [Q1].
 *
 * @param attempts number of counted deliveries [Q10]
 * @param receipt receipt of the current lease; 0 unless in flight
 * @param deadline deadline of its lease or delay; {@link #NO_DEADLINE} if it is ready
 * @param node the node that holds it or last held it, if any
 * @param ttlExempt whether it is exempt from the TTL because it was redriven [Q14]
 * @param deadLetter set if it is a dead letter
 * @param orderingKey the hash of its ordering key, or 0 [Q27]
 * @param lastError none for a dead letter, and below feature level 10
 */
public record DeliveryRecord(
        Status status,
        int attempts,
        long receipt,
        long deadline,
        @Nullable String node,
        boolean ttlExempt,
        @Nullable DeadLetter deadLetter,
        long orderingKey,
        ElementOptions options,
        LastError lastError) {
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    /** Without a priority, its own time to live or an error. */
    public DeliveryRecord(
            Status status,
            int attempts,
            long receipt,
            long deadline,
            @Nullable String node,
            boolean ttlExempt,
            @Nullable DeadLetter deadLetter,
            long orderingKey) {
        this(
                status,
                attempts,
                receipt,
                deadline,
                node,
                ttlExempt,
                deadLetter,
                orderingKey,
                ElementOptions.NONE,
                LastError.NONE);
    }

    /** {@link StatusTransitions} lists the legal changes. */
    public enum Status {
        /** Available for delivery. */
        READY,
        /** Leased to a consumer. */
        IN_FLIGHT,
        /** Offered with a delay. */
        DELAYED,
        /** Nacked with a delay. */
        RETURNED,
        /** Waiting for another element with its ordering key. Its deadline, if any, is the end of its delay. */
        BLOCKED
    }

    /**
     * Why and when an element was dead-lettered.
     *
     * @param reason the part of the reason that is on the heap
     * @param reasonNumber the number of the rest in the body store, or 0 [Q32]
     * @param time log time
     * @param attempts number of deliveries until then
     * @param size its size if its queue has a capacity in bytes, otherwise 0
     */
    public record DeadLetter(String reason, long reasonNumber, long time, int attempts, int size) {
        /** With the reason on the heap. */
        public DeadLetter(String reason, long time, int attempts, int size) {
            this(reason, 0, time, attempts, size);
        }
    }

    public static DeliveryRecord delayed(long end) {
        return new DeliveryRecord(Status.DELAYED, 0, 0, end, null, false, null, 0);
    }

    public static DeliveryRecord inFlight(@Nullable DeliveryRecord before, long receipt, long end, String node) {
        return new DeliveryRecord(
                Status.IN_FLIGHT,
                before == null ? 1 : before.attempts + 1,
                receipt,
                end,
                node,
                before != null && before.ttlExempt,
                before == null ? null : before.deadLetter,
                before == null ? 0 : before.orderingKey,
                before == null ? ElementOptions.NONE : before.options,
                before == null ? LastError.NONE : before.lastError);
    }

    public DeliveryRecord extended(long later) {
        return new DeliveryRecord(
                status,
                attempts,
                receipt,
                Math.max(deadline, later),
                node,
                ttlExempt,
                deadLetter,
                orderingKey,
                options,
                lastError);
    }

    /** The record after a nack, or after a delay has expired. */
    public DeliveryRecord ready(int counted) {
        return new DeliveryRecord(
                Status.READY,
                counted,
                0,
                NO_DEADLINE,
                node,
                ttlExempt,
                deadLetter,
                orderingKey,
                options,
                lastError.leased(false));
    }

    public DeliveryRecord returned(int counted, long until) {
        return new DeliveryRecord(
                Status.RETURNED,
                counted,
                0,
                until,
                node,
                ttlExempt,
                deadLetter,
                orderingKey,
                options,
                lastError.leased(false));
    }

    /** Resets the attempts, because deliveries from the dead-letter queue are counted separately. */
    public DeliveryRecord dead(String reason, long now, int size) {
        return new DeliveryRecord(
                Status.READY,
                0,
                0,
                NO_DEADLINE,
                node,
                false,
                new DeadLetter(reason, now, attempts, size),
                orderingKey,
                options.ofDeadLetter(),
                LastError.NONE);
    }

    /** The number of its reason or last error in the body store; 0 if it has none there. */
    public long reasonNumber() {
        return deadLetter == null ? lastError.reasonNumber() : deadLetter.reasonNumber;
    }

    /** The part of its reason or last error that precedes the stored text. */
    public String reasonPrefix() {
        return deadLetter == null ? lastError.prefix() : deadLetter.reason;
    }

    /** Gives it a text in the body store as its last error or, if it is a dead letter, as its reason. */
    public DeliveryRecord withReasonNumber(long number) {
        return deadLetter == null
                ? with(new LastError(number, false, lastError.losses(), lastError.forClient()))
                : withReason("", number);
    }

    public DeliveryRecord withExpiredLease() {
        return with(new LastError(lastError.reasonNumber(), true, lastError.losses(), lastError.forClient()));
    }

    /** The record of a lease that a gateway holds for its client [Q45]. */
    public DeliveryRecord leasedToClient() {
        return with(lastError.leased(true));
    }

    /** Notes that a client may have seen the element. */
    public DeliveryRecord seen() {
        return withLosses(Math.max(1, lastError.losses()));
    }

    /** Notes that the element's client has disappeared. */
    public DeliveryRecord lost() {
        return withLosses(Math.min(GatewayDelivery.SUSPECT_LOSSES, lastError.losses() + 1));
    }

    /** Takes back the loss of an expired lease whose holder has survived. The element stays marked as a repeat. */
    public DeliveryRecord excused() {
        return with(new LastError(
                lastError.reasonNumber(), false, Math.max(1, lastError.losses() - 1), lastError.forClient()));
    }

    private DeliveryRecord withLosses(int losses) {
        return with(new LastError(lastError.reasonNumber(), lastError.leaseExpired(), losses, lastError.forClient()));
    }

    private DeliveryRecord with(LastError changed) {
        return new DeliveryRecord(
                status, attempts, receipt, deadline, node, ttlExempt, deadLetter, orderingKey, options, changed);
    }

    /** The record of a dead letter whose reason is a prefix and a text in the body store. */
    public DeliveryRecord withReason(String prefix, long number) {
        DeadLetter letter = Objects.requireNonNull(deadLetter);
        DeadLetter stored = new DeadLetter(prefix, number, letter.time, letter.attempts, letter.size);
        return new DeliveryRecord(
                status, attempts, receipt, deadline, node, ttlExempt, stored, orderingKey, options, lastError);
    }

    /** The record of a dead letter that is back in its source queue. */
    public static DeliveryRecord redriven(@Nullable DeliveryRecord letter) {
        return new DeliveryRecord(
                Status.READY,
                0,
                0,
                NO_DEADLINE,
                null,
                true,
                null,
                letter == null ? 0 : letter.orderingKey,
                letter == null ? ElementOptions.NONE : letter.options,
                LastError.NONE);
    }

    public DeliveryRecord exemptFromTtl() {
        return new DeliveryRecord(
                status, attempts, receipt, deadline, node, true, deadLetter, orderingKey, options, lastError);
    }

    /** Whether the element is simply ready for its first delivery, and needs no record. */
    public boolean isTrivial() {
        return isNew() && options.isNone();
    }

    /** Whether it differs from a trivial record in its priority at most. Such a record is not stored, because the index implies it. */
    boolean isImplied() {
        return isNew() && !options.hasExpiry() && options.job() == null;
    }

    private boolean isNew() {
        return status == Status.READY
                && attempts == 0
                && !ttlExempt
                && deadLetter == null
                && orderingKey == 0
                && lastError.isNone();
    }

    /** The record of an element that has not been delivered. */
    public static DeliveryRecord offered(long now, long delayNanos) {
        return delayNanos == 0
                ? new DeliveryRecord(Status.READY, 0, 0, NO_DEADLINE, null, false, null, 0)
                : delayed(Deadlines.roundUp(now + delayNanos));
    }

    public DeliveryRecord withOrderingKey(long key) {
        return new DeliveryRecord(
                status, attempts, receipt, deadline, node, ttlExempt, deadLetter, key, options, lastError);
    }

    public DeliveryRecord with(ElementOptions changed) {
        return new DeliveryRecord(
                status, attempts, receipt, deadline, node, ttlExempt, deadLetter, orderingKey, changed, lastError);
    }

    /** Whether the element is set aside [D7]. Its lease or delay runs as usual, but it does not become ready. */
    public boolean isDamaged() {
        return options.has(ElementOptions.DAMAGED);
    }

    public DeliveryRecord withDamage(boolean damaged) {
        return with(options.with(ElementOptions.DAMAGED, damaged));
    }

    /** Whether it is a lease whose job has been replaced or cancelled, and which therefore gets no further delivery [Q62]. */
    public boolean isSuperseded() {
        return options.has(ElementOptions.SUPERSEDED);
    }

    /** Whether it is delayed, and has not joined its ordering key yet [Q61]. */
    public boolean isDetached() {
        return options.has(ElementOptions.DETACHED);
    }

    DeliveryRecord detached(boolean detached) {
        return with(options.with(ElementOptions.DETACHED, detached));
    }

    /** The record of a damaged element that would otherwise be ready: it is delayed without a deadline. */
    DeliveryRecord awaitingRepair() {
        return waiting(Status.DELAYED, NO_DEADLINE);
    }

    public boolean awaitsRepair() {
        return status == Status.DELAYED && deadline == NO_DEADLINE;
    }

    /** Whether it is ready and has a priority that affects its delivery [Q38]. */
    boolean isRanked() {
        return options.priority() != OfferOptions.DEFAULT_PRIORITY && status == Status.READY && deadLetter == null;
    }

    /** When its own time to live removes it. An element in flight expires only when it is returned [Q39]. */
    long removalTime() {
        return status == Status.IN_FLIGHT ? NO_DEADLINE : options.expires();
    }

    /** The {@linkplain ElementOptions#due due time} of a ready element that has one. Others expire only when they become ready [Q11]. */
    long readyDueTime() {
        return status == Status.READY && options.due() != 0 ? options.due() : NO_DEADLINE;
    }

    /** Lets the queue's TTL count from a log time. */
    public DeliveryRecord dueAt(long time) {
        return with(options.withDue(time));
    }

    DeliveryRecord blocked() {
        return waiting(Status.BLOCKED, deadline);
    }

    DeliveryRecord waiting(Status changed, long until) {
        return new DeliveryRecord(
                changed, attempts, 0, until, node, ttlExempt, deadLetter, orderingKey, options, lastError);
    }

    /** Whether it still has the delay with which it was offered. */
    public boolean isScheduled() {
        return (status == Status.DELAYED || status == Status.BLOCKED) && deadline != NO_DEADLINE && attempts == 0;
    }

    /** Whether a consumer has held it, even if no attempt was counted. */
    public boolean wasDelivered() {
        return attempts > 0 || node != null;
    }

    /** Whether it waits for a retry. One that was blocked in between can be {@link Status#DELAYED}. */
    boolean isRetrying() {
        return status == Status.RETURNED || (status == Status.DELAYED && attempts > 0);
    }

    /** Whether it takes part in the order of its key. */
    boolean isOrdered() {
        return countsForKey() && !isDetached();
    }

    /** A dead letter keeps its key only for a later retry. */
    boolean countsForKey() {
        return orderingKey != 0 && deadLetter == null;
    }

    /** When log time changes its status. Only its predecessor can end the wait of a blocked element. */
    long dueTime() {
        return status == Status.BLOCKED ? NO_DEADLINE : deadline;
    }

    /** The log time from which it waits only for its ordering key; {@link #NO_DEADLINE} unless it is blocked. */
    long blockedOnlyFrom() {
        return status != Status.BLOCKED ? NO_DEADLINE : deadline == NO_DEADLINE ? 1 : deadline;
    }
}
