package io.ngrid.spi.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.spi.ClusterId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection that either end rejected during the handshake.
 *
 * @param kind the reason
 * @param address the other end's address, as {@code host:port}
 * @param node the other end's node ID, or null if it sent none
 * @param cluster the other end's cluster, or null
 * @param voters node IDs of the voters of the other end's cluster; empty if unknown
 * @param message a human-readable sentence with both sides' values
 */
public record Refusal(
        Kind kind,
        String address,
        @Nullable NodeId node,
        @Nullable ClusterId cluster,
        List<NodeId> voters,
        String message) {
    /** Sanitizes the message, which may come from an untrusted peer. */
    public Refusal {
        message = Printable.message(message);
    }

    /**
     * The message that a removed node receives and passes on to its callers [M5].
     *
     * @param node the node's name
     * @return the message
     */
    public static String removed(String node) {
        return node
                + " was removed from the cluster; to let it join again, stop it, set its data directory aside, and start it";
    }

    /** Why a handshake was rejected. Codes appear on the wire; never reuse one. */
    public enum Kind {
        /** Not an NGrid node, or a malformed frame. */
        MAGIC(1),
        /** No common protocol version. */
        VERSION(2),
        /** The cluster names differ. */
        CLUSTER_NAME(3),
        /** The cluster IDs differ. */
        CLUSTER_ID(4),
        /** Another node with the same ID is running. */
        DUPLICATE_NODE_ID(5),
        /** A voter's node ID with a different storage ID [M4]. */
        UNKNOWN_STORAGE(6),
        /** The node at a peer's address is not the one that the configuration names. */
        UNEXPECTED_NODE_ID(7),
        /** The limit of known peers is reached, and none can be evicted. */
        TOO_MANY_NODES(8),
        /** A host name cannot be resolved locally, or is unreachable for peers. Reported locally and never sent. */
        HOST_NAME(9),
        /** An operator has removed the node from the cluster [M5]. */
        REMOVED(10),
        /** A node failed to authenticate, or only one of the two nodes uses TLS. */
        TLS(11);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /**
         * The wire code.
         *
         * @return the code
         */
        public int code() {
            return code;
        }

        /**
         * Looks up a kind by its code.
         *
         * @param code the code
         * @return the kind
         * @throws IllegalArgumentException if the code is unknown
         */
        public static Kind of(int code) {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            throw new IllegalArgumentException("no refusal has code " + code);
        }
    }
}
