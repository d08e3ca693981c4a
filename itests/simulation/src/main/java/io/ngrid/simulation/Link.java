package io.ngrid.simulation;

/** One direction of the network between two nodes, with its latency, bandwidth and faults. */
final class Link {
    long minDelayNanos;
    long maxDelayNanos;

    /** Drop rate, per million messages that may be dropped. The next field is the duplication rate. */
    int dropsPerMillion;

    int duplicatesPerMillion;

    final Bandwidth bandwidth = new Bandwidth();
    private final Bandwidth senderPort;
    private final Bandwidth receiverPort;
    private int cuts;

    Link(long minDelayNanos, long maxDelayNanos, Bandwidth senderPort, Bandwidth receiverPort) {
        this.senderPort = senderPort;
        this.receiverPort = receiverPort;
        this.minDelayNanos = minDelayNanos;
        this.maxDelayNanos = maxDelayNanos;
    }

    boolean isLimited() {
        return bandwidth.isLimited() || senderPort.isLimited() || receiverPort.isLimited();
    }

    /** Returns the time at which bytes have passed this link and both ports. */
    long reserve(long bytes, long now) {
        return Math.max(
                bandwidth.reserve(bytes, now),
                Math.max(senderPort.reserve(bytes, now), receiverPort.reserve(bytes, now)));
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
