package io.ngrid.simulation;

/** A grace period: deadlines after its start do not take effect before its end [Q8]. */
record Grace(long start, long end) {
    static final Grace NONE = new Grace(0, 0);

    static final long NANOS = 5 * SimulatedCluster.SECOND;

    Grace restarted(long before, long now) {
        return new Grace(before < end ? start : before, now + NANOS);
    }

    long earliestEffect(long deadline) {
        return deadline > start ? Math.max(deadline, end) : deadline;
    }
}
