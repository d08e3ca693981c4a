package io.ngrid.benchmarks.shaped;

/**
 * The loads of a series. They follow each other without a pause, and rise, so that a collapse spoils no lighter step.
 */
enum Step {
    LIGHT(0.6, 1, 5),
    HEAVY(0.9, 1, 5),
    /** The control for the overloaded steps: a caller that keeps few calls pending. */
    SELF_LIMITED(10, 2, 8),
    /** At twice the capacity, the first call times out after two timeouts. */
    DOUBLE(2, 15, 8),
    TENFOLD(10, 8, 12);

    /** These are 64 MiB, at which NGrid blocks its callers. Without a limit, etcd's client would run out of memory. */
    private static final int MAX_PENDING = 1_024;

    /** The offered load as a multiple of the capacity. */
    final double load;

    final int settleSeconds;
    final int measureSeconds;

    Step(double load, int settleSeconds, int measureSeconds) {
        this.load = load;
        this.settleSeconds = settleSeconds;
        this.measureSeconds = measureSeconds;
    }

    int window(Series series) {
        return this == SELF_LIMITED ? series.modestWindow() : MAX_PENDING;
    }

    @Override
    public String toString() {
        return this == SELF_LIMITED ? "self-limited" : load + " x";
    }
}
