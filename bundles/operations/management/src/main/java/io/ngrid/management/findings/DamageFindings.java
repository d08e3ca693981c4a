package io.ngrid.management.findings;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.DamagedElements;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.KeptFiles;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The findings about damaged files and elements, and about the files that a refill has kept. */
public final class DamageFindings {
    private static final int MAX_SEQUENCES = 10;

    private DamageFindings() {}

    static List<Finding> of(@Nullable NodeId leader, Collection<NodeReport> reports, List<NodeSummary> nodes) {
        Integrity cluster = ofLeader(leader, reports);
        List<String> keepers = reports.stream()
                .filter(report -> !report.keptFiles().isEmpty())
                .map(NodeReport::node)
                .toList();
        List<Finding> found = new ArrayList<>();
        cluster.lost().stream()
                .collect(Collectors.groupingBy(
                        Integrity.Element::queue,
                        TreeMap::new,
                        Collectors.mapping(Integrity.Element::sequence, Collectors.toList())))
                .forEach((queue, sequences) ->
                        found.add(lost(queue, sequences, cluster, unasked(cluster, nodes), keepers)));
        for (NodeReport report : reports) {
            Integrity integrity = report.integrity();
            // Every node misses the lost elements, which have their own finding.
            if (integrity.damagedFiles() > 0 || integrity.missingElements() > cluster.lostElements()) {
                found.add(damaged(report.node(), integrity));
            }
            if (!integrity.unrepairable().isEmpty()) {
                found.add(unrepairable(report.node(), integrity.unrepairable()));
            }
            report.keptFiles().forEach(files -> found.add(kept(report.node(), files)));
        }
        return found;
    }

    /** The last report of a former leader may list elements that have been repaired since. */
    public static Integrity ofLeader(@Nullable NodeId leader, Collection<NodeReport> reports) {
        return reports.stream()
                .filter(report -> leader != null && report.node().equals(leader.value()))
                .map(NodeReport::integrity)
                .findAny()
                .orElse(Integrity.NONE);
    }

    /** The leader's report omits learners, and can be older than the damage. */
    public static List<String> unasked(Integrity leader, List<NodeSummary> nodes) {
        Stream<String> absent = nodes.stream()
                .filter(node -> node.role() != MemberRole.REMOVED
                        && !node.leader()
                        && !node.state().equals(NodeState.FOLLOWER.name()))
                .map(NodeSummary::node);
        return Stream.concat(leader.unasked().stream(), absent).distinct().toList();
    }

    private static Finding lost(
            String queue, List<Long> sequences, Integrity cluster, List<String> unasked, List<String> keepers) {
        DamagedElements elements = new DamagedElements(sequences.size(), unasked);
        boolean complete = cluster.lost().size() >= cluster.lostElements();
        String listed =
                sequences.stream().limit(MAX_SEQUENCES).map(String::valueOf).collect(Collectors.joining(", "));
        String command = sequences.size() > 1 || !complete
                ? "ngrid:element-delete-damaged " + queue
                : "ngrid:element-delete " + queue + " " + sequences.getFirst();
        String recover = unasked.isEmpty()
                ? "If a file was moved away, move it back"
                : "Start or reconnect " + String.join(", ", unasked) + ", or return a file that was moved away";
        String meanwhile = "Until then, a strict queue and the element's ordering key wait. "
                + (keepers.isEmpty()
                        ? ""
                        : "The kept files of " + String.join(", ", keepers)
                                + " may have a copy, so export them first. ");
        return Finding.of(
                FindingType.ELEMENT_DAMAGED,
                Subject.QUEUE,
                queue,
                "Queue " + queue + " has " + (complete ? "" : "at least ") + elements.countText()
                        + (complete ? "" : ", of " + cluster.lostElements() + " in all queues,")
                        + " that no reachable member can read (" + (sequences.size() == 1 ? "sequence " : "sequences ")
                        + listed
                        + (sequences.size() > MAX_SEQUENCES ? ", ..." : "") + "); " + elements.remark() + ".",
                Map.of("recover", recover, "meanwhile", meanwhile, "command", command));
    }

    private static Finding damaged(String node, Integrity integrity) {
        return Finding.of(
                FindingType.STORAGE_DAMAGED,
                Subject.NODE,
                node,
                node + " has " + Units.count(integrity.damagedFiles(), "damaged file") + " and "
                        + Units.count(integrity.missingElements(), "unreadable element")
                        + (integrity.firstDamage().isEmpty() ? "" : ": " + integrity.firstDamage()) + ".");
    }

    private static Finding unrepairable(String node, String damage) {
        return Finding.of(
                FindingType.STORAGE_UNREPAIRABLE,
                Subject.NODE,
                node,
                node + " has damage that it cannot repair, and keeps serving because the cluster needs it: " + damage
                        + ".");
    }

    private static Finding kept(String node, KeptFiles files) {
        String state = switch (files.awaited()) {
            case PROMOTION -> " until it has copied the cluster's data and votes again.";
            case VERIFICATION -> " until its new copy is verified and lacks no element.";
            case OTHER_VOTERS ->
                ", but has no room for both copies, and waits for a replication quorum of other voters to verify theirs.";
            case OPERATOR ->
                ", and never deletes them automatically, because they are not known to belong to this cluster.";
        };
        String advice = switch (files.awaited()) {
            case PROMOTION ->
                "Keep the other voters running. Once it has caught up, wait for replace.after or, with replace = ask, run ngrid:node-promote "
                        + node;
            case VERIFICATION ->
                "They are then deleted automatically. If an element is damaged on all nodes, export it from these files before you delete it.";
            case OTHER_VOTERS ->
                "Free disk space, move that subdirectory to another disk, or start the other voters."
                        + " To delete what may be the last copy of some data, run this on " + node
                        + ": ngrid:kept-files-delete " + files.directory();
            case OPERATOR ->
                FindingType.FILES_KEPT.advice(Map.of(
                        "name", node, "directory", files.directory(), "path", "DATA-DIRECTORY/" + files.directory()));
        };
        return Finding.of(
                        FindingType.FILES_KEPT,
                        Subject.NODE,
                        node,
                        node + " keeps its former files in the subdirectory " + files.directory()
                                + " of its data directory" + state)
                .withAdvice(advice);
    }
}
