package io.ngrid.spi.transport;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of this node that a handshake needs. Fetched again for every handshake.
 *
 * @param storage its storage ID
 * @param cluster its cluster, or null until one is persisted [M1]
 * @param voters voters of its cluster; empty without one
 * @param provisional whether its one-node cluster may still be dropped [M1]
 * @param level the {@link FeatureLevel} in its log, committed or not [U1]
 * @param knownLevel the highest level that it supports
 * @param removed nodes that were removed from its cluster [M5]
 * @param version its NGrid version, for display only; empty if unknown
 */
public record LocalIdentity(
        StorageId storage,
        @Nullable ClusterId cluster,
        List<Member> voters,
        boolean provisional,
        int level,
        int knownLevel,
        List<Member> removed,
        String version) {
    /**
     * An identity without a version.
     *
     * @param storage see the record
     * @param cluster see the record
     * @param voters see the record
     * @param provisional see the record
     * @param level see the record
     * @param knownLevel see the record
     * @param removed see the record
     */
    public LocalIdentity(
            StorageId storage,
            @Nullable ClusterId cluster,
            List<Member> voters,
            boolean provisional,
            int level,
            int knownLevel,
            List<Member> removed) {
        this(storage, cluster, voters, provisional, level, knownLevel, removed, "");
    }

    /**
     * An identity without removed nodes.
     *
     * @param storage its storage ID
     * @param cluster its cluster, or null
     * @param voters voters of its cluster
     * @param provisional whether its one-node cluster may still be dropped
     * @param level the feature level in its log
     * @param knownLevel the highest level that it supports
     */
    public LocalIdentity(
            StorageId storage,
            @Nullable ClusterId cluster,
            List<Member> voters,
            boolean provisional,
            int level,
            int knownLevel) {
        this(storage, cluster, voters, provisional, level, knownLevel, List.of());
    }

    /**
     * An identity of this version, without a feature level in its log.
     *
     * @param storage its storage ID
     * @param cluster its cluster, or null
     * @param voters voters of its cluster
     * @param provisional whether its one-node cluster may still be dropped
     */
    public LocalIdentity(StorageId storage, @Nullable ClusterId cluster, List<Member> voters, boolean provisional) {
        this(storage, cluster, voters, provisional, FeatureLevel.FIRST, FeatureLevel.LATEST);
    }

    /**
     * Node IDs of the voters.
     *
     * @return the IDs
     */
    public List<NodeId> voterIds() {
        return voters.stream().map(Member::node).toList();
    }
}
