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

    /**
     * The node that has answered.
     *
     * @param host its setting {@code host}
     * @param listening the IP address on which it listens, or null if that is unknown
     */
    record Target(String host, @Nullable InetAddress listening, int port, boolean isSelf) {}

    /** Returns the IP address of a literal or of {@code localhost}, or null for a name that needs a lookup. */
    static @Nullable InetAddress fixedAddress(String host) {
        return host.equalsIgnoreCase("localhost")
                ? InetAddress.getLoopbackAddress()
                : NetUtil.createInetAddressFromIpAddressString(host);
    }

    AddressKind classify(PeerAddress address, Target target) {
        if (address.id() != null) {
            return AddressKind.EXACT;
        }
        boolean isFixed = fixedAddress(address.host()) != null;
        if (isOneOfSeveral && !isFixed) {
            return AddressKind.SHARED;
        }
        boolean isHost = address.host().equalsIgnoreCase(target.host());
        boolean isDirect = address.port() == target.port() && (isHost || reaches(target.listening()));
        if (isDirect && (isFixed || isHost)) {
            return target.isSelf() && isFixed && to.isLoopbackAddress() ? AddressKind.OWN_LOOPBACK : AddressKind.EXACT;
        }
        return target.isSelf() && !isDirect && !isFixed && !isHost ? AddressKind.SHARED : AddressKind.UNCONFIRMED;
    }

    private boolean reaches(@Nullable InetAddress listening) {
        boolean isThisMachine = to.isLoopbackAddress() || to.equals(from);
        return listening != null && (listening.isAnyLocalAddress() ? isThisMachine : listening.equals(to));
    }
}
