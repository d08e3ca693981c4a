package io.ngrid.spi;

import io.ngrid.api.NodeId;
import java.util.UUID;

/**
 * A node ID paired with the ID of its data directory. Quorums count these pairs [M4].
 *
 * @param node the node
 * @param storage its storage
 */
public record Member(NodeId node, StorageId storage) {
    /** The upper half of the storage ID of every client; "ngclient" in ASCII. It is stored. */
    private static final long CLIENT = 0x6e67636c69656e74L;

    /**
     * Returns the identity under which a client owns sessions. It has no storage, and never votes [K1].
     *
     * @param name the client's name
     * @param number distinguishes clients of the same name
     * @return the member
     */
    public static Member ofClient(NodeId name, long number) {
        return new Member(name, new StorageId(new UUID(CLIENT, number)));
    }

    /**
     * Tells whether this is a client instead of a node.
     *
     * @return whether it is a result of {@link #ofClient}
     */
    public boolean isClient() {
        return storage.value().getMostSignificantBits() == CLIENT;
    }

    @Override
    public String toString() {
        return node + "/" + storage.value().toString().substring(0, 8);
    }
}
