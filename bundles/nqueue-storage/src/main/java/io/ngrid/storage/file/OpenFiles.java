package io.ngrid.storage.file;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Tracks the current paths of a disk's open files, to distinguish its own renames and deletions from external ones. */
final class OpenFiles {
    static final class Entry {
        /** The identity of the file, if the file system has one. */
        final @Nullable Object key;

        /** Null during a rename and after a deletion or close. */
        volatile @Nullable Path name;

        private boolean closed;

        private Entry(@Nullable Object key) {
            this.key = key;
        }
    }

    private final NavigableMap<String, List<Entry>> byName = new TreeMap<>();
    private final Map<Object, Integer> countByKey = new HashMap<>();

    synchronized Entry add(Path name, @Nullable Object key) {
        Entry entry = new Entry(key);
        attach(entry, name);
        countByKey.merge(key, 1, Integer::sum);
        return entry;
    }

    synchronized void remove(Entry entry) {
        if (entry.closed) {
            return;
        }
        entry.closed = true;
        countByKey.computeIfPresent(entry.key, (key, count) -> count == 1 ? null : count - 1);
        Path name = entry.name;
        entry.name = null;
        if (name != null) {
            byName.computeIfPresent(name.toString(), (path, entries) -> {
                entries.remove(entry);
                return entries.isEmpty() ? null : entries;
            });
        }
    }

    synchronized boolean isOpen(Object key) {
        return countByKey.containsKey(key);
    }

    /** Clears and returns the paths of the open files at or below the given path. */
    synchronized Map<Entry, Path> detach(Path path) {
        String name = path.toString();
        Map<Entry, Path> former = new HashMap<>();
        detach(byName.subMap(name, true, name, true), former);
        detach(byName.subMap(name + File.separatorChar, name + (char) (File.separatorChar + 1)), former);
        return former;
    }

    private static void detach(Map<String, List<Entry>> range, Map<Entry, Path> former) {
        for (List<Entry> entries : range.values()) {
            for (Entry entry : entries) {
                former.put(entry, entry.name);
                entry.name = null;
            }
        }
        range.clear();
    }

    /** Assigns new paths to detached files, derived from their former paths. */
    synchronized void attach(Map<Entry, Path> former, UnaryOperator<Path> newName) {
        former.forEach((entry, name) -> attach(entry, newName.apply(name)));
    }

    private void attach(Entry entry, Path name) {
        if (!entry.closed) {
            entry.name = name;
            byName.computeIfAbsent(name.toString(), path -> new ArrayList<>(1)).add(entry);
        }
    }
}
