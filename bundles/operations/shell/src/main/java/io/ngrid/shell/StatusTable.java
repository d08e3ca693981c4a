package io.ngrid.shell;

import static io.ngrid.shell.Formats.bytes;
import static io.ngrid.shell.Formats.duration;
import static io.ngrid.shell.Formats.join;
import static io.ngrid.shell.Formats.orDash;

import io.ngrid.spi.Units;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.Figure;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.QueueResources;
import java.util.List;
import java.util.stream.Collectors;

/** The table of a node's status. */
final class StatusTable {
    private StatusTable() {}

    /** Scripts depend on the order of the rows, so new rows come last. */
    static Table of(NodeStatus status, List<String> refusedFiles) {
        Table table = Table.properties();
        table.row("Node", status.node() + " at " + status.address());
        table.row("Cluster", status.cluster() + (status.clusterId().isEmpty() ? "" : " " + status.clusterId()));
        table.row("State", status.state());
        if (!status.reason().isEmpty()) {
            table.row("Reason", status.reason());
        }
        table.row("Leader", status.leader() == null ? "none" : status.leader());
        table.row("Epoch", status.epoch());
        table.row("Voters", join(status.voters()));
        NodeStatus.QuorumView quorums = status.quorums();
        table.row(
                "Quorums",
                "replication=" + quorums.replication() + " election=" + quorums.election() + " commit="
                        + quorums.commit());
        table.row(
                "Heard",
                quorums.heard() + " of " + status.voters().size() + " voters, " + quorums.mayFail() + " more may fail");
        if (!quorums.warning().isEmpty()) {
            table.row("Warning", quorums.warning());
        }
        table.row("Writes", quorums.writesAllowed() ? "accepted" : "refused");
        table.row("Log", status.log().firstIndex() + " to " + status.log().lastIndex());
        table.row(
                "Indexes",
                "flushed=" + status.log().flushedIndex() + " commit="
                        + status.log().commitIndex() + " applied="
                        + status.applied().index() + " checkpoint="
                        + status.applied().checkpointIndex());
        table.row(
                "Hash",
                "state=" + status.applied().hash() + " agreed="
                        + status.applied().agreedIndex());
        table.row("Level", status.featureLevel());
        table.row("Downtime", downtime(status));
        String deadLetters = deadLetters(status);
        if (!deadLetters.isEmpty()) {
            table.row("Dead letters", deadLetters);
        }
        table.row(
                "Disk",
                new Cell(
                        status.disk().bytes() + " bytes",
                        bytes(status.disk().bytes()).terminal()));
        if (!status.disk().note().isEmpty()) {
            table.row("Storage", status.disk().note());
        }
        table.row(
                "Fsyncs",
                status.disk().fsyncs() + ", last " + status.disk().lastFsyncMicros() + " us, longest "
                        + status.disk().maxFsyncMicros() + " us");
        table.row(
                "Pending",
                "operations=" + status.activity().pendingOperations() + " proposals="
                        + status.activity().pendingProposals());
        long uptime = status.activity().uptimeMillis();
        table.row("Uptime", new Cell(uptime / 1000 + " s", duration(uptime)));
        refusedFiles.forEach(reason -> table.row("Refused", reason));
        table.row("Version", orDash(status.version()));
        if (!status.peers().isEmpty()) {
            table.row("Peers", peerVersions(status));
        }
        QueueResources queues = status.applied().queueResources();
        if (queues.budgetBytes() > 0) {
            table.row(
                    "Queue memory",
                    usage(queues.memoryBytes(), queues.budgetBytes(), ", the limit of " + queues.budgetNode()));
            table.row(
                    "Map memory",
                    usage(status.applied().mapsBytes(), status.applied().mapsMaxBytes(), ""));
        }
        if (!queues.problem().isEmpty()) {
            table.row("Low memory", queues.problem());
        }
        return table;
    }

    static void addBackups(Table table, NodeStatus status, BackupStatus backups) {
        long copyBytes = status.disk().copyBytes();
        table.row("Copy size", new Cell(copyBytes + " bytes", bytes(copyBytes).terminal()));
        table.row("Last backup", lastBackup(backups));
    }

    static void addFigure(Table table, Figure figure, long value) {
        table.row(
                figure.label(),
                switch (figure.unit()) {
                    case BYTES -> new Cell(value + " bytes", bytes(value).terminal());
                    case COUNT -> Cell.of(value);
                });
    }

    private static Cell lastBackup(BackupStatus backups) {
        if (backups.directory().isEmpty()) {
            return Cell.of("not scheduled on this node");
        }
        String failure = backups.failure().isEmpty() ? "" : "; the last attempt has failed, see ngrid:findings";
        if (backups.latest().isEmpty()) {
            return Cell.of("none in " + backups.directory() + failure);
        }
        String where = " ago, " + backups.latest() + " in " + backups.directory() + failure;
        return new Cell(backups.ageMillis() / 1000 + " s" + where, Units.duration(backups.ageMillis()) + where);
    }

    /** The limit depends on the feature level, so a node reports zero until it has applied its first entry. */
    private static Cell downtime(NodeStatus status) {
        if (!status.downtimeMax().isZero()) {
            return Cell.of("counted up to " + duration(status.downtimeMax().toMillis()));
        }
        String notCounted = "not counted (downtime.max = 0)";
        return new Cell(notCounted, status.applied().index() == 0 ? "not known yet" : notCounted);
    }

    private static Cell usage(long used, long limit, String suffix) {
        return new Cell(
                used + " of " + limit + " bytes" + suffix,
                bytes(used).terminal() + " of " + bytes(limit).terminal() + suffix);
    }

    private static String peerVersions(NodeStatus status) {
        return status.peers().stream()
                .map(peer -> peer.node() + "=" + orDash(peer.version()))
                .collect(Collectors.joining(" "));
    }

    /** Summarizes the non-empty dead letter queues. */
    private static String deadLetters(NodeStatus status) {
        return status.deadLetterQueues().stream()
                .filter(queue -> queue.readyOrDelayed() > 0)
                .map(queue -> queue.readyOrDelayed() + " in " + queue.name())
                .collect(Collectors.joining(", "));
    }
}
