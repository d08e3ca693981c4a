package io.ngrid.spi;

/**
 * A position in the log. If two logs contain the same position, they are identical up to it [R3].
 *
 * @param epoch the epoch of the entry, 0 before the first
 * @param index the index of the entry, 0 before the first
 */
public record LogPosition(long epoch, long index) implements Comparable<LogPosition> {
    /** Before the first entry. */
    public static final LogPosition ZERO = new LogPosition(0, 0);

    /** Orders logs by how up to date they are: by last epoch, then by last index [E1]. */
    @Override
    public int compareTo(LogPosition other) {
        return epoch != other.epoch ? Long.compare(epoch, other.epoch) : Long.compare(index, other.index);
    }

    @Override
    public String toString() {
        return epoch + ":" + index;
    }
}
