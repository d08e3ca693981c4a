package io.ngrid.storage;

import java.io.IOException;

/** Commits a queue on the calling thread, for tests that run without a {@link QueueThread}. */
final class QueueCommits {
    private QueueCommits() {}

    /** Persists all changes as the durability setting requires. */
    static void commit(QueueCore queue, long nowNanos) throws IOException {
        Committer.Sync sync = queue.committer().start(nowNanos);
        if (sync != null) {
            sync.perform();
            queue.committer().finish(sync);
        }
    }
}
