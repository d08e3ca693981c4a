package io.ngrid.simulation;

/** One direction of the network between two nodes, with its latency and faults. */
final class Link {
    long minDelayNanos;
    long maxDelayNanos;

    /** Drop rate, per million messages that may be dropped. The next field is the duplication rate. */
    int dropsPerMillion;

    int duplicatesPerMillion;

    private int cuts;

    Link(long minDelayNanos, long maxDelayNanos) {
        this.minDelayNanos = minDelayNanos;
        this.maxDelayNanos = maxDelayNanos;
    }

    /** Blocks the link. Cuts nest: each needs its own call of {@link #heal}. */
    void cut() {
        cuts++;
    }

    void heal() {
        cuts--;
    }

    void healAll() {
        cuts = 0;
    }

    boolean isCut() {
        return cuts > 0;
    }
}
