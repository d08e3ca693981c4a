package io.ngrid.simulation;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The monitor's copy of one storage's log: the entries that the node sees, and the entries that its flushes have
 * reported durable.
 */
final class ShadowLog {
    /** An append, or a truncation if {@code appended} is null. */
    private record Change(long ticket, DigestChain.@Nullable Slice appended, long truncateFrom) {}

    final Member member;
    final DigestChain staged;
    final DigestChain durable;

    /** Highest commit index that the node has learned since it started. */
    long commitIndex;

    /** Index of the node's last known checkpoint. */
    long checkpointIndex;

    /** Index of the snapshot being installed, or -1. */
    long installing = -1;

    /** Epoch in which the node is leader, or 0. */
    long leaderEpoch;

    /** Epoch of the replication core, or 0 until it has been given one. */
    long epoch;

    private final Deque<Change> unflushed = new ArrayDeque<>();
    private long lastTicket;

    /** Starts from a log that was recovered from disk. */
    ShadowLog(Member member, DigestChain recovered) {
        this.member = member;
        this.staged = recovered;
        this.durable = new DigestChain(recovered);
    }

    /** Returns false if this ticket was already recorded. */
    boolean append(long ticket, List<LogEntry> entries) {
        if (ticket <= lastTicket) {
            return false;
        }
        lastTicket = ticket;
        entries.forEach(staged::append);
        unflushed.add(new Change(ticket, staged.last(entries.size()), 0));
        return true;
    }

    /** Returns false if this ticket was already recorded. */
    boolean truncate(long ticket, long fromIndex) {
        if (ticket <= lastTicket) {
            return false;
        }
        lastTicket = ticket;
        staged.truncate(fromIndex);
        unflushed.add(new Change(ticket, null, fromIndex));
        return true;
    }

    /** Marks all changes up to a ticket as durable, and also the entries of the next change up to an index [D3]. */
    void flushed(long ticket, long index) {
        Change next;
        while ((next = unflushed.peek()) != null && next.ticket <= ticket) {
            unflushed.remove();
            DigestChain.Slice appended = next.appended;
            if (appended == null) {
                durable.truncate(next.truncateFrom);
            } else {
                durable.append(appended);
            }
        }
        DigestChain.Slice more = next == null ? null : next.appended;
        if (next != null && more != null && index > durable.end()) {
            int part = (int) Math.min(more.size(), index - durable.end());
            durable.append(more.range(0, part));
            unflushed.remove();
            unflushed.addFirst(new Change(next.ticket, more.range(part, more.size()), 0));
        }
    }

    /** Index up to which the log must survive any crash. Pending truncations may have removed the rest. */
    long guaranteedIndex() {
        long index = durable.end();
        for (Change change : unflushed) {
            if (change.appended == null) {
                index = Math.min(index, change.truncateFrom - 1);
            }
        }
        return index;
    }
}
