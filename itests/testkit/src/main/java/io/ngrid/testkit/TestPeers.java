package io.ngrid.testkit;

import io.ngrid.api.NodeInfo;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.PeerStatus;
import java.util.List;

/** Creates the transport's descriptions of nodes, with neutral values for the details. */
public final class TestPeers {
    private TestPeers() {}

    /** The identity of a node that belongs to no cluster yet. */
    public static LocalIdentity withoutCluster(StorageId storage) {
        return new LocalIdentity(
                storage, null, List.of(), false, ReplayLevels.FIRST, FeatureLevel.LATEST, List.of(), "");
    }

    /** The identity of a node of this release, without a feature level in its log. */
    public static LocalIdentity inCluster(
            StorageId storage, ClusterId cluster, List<Member> voters, boolean provisional) {
        return new LocalIdentity(
                storage, cluster, voters, provisional, ReplayLevels.FIRST, FeatureLevel.LATEST, List.of(), "");
    }

    /** The identity of a node with {@code level} in its log, whose release supports up to {@code knownLevel}. */
    public static LocalIdentity atLevel(
            StorageId storage, ClusterId cluster, List<Member> voters, int level, int knownLevel) {
        return new LocalIdentity(storage, cluster, voters, false, level, knownLevel, List.of(), "");
    }

    /** The status of a connected peer without traffic or TLS. */
    public static PeerStatus connected(NodeInfo node, long lastReceivedNanos) {
        return new PeerStatus(node, true, 0, 0, 0, 0, 0, 0, lastReceivedNanos, false, "");
    }
}
