package io.ngrid.shell;

import io.ngrid.api.DeadLetter;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Printable;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.shell.support.table.ShellTable;
import org.jspecify.annotations.Nullable;

/** Formats a node's status as tables. */
final class Tables {
    private Tables() {}

    /** Scripts depend on the order of the rows, so new rows come last. */
    static ShellTable status(NodeStatus status, List<String> refusedFiles) {
        ShellTable table = table("Property", "Value");
        row(table, "Node", status.node() + " at " + status.address());
        row(table, "Cluster", status.cluster() + (status.clusterId().isEmpty() ? "" : " " + status.clusterId()));
        row(table, "State", status.state());
        if (!status.reason().isEmpty()) {
            row(table, "Reason", status.reason());
        }
        row(table, "Leader", status.leader() == null ? "none" : status.leader());
        row(table, "Epoch", status.epoch());
        row(table, "Voters", join(status.voters()));
        NodeStatus.QuorumView quorums = status.quorums();
        row(
                table,
                "Quorums",
                "replication=" + quorums.replication() + " election=" + quorums.election() + " commit="
                        + quorums.commit());
        row(
                table,
                "Heard",
                quorums.heard() + " of " + status.voters().size() + " voters, " + quorums.mayFail() + " more may fail");
        if (!quorums.warning().isEmpty()) {
            row(table, "Warning", quorums.warning());
        }
        row(table, "Writes", quorums.writesAllowed() ? "accepted" : "refused");
        row(table, "Log", status.log().firstIndex() + " to " + status.log().lastIndex());
        row(
                table,
                "Indexes",
                "flushed=" + status.log().flushedIndex() + " commit="
                        + status.log().commitIndex() + " applied="
                        + status.applied().index() + " checkpoint="
                        + status.applied().checkpointIndex());
        row(
                table,
                "Hash",
                "state=" + status.applied().hash() + " agreed="
                        + status.applied().agreedIndex());
        row(table, "Level", status.featureLevel());
        row(
                table,
                "Downtime",
                status.downtimeMax().isZero()
                        ? "not counted (downtime.max = 0)"
                        : "counted up to " + duration(status.downtimeMax().toMillis()));
        String deadLetters = deadLetters(status);
        if (!deadLetters.isEmpty()) {
            row(table, "Dead letters", deadLetters);
        }
        row(table, "Disk", status.disk().bytes() + " bytes");
        if (!status.disk().note().isEmpty()) {
            row(table, "Storage", status.disk().note());
        }
        row(
                table,
                "Fsyncs",
                status.disk().fsyncs() + ", last " + status.disk().lastFsyncMicros() + " us, longest "
                        + status.disk().maxFsyncMicros() + " us");
        row(
                table,
                "Pending",
                "operations=" + status.activity().pendingOperations() + " proposals="
                        + status.activity().pendingProposals());
        row(table, "Uptime", status.activity().uptimeMillis() / 1000 + " s");
        refusedFiles.forEach(reason -> row(table, "Refused", reason));
        row(table, "Version", orDash(status.version()));
        if (!status.peers().isEmpty()) {
            row(table, "Peers", peerVersions(status));
        }
        return table;
    }

    private static String peerVersions(NodeStatus status) {
        return status.peers().stream()
                .map(peer -> peer.node() + "=" + orDash(peer.version()))
                .collect(Collectors.joining(" "));
    }

    /** Summarizes the non-empty dead letter queues. */
    private static String deadLetters(NodeStatus status) {
        return status.deadLetterQueues().stream()
                .filter(queue -> queue.size() > 0)
                .map(queue -> queue.size() + " in " + queue.name())
                .collect(Collectors.joining(", "));
    }

