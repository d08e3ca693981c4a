package io.ngrid.simulation.check;

/**
 * An anomaly that no correct queue or map can produce.
 *
 * @param kind the kind of anomaly
 * @param object name of the queue, or of the map and key
 * @param text the calls that demonstrate it
 */
public record Finding(Kind kind, String object, String text) {
    /** The kinds of anomaly. */
    public enum Kind {
        /** An acknowledged write was never observed again. */
        LOST,
        /** An element was delivered twice. */
        DOUBLED,
        /** A value was observed although it was never written, not yet written, or its write was reported as failed. */
        INVENTED,
        /** FIFO order was violated. */
        OUT_OF_ORDER,
        /** A queue was reported empty although it held an element throughout the call. */
        WRONGLY_EMPTY,
        /** A size, or the success or failure of an offer, implies a length that the queue never had. */
        WRONG_SIZE,
        /** A value was observed after it had been replaced or taken. */
        STALE_READ,
        /** Two updates replaced the same value. */
        LOST_UPDATE,
        /** Only part of an atomic write was observed. */
        TORN,
        /** One value has two versions, or two values have the same version. */
        VERSION,
        /** A session's writes were reordered, or its read missed its own earlier writes. */
        SESSION_ORDER,
        /** No ordering of the calls explains their results, and no more specific kind applies. */
        NOT_LINEARIZABLE,
        /** The search for an ordering reached its limit. */
        UNDECIDED
    }

    @Override
    public String toString() {
        return kind + " " + object + ": " + text;
    }
}
