package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.LogFetch;
import io.ngrid.spi.replication.ReplicationEffect;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fetches missing entries from a peer with a more up-to-date log before this node stands for election [E4], and serves
 * such fetches. The election core decides when to fetch.
 */
final class CatchUp {
    /** Caps the requested size, because a response must fit in one frame. */
    private static final long MAX_RESPONSE_BYTES = 8 << 20;

    private static final int MAX_EPOCH_ENDS = 64;

    private final LocalLog local;
    private final LogTail log;
    private long number;
    private long ticket;

    CatchUp(LocalLog local) {
        this.local = local;
        this.log = local.tail;
    }

    /**
     * Sends a fetch listing the last position of each epoch in this log. The list stops at the commit index, because
     * committed entries are never truncated.
     */
    void sendFetch(NodeId from, long fetch, Effects out) {
        List<LogPosition> ends = new ArrayList<>();
        long floor = Math.max(local.commitment.index(), log.firstIndex() - 1);
        long index = log.last().index();
        while (index > floor && ends.size() < MAX_EPOCH_ENDS) {
            ends.add(new LogPosition(log.epochAt(index), index));
            index = log.firstOfEpoch(floor + 1, index) - 1;
        }
        if (index == floor) {
            ends.add(new LogPosition(log.epochAt(floor), floor));
        }
        out.send(from, new LogFetch(fetch, local.options.maxFetchBytes(), ends));
    }

    void onFetch(Member to, LogFetch fetch, long epoch, Effects out) {
        LogPosition common = findCommonPosition(fetch.ends());
        List<LogEntry> entries =
                common == null ? List.of() : entriesAfter(common, Math.min(fetch.maxBytes(), MAX_RESPONSE_BYTES));
        LogPosition previous = common == null || entries.isEmpty() ? LogPosition.ZERO : common;
        out.send(to.node(), new LogEntries(fetch.number(), epoch, log.last(), previous, entries));
    }

    /**
     * Finds the last position that both logs share. Logs with the same epoch at an index are identical up to it [R3].
     */
    private @Nullable LogPosition findCommonPosition(List<LogPosition> ends) {
        for (int i = 0; i < ends.size(); i++) {
            LogPosition end = ends.get(i);
            long below = i + 1 < ends.size() ? ends.get(i + 1).index() : end.index() - 1;
            long at = lastUpTo(end);
            if (at > below && log.epochAt(at) == end.epoch()) {
                return new LogPosition(end.epoch(), at);
            }
        }
        return null;
    }

    /**
     * Binary-searches for the last index at or before {@code end} whose epoch is not later than its epoch. Returns -1
     * if that entry has been compacted.
     */
    private long lastUpTo(LogPosition end) {
        long low = log.firstIndex() - 2;
        long high = Math.min(end.index(), log.last().index());
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (log.epochAt(middle) <= end.epoch()) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low < log.firstIndex() - 1 ? -1 : low;
    }

    /** Returns all entries after a position, or none if they exceed the size limit. */
    private List<LogEntry> entriesAfter(LogPosition previous, long maxBytes) {
        List<LogEntry> entries = new ArrayList<>();
        long remaining = maxBytes;
        for (long next = previous.index() + 1; next <= log.last().index(); ) {
            if (next < log.firstIndex()) {
                return List.of(); // the previous read has found damage [D8]
            }
            for (LogEntry entry : log.entries(next, Math.max(remaining, 0))) {
                remaining -= entry.size();
                if (remaining < 0) {
                    return List.of();
                }
                entries.add(entry);
                next++;
            }
        }
        return List.copyOf(entries);
    }

    /** Reports a rejected fetch immediately, and an accepted one once its entries are durable. */
    void onFetched(LogEntries fetched, boolean accepted, Effects out) {
        number = fetched.number();
        ticket = accepted ? log.ticket() : 0;
        if (!accepted) {
            out.emit(new ReplicationEffect.FetchEnded(number, false));
        }
    }

    void onFlushed(long upTo, Effects out) {
        if (ticket > 0 && upTo >= ticket) {
            ticket = 0;
            out.emit(new ReplicationEffect.FetchEnded(number, true));
        }
    }
}