    static ShellTable nodes(NodeStatus status) {
        ShellTable table = table( // scripts depend on column positions, so new columns come last
                "Node",
                "Address",
                "Role",
                "Voter",
                "Connected",
                "Match",
                "Lag",
                "Silent ms",
                "Member",
                "Lag bytes",
                "Storage",
                "Disk",
                "TLS",
                "Version");
        row(
                table,
                status.node() + " (here)",
                status.address(),
                role(status, status.node()),
                status.voters().contains(status.node()),
                true,
                status.log().flushedIndex(),
                status.log().lagEntries(),
                0,
                orDash(status.role()),
                status.log().lagEntries() == 0 ? 0 : "-",
                abbreviate(status.storageId()),
                orDash(status.disk().health()),
                "-",
                orDash(status.version()));
        for (NodeStatus.PeerView peer : status.peers()) {
            row(
                    table,
                    peer.node(),
                    peer.address(),
                    role(status, peer.node()),
                    peer.voter(),
                    peer.connected(),
                    orDash(peer.matchIndex()),
                    orDash(peer.lagEntries()),
                    orDash(peer.silentMillis()),
                    orDash(peer.role()),
                    orDash(peer.lagBytes()),
                    abbreviate(peer.storageId()),
                    orDash(peer.disk()),
                    peer.connected() ? peer.tls() : "-",
                    orDash(peer.version()));
        }
        return table;
    }

    static ShellTable queues(NodeStatus status) {
        ShellTable table = table(
                "Queue",
                "Codec",
                "Size",
                "Capacity",
                "Full",
                "Offered",
                "Polled",
                "Waiters",
                "In flight",
                "Delayed",
                "Dead",
                "Acked",
                "Redelivered",
                "Expired",
                "Oldest",
                "Oldest at",
                "In/s",
                "Out/s");
        for (NodeStatus.QueueView queue : status.queues()) {
            NodeStatus.DeliveryView deliveries = queue.deliveries();
            row(
                    table,
                    queue.name(),
                    queue.codec(),
                    queue.size(),
                    queue.capacity() == Long.MAX_VALUE ? "-" : queue.capacity(),
                    queue.fullPolicy(),
                    queue.offered(),
                    queue.polled(),
                    queue.waiters(),
                    deliveries.inFlight(),
                    deliveries.delayed(),
                    deliveries.dead(),
                    deliveries.acked(),
                    deliveries.redelivered(),
                    deliveries.expired(),
                    duration(deliveries.oldestMillis()),
                    orDash(deliveries.oldestHolder()),
                    rate(queue.offeredPerSecond()),
                    rate(queue.takenPerSecond()));
        }
        return table.emptyTableText("no queues");
    }

    /** The settings and statistics of one queue. */
    static ShellTable queue(NodeStatus.QueueView queue) {
        ShellTable table = table("Property", "Value");
        DeliverySettings settings = queue.settings();
        NodeStatus.DeliveryView deliveries = queue.deliveries();
        row(table, "Codec", queue.codec());
        row(table, "Classes", queue.classes().isEmpty() ? "-" : join(queue.classes()));
        row(table, "Capacity", queue.capacity() == Long.MAX_VALUE ? "-" : queue.capacity());
        row(table, "Capacity in bytes", dashIfNull(settings.capacityBytes()));
        row(table, "When full", queue.fullPolicy());
        row(table, "Time to live", dashIfNull(settings.elementTtl()));
        row(table, "Most deliveries", maxDeliveries(settings));
        row(table, "Order", Boolean.TRUE.equals(settings.strict()) ? "strict" : "normal");
        row(table, "Dead letters in", orDash(deliveries.deadLetters()));
        row(table, "Ready", queue.size());
        row(table, "In flight", deliveries.inFlight());
        row(table, "Delayed", deliveries.delayed());
        row(table, "Dead", deliveries.dead());
        row(table, "Offered", queue.offered());
        row(table, "Polled", queue.polled());
        row(table, "Acknowledged", deliveries.acked());
        row(table, "Expired", deliveries.expired());
        row(table, "Dropped", deliveries.dropped());
        row(table, "Redelivered", deliveries.redelivered());
        row(table, "Oldest", duration(deliveries.oldestMillis()));
        row(table, "Oldest at", orDash(deliveries.oldestHolder()));
        row(table, "In", rate(queue.offeredPerSecond()) + " elements/s");
        row(table, "Out", rate(queue.takenPerSecond()) + " elements/s");
        row(table, "Waiters here", queue.waiters());
        return table;
    }

    private static String rate(double perSecond) {
        return String.format(Locale.ROOT, perSecond > 0 && perSecond < 10 ? "%.1f" : "%.0f", perSecond);
    }

