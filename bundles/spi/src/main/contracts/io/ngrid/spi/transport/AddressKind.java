package io.ngrid.spi.transport;

/** Whether a configured address always leads to the node that has answered there. Formation depends on this [M1]. */
public enum AddressKind {
    /** A loopback address of this node. On another machine, it leads to another node. */
    OWN_LOOPBACK,
    /** The address has a node ID, or is the one on which that node listens. */
    EXACT,
    /** Another name of that node, or a forwarded address. A load balancer looks the same. */
    UNCONFIRMED,
    /** A name with several addresses, or a name of another machine or port that has led back to this node. */
    SHARED;

    /** Returns whether only one node that this machine can reach has the address. */
    public boolean isCertain() {
        return this == OWN_LOOPBACK || this == EXACT;
    }
}
