package io.ngrid.simulation.check;

/**
 * The sequential specification of a queue or map, to which {@link LinearizationSearch} applies calls and from which it undoes them.
 * Calls are identified by their list index.
 */
interface SequentialModel {
    /** The priority of a call in the search. Lower ranks are tried first. */
    long rank(int call);

    /** Applies a call if its result is possible in the current state. Otherwise returns false and changes nothing. */
    boolean tryApply(int call);

    /** Undoes the last applied call. */
    void undo();

    /** Whether a call's result shows that it did not change the state. */
    boolean isReadOnly(int call);

    long hash();
}
