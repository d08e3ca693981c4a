package io.ngrid.spi;

import java.util.UUID;

/**
 * The random ID of a cluster, generated once when it forms [M1]. Nodes of different clusters reject each other.
 *
 * @param value the UUID
 */
public record ClusterId(UUID value) {
    @Override
    public String toString() {
        return value.toString();
    }
}
