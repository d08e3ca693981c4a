package io.ngrid.spi.view;

/** How a node's disk is, as far as it is known. Operators read the names in lower case. */
public enum DiskHealth {
    /** Nobody has said. */
    UNKNOWN(""),
    /** All is well. */
    FINE("fine"),
    /** Writes to the log take long, or hang. */
    SLOW("slow"),
    /** It has no room left. */
    FULL("full"),
    /** Heartbeats do not distinguish the two, nor a shortage of another resource, such as file descriptors. */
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
