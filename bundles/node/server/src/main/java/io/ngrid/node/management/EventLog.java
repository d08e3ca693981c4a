package io.ngrid.node.management;

import io.ngrid.spi.view.ClusterEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The cluster's events: a bounded set that nodes merge. Every node keeps the same {@linkplain EventRetention selection} of a union, so the sets converge without a leader. Thread-safe.
 */
final class EventLog {
    /** An event with its unique ID, which orders those that one node records in the same millisecond */
    record Entry(long id, ClusterEvent event) {}

    private static final Comparator<Entry> NEWEST_FIRST = Comparator.<Entry>comparingLong(
                    entry -> entry.event().timeMillis())
            .thenComparingLong(Entry::id)
            .reversed();

    private volatile List<Entry> entries = List.of();

    /** Returns whether the set has changed. */
    synchronized boolean merge(List<Entry> more) {
        List<Entry> both = new ArrayList<>(entries);
        both.addAll(more);
        both.sort(NEWEST_FIRST); // linear for sorted runs, and stable, so known entries precede their duplicates
        List<Entry> union = new ArrayList<>(both.size());
        for (Entry entry : both) {
            if (union.isEmpty() || NEWEST_FIRST.compare(union.getLast(), entry) != 0) {
                union.add(entry);
            }
        }
        List<Entry> kept = EventRetention.select(union);
        boolean changed = !kept.equals(entries);
        entries = List.copyOf(kept);
        return changed;
    }

    /** The entries, newest first. */
    List<Entry> entries() {
        return entries;
    }

    /** Covers only the recent events, as in earlier releases; otherwise their nodes would resend all events forever. */
    long digest() {
        long digest = 0;
        for (Entry entry : EventRetention.recent(entries)) {
            digest = (digest ^ entry.id()) * 0x9E37_79B9_7F4A_7C15L;
            digest ^= digest >>> 32;
        }
        return digest;
    }
}
