package io.ngrid.spi.view;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a node last published about itself; immutable.
 *
 * @param node the node
 * @param address host and port at which it listens
 * @param cluster name of the cluster
 * @param clusterId its ID, empty before it formed
 * @param storageId the storage ID
 * @param state what the node is doing
 * @param reason why, or what is not as it should be, in one sentence; empty when all is well
 * @param leader the leader, or null
 * @param epoch the epoch
 * @param voters the voters
 * @param role what this node is to the cluster
 * @param quorums how many voters are needed, and heard
 * @param log the log
 * @param applied the state that comes of it
 * @param disk the data directory
 * @param activity what the node has done, and is doing
 * @param featureLevel the feature level that the log has reached here [U1]
 * @param peers the other nodes
 * @param queues the queues
 * @param maps the maps
 * @param downtimeMax the value of {@code downtime.max} that applies if this node is elected [T4]
 * @param version the NGrid version of this node, such as {@code 1.0.0}
 */
public record NodeStatus(
        NodeId node,
        String address,
        String cluster,
        String clusterId,
        String storageId,
        NodeState state,
        String reason,
        @Nullable NodeId leader,
        long epoch,
        List<NodeId> voters,
        MemberRole role,
        QuorumView quorums,
        LogView log,
        AppliedView applied,
        DiskView disk,
        ActivityView activity,
        int featureLevel,
        List<PeerView> peers,
        List<QueueView> queues,
        List<MapView> maps,
        Duration downtimeMax,
        String version) {
    /**
     * A status with an empty version.
     *
     * @param node see the record
     * @param address see the record
     * @param cluster see the record
     * @param clusterId see the record
     * @param storageId see the record
     * @param state see the record
     * @param reason see the record
     * @param leader see the record
     * @param epoch see the record
     * @param voters see the record
     * @param role see the record
     * @param quorums see the record
     * @param log see the record
     * @param applied see the record
     * @param disk see the record
     * @param activity see the record
     * @param featureLevel see the record
     * @param peers see the record
     * @param queues see the record
     * @param maps see the record
     * @param downtimeMax see the record
     */
    public NodeStatus(
            NodeId node,
            String address,
            String cluster,
            String clusterId,
            String storageId,
            NodeState state,
            String reason,
            @Nullable NodeId leader,
            long epoch,
            List<NodeId> voters,
            MemberRole role,
            QuorumView quorums,
            LogView log,
            AppliedView applied,
            DiskView disk,
            ActivityView activity,
            int featureLevel,
            List<PeerView> peers,
            List<QueueView> queues,
            List<MapView> maps,
            Duration downtimeMax) {
        this(
                node,
                address,
                cluster,
                clusterId,
                storageId,
                state,
                reason,
                leader,
                epoch,
                voters,
                role,
                quorums,
                log,
                applied,
                disk,
                activity,
                featureLevel,
                peers,
                queues,
                maps,
                downtimeMax,
                "");
    }

    /**
     * A status in which no downtime counts.
     *
     * @param node see the record
     * @param address see the record
     * @param cluster see the record
     * @param clusterId see the record
     * @param storageId see the record
     * @param state see the record
     * @param reason see the record
     * @param leader see the record
     * @param epoch see the record
     * @param voters see the record
     * @param role see the record
     * @param quorums see the record
     * @param log see the record
     * @param applied see the record
     * @param disk see the record
     * @param activity see the record
     * @param featureLevel see the record
     * @param peers see the record
     * @param queues see the record
     * @param maps see the record
     */
    public NodeStatus(
            NodeId node,
            String address,
            String cluster,
            String clusterId,
            String storageId,
            NodeState state,
            String reason,
            @Nullable NodeId leader,
            long epoch,
            List<NodeId> voters,
            MemberRole role,
            QuorumView quorums,
            LogView log,
            AppliedView applied,
            DiskView disk,
            ActivityView activity,
            int featureLevel,
            List<PeerView> peers,
            List<QueueView> queues,
            List<MapView> maps) {
        this(
                node,
                address,
                cluster,
                clusterId,
                storageId,
                state,
                reason,
                leader,
                epoch,
                voters,
                role,
                quorums,
                log,
                applied,
                disk,
                activity,
                featureLevel,
                peers,
                queues,
                maps,
                Duration.ZERO);
    }

    /**
     * The queues that have dead letters of others.
     *
     * @return those that another queue names, and those of clusters before feature level 4, which end in {@code .dlq}
     */
    public List<QueueView> deadLetterQueues() {
        Set<String> named =
                queues.stream().map(queue -> queue.deliveries().deadLetters()).collect(Collectors.toSet());
        return queues.stream()
                .filter(queue -> named.contains(queue.name()) || queue.name().endsWith(".dlq"))
                .toList();
    }

    /**
     * How many voters are needed, and heard.
     *
     * @param replication W, the disks that hold an answered write
     * @param election E, the votes that elect a leader
     * @param commit C, the disks that commit an entry
     * @param heard voters that this node reaches and that are not degraded; it counts itself only if it is one of them
     * @param writesAllowed whether writes of this node's callers are accepted now, as far as it knows
     * @param isEnough whether enough voters are heard to answer writes and to elect a leader
     * @param mayFail how many more voters may fail; voters with a full or slow disk count as failed
     * @param warning a membership that needs an operator's decision, with the commands that resolve it; empty if there is none
     */
    public record QuorumView(
            int replication,
            int election,
            int commit,
            int heard,
            boolean writesAllowed,
            boolean isEnough,
            int mayFail,
            String warning) {
        /**
         * The view of a cluster in which every voter that is heard is healthy.
         *
         * @param replication see the record
         * @param election see the record
         * @param commit see the record
         * @param heard see the record
         * @param writesAllowed see the record
         */
        public QuorumView(int replication, int election, int commit, int heard, boolean writesAllowed) {
            this(
                    replication,
                    election,
                    commit,
                    heard,
                    writesAllowed,
                    heard > 0 && heard >= Math.max(replication, election),
                    Math.max(0, heard - Math.max(replication, election)),
                    "");
        }
    }

    /**
     * The log.
     *
     * @param firstIndex first index still in it
     * @param lastIndex its last index
     * @param flushedIndex index up to which it is durable here
     * @param commitIndex commit index
     * @param releaseIndex index up to which every voter has it
     * @param lagEntries entries that the leader had at its last heartbeat, and that are not durable here; 0 without a leader
     */
    public record LogView(
            long firstIndex, long lastIndex, long flushedIndex, long commitIndex, long releaseIndex, long lagEntries) {}

    /**
     * The state, as applied here.
     *
     * @param index index up to which the log is applied
     * @param checkpointIndex index of the latest checkpoint
     * @param agreedIndex highest index at which a majority of voters is known to have this state
     * @param hash running hash of the state, 16 hexadecimal digits; equal on all nodes at equal index
     * @param mapsBytes what all maps take in memory, in bytes of keys and values and 128 an entry
     * @param mapsMaxBytes how much they may take when this node leads
     */
    public record AppliedView(
            long index, long checkpointIndex, long agreedIndex, String hash, long mapsBytes, long mapsMaxBytes) {}

    /**
     * The data directory.
     *
     * @param bytes what it takes
     * @param health how the disk is
     * @param note that the disk is full [D3], which snapshots are on their way [C1], or how far this node has caught up; empty if
     *     none of these
     * @param fsyncs fsyncs of the log since start
     * @param lastFsyncMicros duration of the last one, in microseconds
     * @param maxFsyncMicros duration of the longest one, in microseconds
     */
    public record DiskView(
            long bytes, DiskHealth health, String note, long fsyncs, long lastFsyncMicros, long maxFsyncMicros) {}

    /**
     * What the node has done, and is doing.
     *
     * @param elections elections that it began since start
     * @param leaderChanges changes of leader since start
     * @param pendingOperations operations of this node's callers under way
     * @param pendingProposals operations taken on here as leader and not yet answered
     * @param uptimeMillis time since start, in milliseconds
     * @param failedHandshakes TLS handshakes of callers that have not proved who they are, since start
     */
    public record ActivityView(
            long elections,
            long leaderChanges,
            long pendingOperations,
            long pendingProposals,
            long uptimeMillis,
            long failedHandshakes) {}

    /**
     * A peer.
     *
     * @param node the peer
     * @param address its address
     * @param connected whether a connection is open
     * @param voter whether its node ID is a voter's, perhaps with a disk that it has lost
     * @param role what it is to the cluster with the storage that it has now
     * @param storageId its storage ID; empty if it was never met
     * @param disk how its disk is
     * @param matchIndex at a leader: highest index it acknowledged; otherwise -1
     * @param lagEntries at a leader: entries that it lacks; otherwise -1
     * @param lagBytes at a leader: how much of the leader's log it lacks; otherwise -1
     * @param outboundBytes what waits to be sent to it
     * @param bytesIn bytes received from it since start
     * @param bytesOut bytes sent to it since start
     * @param reconnects connections made to it since start, but the first
     * @param silentMillis time since it was last heard, in milliseconds; -1 if never
     * @param tls whether the open connection is protected by TLS
     * @param version its NGrid version; {@code unknown} if it reports none, as releases before 1.0.0 do; empty if it is not
     *     connected
     */
    public record PeerView(
            NodeId node,
            String address,
            boolean connected,
            boolean voter,
            MemberRole role,
            String storageId,
            DiskHealth disk,
            long matchIndex,
            long lagEntries,
            long lagBytes,
            long outboundBytes,
            long bytesIn,
            long bytesOut,
            long reconnects,
            long silentMillis,
            boolean tls,
            String version) {
        /**
         * A peer with an empty version.
         *
         * @param node see the record
         * @param address see the record
         * @param connected see the record
         * @param voter see the record
         * @param role see the record
         * @param storageId see the record
         * @param disk see the record
         * @param matchIndex see the record
         * @param lagEntries see the record
         * @param lagBytes see the record
         * @param outboundBytes see the record
         * @param bytesIn see the record
         * @param bytesOut see the record
         * @param reconnects see the record
         * @param silentMillis see the record
         * @param tls see the record
         */
        public PeerView(
                NodeId node,
                String address,
                boolean connected,
                boolean voter,
                MemberRole role,
                String storageId,
                DiskHealth disk,
                long matchIndex,
                long lagEntries,
                long lagBytes,
                long outboundBytes,
                long bytesIn,
                long bytesOut,
                long reconnects,
                long silentMillis,
                boolean tls) {
            this(
                    node,
                    address,
                    connected,
                    voter,
                    role,
                    storageId,
                    disk,
                    matchIndex,
                    lagEntries,
                    lagBytes,
                    outboundBytes,
                    bytesIn,
                    bytesOut,
                    reconnects,
                    silentMillis,
                    tls,
                    "");
        }
    }

    /**
     * A queue, as applied here.
     *
     * @param name its name
     * @param codec its codec's name
     * @param classes classes of its codec
     * @param size number of elements
     * @param capacity greatest number of elements
     * @param fullPolicy what an offer to it does when full
     * @param offered elements offered since it was created
     * @param polled elements taken since it was created
     * @param waiters calls on this node that wait for it
     * @param settings what holds for its deliveries
     * @param deliveries where its other elements are, and what became of them
     * @param offeredPerSecond elements offered in a second, over the last ten seconds
     * @param takenPerSecond elements polled or acknowledged in a second, over the last ten seconds
     */
    public record QueueView(
            String name,
            String codec,
            List<String> classes,
            long size,
            long capacity,
            FullPolicy fullPolicy,
            long offered,
            long polled,
            long waiters,
            DeliverySettings settings,
            DeliveryView deliveries,
            double offeredPerSecond,
            double takenPerSecond) {}

    /**
     * Elements of a queue that are not ready, and what became of others since it was created.
     *
     * @param deadLetters name of the queue that has its dead letters; empty if it is one, or below feature level 4
     * @param inFlight elements that a consumer has, and has neither acknowledged nor given back
     * @param delayed elements that nobody gets before a time is over
     * @param dead its dead letters that are still there
     * @param acked elements acknowledged
     * @param expired elements whose time to live was over
     * @param dropped elements cleared, or dropped for newer ones
     * @param redelivered how often an element was handed out that had been handed out before
     * @param oldestMillis age of its oldest element, in milliseconds; 0 without one
     * @param oldestHolder the node that has the oldest element in flight; empty without one
     */
    public record DeliveryView(
            String deadLetters,
            long inFlight,
            long delayed,
            long dead,
            long acked,
            long expired,
            long dropped,
            long redelivered,
            long oldestMillis,
            String oldestHolder) {
        /** Nothing was ever handed out. */
        public static final DeliveryView NONE = new DeliveryView("", 0, 0, 0, 0, 0, 0, 0, 0, "");
    }

    /**
     * A map, as applied here.
     *
     * @param name its name
     * @param keyCodec name of its keys' codec
     * @param keyClasses classes of its keys' codec
     * @param valueCodec name of its values' codec
     * @param valueClasses classes of its values' codec
     * @param size number of entries
     * @param bytes size of keys and values, in bytes
     * @param puts puts since it was created
     * @param removes removals since it was created
     */
    public record MapView(
            String name,
            String keyCodec,
            List<String> keyClasses,
            String valueCodec,
            List<String> valueClasses,
            long size,
            long bytes,
            long puts,
            long removes) {}
}
