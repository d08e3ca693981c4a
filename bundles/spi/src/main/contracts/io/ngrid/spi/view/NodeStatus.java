package io.ngrid.spi.view;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a node's status.
 *
 * @param node the node
 * @param address the host and port that it listens on
 * @param cluster name of the cluster
 * @param clusterId the cluster ID; empty until the cluster has formed
 * @param storageId the storage ID
 * @param state the node's state
 * @param reason explains the state or a problem in one sentence; empty if the node is healthy
 * @param leader the leader, or null
 * @param epoch the epoch
 * @param voters the voters
 * @param role this node's membership role
 * @param quorums the quorum sizes and reachable voters
 * @param log the log
 * @param applied the applied state
 * @param disk the data directory
 * @param activity counters and pending work
 * @param featureLevel the feature level of the local log [U1]
 * @param peers the other nodes
 * @param queues the queues, except temporary ones
 * @param maps the maps
 * @param downtimeMax the value of {@code downtime.max} that applies if this node is elected [T4]
 * @param version the NGrid version of this node, such as {@code 1.0.0}
 * @param topics the topics
 * @param temporaryQueues the temporary queues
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
        String version,
        List<TopicView> topics,
        List<TemporaryQueueView> temporaryQueues) {

    /**
     * Looks up a queue, which may be temporary.
     *
     * @param name its name
     * @return the queue, if it exists
     * @since 1.5
     */
    public Optional<QueueView> queue(String name) {
        return (Names.isTemporary(name) ? temporaryQueues.stream().map(TemporaryQueueView::queue) : queues.stream())
                .filter(queue -> queue.name().equals(name))
                .findAny();
    }

    /**
     * The dead letter queues.
     *
     * @return the queues that another queue uses for its dead letters, and those that end in {@code .dlq}, as used
     *     before feature level 4
     */
    public List<QueueView> deadLetterQueues() {
        Set<String> named =
                queues.stream().map(queue -> queue.deliveries().deadLetters()).collect(Collectors.toSet());
        return queues.stream()
                .filter(queue -> named.contains(queue.name()) || queue.name().endsWith(".dlq"))
                .toList();
    }

    /**
     * The quorum sizes and reachable voters.
     *
     * @param replication W, the disks that hold an acknowledged write
     * @param election E, the votes that elect a leader
     * @param commit C, the disks that commit an entry
     * @param heard the number of reachable voters that are not degraded, including this node if it is one
     * @param writesAllowed whether writes through this node are currently accepted, as far as it knows
     * @param isEnough whether enough voters are reachable to acknowledge writes and elect a leader
     * @param mayFail how many more voters may fail; voters with a full or slow disk count as failed
     * @param warning a membership that needs an operator's decision, with the commands that resolve it; empty if there
     *     is none
     */
    public record QuorumView(
            int replication,
            int election,
            int commit,
            int heard,
            boolean writesAllowed,
            boolean isEnough,
            int mayFail,
            String warning) {}

    /**
     * The log.
     *
     * @param firstIndex the first retained index
     * @param lastIndex the last index
     * @param flushedIndex the index up to which the log is durable on this node
     * @param commitIndex the commit index
     * @param releaseIndex the index up to which every voter has the log
     * @param lagEntries entries that the leader had at its last heartbeat and that are not durable on this node; 0
     *     without a leader
     */
    public record LogView(
            long firstIndex, long lastIndex, long flushedIndex, long commitIndex, long releaseIndex, long lagEntries) {}

    /**
     * The applied state of this node.
     *
     * @param index index up to which the log is applied
     * @param checkpointIndex index of the latest checkpoint
     * @param agreedIndex highest index at which a majority of voters is known to have this state
     * @param hash the running hash of the state, as 16 hexadecimal digits; identical on all nodes at the same index
     * @param mapsBytes the memory used by all maps: keys and values, plus 128 bytes per entry
     * @param mapsMaxBytes the limit on that memory while this node is the leader
     * @param queueResources the memory and disk space of queues
     */
    public record AppliedView(
            long index,
            long checkpointIndex,
            long agreedIndex,
            String hash,
            long mapsBytes,
            long mapsMaxBytes,
            QueueResources queueResources) {}

    /**
     * The data directory.
     *
     * @param bytes the disk usage
     * @param health the condition of the disk
     * @param note describes a full disk [D3], snapshot transfers [C1] or catch-up progress; otherwise empty
     * @param fsyncs fsyncs of the log since start
     * @param lastFsyncMicros duration of the last one, in microseconds
     * @param maxFsyncMicros duration of the longest one, in microseconds
     * @param copyBytes the size of a backup, or of the copy that a new node receives, as of the latest checkpoint
     */
    public record DiskView(
            long bytes,
            DiskHealth health,
            String note,
            long fsyncs,
            long lastFsyncMicros,
            long maxFsyncMicros,
            long copyBytes) {}

    /**
     * Counters and pending work.
     *
     * @param elections elections that this node has started since startup
     * @param leaderChanges leader changes since startup
     * @param pendingOperations in-flight operations of this node's callers
     * @param pendingProposals operations that this node has accepted as leader and not yet answered
     * @param uptimeMillis time since start, in milliseconds
     * @param failedHandshakes inbound TLS handshakes that have failed since startup
     * @param stability the disruptions since startup
     */
    public record ActivityView(
            long elections,
            long leaderChanges,
            long pendingOperations,
            long pendingProposals,
            long uptimeMillis,
            long failedHandshakes,
            Stability stability) {}

    /**
     * A peer.
     *
     * @param node the peer
     * @param address its address
     * @param connected whether a connection is open
     * @param voter whether its node ID belongs to a voter, possibly with a previous storage
     * @param role its membership role with its current storage
     * @param storageId its storage ID; empty if it has never connected
     * @param disk the condition of its disk
     * @param matchIndex on the leader, the highest index that it has acknowledged; otherwise -1
     * @param lagEntries on the leader, its lag in entries; otherwise -1
     * @param lagBytes on the leader, its lag in bytes; otherwise -1
     * @param outboundBytes bytes waiting to be sent to it
     * @param bytesIn bytes received from it since start
     * @param bytesOut bytes sent to it since start
     * @param reconnects connections established since start, excluding the first
     * @param silentMillis milliseconds since its last message; -1 if there was none
     * @param tls whether the open connection is protected by TLS
     * @param version its NGrid version; {@code unknown} if it reports none, as releases before 1.0.0 do; empty if it is
     *     not connected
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
            String version) {}

    /**
     * A queue, as applied on this node.
     *
     * @param name its name
     * @param codec its codec's name
     * @param classes classes of its codec
     * @param size number of elements
     * @param capacity maximum number of elements
     * @param fullPolicy what happens to an offer when the queue is full
     * @param offered elements offered since it was created
     * @param polled elements taken since it was created
     * @param waiters calls on this node that are blocked on it
     * @param settings its delivery settings
     * @param deliveries its delivery statistics
     * @param offeredPerSecond the offer rate over the last ten seconds
     * @param takenPerSecond the rate of polls and acknowledgements over the last ten seconds
     * @param paused whether its consumption is paused
     * @param displayName what applications call it, as printable text: its address, or the topic, name and client ID of a subscription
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
            double takenPerSecond,
            boolean paused,
            String displayName) {
        /** Counts the elements that no consumer holds, including those that are set aside as damaged. */
        public long readyOrDelayed() {
            return size + deliveries.delayed();
        }
    }

    /**
     * A topic, as applied on this node.
     *
     * @param name its name
     * @param codec its codec's name
     * @param published publications since it was created, without duplicates and refused ones
     * @param publishedPerSecond their rate over the last ten seconds
     * @param fullSubscriptions the durable subscriptions whose capacity refuses another element of their average size
     * @param unrouted the publications that have reached no subscription; counted from feature level 11
     * @since 1.5
     */
    public record TopicView(
            String name,
            String codec,
            long published,
            double publishedPerSecond,
            List<String> fullSubscriptions,
            long unrouted) {}

    /**
     * A temporary queue, as applied on this node.
     *
     * @param queue its settings and figures
     * @param remainingMillis the time until it is deleted, unless its owner renews the lease
     * @since 1.5
     */
    public record TemporaryQueueView(QueueView queue, long remainingMillis) {}

    /**
     * The delivery statistics of a queue. Counters start at the queue's creation.
     *
     * @param deadLetters the name of its dead letter queue; empty for a dead letter or temporary queue, and below feature level 4
     * @param inFlight elements delivered but not yet acknowledged or released
     * @param delayed elements whose delay has not elapsed
     * @param dead its current number of dead letters
     * @param acked elements acknowledged
     * @param expired elements whose TTL expired
     * @param dropped elements cleared, or dropped for newer ones
     * @param redelivered the number of redeliveries
     * @param oldestMillis the longest time for which an element has been due, which includes waiting for retries; 0 if none is due
     * @param oldestHolder the node that holds the oldest in-flight element; empty if there is none
     * @param blocked the delayed elements that wait for an earlier element with their ordering key
     * @param blocker of the elements that block others, the oldest one that keeps failing, or else the oldest; null if none is blocked
     * @param oldest the element that {@code oldestMillis} describes; null if none is due
     * @param next the ready element that a consumer without a selector would get; -1 if there is none, or if the oldest element is
     *     in flight or waits for a retry
     * @param oldestDelivery a number that changes whenever the oldest element is delivered, or returned with a delay; 0 while it is ready
     * @param deadDropped the part of {@code dropped} that were dead letters beyond {@code dead.letters.max}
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
            String oldestHolder,
            long blocked,
            @Nullable Blocker blocker,
            @Nullable Blocker oldest,
            long next,
            long oldestDelivery,
            long deadDropped) {

        /** The statistics of a queue without deliveries. */
        public static final DeliveryView NONE =
                new DeliveryView("", 0, 0, 0, 0, 0, 0, 0, 0, "", 0, null, null, -1, 0, 0);
    }

    /**
     * An element that others wait for, or that has itself waited for the longest time.
     *
     * @param sequence its sequence
     * @param attempts its counted deliveries, including a current one
     * @param inFlight whether a consumer holds it
     * @param ageMillis the time for which it has been due; 0 while it is scheduled for the future
     */
    public record Blocker(long sequence, int attempts, boolean inFlight, long ageMillis) {}

    /**
     * A map, as applied on this node.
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
     * @param memoryBytes the memory that counts against {@code maps.memory.max}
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
            long removes,
            long memoryBytes) {}
}
