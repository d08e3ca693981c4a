package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Scenario.Job;
import java.util.List;

/**
 * The faults of a scenario within its processes and their configuration.
 *
 * @param producer the disturbances of the sending process
 * @param consumer those of the first consuming process
 * @param blackHole the position, from 1, of an additional address that drops packets, or 0 for none
 * @param contexts whether each session is a {@code JMSContext}
 * @param shortTimeouts whether the clients' timeouts are scaled down. A busy machine can reach those, so the clients may then abandon any connection
 */
record Mishaps(
        List<Disturbance> producer,
        List<Disturbance> consumer,
        Failure failure,
        int blackHole,
        boolean contexts,
        boolean shortTimeouts) {
    static final Mishaps NONE = new Mishaps(List.of(), List.of(), Failure.EXCEPTION, 0, false, false);

    /** How jobs fail. */
    enum Failure {
        EXCEPTION,
        /** A listener raises an {@code Error}, after its rollback or {@code recover} if the session needs one. */
        LISTENER_ERROR,
        /** A job that always fails has an {@link UnreadableBody}. */
        BODY_ERROR
    }

    Mishaps withShortTimeouts() {
        return new Mishaps(producer, consumer, failure, blackHole, contexts, true);
    }

    boolean isUnreadable(Job job) {
        return failure == Failure.BODY_ERROR && job.failures() == Job.ALWAYS;
    }
}
