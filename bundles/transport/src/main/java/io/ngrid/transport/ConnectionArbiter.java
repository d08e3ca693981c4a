package io.ngrid.transport;

import org.jspecify.annotations.Nullable;

/**
 * Selects the connection to keep when two nodes have each opened one [H12].
 *
 * <p>The node with the higher ID decides, so the two can never close each other's choice. Decisions are numbered,
 * because they travel on different connections and can be reordered. When both nodes connect simultaneously, the higher
 * ID holds the inbound connection until its own attempt succeeds or fails, and prefers its own. An open connection is
 * replaced only if the peer has restarted or has lost it.
 */
final class ConnectionArbiter {
    /** What to do with a connection. */
    enum Action {
        /** Use it, and close any other open connection. */
        OPEN,
        /** Hold it until this node's own attempt has finished. */
        HOLD,
        /** Close it as redundant. */
        CLOSE
    }

    private ConnectionArbiter() {}

    /**
     * Decides, on the node with the higher ID.
     *
     * @param candidate a connection that has completed its handshake and, if it is inbound, that the peer has requested
     * @param open the open connection to the peer, or null
     * @param seen for an inbound candidate, the highest decision that the peer had seen when it made the request
     * @param dialing whether an outbound connection to that peer is in its handshake
     */
    static Action decide(Connection candidate, @Nullable Connection open, long seen, boolean dialing) {
        boolean outbound = candidate.dialer() != null;
        if (open != null && open.sameInstance(candidate)) {
            // A peer that saw the decision for the open connection but requests another has lost the first.
            return !outbound && seen >= open.decision() ? Action.OPEN : Action.CLOSE;
        }
        return !outbound && dialing && open == null ? Action.HOLD : Action.OPEN;
    }

    /**
     * Applies a decision, on the node with the lower ID.
     *
     * @param candidate the connection that the peer selected
     * @param open the open connection to the peer, or null
     * @param decision the decision number
     */
    static Action accept(Connection candidate, @Nullable Connection open, long decision) {
        boolean stale = open != null
                && open.remoteHandshake()
                        .instance()
                        .equals(candidate.remoteHandshake().instance())
                && open.decision() > decision;
        return stale ? Action.CLOSE : Action.OPEN;
    }

    /**
     * Whether the lower ID should request its outbound connection: only if it has no open one to that peer instance.
     */
    static boolean shouldRequest(Connection candidate, @Nullable Connection open) {
        return open == null || !open.sameInstance(candidate);
    }

    /** Whether an outbound connection that appears to lead to a peer is in its handshake. */
    static boolean isDialing(Iterable<Connection> pending, PeerState peer) {

        for (Connection connection : pending) {
            Dialer dialer = connection.dialer();
            if (dialer != null
                    && connection.isGreeting()
                    && (peer.id().equals(dialer.node())
                            || dialer.leadsTo(peer.info().host(), peer.info().port()))) {
                return true;
            }
        }
        return false;
    }
}
