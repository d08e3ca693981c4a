package io.ngrid.shell;

import static io.ngrid.shell.Column.WIDE_ONLY;
import static io.ngrid.shell.Column.name;
import static io.ngrid.shell.Column.number;
import static io.ngrid.shell.Column.text;
import static io.ngrid.shell.Formats.duration;
import static io.ngrid.shell.Formats.orDash;
import static io.ngrid.shell.Formats.word;

import io.ngrid.spi.admin.DisplayNames;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.LockView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The tables of the cluster's findings, locks and events. */
final class ClusterTables {
    private static final int MAX_UNGROUPED = 3;
    private static final int MAX_NAMES = 10;

    private ClusterTables() {}

    /** Replaces many findings with one code by the first, which names the others. Those about nodes differ too much for that. */
    static List<Finding> grouped(List<Finding> findings) {
        Map<List<Object>, List<Finding>> groups = new LinkedHashMap<>();
        findings.forEach(finding -> groups.computeIfAbsent(
                        List.of(finding.severity(), finding.code(), finding.subject()), key -> new ArrayList<>())
                .add(finding));
        return groups.values().stream()
                .flatMap(group ->
                        group.size() <= MAX_UNGROUPED || group.getFirst().subject() == Finding.Subject.NODE
                                ? group.stream()
                                : Stream.of(merged(group)))
                .toList();
    }

    private static Finding merged(List<Finding> group) {
        Finding first = group.getFirst();
        List<String> names =
                group.stream().skip(1).map(Finding::name).distinct().toList();
        String similar = " " + (group.size() - 1) + " similar findings concern "
                + String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)))
                + (names.size() > MAX_NAMES ? " and others." : ".");
        return new Finding(
                first.severity(),
                first.code(),
                first.subject(),
                first.name(),
                first.summary() + similar,
                first.advice());
    }

    static Table findings(List<Finding> findings) {
        Table table = new Table(
                name("Severity", 0),
                name("Code", WIDE_ONLY),
                name("Subject", WIDE_ONLY),
                name("Name", WIDE_ONLY),
                text("Problem", 0),
                text("What to do", 0));
        for (Finding finding : findings) {
            table.row(
                    finding.severity(),
                    finding.code(),
                    word(finding.subject()),
                    orDash(finding.name()),
                    finding.summary(),
                    finding.advice());
        }
        return table.whenEmpty("nothing needs attention");
    }

    static Table locks(List<LockView> locks) {
        Table table = new Table(
                name("Lock", 0),
                name("Node", 0),
                number("Token", 0),
                number("Lease", 2),
                number("Lease ends in", 1),
                text("Owner", 0));
        for (LockView lock : locks) {
            table.row(
                    lock.name(),
                    lock.node(),
                    lock.token(),
                    duration(lock.leaseMillis()),
                    duration(lock.remainingMillis()),
                    (lock.broken() ? "(broken) " : "") + orDash(lock.owner()));
        }
        return table.whenEmpty("no locks are held");
    }

    static Table events(List<ClusterEvent> events, Map<String, String> displayNames) {
        Table table = new Table(
                name("Time (UTC)", 0),
                name("Node", 2),
                name("User", 0),
                name("Channel", 1),
                name("Action", 0),
                text("Target", 0),
                text("Result", 0));
        for (ClusterEvent event : events) {
            String target = orDash(event.target());
            String result = (event.succeeded() ? "" : "FAILED: ") + event.result();
            table.row(
                    Formats.time(event.timeMillis()),
                    event.node(),
                    orDash(event.user()),
                    word(event.channel()),
                    event.action(),
                    new Cell(target, DisplayNames.translate(event, target, displayNames)),
                    new Cell(result, DisplayNames.translate(event, result, displayNames)));
        }
        return table.whenEmpty("no events");
    }
}
