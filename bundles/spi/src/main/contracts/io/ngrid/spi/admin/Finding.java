package io.ngrid.spi.admin;

import io.ngrid.spi.finding.FindingType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A condition that needs an operator's attention.
 *
 * @param code a stable name for the condition, such as {@code no-consumer}
 * @param name the node, queue, map, topic or schedule; empty for the cluster
 * @param summary what is wrong, in one sentence
 * @param advice what to do
 * @param sequence the element of the queue that causes the condition; -1 if there is none
 */
public record Finding(
        Severity severity, String code, Subject subject, String name, String summary, String advice, long sequence) {
    /** The most severe findings come first, and then those of the highest rank. A code of a later release has the lowest rank. */
    public static final Comparator<Finding> BY_URGENCY = Comparator.comparing(Finding::severity)
            .thenComparingInt(finding ->
                    FindingType.of(finding.code()).map(FindingType::ordinal).orElse(Integer.MAX_VALUE))
            .thenComparing(Finding::code);

    private static final int MAX_LISTED = 100;

    /** Creates a finding that concerns no single element. */
    public Finding(Severity severity, String code, Subject subject, String name, String summary, String advice) {
        this(severity, code, subject, name, summary, advice, -1);
    }

    /** Creates a finding with the severity and advice of its type. */
    public static Finding of(FindingType type, Subject subject, String name, String summary) {
        return of(type, subject, name, summary, Map.of());
    }

    /**
     * Creates a finding whose advice has placeholders.
     *
     * @param values those other than {@code name}
     */
    public static Finding of(
            FindingType type, Subject subject, String name, String summary, Map<String, String> values) {
        Map<String, String> all = new HashMap<>(values);
        all.put("name", name);
        return new Finding(
                type.isCritical() ? Severity.CRITICAL : Severity.WARNING,
                type.code(),
                subject,
                name,
                summary,
                type.advice(all));
    }

    public boolean is(FindingType type) {
        return code.equals(type.code());
    }

    public Finding withAdvice(String other) {
        return new Finding(severity, code, subject, name, summary, other, sequence);
    }

    public Finding withSequence(long element) {
        return new Finding(severity, code, subject, name, summary, advice, element);
    }

    /** Returns the early stage of a critical finding. */
    public Finding asWarning() {
        return new Finding(Severity.WARNING, code, subject, name, summary, advice, sequence);
    }

    /**
     * Shortens the result of {@link Monitoring#allFindings} to that of {@link Monitoring#findings}. The first finding of each code stays.
     *
     * @since 1.5
     */
    public static List<Finding> limited(List<Finding> all) {
        if (all.size() <= MAX_LISTED) {
            return List.copyOf(all);
        }
        List<Finding> listed = new ArrayList<>();
        Set<String> missing = new HashSet<>(all.stream().map(Finding::code).toList());
        for (Finding finding : all) {
            missing.remove(finding.code());
            if (listed.size() + missing.size() < MAX_LISTED - 1) {
                listed.add(finding);
            }
        }
        int omitted = all.size() - listed.size();
        listed.add(new Finding(
                Severity.WARNING,
                "more",
                Subject.CLUSTER,
                "",
                omitted + " more findings are not listed.",
                "See the lists of nodes and queues."));
        return List.copyOf(listed);
    }

    /** The most severe comes first. */
    public enum Severity {
        CRITICAL,
        WARNING
    }
    /** What a finding is about. */
    public enum Subject {
        CLUSTER,
        NODE,
        QUEUE,
        MAP,
        TOPIC,
        SCHEDULE
    }
}
