package io.ngrid.api;

/** Determines what happens when an element is offered to a full queue. */
public enum FullPolicy {
    /**
     * {@code offer} returns {@code false}, {@code add} throws, and {@code put} and the timed {@code offer} wait for
     * capacity.
     */
    REJECT,
    /**
     * The oldest elements that are ready or wait only for their ordering key are dropped to make room. Delayed,
     * retrying and in-flight elements stay, so an offer fails, as with {@link #REJECT}, if they leave too little room.
     */
    DROP_OLDEST
}
