package io.ngrid.spi.replication;

/**
 * The leader has a different entry at an index that this node knows to be committed. This cannot happen with
 * {@code durability = fsync}. With {@code os}, other nodes can lose committed entries in a power failure and then elect
 * a leader that lacks them.
 */
public final class LostEntriesException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message describes the entry and the conflict
     */
    public LostEntriesException(String message) {
        super(message);
    }
}
