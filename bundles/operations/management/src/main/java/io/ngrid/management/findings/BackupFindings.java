package io.ngrid.management.findings;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The findings about scheduled backups, and about the size of a copy of the data. */
final class BackupFindings {
    private BackupFindings() {}

    static List<Finding> of(NodeStatus status, List<NodeSummary> nodes) {
        List<Finding> found = new ArrayList<>();
        for (NodeSummary node : nodes) {
            if (!node.backups().failure().isEmpty()) {
                found.add(failed(node));
            }
            if (node.backups().overdue()) {
                found.add(overdue(node));
            }
            // Replicas have about the same size, so this node's copy stands for that of every node.
            long copyBytes = status.disk().copyBytes();
            if (node.diskTotalBytes() > 0 && copyBytes >= Findings.NEARLY_FULL * node.diskTotalBytes()) {
                found.add(tooLarge(node, copyBytes));
            }
        }
        return found;
    }

    private static Finding failed(NodeSummary node) {
        return Finding.of(
                FindingType.BACKUP_FAILED,
                Subject.NODE,
                node.node(),
                "The scheduled backup of " + node.node() + " has failed: "
                        + node.backups().failure() + ".");
    }

    private static Finding overdue(NodeSummary node) {
        BackupStatus backups = node.backups();
        return Finding.of(
                FindingType.BACKUP_OVERDUE,
                Subject.NODE,
                node.node(),
                "The scheduled backup of " + node.node() + " is overdue: "
                        + (backups.ageMillis() < 0
                                ? "there is no good backup in " + backups.directory()
                                : "the last good backup in " + backups.directory() + " is "
                                        + Units.rounded(backups.ageMillis()) + " old")
                        + ".",
                Map.of("lock", LockView.BACKUP));
    }

    private static Finding tooLarge(NodeSummary node, long copyBytes) {
        return Finding.of(
                FindingType.COPY_TOO_LARGE,
                Subject.NODE,
                node.node(),
                "A backup or a new node's copy takes " + Units.bytes(copyBytes)
                        + ", which is too much for a disk like that of " + node.node() + " with "
                        + Units.bytes(node.diskTotalBytes()) + ".");
    }
}
