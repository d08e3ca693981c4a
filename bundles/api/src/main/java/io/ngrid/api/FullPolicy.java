package io.ngrid.api;

/** Determines what happens when an element is offered to a full queue. */
public enum FullPolicy {
    /**
     * {@code offer} returns {@code false}, {@code add} throws, and {@code put} and the timed {@code offer} wait for
     * capacity.
     */
    REJECT,
    /** The oldest elements are dropped to make room, so an offer always succeeds. */
    DROP_OLDEST
}
