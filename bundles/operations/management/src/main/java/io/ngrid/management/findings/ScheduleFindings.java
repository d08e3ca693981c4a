package io.ngrid.management.findings;

import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.ScheduleFormat;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.ScheduleView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The findings about schedules: one of each code per schedule or wrong clock, however many nodes report it. */
public final class ScheduleFindings {
    private static final String SCHEDULE = "schedule";

    /** The conditions that this class combines. */
    static final List<FindingType> TYPES =
            List.of(FindingType.SCHEDULE_BLOCKED, FindingType.SCHEDULE_DIFFERS, FindingType.SCHEDULE_CLOCK);

    private ScheduleFindings() {}

    public static List<Finding> of(Map<String, List<NodeCondition>> reports, List<ScheduleView> overdue) {
        List<Finding> found = new ArrayList<>();
        Map<String, Map<String, String>> blocked = details(reports, FindingType.SCHEDULE_BLOCKED, SCHEDULE);
        blocked.forEach((name, details) ->
                found.add(Finding.of(FindingType.SCHEDULE_BLOCKED, Subject.SCHEDULE, name, byNode(details))));
        details(reports, FindingType.SCHEDULE_DIFFERS, SCHEDULE)
                .forEach((name, details) ->
                        found.add(Finding.of(FindingType.SCHEDULE_DIFFERS, Subject.SCHEDULE, name, byNode(details))));
        details(reports, FindingType.SCHEDULE_CLOCK, SCHEDULE)
                .forEach((name, details) ->
                        found.add(Finding.of(FindingType.SCHEDULE_CLOCK, Subject.SCHEDULE, name, first(details))));
        details(reports, FindingType.SCHEDULE_CLOCK, "node")
                .forEach((node, details) -> found.add(Finding.of(
                                FindingType.SCHEDULE_CLOCK, Subject.NODE, node, first(details))
                        .withAdvice("Check the clocks of all nodes, and synchronize them, for example with NTP.")));
        overdue.stream()
                .filter(schedule -> !blocked.containsKey(schedule.name()))
                .map(ScheduleFindings::overdue)
                .forEach(found::add);
        return found;
    }

    public static List<Finding> ofDrops(List<ScheduleView> schedules) {
        return schedules.stream()
                .filter(ScheduleView::dropped)
                .map(schedule -> Finding.of(
                        FindingType.SCHEDULE_DROPPED,
                        Subject.SCHEDULE,
                        schedule.name(),
                        "Schedule " + schedule.name() + " has dropped its occurrence of "
                                + ScheduleFormat.time(schedule, schedule.lastDroppedMillis())
                                + ", and has offered nothing since."))
                .toList();
    }

    /** The texts of the problems, by the name of the schedule or clock, and then by the reporting node. */
    private static Map<String, Map<String, String>> details(
            Map<String, List<NodeCondition>> reports, FindingType type, String subject) {
        Map<String, Map<String, String>> details = new TreeMap<>();
        reports.forEach((node, conditions) -> conditions.stream()
                .filter(condition -> condition.is(type) && condition.subject().equals(subject))
                .forEach(condition -> details.computeIfAbsent(condition.name(), name -> new TreeMap<>())
                        .put(node, condition.summary())));
        return details;
    }

    /** Gives each distinct text once, with the nodes that report it. */
    private static String byNode(Map<String, String> details) {
        return details.values().stream()
                .distinct()
                .map(text -> details.keySet().stream()
                        .filter(node -> text.equals(details.get(node)))
                        .collect(Collectors.joining(", ", "On ", ": " + text + ".")))
                .collect(Collectors.joining(" "));
    }

    private static String first(Map<String, String> details) {
        String text = details.values().iterator().next();
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    private static Finding overdue(ScheduleView schedule) {
        return Finding.of(
                FindingType.SCHEDULE_OVERDUE,
                Subject.SCHEDULE,
                schedule.name(),
                "Schedule " + schedule.name() + " was due at " + ScheduleFormat.time(schedule, schedule.nextMillis())
                        + ", but no running node declares it.",
                Map.of("nodes", String.join(", ", schedule.nodes())));
    }
}
