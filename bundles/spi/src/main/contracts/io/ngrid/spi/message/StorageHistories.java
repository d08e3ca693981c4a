package io.ngrid.spi.message;

import io.ngrid.spi.Member;
import io.ngrid.spi.StorageHistory;
import java.util.List;

/**
 * STORAGE_HISTORIES: the history of the sender's storage, and the latest histories that it has received from the other
 * voters [M8]. Since feature level 2 this is the first message on every connection, so that nothing is accepted from a
 * rolled-back node.
 *
 * @param known the histories, the sender's own first
 */
public record StorageHistories(List<Known> known) implements Message {
    /**
     * The history of one storage.
     *
     * @param member the node and its storage
     * @param history the history that it last reported
     */
    public record Known(Member member, StorageHistory history) {}

    /** Copies the list. */
    public StorageHistories {
        known = List.copyOf(known);
    }
}
