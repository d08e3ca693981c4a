package io.ngrid.storage.checkpoint;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reference counts of files that must not be deleted while they are being sent to a peer. Thread-safe. */
public final class PinnedFiles {
    private final Map<String, Integer> counts = new HashMap<>();
    private final Set<String> obsolete = new HashSet<>();
    private final AtomicBoolean unpinned = new AtomicBoolean();

    synchronized void pin(Collection<String> paths) {
        paths.forEach(path -> counts.merge(path, 1, Integer::sum));
    }

    synchronized void unpin(Collection<String> paths) {
        for (String path : paths) {
            if (counts.computeIfPresent(path, (p, count) -> count == 1 ? null : count - 1) == null
                    && obsolete.remove(path)) {
                unpinned.set(true);
            }
        }
    }

    synchronized boolean isPinned(String path) {
        return counts.containsKey(path);
    }

    /** Returns whether an obsolete file must be kept. If so, {@link #pollUnpinned} reports when it may be deleted. */
    synchronized boolean retains(String path) {
        boolean pinned = counts.containsKey(path);
        if (pinned) {
            obsolete.add(path);
        }
        return pinned;
    }

    /** Returns whether a retained file has been unpinned since the last call. Never waits for a lock. */
    boolean pollUnpinned() {
        return unpinned.get() && unpinned.getAndSet(false);
    }
}
