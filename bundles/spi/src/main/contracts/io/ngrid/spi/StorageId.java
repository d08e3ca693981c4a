package io.ngrid.spi;

import java.util.UUID;

/**
 * The random ID of a data directory, generated on first use. Votes and acknowledgements belong to a pair of node ID and
 * storage ID, and quorums count those pairs.
 *
 * @param value the UUID
 */
public record StorageId(UUID value) {
    @Override
    public String toString() {
        return value.toString();
    }
}
