package io.ngrid.node.state;

import io.ngrid.api.Names;
import org.jspecify.annotations.Nullable;

/**
 * A queue element in a form that is independent of its cluster: it has no sequence or lease, and its times are relative.
 *
 * @param body the encoded element
 * @param attempts the number of counted deliveries
 * @param delayNanos the time until it is ready; 0 if it is ready
 * @param retry whether the delay follows a delivery, so that it blocks a strict queue [Q6]
 * @param ttlNanos the remaining time to live, {@link RestoreAction#DEFAULT_TTL} or {@link RestoreAction#NO_TTL}
 * @param node the node that received it last, if any
 * @param deadLetter set if it is a dead letter
 */
@SuppressWarnings("ArrayRecordComponent") // bodies are large and never modified
public record SavedElement(
        byte[] body,
        int attempts,
        long delayNanos,
        boolean retry,
        long ttlNanos,
        @Nullable String node,
        @Nullable DeadLetter deadLetter) {
    private static final int MAX_ATTEMPTS = 1_000_000_000;

    /**
     * How an element became a dead letter.
     *
     * @param reason the consumer's reason
     * @param attempts the number of deliveries before that
     * @param ageNanos the time since then
     */
    public record DeadLetter(String reason, int attempts, long ageNanos) {
        /** Checks the ranges. */
        public DeadLetter {
            RestoreAction.checkRange("length of the reason", reason.length(), 0, DeliveryAction.MAX_REASON);
            RestoreAction.checkRange("attempts", attempts, 0, MAX_ATTEMPTS);
            RestoreAction.checkRange("age", ageNanos, 0, RestoreAction.MAX_NANOS);
        }
    }

    /** Checks the ranges. */
    public SavedElement {
        RestoreAction.checkRange("attempts", attempts, 0, MAX_ATTEMPTS);
        RestoreAction.checkRange("delay", delayNanos, 0, DeliveryAction.MAX_DELAY_NANOS);
        RestoreAction.checkRange("ttl", ttlNanos, RestoreAction.NO_TTL, RestoreAction.MAX_NANOS);
        RestoreAction.checkRange("length of the node ID", node == null ? 0 : node.length(), 0, Names.MAX_NAME);
    }

    /** An element as an offer adds it. */
    public static SavedElement plain(byte[] body) {
        return new SavedElement(body, 0, 0, false, RestoreAction.DEFAULT_TTL, null, null);
    }

    /** The element with a sequence in a queue or in its dead-letter queue. One that is in flight is saved as ready. */
    public static SavedElement of(GridState state, QueueState queue, long sequence, byte[] body) {
        String letters = queue.deadLetters();
        QueueState owner = letters == null || queue.has(sequence)
                ? queue
                : state.queues().get(letters).get();
        long now = state.time();
        long expiry = owner.expiry(sequence);
        long ttl = expiry == DeliveryRecord.NO_END
                ? RestoreAction.DEFAULT_TTL
                : Math.max(1, Math.min(expiry - now, owner.ttlNanos()));
        DeliveryRecord record = owner.deliveries().records().get(sequence);
        if (record == null) {
            return new SavedElement(body, 0, 0, false, ttl, null, null);
        }
        boolean retry = record.place() == DeliveryRecord.Status.RETURNED;
        boolean waits = retry || record.place() == DeliveryRecord.Status.DELAYED;
        DeliveryRecord.DeadLetter letter = record.letter();
        return new SavedElement(
                body,
                Math.min(record.attempts(), MAX_ATTEMPTS),
                waits ? Math.max(1, Math.min(record.end() - now, DeliveryAction.MAX_DELAY_NANOS)) : 0,
                retry,
                record.lasting() ? RestoreAction.NO_TTL : ttl,
                record.node(),
                letter == null
                        ? null
                        : new DeadLetter(
                                letter.reason(),
                                Math.min(letter.attempts(), MAX_ATTEMPTS),
                                Math.min(now - letter.time(), RestoreAction.MAX_NANOS)));
    }

    /** Whether an offer would restore it completely. */
    public boolean isPlain() {
        return !isHeld() && attempts == 0 && ttlNanos == RestoreAction.DEFAULT_TTL;
    }

    /** Whether it counts for the limit of held elements [Q16]. */
    boolean isHeld() {
        return delayNanos > 0 || deadLetter != null;
    }

    DeliveryRecord toRecord(long now) {
        DeliveryRecord.Status waiting = retry ? DeliveryRecord.Status.RETURNED : DeliveryRecord.Status.DELAYED;
        return new DeliveryRecord(
                delayNanos == 0 ? DeliveryRecord.Status.READY : waiting,
                attempts,
                0,
                delayNanos == 0 ? DeliveryRecord.NO_END : Agenda.roundedUp(now + delayNanos),
                node,
                ttlNanos == RestoreAction.NO_TTL,
                deadLetter == null
                        ? null
                        : new DeliveryRecord.DeadLetter(
                                deadLetter.reason, now - deadLetter.ageNanos, deadLetter.attempts, body.length));
    }

    void encode(ByteWriter out) {
        out.bytes(body);
        out.varint(attempts);
        out.varint(delayNanos);
        out.bool(retry);
        out.varint(ttlNanos);
        QueueCodec.optional(out, node);
        out.bool(deadLetter != null);
        if (deadLetter != null) {
            out.string(deadLetter.reason);
            out.varint(deadLetter.attempts);
            out.varint(deadLetter.ageNanos);
        }
    }

    static SavedElement read(ByteReader in) {
        return new SavedElement(
                in.bytes(),
                in.integer(),
                in.varint(),
                in.bool(),
                in.varint(),
                QueueCodec.optional(in),
                in.bool() ? new DeadLetter(in.string(), in.integer(), in.varint()) : null);
    }
}
