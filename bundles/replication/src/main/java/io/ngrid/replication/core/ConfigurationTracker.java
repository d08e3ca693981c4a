package io.ngrid.replication.core;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Tracks the latest configuration in the log, committed or not [E7]. Reverts to the previous one if its entry is
 * truncated.
 */
final class ConfigurationTracker {
    private final Configuration applied;
    private final Deque<IndexedConfiguration> appended = new ArrayDeque<>();

    /** Starts from the applied configuration and the log entries after it. */
    ConfigurationTracker(Configuration applied, List<LogEntry> later) {
        this.applied = applied;
        append(later);
    }

    Configuration latest() {
        return appended.isEmpty() ? applied : appended.getLast().configuration;
    }

    /** Returns the index of the latest configuration entry, or 0 if it was applied before this node started. */
    long index() {
        return appended.isEmpty() ? 0 : appended.getLast().index;
    }

    /** Returns whether the latest configuration changed. */
    boolean append(List<LogEntry> entries) {
        Configuration before = latest();
        for (LogEntry entry : entries) {
            if (entry.kind() == EntryKind.CONFIGURATION) {
                appended.add(new IndexedConfiguration(entry.index(), Configuration.decode(entry.payload())));
            }
        }
        return !latest().equals(before);
    }

    /** Returns whether the latest configuration changed. */
    boolean truncate(long fromIndex) {
        Configuration before = latest();
        while (!appended.isEmpty() && appended.getLast().index >= fromIndex) {
            appended.removeLast();
        }
        return !latest().equals(before);
    }

    private record IndexedConfiguration(long index, Configuration configuration) {}
}
