package io.ngrid.management.findings;

import io.ngrid.api.Printable;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Severity;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns the conditions that the nodes report into findings. */
final class ReportedFindings {
    /** Most nodes report these at the same time, and one remedy serves all. So each appears once, as this node reports it if it does. */
    private static final List<FindingType> SHOWN_ONCE = List.of(FindingType.MEMBERSHIP, FindingType.QUEUE_DISK);

    private record Key(String code, String subject, String name) {
        Key(NodeCondition condition) {
            this(condition.code(), condition.subject(), condition.name());
        }
    }

    private ReportedFindings() {}

    /** @param nodes the number of known nodes, including those that have not reported */
    static List<Finding> of(String self, Map<String, List<NodeCondition>> conditions, int nodes) {
        List<Finding> found = new ArrayList<>();
        Map<Key, Integer> votes = new HashMap<>();
        Map<Key, Finding> once = new LinkedHashMap<>();
        new TreeMap<>(conditions).forEach((node, reported) -> {
            for (NodeCondition condition : reported) {
                Key key = new Key(condition);
                if (ScheduleFindings.TYPES.stream().anyMatch(condition::is)
                        || (condition.unanimous() && votes.merge(key, 1, Integer::sum) != nodes)) {
                    continue;
                }
                if (SHOWN_ONCE.stream().noneMatch(condition::is)) {
                    found.add(finding(node, condition));
                } else if (node.equals(self) || !once.containsKey(key)) {
                    once.put(key, finding(node, condition));
                }
            }
        });
        found.addAll(once.values());
        return found;
    }

    private static Finding finding(String node, NodeCondition condition) {
        Optional<Subject> subject = Stream.of(Subject.values())
                .filter(each -> each.name().equalsIgnoreCase(condition.subject()))
                .findAny();
        boolean namesItsPlace = subject.filter(each -> each == Subject.NODE || each == Subject.CLUSTER)
                .isPresent();
        return new Finding(
                condition.critical() ? Severity.CRITICAL : Severity.WARNING,
                condition.code(),
                subject.orElse(Subject.NODE),
                subject.isPresent() ? condition.name() : node,
                (namesItsPlace ? "" : "On " + node + ": ") + Printable.message(condition.summary()),
                Printable.message(condition.advice()));
    }
}
