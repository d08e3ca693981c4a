package io.ngrid.storage.checkpoint;

import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the space that the releases since the last checkpoint free in the files of one queue. The sizes of single bodies are only on
 * disk. Releases within one segment count with its average size, so that a slow consumer causes few checkpoints. After any other release, all
 * files count, so the estimate is too low by at most one segment. Not thread-safe.
 */
final class ReleasedSpace {
    private @Nullable QueueSegment segment;
    private boolean allFiles;

    /**
     * Notes bodies that the store has just released, and returns the increase of the estimate.
     *
     * @param fileBytes the size of all files of the queue
     */
    long add(QueueStore store, long first, long last, long fileBytes) {
        if (allFiles) {
            return 0;
        }
        QueueSegment only = segment == null ? store.find(first) : segment;
        if (only != null && only.first() <= first && last <= only.last() && only.live() > 0) {
            segment = only;
            return (last - first + 1) * only.length() / Math.max(1, only.count());
        }
        allFiles = true;
        return fileBytes;
    }

    void reset() {
        segment = null;
        allFiles = false;
    }
}
