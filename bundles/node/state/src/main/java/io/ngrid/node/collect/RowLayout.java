package io.ngrid.node.collect;

import io.ngrid.node.collect.SequenceTree.Aggregator;
import org.jspecify.annotations.Nullable;

/** Converts the values of a {@link PackedMap} to and from rows of numbers and strings. */
public interface RowLayout<V> {
    /** For numbers, with their sum as the aggregate. */
    RowLayout<Long> NUMBERS = numbers(Aggregator.sum(Long::longValue));

    /** For numbers that the aggregator maps to themselves. */
    static RowLayout<Long> numbers(Aggregator<Long> aggregator) {
        return new RowLayout<>() {
            @Override
            public Aggregator<Long> aggregator() {
                return aggregator;
            }

            @Override
            public int fields() {
                return 0;
            }

            @Override
            public void write(Long value, Writer row) {}

            @Override
            public Long read(long primary, long secondary, Reader row) {
                return primary;
            }

            @Override
            public long bytes(Long value) {
                return value < 128 ? 0 : 24; // small numbers are shared
            }
        };
    }

    /** Each row stores the two numbers of the aggregator, so that searches need not create values. */
    Aggregator<V> aggregator();

    /** The number of fields that {@link #write} adds. */
    int fields();

    void write(V value, Writer row);

    /**
     * Reads the fields in the order in which they were written.
     *
     * @throws IllegalArgumentException if they are not those of a value
     */
    V read(long primary, long secondary, Reader row);

    /** The estimated heap that a value retains while it is not packed. */
    long bytes(V value);

    /** The maximum number of entries that are not packed. */
    default int maxRecent() {
        return PackedMap.MAX_RECENT;
    }

    /** The estimated heap that a string retains. */
    static long stringBytes(String text) {
        return 44 + (long) text.length() * (text.chars().allMatch(c -> c <= 0xff) ? 1 : 2);
    }

    /** Receives the fields of a row. */
    interface Writer {
        void number(long value);

        void string(@Nullable String value);
    }

    /** Returns the fields of a row. */
    interface Reader {
        long number();

        @Nullable
        String string();
    }
}
