package io.ngrid.spi.transport;

import io.ngrid.api.NodeInfo;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import org.jspecify.annotations.Nullable;

/**
 * The node at the other end of a connection, as reported in its handshake.
 *
 * @param info its ID and address
 * @param storage its storage ID
 * @param cluster its cluster, or null while it has none
 * @param knownLevel the highest {@link FeatureLevel} that it supports
 */
public record Peer(
        NodeInfo info, StorageId storage, @Nullable ClusterId cluster, int knownLevel) {

    /**
     * The peer's node ID and storage ID.
     *
     * @return the member
     */
    public Member member() {
        return new Member(info.id(), storage);
    }
}
