package io.ngrid.node.loop.status;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.replication.ReplicationView;
import io.ngrid.spi.view.Impairments;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Derives broken links and slow voters from the heartbeats and the followers' progress, for each new status. Event loop only. */
final class ImpairmentTracker {
    /** Nodes notice a failure or a start up to an election timeout apart, which must not look like a broken link. */
    private static final int LINK_TIMEOUTS = 2;

    private static final long THROTTLE_ONSET_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A voter is far behind if it lacks an entry that was committed this long ago. Unlike bytes, every node can measure that. */
    private static final long BEHIND_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Each acknowledgement can take a slow voter's lag below its limit for a moment. */
    private static final long LAG_GAP_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Commit(long index, long nanos) {}

    private final NGridConfig config;
    private final PeerTracker peers;
    private final LastingCondition brokenLinks;
    private final LastingCondition throttling = new LastingCondition(THROTTLE_ONSET_NANOS, LAG_GAP_NANOS);
    private final LastingCondition behind;
    private final Deque<Commit> recentCommits = new ArrayDeque<>();

    /** The cluster's commit index {@link #BEHIND_NANOS} ago. */
    private long expectedIndex;

    ImpairmentTracker(NGridConfig config, PeerTracker peers) {
        this.config = config;
        this.peers = peers;
        // A limited lag is small, and a voter that returns normally catches up before an operator could react.
        this.behind = new LastingCondition(NodeSettings.isLagUnlimited(config) ? 0 : BEHIND_NANOS, LAG_GAP_NANOS);
        this.brokenLinks =
                new LastingCondition(LINK_TIMEOUTS * config.electionTimeout().toNanos(), 0);
    }

    Impairments update(ReplicatedGroup group, long renewalDelayNanos, long now) {
        Map<NodeId, Heartbeat> heartbeats =
                peers.recentHeartbeats(now, config.electionTimeout().toNanos());
        List<NodeId> voters =
                group.configuration().allVoters().stream().map(Member::node).toList();
        List<NodeId> awaited = group.progress().stream()
                .filter(ReplicationView.Progress::awaited)
                .map(ReplicationView.Progress::node)
                .filter(voters::contains)
                .toList();
        return new Impairments(
                brokenLinks.update(reachedOnlyByPeers(voters, heartbeats), now),
                throttling.update(awaited, now),
                behind.update(farBehind(group, voters, heartbeats, now), now),
                TimeUnit.NANOSECONDS.toMillis(renewalDelayNanos));
    }

    /** The highest commit index that this node knows of, even if it lags. */
    static long commitIndex(ReplicatedGroup group, Map<NodeId, Heartbeat> heartbeats) {
        return heartbeats.values().stream()
                .mapToLong(Heartbeat::commitIndex)
                .reduce(group.replicationView().commitIndex(), Math::max);
    }

    private List<NodeId> reachedOnlyByPeers(List<NodeId> voters, Map<NodeId, Heartbeat> heartbeats) {
        return voters.stream()
                .filter(voter -> !voter.equals(config.nodeId()) && !heartbeats.containsKey(voter))
                .filter(voter -> heartbeats.values().stream()
                        .anyMatch(peer -> peer.reachable().contains(voter)))
                .toList();
    }

    /** A degraded voter does not count, because it has its own finding, and cannot catch up. */
    private List<NodeId> farBehind(
            ReplicatedGroup group, List<NodeId> voters, Map<NodeId, Heartbeat> heartbeats, long now) {
        recentCommits.add(new Commit(commitIndex(group, heartbeats), now));
        while (now - recentCommits.getFirst().nanos >= BEHIND_NANOS) {
            expectedIndex = recentCommits.removeFirst().index;
        }
        return voters.stream()
                .filter(voter -> {
                    Heartbeat heartbeat = heartbeats.get(voter);
                    return voter.equals(config.nodeId())
                            ? group.log().last().index() < expectedIndex
                            : heartbeat != null
                                    && heartbeat.healthy()
                                    && heartbeat.last().index() < expectedIndex;
                })
                .toList();
    }
}
