package io.ngrid.node.state.map;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A map's value. Equal when the bytes are.
 *
 * @param value the value; nobody changes it
 * @param version index of the entry that wrote it
 * @param end log time at which it goes; {@link #NO_END} for never
 */
public record StoredValue(byte[] value, long version, long end) {
    public static final long NO_END = 0;

    public StoredValue(byte[] value, long version) {
        this(value, version, NO_END);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredValue versioned
                && version == versioned.version
                && end == versioned.end
                && Arrays.equals(value, versioned.value);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(value) + Long.hashCode(version);
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(value) + "@" + version;
    }
}
