package io.ngrid.replication.core;

import io.ngrid.spi.replication.ReplicationEffect;

/** The commit index, which never decreases, and the release index up to which the log may be compacted. */
final class CommitState {
    private long index;
    private long release;

    CommitState(long appliedIndex) {
        index = appliedIndex;
    }

    long index() {
        return index;
    }

    long release() {
        return release;
    }

    void advance(long to, Effects out) {
        if (to > index) {
            index = to;
            out.emit(new ReplicationEffect.Committed(to));
        }
    }

    void release(long to, Effects out) {
        if (to != release) {
            release = to;
            out.emit(new ReplicationEffect.Releasable(to));
        }
    }
}
