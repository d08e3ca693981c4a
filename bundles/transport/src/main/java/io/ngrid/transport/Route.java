package io.ngrid.transport;

import io.ngrid.api.PeerAddress;
import io.ngrid.spi.transport.AddressKind;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.transport.netty.util.NetUtil;

/**
 * How an outbound connection has reached a node.
 *
 * @param from the IP address of this end
 * @param to the IP address that was dialed
 * @param isOneOfSeveral whether the dialed name has further addresses of the same IP version
 */
record Route(InetAddress from, InetAddress to, boolean isOneOfSeveral) {

    /** Returns the IP address of a literal or of {@code localhost}, or null for a name that needs a lookup. */
    static @Nullable InetAddress fixedAddress(String host) {
        return host.equalsIgnoreCase("localhost")
                ? InetAddress.getLoopbackAddress()
                : NetUtil.createInetAddressFromIpAddressString(host);
    }

    /**
     * Classifies a configured address by the node that has answered there.
     *
     * @param host that node's setting {@code host}
     * @param listening the IP address on which it listens, or null if that is unknown
     */
    AddressKind classify(PeerAddress address, String host, int port, @Nullable InetAddress listening, boolean isSelf) {
        if (address.id() != null) {
            return AddressKind.EXACT;
        }
        boolean isFixed = fixedAddress(address.host()) != null;
        if (isOneOfSeveral && !isFixed) {
            return AddressKind.SHARED;
        }
        boolean isHost = address.host().equalsIgnoreCase(host);
        boolean isDirect = address.port() == port && (isHost || reaches(listening));
        if (isDirect && (isFixed || isHost)) {
            return isSelf && isFixed && to.isLoopbackAddress() ? AddressKind.OWN_LOOPBACK : AddressKind.EXACT;
        }
        return isSelf && !isDirect && !isFixed && !isHost ? AddressKind.SHARED : AddressKind.UNCONFIRMED;
    }

    private boolean reaches(@Nullable InetAddress listening) {
        boolean isThisMachine = to.isLoopbackAddress() || to.equals(from);
        return listening != null && (listening.isAnyLocalAddress() ? isThisMachine : listening.equals(to));
    }
}
