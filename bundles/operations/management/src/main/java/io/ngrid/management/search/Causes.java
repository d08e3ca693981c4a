package io.ngrid.management.search;

import io.ngrid.api.Delivery;
import io.ngrid.api.QueueElement;
import io.ngrid.spi.admin.SearchOperations.Cause;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts dead letters by their cause, which is the reason without the details that differ between elements. Not thread-safe. */
final class Causes {
    static final int MAX_GROUPS = 1_000;
    static final int MAX_LENGTH = 300;
    private static final String NONE = "(no reason)";
    /** Other bundles write these. SearchTest and the AMQP server's OperatorTextsTest check that they agree. */
    private static final List<String> NOTES = List.of(" [AMQP client ", " [stack trace on ", " [cannot be decoded");

    private final Map<String, Cause> groups = new HashMap<>();

    void add(String cause, long sequence) {
        Cause group = groups.get(cause);
        if (group != null) {
            groups.put(cause, new Cause(group.cause(), group.count() + 1, group.example()));
        } else if (groups.size() < MAX_GROUPS) {
            groups.put(cause, new Cause(cause, 1, sequence));
        }
    }

    List<Cause> largestFirst() {
        return groups.values().stream()
                .sorted(Comparator.comparingLong(Cause::count).reversed().thenComparingLong(Cause::example))
                .toList();
    }

    static String of(QueueElement<?> letter) {
        return of(letter.reason().orElse(""), letter.node().orElse(""));
    }

    static String of(String reason, String node) {
        String cause = CauseText.of(withoutNote(reason), node).strip();
        if (cause.codePointCount(0, cause.length()) > MAX_LENGTH) {
            return cause.substring(0, cause.offsetByCodePoints(0, MAX_LENGTH)).strip();
        }
        return cause.isEmpty() ? NONE : cause;
    }

    /** NGrid ends a reason with a note in brackets that names the node or the client. A long reason is truncated within its note. */
    private static String withoutNote(String reason) {
        boolean truncated = reason.length() >= Delivery.MAX_REASON - 1; // one less if a surrogate pair did not fit
        int note = NOTES.stream().mapToInt(reason::lastIndexOf).max().orElse(-1);
        if (note > 0 && (truncated || reason.endsWith("]"))) {
            return reason.substring(0, note);
        }
        int bracket = truncated ? reason.lastIndexOf(" [") : -1;
        return bracket > 0 && NOTES.stream().anyMatch(start -> start.startsWith(reason.substring(bracket)))
                ? reason.substring(0, bracket)
                : reason;
    }
}
