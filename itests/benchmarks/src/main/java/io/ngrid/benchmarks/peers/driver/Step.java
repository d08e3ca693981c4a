package io.ngrid.benchmarks.peers.driver;

/** The commands of one measurement, in order. Each takes the {@link Row}, the queue's name and the milliseconds. */
public enum Step {
    /** Does the work that must not be timed. */
    PREPARE,
    /** Runs the load, and replies with its outcome. */
    RUN,
    /** Ends the load, and fails if its results are wrong. */
    CHECK,
    /** Empties the queue, and replies with the number of elements that were not acknowledged. */
    DISCARD,
    /** Not part of a measurement: adds a backlog, and replies with the queue's size. Takes a number of elements instead of the milliseconds. */
    FILL
}
