package io.ngrid.spi;

import java.util.ArrayList;
import java.util.List;

/**
 * The recent votes of a storage. A rolled-back copy lacks the later votes or has different ones in their place, so it
 * is detected regardless of what it has done since [M8].
 *
 * @param votes the most recent votes, oldest first; empty below feature level 2 and before the first vote
 * @param end the index of the last entry currently on disk
 * @param acknowledged the highest index acknowledged since the last vote, or known to be committed at that vote; 0 if none, or if {@code durability = os}
 *     allows the storage to lose acknowledged entries
 */
public record StorageHistory(List<VoteRecord> votes, long end, long acknowledged) {
    /** Maximum number of votes kept. */
    public static final int MAX_VOTES = 64;

    /** The history of a storage without recorded votes. */
    public static final StorageHistory NONE = new StorageHistory(List.of(), 0, 0);

    /**
     * One write of the vote file: a new epoch, or a vote for a candidate [E1].
     *
     * @param epoch the epoch
     * @param nonce a random number, so that two copies of a storage never write the same record
     * @param end the index of the last entry on disk when the next record was written; 0 in the last record
     */
    public record VoteRecord(long epoch, long nonce, long end) {}

    /** Copies the list. */
    public StorageHistory {
        votes = List.copyOf(votes);
    }

    /**
     * Returns this history with one more vote.
     *
     * @param epoch the epoch of the vote
     * @param nonce a random number
     * @param onDisk the index of the last entry currently on disk
     * @return the new history
     */
    public StorageHistory with(long epoch, long nonce, long onDisk) {
        List<VoteRecord> next = new ArrayList<>(votes.subList(Math.max(0, votes.size() + 1 - MAX_VOTES), votes.size()));
        if (!next.isEmpty()) {
            VoteRecord last = next.removeLast();
            next.add(new VoteRecord(last.epoch(), last.nonce(), onDisk));
        }
        next.add(new VoteRecord(epoch, nonce, 0));
        return new StorageHistory(next, onDisk, 0);
    }

    /**
     * Returns the same votes with updated log indexes.
     *
     * @param onDisk the index of the last entry on disk
     * @param highest the highest index acknowledged since the last vote
     * @return the history
     */
    public StorageHistory at(long onDisk, long highest) {
        return new StorageHistory(votes, onDisk, highest);
    }

    /**
     * Merges in another observation of the same votes, keeping the higher indexes.
     *
     * @param onDisk the other observation's last index on disk
     * @param highest the other observation's highest acknowledged index
     * @return the history
     */
    public StorageHistory merge(long onDisk, long highest) {
        return at(Math.max(end, onDisk), Math.max(acknowledged, highest));
    }

    /**
     * Whether this history can be a continuation of another, with nothing lost.
     *
     * @param other a history that this storage, or a copy of it, once reported
     * @return false if the other history has a vote or an acknowledged entry that is missing here
     */
    public boolean includes(StorageHistory other) {
        if (other.votes.isEmpty()) {
            return true;
        }
        if (votes.isEmpty()) {
            return false;
        }
        VoteRecord last = other.votes.getLast();
        for (int i = 0; i < votes.size(); i++) {
            VoteRecord own = votes.get(i);
            if (own.epoch() == last.epoch() && own.nonce() == last.nonce()) {
                return reachedIn(own.epoch()) >= other.acknowledged;
            }
        }
        return votes.size() == MAX_VOTES && last.epoch() < votes.getFirst().epoch(); // too old to be in this history
    }

    /**
     * Describes the difference to a history that this one does not {@linkplain #includes include}.
     *
     * @param other that history
     * @return the rest of a sentence whose subject is the node
     * @since 1.11
     */
    public String describeLoss(StorageHistory other) {
        return "had reached epoch " + other.epoch()
                + (other.acknowledged == 0 ? "" : " and acknowledged entry " + other.acknowledged)
                + ", but the local log ends at entry " + end + " in epoch " + epoch();
    }

    /**
     * The index of the last entry on disk at the end of an epoch. An epoch can have two records, one for entering it
     * and one for voting in it, and the node that counts acknowledgements may know only the first.
     */
    private long reachedIn(long epoch) {
        for (int i = votes.size() - 1; i >= 0; i--) {
            if (votes.get(i).epoch() == epoch) {
                return i == votes.size() - 1 ? end : votes.get(i).end();
            }
        }
        throw new IllegalStateException("no vote of epoch " + epoch + " in " + votes);
    }

    /**
     * The epoch of the last vote.
     *
     * @return the epoch, or 0 if there is no vote
     */
    public long epoch() {
        return votes.isEmpty() ? 0 : votes.getLast().epoch();
    }
}
