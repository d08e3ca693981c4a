package io.ngrid.spi.replication;

import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.transport.AddressKind;
import io.ngrid.spi.transport.Peer;

/** An input of the formation core. */
public sealed interface FormationEvent {
    /** Time has passed. */
    record Tick() implements FormationEvent {}

    /**
     * A connection to a node is open.
     *
     * @param peer the node and the cluster that it reported
     */
    record Connected(Peer peer) implements FormationEvent {}

    /**
     * A connection to a node has closed.
     *
     * @param peer the node
     */
    record Disconnected(Member peer) implements FormationEvent {}

    /**
     * A node has responded at a configured address.
     *
     * @param address the address
     * @param member the member at that address; may be this node
     * @param kind whether the address always leads to that member
     */
    record Resolved(PeerAddress address, Member member, AddressKind kind) implements FormationEvent {}

    /**
     * A notice was received.
     *
     * @param from the sender
     * @param notice the notice
     */
    record Received(Member from, FormationNotice notice) implements FormationEvent {}

    /**
     * This node's cluster has started or stopped admitting learners [M2].
     *
     * @param level the cluster's feature level, or 0 if it admits none
     */
    record Admits(int level) implements FormationEvent {}
}
