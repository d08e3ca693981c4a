package io.ngrid.model;

import io.ngrid.spi.LogPosition;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.election.Vote;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state that a recording keeps for one node. */
final class RecordedNode {
    /** A step that is deferred until a number of preceding vote writes have completed. */
    private static final class Deferred {
        private final Runnable step;
        private int writes;

        Deferred(int writes, Runnable step) {
            this.writes = writes;
            this.step = step;
        }
    }

    final RecordedLog log = new RecordedLog();
    private final List<Deferred> deferred = new ArrayList<>();

    @Nullable
    StorageId storage;

    /** The last vote written, or the initial one from the formation [M1]. */
    Vote vote = new Vote(1, null);

    /** The vote being written. A crash during the write may leave either the old vote or this one. */
    @Nullable
    Vote writing;

    /** The snapshot being installed [C1]. */
    @Nullable
    LogPosition installing;

    /**
     * Whether the vote is being written in order to adopt fetched entries. The specification does both in one step
     * [E4].
     */
    boolean adoptsEntries;

    /**
     * Whether the node has a storage fault. It then does nothing that counts towards a quorum until it restarts [D1].
     */
    boolean degraded;

    /** Epoch in which the node is leader, or 0. */
    long leaderEpoch;

    long noOpIndex;
    long commitIndex;

    /** Runs a step once the votes that precede it in a list of effects have been written. */
    void after(int writes, Runnable step) {
        if (writes == 0) {
            step.run();
        } else {
            deferred.add(new Deferred(writes, step));
        }
    }

    void written() {
        for (Deferred waiting : List.copyOf(deferred)) {
            if (--waiting.writes == 0) {
                deferred.remove(waiting);
                waiting.step.run();
            }
        }
    }

    void restarted() {
        deferred.clear();
        leaderEpoch = 0;
        adoptsEntries = false;
        degraded = false;
    }
}
