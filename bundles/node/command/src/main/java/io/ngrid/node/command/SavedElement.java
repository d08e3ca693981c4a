package io.ngrid.node.command;

import io.ngrid.api.Names;
import io.ngrid.spi.ReplayLevels;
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
 * @param lastError why its last delivery failed; empty if that is unknown, or if it is a dead letter. Requires feature level 10
 */
@SuppressWarnings("ArrayRecordComponent") // bodies are large and never modified
public record SavedElement(
        byte[] body,
        int attempts,
        long delayNanos,
        boolean retry,
        long ttlNanos,
        @Nullable String node,
        @Nullable DeadLetter deadLetter,
        String lastError) {
    public static final int MAX_ATTEMPTS = 1_000_000_000;

    // What follows the common fields. The first two are the boolean of older releases.
    private static final int NOTHING = 0;
    private static final int DEAD_LETTER = 1;
    private static final int LAST_ERROR = 2;
    private static final int DEAD_LETTER_WITH_TRACE = 3;

    /**
     * How an element became a dead letter.
     *
     * @param reason the consumer's reason
     * @param attempts the number of deliveries before that
     * @param ageNanos the time since then
     * @param stackTrace empty if it has none. Requires feature level 14
     */
    public record DeadLetter(String reason, int attempts, long ageNanos, String stackTrace) {
        /** Checks the ranges. */
        public DeadLetter {
            RestoreAction.checkRange("length of the reason", reason.length(), 0, DeliveryAction.MAX_REASON);
            RestoreAction.checkRange("attempts", attempts, 0, MAX_ATTEMPTS);
            RestoreAction.checkRange("age", ageNanos, 0, RestoreAction.MAX_NANOS);
            FailureText.checkSize(stackTrace);
        }

        /** Without a stack trace. */
        public DeadLetter(String reason, int attempts, long ageNanos) {
            this(reason, attempts, ageNanos, "");
        }
    }

    /** Checks the ranges. */
    public SavedElement {
        RestoreAction.checkRange("attempts", attempts, 0, MAX_ATTEMPTS);
        RestoreAction.checkRange("delay", delayNanos, 0, DeliveryAction.MAX_DELAY_NANOS);
        RestoreAction.checkRange("ttl", ttlNanos, RestoreAction.NO_TTL, RestoreAction.MAX_NANOS);
        RestoreAction.checkRange("length of the node ID", node == null ? 0 : node.length(), 0, Names.MAX_NAME);
        RestoreAction.checkRange("length of the last error", lastError.length(), 0, DeliveryAction.MAX_REASON);
        if (deadLetter != null && !lastError.isEmpty()) {
            throw new IllegalArgumentException("a dead letter has a reason, and cannot have a last error");
        }
    }

    /** Without a last error. */
    public SavedElement(
            byte[] body,
            int attempts,
            long delayNanos,
            boolean retry,
            long ttlNanos,
            @Nullable String node,
            @Nullable DeadLetter deadLetter) {
        this(body, attempts, delayNanos, retry, ttlNanos, node, deadLetter, "");
    }

    /** Empty unless it is a dead letter that has one. */
    public String stackTrace() {
        return deadLetter == null ? "" : deadLetter.stackTrace;
    }

    /** The feature level that restoring it requires, apart from that of the action. */
    int level() {
        if (!stackTrace().isEmpty()) {
            return ReplayLevels.STACK_TRACES;
        }
        return Math.max(
                Envelope.level(Slice.of(body)), lastError.isEmpty() ? ReplayLevels.FIRST : ReplayLevels.DIAGNOSIS);
    }

    /** An element as a plain offer would add it. */
    public static SavedElement plain(byte[] body) {
        return new SavedElement(body, 0, 0, false, RestoreAction.DEFAULT_TTL, null, null);
    }

    /** A dead letter as an element of an ordinary queue. As after a redrive, its own time to live does not start again [Q39]. */
    public static SavedElement redriven(byte[] body) {
        return Envelope.of(body).ttlNanos() == 0
                ? plain(body)
                : new SavedElement(body, 0, 0, false, RestoreAction.NO_TTL, null, null);
    }

    /** Whether an offer would restore it completely. */
    public boolean isPlain() {
        return !isHeld() && attempts == 0 && ttlNanos == RestoreAction.DEFAULT_TTL && lastError.isEmpty();
    }

    /** Whether it counts towards the limit on held elements [Q16]. */
    boolean isHeld() {
        return delayNanos > 0 || deadLetter != null;
    }

    void encode(ByteWriter out) {
        out.bytes(body);
        out.varint(attempts);
        out.varint(delayNanos);
        out.bool(retry);
        out.varint(ttlNanos);
        out.optionalString(node);
        int letterKind = stackTrace().isEmpty() ? DEAD_LETTER : DEAD_LETTER_WITH_TRACE;
        out.u8(deadLetter != null ? letterKind : lastError.isEmpty() ? NOTHING : LAST_ERROR);
        if (deadLetter != null) {
            out.string(deadLetter.reason);
            out.varint(deadLetter.attempts);
            out.varint(deadLetter.ageNanos);
            if (letterKind == DEAD_LETTER_WITH_TRACE) {
                out.string(deadLetter.stackTrace);
            }
        } else if (!lastError.isEmpty()) {
            out.string(lastError);
        }
    }

    static SavedElement read(ByteReader in) {
        byte[] body = in.bytes();
        int attempts = in.integer();
        long delayNanos = in.varint();
        boolean retry = in.bool();
        long ttlNanos = in.varint();
        String node = in.optionalString();
        int rest = in.u8();
        RestoreAction.checkRange("kind of element", rest, NOTHING, DEAD_LETTER_WITH_TRACE);
        DeadLetter letter = rest == DEAD_LETTER || rest == DEAD_LETTER_WITH_TRACE
                ? new DeadLetter(
                        in.string(),
                        in.integer(),
                        in.varint(),
                        rest == DEAD_LETTER ? "" : FailureText.readStackTrace(in))
                : null;
        String lastError = rest == LAST_ERROR ? in.string() : "";
        if (rest == LAST_ERROR && lastError.isEmpty()) { // it would pass for an element of an older level
            throw new IllegalArgumentException("the last error is empty");
        }
        return new SavedElement(body, attempts, delayNanos, retry, ttlNanos, node, letter, lastError);
    }
}
