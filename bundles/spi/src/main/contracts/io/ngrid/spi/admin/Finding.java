package io.ngrid.spi.admin;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
    private static final int MAX_LISTED = 100;

    /** Creates a finding that concerns no single element. */
    public Finding(Severity severity, String code, Subject subject, String name, String summary, String advice) {
        this(severity, code, subject, name, summary, advice, -1);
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
