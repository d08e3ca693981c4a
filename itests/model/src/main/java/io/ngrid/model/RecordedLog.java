package io.ngrid.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** One node's log as its replication core has written it: the epochs of the entries, and the flushed length. */
final class RecordedLog {
    /** Tracks the flushed length by ticket, either as on disk or as reported to the core. */
    static final class Flushes {
        private record Change(long ticket, long end) {}

        private final Deque<Change> changes = new ArrayDeque<>();
        private long index;

        long index() {
            return index;
        }

        private void begin(long flushed) {
            changes.clear();
            index = flushed;
        }

        private void changed(long ticket, long end) {
            changes.add(new Change(ticket, end));
        }

        private void truncate(long ticket, long end) {
            List<Change> before = List.copyOf(changes);
            changes.clear();
            before.forEach(change -> changes.add(new Change(change.ticket, Math.min(change.end, end))));
            changes.add(new Change(ticket, end));
            index = Math.min(index, end);
        }

        /** Marks all changes up to a ticket as durable. Returns whether the flushed length grew. */
        boolean flushed(long ticket) {
            long before = index;
            while (!changes.isEmpty() && changes.getFirst().ticket <= ticket) {
                index = changes.removeFirst().end;
            }
            return index > before;
        }
    }

    final Flushes disk = new Flushes();
    final Flushes reported = new Flushes();
    private final List<Long> epochs = new ArrayList<>();

    /** Resets the log to the entries recovered at a restart. Earlier entries were compacted. */
    void recovered(long firstIndex, List<Long> found) {
        while (epochs.size() >= firstIndex) {
            epochs.remove(epochs.size() - 1);
        }
        while (epochs.size() < firstIndex - 1) { // covered by a snapshot
            epochs.add(0L);
        }
        epochs.addAll(found);
        disk.begin(epochs.size());
        reported.begin(epochs.size());
    }

    void append(long ticket, List<Long> appended) {
        epochs.addAll(appended);
        disk.changed(ticket, epochs.size());
        reported.changed(ticket, epochs.size());
    }

    void truncate(long ticket, long fromIndex) {
        while (epochs.size() >= fromIndex) {
            epochs.remove(epochs.size() - 1);
        }
        disk.truncate(ticket, epochs.size());
        reported.truncate(ticket, epochs.size());
    }

    int length() {
        return epochs.size();
    }
}
