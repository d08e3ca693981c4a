package io.ngrid.metrics;

import io.ngrid.api.NodeState;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeStatus.PeerView;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The metrics of this node, its disk and its connections. Other nodes' measurements come from scraping those nodes. */
final class NodeMetrics {
    private NodeMetrics() {}

    static void collect(Monitoring monitoring, NodeStatus status, Families out) {
        state(status, out);
        out.flag(
                "ready",
                "Whether this node can serve calls.",
                monitoring.readiness().stream().allMatch(HealthCheck::ok));
        out.gauge(
                "refused_files",
                "Rejected configuration files, certificates and listener services.",
                monitoring.refusedFiles().size());
        findings(monitoring.allFindings(), out);
        log(status, out);
        monitoring.figures().forEach((figure, value) -> out.gauge(figure.key(), figure.description(), value));
        monitoring.nodes().stream().filter(NodeSummary::local).forEach(node -> resources(node, out));
        certificates(monitoring, out);
        peers(status, out);
        latencies(monitoring.histograms(), out);
    }

    /** The texts are omitted, because they change with every scrape and may name files. */
    private static void findings(List<Finding> all, Families out) {
        Map<Labels, Long> counts = all.stream()
                .collect(Collectors.groupingBy(
                        finding -> Labels.of("code", finding.code(), "name", finding.name())
                                .merge(label("severity", finding.severity()))
                                .merge(label("subject", finding.subject())),
                        Collectors.counting()));
        out.each(List.copyOf(counts.entrySet()), Map.Entry::getKey)
                .gauge("findings", "The current findings of this node.", Map.Entry::getValue);
    }

    private static void state(NodeStatus status, Families out) {
        out.info(
                "node",
                "The identity of this node.",
                Labels.of(
                        "node_id",
                        status.node().value(),
                        "cluster_name",
                        status.cluster(),
                        "version",
                        status.version()));
        out.each(List.of(NodeState.values()), state -> label("state", state))
                .gauge("node_state", "1 for the state of this node.", state -> state == status.state() ? 1 : 0);
        NodeStatus.ActivityView activity = status.activity();
        out.gauge("uptime_seconds", "Time since this node started.", activity.uptimeMillis() / 1e3);
        out.flag("has_leader", "Whether this node knows a leader.", status.leader() != null);
        out.flag("is_leader", "Whether this node is the leader.", status.state() == NodeState.LEADER);
        out.counter(
                "leader_changes",
                "Elections whose winner this node has seen, including re-elections.",
                activity.leaderChanges());
        out.counter("elections", "Elections started by this node.", activity.elections());
        out.counter("tls_handshake_failures", "Failed inbound TLS handshakes.", activity.failedHandshakes());
        out.gauge("pending_operations", "Calls on this node that await their result.", activity.pendingOperations());
        NodeStatus.QuorumView quorums = status.quorums();
        out.gauge("voters", "Voters in the cluster.", status.voters().size());
        out.gauge("voters_reachable", "Reachable voters that are not degraded.", quorums.heard());
        out.gauge("failure_tolerance", "How many more voters may fail.", quorums.mayFail());
        out.flag("writes_allowed", "Whether writes through this node are accepted.", quorums.writesAllowed());
        out.gauge("feature_level", "The feature level of this node's log.", status.featureLevel());
    }

    private static void log(NodeStatus status, Families out) {
        out.gauge("epoch", "The current election epoch.", status.epoch());
        out.gauge("commit_index", "The last committed log index.", status.log().commitIndex());
        out.gauge(
                "applied_index",
                "The last log index applied on this node.",
                status.applied().index());
        out.gauge("data_bytes", "Size of the data directory.", status.disk().bytes());
        out.gauge(
                "copy_bytes",
                "Size of a backup, or of the copy that a new node receives.",
                status.disk().copyBytes());
    }

    /** Unknown values are omitted, because a placeholder would fire alerts. */
    private static void resources(NodeSummary node, Families out) {
        out.gauge("lag_entries", "Log entries that this node is behind.", node.lagEntries());
        out.each(
                        List.of(
                                DiskHealth.FINE,
                                DiskHealth.SLOW,
                                DiskHealth.FULL,
                                DiskHealth.FULL_OR_SLOW,
                                DiskHealth.DAMAGED),
                        // A node reports this about itself only when it lacks another resource than space.
                        state -> state == DiskHealth.FULL_OR_SLOW
                                ? Labels.of("state", "shortage")
                                : label("state", state))
                .gauge("disk_state", "1 for the condition of this node's disk.", state -> state == node.disk() ? 1 : 0);
        if (node.diskFreeBytes() >= 0) {
            out.gauge("disk_free_bytes", "Usable space on the disk of the data directory.", node.diskFreeBytes());
            out.gauge("disk_size_bytes", "Size of the disk of the data directory.", node.diskTotalBytes());
        }
        integrity(node.integrity(), out);
        long backupMillis = node.backups().ageMillis();
        out.gauge(
                "backup_age_seconds",
                "Age of the last good scheduled backup in this node's directory; infinite if there is none.",
                backupMillis < 0 ? Double.POSITIVE_INFINITY : backupMillis / 1e3);
    }

