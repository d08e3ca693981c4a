package io.ngrid.spi.view;

import io.ngrid.api.NodeState;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The measurements that a node shares with its peers.
 *
 * @param ageMillis the time since the report was received; 0 for this node
 * @param writes the latency of write calls made on the node, without time spent waiting for an element or for capacity
 * @param reads the latency of read calls made on the node
 * @param acks the latency of each follower's acknowledgements, by node ID; empty unless the node is the leader
 * @param lagEntries the number of committed entries that the node has not applied
 * @param diskFreeBytes usable space on the disk of the data directory; -1 if unknown
 * @param diskTotalBytes the size of that disk; -1 if unknown
 * @param certificateExpiryMillis the earliest expiry in the node's certificate chain, in epoch milliseconds; 0 without TLS
 * @param overdueSingletons the node's singletons that have not stopped within their grace periods
 * @param problems the problems of the container's files and workers
 * @param policies a digest of the policies of its AMQP server; empty if it has no server, or does not report one
 * @param upgradeMillis the rest of {@code upgrade.settle}, after which the node raises the feature level if it leads and reaches all voters
 *     [U1]; or {@link #NO_UPGRADE}
 * @param impairments the effects of broken or slow links that the node observes
 * @param integrity the damage to the node's files, and its checks and repairs
 * @param keptFiles the files from before its refills
 * @param backups its scheduled backups
 */
public record NodeReport(
        String node,
        long ageMillis,
        NodeState state,
        String reason,
        Latency writes,
        Latency reads,
        Latency fsyncs,
        Map<String, Latency> acks,
        long lagEntries,
        long diskFreeBytes,
        long diskTotalBytes,
        long certificateExpiryMillis,
        List<ConsumerReport> consumers,
        List<OverdueSingleton> overdueSingletons,
        List<SetupProblem> problems,
        String policies,
        long upgradeMillis,
        Impairments impairments,
        Integrity integrity,
        List<KeptFiles> keptFiles,
        BackupStatus backups) {
    /** The voters support no higher feature level, or the node does not report it. */
    public static final long NO_UPGRADE = -1;

    /** Keeps a report far below the frame limit. A report with this many consumers may omit others. */
    public static final int MAX_CONSUMERS = 10_000;

    /** Supplies the defaults of the components that the stored values of release 1.9.0 lack. */
    public NodeReport {
        impairments = Objects.requireNonNullElse(impairments, Impairments.NONE);
        integrity = Objects.requireNonNullElse(integrity, Integrity.NONE);
        keptFiles = Objects.requireNonNullElse(keptFiles, List.of());
        backups = Objects.requireNonNullElse(backups, BackupStatus.OFF);
    }

    /** Returns the same report with another age. */
    public NodeReport withAge(long millis) {
        return new NodeReport(
                node,
                millis,
                state,
                reason,
                writes,
                reads,
                fsyncs,
                acks,
                lagEntries,
                diskFreeBytes,
                diskTotalBytes,
                certificateExpiryMillis,
                consumers,
                overdueSingletons,
                problems,
                policies,
                upgradeMillis,
                impairments,
                integrity,
                keptFiles,
                backups);
    }
}
