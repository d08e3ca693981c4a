package io.ngrid.storage.checkpoint;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Reference counts of files that must not be deleted while they are being sent to a peer. Thread-safe. */
public final class PinnedFiles {
    private final Map<String, Integer> counts = new HashMap<>();

    synchronized void pin(Collection<String> paths) {
        paths.forEach(path -> counts.merge(path, 1, Integer::sum));
    }

    synchronized void unpin(Collection<String> paths) {
        paths.forEach(path -> counts.computeIfPresent(path, (p, count) -> count == 1 ? null : count - 1));
    }

    synchronized boolean contains(String path) {
        return counts.containsKey(path);
    }
}