    private static void integrity(Integrity integrity, Families out) {
        out.gauge(
                "storage_check_timestamp_seconds",
                "End of the last complete background check of this node's files; 0 if there was none.",
                integrity.lastCheckMillis() / 1e3);
        out.counter(
                "storage_repaired_elements",
                "Damaged elements that this node has received from its peers since it started.",
                integrity.repairedElements());
        out.counter(
                "storage_repaired_files",
                "Damaged queue files that this node has rewritten since it started.",
                integrity.repairedFiles());
        out.gauge(
                "storage_damaged_files",
                "Damaged queue files that this node still has to rewrite.",
                integrity.damagedFiles());
        out.gauge(
                "storage_missing_elements", "Queued elements that this node cannot read.", integrity.missingElements());
        out.gauge(
                "storage_lost_elements",
                "Elements of which no reachable member has an intact copy; 0 unless this node leads.",
                integrity.lostElements());
    }

    /** The gateways share the node's metric, so that an alert on it covers every port. */
    private static void certificates(Monitoring monitoring, Families out) {
        Map<Labels, Long> expiries = new TreeMap<>();
        monitoring.nodes().stream()
                .filter(NodeSummary::local)
                .forEach(node -> expiries.put(Labels.EMPTY, node.certificateExpiryMillis()));
        monitoring
                .gateways()
                .forEach(gateway -> expiries.put(
                        Labels.of("protocol", gateway.protocol()),
                        gateway.health().certificateExpiryMillis()));
        expiries.values().removeIf(millis -> millis == 0);
        if (!expiries.isEmpty()) {
            out.each(List.copyOf(expiries.entrySet()), Map.Entry::getKey)
                    .gauge(
                            "certificate_expiry_timestamp_seconds",
                            "The earliest expiry in the certificate chain of this node, or of its gateway for a protocol.",
                            expiry -> expiry.getValue() / 1e3);
        }
    }

    private static void peers(NodeStatus status, Families out) {
        List<PeerView> members = status.peers().stream()
                .filter(peer -> peer.role() != MemberRole.REMOVED)
                .toList();
        Function<PeerView, Labels> name = peer -> Labels.of("peer", peer.node().value());
        Families.Series<PeerView> peers = out.each(members, name);
        peers.gauge("peer_connected", "Whether a connection to the peer is open.", peer -> peer.connected() ? 1 : 0);
        peers.counter("peer_sent_bytes", "Bytes sent to the peer.", PeerView::bytesOut);
        peers.counter("peer_received_bytes", "Bytes received from the peer.", PeerView::bytesIn);
        peers.counter("peer_reconnects", "Connections to the peer after the first.", PeerView::reconnects);
        out.each(members.stream().filter(peer -> peer.lagEntries() >= 0).toList(), name)
                .gauge(
                        "peer_lag_entries",
                        "Log entries that the peer is behind; only on the leader.",
                        PeerView::lagEntries);
    }

    private static void latencies(List<LatencyHistogram> all, Families out) {
        out.each(of(all, LatencyHistogram.Kind.WRITE, LatencyHistogram.Kind.READ), call -> label("kind", call.kind()))
                .histogram(
                        "call_duration_seconds",
                        "Latency of calls on this node, except those that wait for an element or for room.",
                        Function.identity());
        out.each(of(all, LatencyHistogram.Kind.FSYNC), fsync -> Labels.EMPTY)
                .histogram("fsync_duration_seconds", "Latency of the log's fsyncs.", Function.identity());
        out.each(of(all, LatencyHistogram.Kind.PEER_ACK), ack -> Labels.of("peer", ack.subject()))
                .histogram(
                        "peer_ack_duration_seconds",
                        "Latency of the peer's acknowledgements to this node as leader.",
                        Function.identity());
        handling(of(all, LatencyHistogram.Kind.HANDLING), out);
    }

    static void handling(List<LatencyHistogram> byQueue, Families out) {
        out.each(byQueue, handling -> Labels.of("queue", handling.subject()))
                .histogram(
                        "queue_handling_duration_seconds",
                        "Time that the consumers of this node or client take to settle a delivery.",
                        Function.identity());
    }

    private static List<LatencyHistogram> of(List<LatencyHistogram> all, LatencyHistogram.Kind... kinds) {
        List<LatencyHistogram.Kind> wanted = List.of(kinds);
        return all.stream()
                .filter(histogram -> wanted.contains(histogram.kind()))
                .toList();
    }

    private static Labels label(String name, Enum<?> value) {
        return Labels.of(name, value.name().toLowerCase(Locale.ROOT));
    }
}
