package io.ngrid.spi.storage;

import org.jspecify.annotations.Nullable;

/**
 * How far the background check of a group's files has come [D8]. Times are epoch milliseconds.
 *
 * @param startedMillis the start of the current pass, or else of the last one; 0 if there was none
 * @param completedMillis the end of the last complete pass; 0 if there was none
 * @param position the last file that the current pass has read; null between passes
 * @since 1.10
 */
public record CheckProgress(
        long startedMillis, long completedMillis, @Nullable Position position) {

    /** No pass has started. */
    public static final CheckProgress NONE = new CheckProgress(0, 0, null);

    /** A queue file, identified by the key of its bodies and its first sequence, and its length. */
    public record Position(long queue, long first, long bytes) {

        /** The position at which a pass starts. */
        public static final Position START = new Position(Long.MAX_VALUE, 0, 0);
    }
}
