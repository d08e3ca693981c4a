package io.ngrid.spi;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The random ID of a cluster, generated once when it forms [M1]. Nodes of different clusters reject each other.
 *
 * @param value the UUID
 */
public record ClusterId(UUID value) {
    /**
     * The ID that nodes present while they hold the same restored backup and have not formed a cluster from it [M10].
     *
     * @param content describes the restored data
     * @return an ID whose first 48 bits are zero, unlike those of a random one
     */
    public static ClusterId ofRestore(String content) {
        UUID digest = Digests.of(content);
        return new ClusterId(
                new UUID((digest.getMostSignificantBits() & 0x7FFF) | 0x8000, digest.getLeastSignificantBits()));
    }

    /**
     * Whether an ID is from {@link #ofRestore}.
     *
     * @param id the ID, or null
     * @return true if it is
     */
    public static boolean isRestore(@Nullable ClusterId id) {
        return id != null && id.value.getMostSignificantBits() >>> 15 == 1;
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
