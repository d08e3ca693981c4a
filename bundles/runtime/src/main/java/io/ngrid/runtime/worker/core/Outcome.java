package io.ngrid.runtime.worker.core;

/** How a call to the cluster has ended. */
public enum Outcome {
    /** It has taken effect. */
    DONE,
    /** The delivery had ended. */
    STALE,
    /** It has had no effect, and can succeed later. */
    NOT_EXECUTED,
    /** It may have taken effect, or may still do so. */
    UNKNOWN,
    /** It has failed in a way that a repetition would not change. */
    FAILED;

    /** Returns whether the call must be repeated. */
    public boolean isTransient() {
        return this == NOT_EXECUTED || this == UNKNOWN;
    }
}
