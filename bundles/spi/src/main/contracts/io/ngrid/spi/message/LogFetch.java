package io.ngrid.spi.message;

import io.ngrid.spi.LogPosition;
import java.util.List;

/**
 * LOG_FETCH: before it campaigns, a voter requests missing entries from a voter with a more up-to-date log [E4].
 *
 * @param number the fetch ID, repeated in the response
 * @param maxBytes maximum size of the entries to return
 * @param ends the last position of each epoch in the sender's log, in descending order down to its commit index, which
 *     comes last unless the list was truncated
 */
public record LogFetch(long number, long maxBytes, List<LogPosition> ends) implements Message {
    /**
     * Checks that the positions descend.
     *
     * @throws IllegalArgumentException if they do not, or there are none
     */
    public LogFetch {
        ends = List.copyOf(ends);
        boolean descending = !ends.isEmpty();
        for (int i = 1; i < ends.size(); i++) {
            LogPosition previous = ends.get(i - 1);
            descending &= ends.get(i).index() < previous.index() && ends.get(i).epoch() <= previous.epoch();
        }
        if (!descending) {
            throw new IllegalArgumentException(
                    "a LOG_FETCH lists the positions " + ends + ", expected descending order");
        }
    }
}
