package io.ngrid.spi.storage;

import io.ngrid.spi.StorageHistory;
import io.ngrid.spi.election.Vote;

/** Persists the vote [E1] in two slots, each written with an fsync. Written by one thread at a time. */
public interface VoteStore {
    /**
     * Reads the vote.
     *
     * @return the vote last written
     */
    Vote read();

    /**
     * The recent votes, as last written.
     *
     * @return the history
     */
    StorageHistory history();

    /**
     * Persists a vote in the first slot. The node may respond after this, but must still call {@link #writeCopy}.
     *
     * @param vote the vote
     * @throws StorageException if that fails; never retry [D1]
     */
    default void write(Vote vote) {
        write(vote, history());
    }

    /**
     * Like {@link #write(Vote)}, and updates the vote history in the same write [M8].
     *
     * @param vote the vote
     * @param history the history, including this vote
     * @throws StorageException if that fails; never retry [D1]
     */
    void write(Vote vote, StorageHistory history);

    /**
     * Persists the vote in the second slot, unless it is already there. Otherwise the next {@link #write} does this
     * first.
     *
     * @throws StorageException if that fails; never retry [D1]
     */
    void writeCopy();
}
