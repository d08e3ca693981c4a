package io.ngrid.spi.view;

import io.ngrid.api.NodeId;

/**
 * The result of a leadership transfer.
 *
 * @param leader the new leader
 * @param millis the duration, in milliseconds
 */
public record Transferred(NodeId leader, long millis) {
    /**
     * The result in one line.
     *
     * @return as in {@code node-2 leads now, after 23 ms}
     */
    public String summary() {
        return leader + " leads now, after " + millis + " ms";
    }
}
