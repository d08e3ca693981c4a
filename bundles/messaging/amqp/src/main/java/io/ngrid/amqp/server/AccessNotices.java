package io.ngrid.amqp.server;

import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The uses of rules that {@code strict.access} would end, since the roles last changed. Thread-safe. */
final class AccessNotices {
    /** Clients choose the addresses, so their number is limited. Further ones appear once these are granted. */
    private static final int MAX_ITEMS = 50;

    private final Map<String, Set<String>> patterns = new TreeMap<>();
    private final Set<String> notes = new TreeSet<>();
    private int items;

    /** Records that a key needs these patterns. */
    synchronized void needsPatterns(String key, List<String> needed) {
        if (items < MAX_ITEMS
                && patterns.computeIfAbsent(key, absent -> new LinkedHashSet<>())
                        .addAll(needed)) {
            items++;
        }
    }

    synchronized void note(String text) {
        if (items < MAX_ITEMS && notes.add(text)) {
            items++;
        }
    }

    synchronized Optional<NodeCondition> warning() {
        if (items == 0) {
            return Optional.empty();
        }
        String lines = patterns.entrySet().stream()
                .map(line -> "\"" + line.getKey() + " = " + String.join(", ", line.getValue()) + "\"")
                .collect(Collectors.joining(" and "));
        String remedy = (lines.isEmpty()
                        ? ""
                        : "To keep allowing it, put " + lines
                                + " into etc/io.ngrid.amqp.cfg, in place of any line with the same key in either case. ")
                + notes.stream().map(note -> "Note that " + note + ". ").collect(Collectors.joining());
        return Optional.of(NodeCondition.of(
                        FindingType.ACCESS_NOT_STRICT, "AMQP clients have done what strict.access = true would refuse.")
                .withAdvice(FindingType.ACCESS_NOT_STRICT.advice(Map.of("remedy", remedy))));
    }
}
