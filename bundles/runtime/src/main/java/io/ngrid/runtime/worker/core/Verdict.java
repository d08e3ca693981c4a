package io.ngrid.runtime.worker.core;

/** What has become of an element in the call of its listener, or in the step with its added parts. */
public enum Verdict {
    /** Its work is done, and it must be acknowledged. */
    DONE,
    /** Its work is done once it is acknowledged together with the parts that the listener has added. */
    DONE_WITH_PARTS,
    /** The listener or the step has settled it. */
    SETTLED,
    /** The attempt has failed, and counts. */
    FAILED,
    /** Its work is not done, but the element is not at fault. */
    UNFINISHED,
    /** Like {@link #UNFINISHED}, because of a shortage that other elements would meet too. */
    REFUSED,
    /** The worker has interrupted the listener in order to close. */
    INTERRUPTED
}
