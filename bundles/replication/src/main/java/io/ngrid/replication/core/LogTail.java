package io.ngrid.replication.core;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.LogReader;
import io.ngrid.spi.replication.ReplicationEffect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A view of the log that includes the current event's pending changes, and tracks the flushed index [R1].
 *
 * <p>The {@link LogReader} sees a change only after its effect has been executed, so changes are buffered here until
 * the next event.
 */
final class LogTail {
    private final LogReader log;
    private final Deque<Change> unflushed = new ArrayDeque<>();
    private final List<LogEntry> appended = new ArrayList<>();
    private LogPosition last;
    private long readerEnd;
    private long ticket;
    private long flushedIndex;

    LogTail(LogReader log, long flushedIndex) {
        this.log = log;
        this.last = log.last();
        this.readerEnd = last.index() + 1;
        if (flushedIndex > last.index()) {
            throw new IllegalStateException(
                    "flushed index " + flushedIndex + " is beyond the end of the log at " + last);
        }
        this.flushedIndex = flushedIndex;
    }

    /** Starts a new event. The effects of the previous one must have been executed. */
    void begin() {
        if (!log.last().equals(last)) {
            throw new IllegalStateException(
                    "log ends at " + log.last() + ", but the replication core expected " + last);
        }
        appended.clear();
        readerEnd = last.index() + 1;
    }

    LogPosition last() {
        return last;
    }

    long firstIndex() {
        return log.firstIndex();
    }

    /** Returns the highest index that is on disk and has not been truncated since. */
    long flushedIndex() {
        return flushedIndex;
    }

    /** Returns the ticket of the last change. */
    long ticket() {
        return ticket;
    }

    /** Returns the size of the entries after an index. */
    long bytesAfter(long index) {
        long bytes = log.bytesAfter(Math.max(index, log.firstIndex() - 1));
        if (log.last().index() < last.index()) { // entries appended in this step are not in the reader yet
            for (LogEntry entry : appended) {
                bytes += entry.index() > index ? entry.size() : 0;
            }
        }
        return bytes;
    }

    long epochAt(long index) {
        if (index > last.index()) {
            throw new IndexOutOfBoundsException("index " + index + " is beyond the end of the log at " + last);
        }
        return index < readerEnd
                ? log.epochAt(index)
                : appended.get((int) (index - readerEnd)).epoch();
    }

    /** Binary-searches from {@code fromIndex} for the first entry with the same epoch as the one at {@code index}. */
    long firstOfEpoch(long fromIndex, long index) {
        long epoch = epochAt(index);
        long low = fromIndex;
        long high = index;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (epochAt(middle) < epoch) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns nothing if the log has just compacted the entries because they are damaged [D8]. */
    List<LogEntry> entries(long fromIndex, long maxBytes) {
        if (fromIndex < readerEnd) {
            List<LogEntry> entries = log.entriesUnlessDamaged(fromIndex, (int) Math.min(maxBytes, Integer.MAX_VALUE));
            int valid = (int) Math.min(entries.size(), readerEnd - fromIndex);
            return List.copyOf(entries.subList(0, valid));
        }
        int from = (int) (fromIndex - readerEnd);
        int to = from;
        long bytes = 0;
        while (to < appended.size() && (to == from || bytes + appended.get(to).size() <= maxBytes)) {
            bytes += appended.get(to++).size();
        }
        return List.copyOf(appended.subList(from, to));
    }

    void append(List<LogEntry> entries, Effects out) {
        LogEntry first = entries.getFirst();
        if (first.index() != last.index() + 1 || first.epoch() < last.epoch()) {
            throw new IllegalStateException("entry " + first.position() + " does not follow the log's end " + last);
        }
        appended.addAll(entries);
        last = entries.getLast().position();
        unflushed.add(new Change(++ticket, last.index()));
        out.change(new ReplicationEffect.Append(ticket, List.copyOf(entries)));
    }

    /** Truncates a conflicting tail. The caller appends the replacement [R3]. */
    void truncate(long fromIndex, Effects out) {
        if (!appended.isEmpty()) {
            throw new IllegalStateException("cannot truncate from " + fromIndex + " after appending up to " + last);
        }
        last = new LogPosition(epochAt(fromIndex - 1), fromIndex - 1);
        readerEnd = fromIndex;
        flushedIndex = Math.min(flushedIndex, last.index());
        Deque<Change> capped = new ArrayDeque<>();
        unflushed.forEach(change -> capped.add(new Change(change.ticket, Math.min(change.end, last.index()))));
        unflushed.clear();
        unflushed.addAll(capped);
        unflushed.add(new Change(++ticket, last.index()));
        out.change(new ReplicationEffect.Truncate(ticket, fromIndex));
    }

    /** Records that all changes up to a ticket are on disk. */
    void onFlushed(long upTo) {
        if (upTo > ticket) {
            throw new IllegalStateException(
                    "ticket " + upTo + " is reported as flushed, but the last ticket is " + ticket);
        }
        while (!unflushed.isEmpty() && unflushed.getFirst().ticket <= upTo) {
            flushedIndex = unflushed.removeFirst().end;
        }
    }

    /** A change and the last index after it, lowered by any later truncation. */
    private record Change(long ticket, long end) {}
}
