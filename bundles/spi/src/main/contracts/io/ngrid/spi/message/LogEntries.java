package io.ngrid.spi.message;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import java.util.List;

/**
 * LOG_ENTRIES: the response to a LOG_FETCH [E4].
 *
 * @param number the fetch ID
 * @param epoch the sender's epoch
 * @param last the last position of the sender's log
 * @param previous the last position common to both logs; {@link LogPosition#ZERO} if there are no entries
 * @param entries all of the sender's entries after that position; empty if they exceed the requested size, or if no
 *     common position is known
 */
public record LogEntries(long number, long epoch, LogPosition last, LogPosition previous, List<LogEntry> entries)
        implements Message {}
