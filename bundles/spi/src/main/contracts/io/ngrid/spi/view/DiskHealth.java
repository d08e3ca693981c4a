package io.ngrid.spi.view;

/** The known condition of a node's disk. Displayed in lower case. */
public enum DiskHealth {
    /** Not reported. */
    UNKNOWN(""),
    /** Healthy. */
    FINE("fine"),
    /** Log writes are slow or hung. */
    SLOW("slow"),
    /** Out of space. */
    FULL("full"),
    /**
     * Reported for peers: heartbeats do not distinguish a full disk, a slow disk and a shortage of another resource,
     * such as file descriptors.
     */
    FULL_OR_SLOW("full or slow"),
    /** The node is degraded: its disk or its data is damaged. */
    DAMAGED("damaged");

    private final String text;

    DiskHealth(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