    private static Object maxDeliveries(DeliverySettings settings) {
        Integer maxDeliveries = settings.maxDeliveries();
        return maxDeliveries == null
                ? DeliverySettings.DEFAULT_MAX_DELIVERIES
                : maxDeliveries == 0 ? "-" : maxDeliveries;
    }

    private static Object dashIfNull(@Nullable Object setting) {
        return setting == null ? "-" : setting;
    }

    /** Formats a duration for display. */
    private static String duration(long millis) {
        if (millis == 0) {
            return "-";
        }
        if (millis < 60_000) {
            return millis / 1_000 + "." + millis % 1_000 / 100 + " s";
        }
        long minutes = millis / 60_000;
        return minutes < 120 ? minutes + " min" : minutes < 2_880 ? minutes / 60 + " h" : minutes / 1_440 + " d";
    }

    /** The in-flight elements, ordered by lease expiry. */
    static ShellTable held(List<HeldElement> held) {
        ShellTable table = table("Sequence", "Node", "Attempt", "Lease ends in");
        for (HeldElement element : held) {
            row(table, element.sequence(), orDash(element.node()), element.attempt(), duration(element.leftMillis()));
        }
        return table.emptyTableText("nothing is in flight");
    }

    static ShellTable deadLetterTable(List<DeadLetter> letters) {
        ShellTable table = table("Sequence", "Attempts", "Node", "Dead for", "Reason");
        for (DeadLetter letter : letters) {
            row(
                    table,
                    letter.sequence(),
                    letter.attempts(),
                    orDash(letter.node()),
                    duration(letter.age().toMillis()),
                    letter.reason());
        }
        return table.emptyTableText("no dead letters");
    }

    static ShellTable maps(NodeStatus status, List<MapSettings> settings) {
        ShellTable table = table("Map", "Keys", "Values", "Size", "Bytes", "Puts", "Removes", "Time to live");
        for (NodeStatus.MapView map : status.maps()) {
            Duration ttl = settings.stream()
                    .filter(candidate -> candidate.name().equals(map.name()) && candidate.ttl() != null)
                    .map(MapSettings::ttl)
                    .findAny()
                    .orElse(null);
            row(
                    table,
                    map.name(),
                    map.keyCodec(),
                    map.valueCodec(),
                    map.size(),
                    map.bytes(),
                    map.puts(),
                    map.removes(),
                    dashIfNull(ttl));
        }
        return table.emptyTableText("no maps");
    }

    /** Truncates long elements in a bordered table, because the border is as wide as the longest one. */
    static ShellTable elements(long offset, List<String> elements, boolean hasBorders) {
        ShellTable table = table("Position", "Element");
        for (int i = 0; i < elements.size(); i++) {
            row(table, offset + i, hasBorders ? Printable.message(elements.get(i)) : elements.get(i));
        }
        return table.emptyTableText("no elements");
    }

    static ShellTable files(StorageReport report) {
        ShellTable table = table("File", "Content", "Records", "Bytes", "Verdict", "Note");
        for (FileCheck file : report.files()) {
            row(table, file.file(), file.content(), file.records(), file.bytes(), file.verdict(), file.note());
        }
        return table;
    }

    private static Object role(NodeStatus status, Object node) {
        if (node.equals(status.leader())) {
            return "LEADER";
        }
        return node.equals(status.node()) ? status.state() : "";
    }

    private static Object orDash(long value) {
        return value < 0 ? "-" : value;
    }

    private static String orDash(Object value) {
        return value.toString().isEmpty() ? "-" : value.toString();
    }

    /** Abbreviates a storage ID as the log does. */
    private static String abbreviate(String storageId) {
        return storageId.isEmpty() ? "-" : storageId.substring(0, Math.min(8, storageId.length()));
    }

    private static String join(List<?> items) {
        return String.join(", ", items.stream().map(Object::toString).toList());
    }

    private static ShellTable table(String... columns) {
        ShellTable table = new ShellTable().forceAscii(); // scripts split at the separator in any locale
        for (String column : columns) {
            table.column(column);
        }
        return table;
    }

    /** Adds a row, escaping line breaks and control characters so that user data stays in its cell. */
    static void row(ShellTable table, Object... cells) {
        table.addRow().addContent(Stream.of(cells).map(Printable::of).toArray());
    }
}
