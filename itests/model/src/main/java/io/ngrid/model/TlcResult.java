package io.ngrid.model;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parsed output of a TLC run.
 *
 * @param states number of states generated
 * @param distinct number of distinct states, or 0 if TLC did not count them
 * @param depth maximum depth, or 0 if TLC did not report it
 * @param violation the violated invariant, or null
 * @param finished whether TLC finished within the time limit
 * @param error the tail of the output if TLC itself failed, or null
 */
record TlcResult(
        long states,
        long distinct,
        long depth,
        @Nullable String violation,
        boolean finished,
        @Nullable String error) {
    private static final Pattern VIOLATED = Pattern.compile("Error: Invariant (\\w+) is violated.*");
    private static final Pattern COUNTED = Pattern.compile(
            "(?:Progress\\(\\d+\\) .*: )?([\\d,]+) states generated.*?, ([\\d,]+) distinct states found.*");
    private static final Pattern SIMULATED =
            Pattern.compile("(?:The number of states generated: ([\\d,]+)|Progress: ([\\d,]+) states checked.*)");
    private static final Pattern DEPTH =
            Pattern.compile("(?:The depth of the complete state graph search is (\\d+).*|Progress\\((\\d+)\\).*)");

    private static final int TIMED_OUT = -1;
    private static final int SAFETY_VIOLATED = 12;

    static TlcResult of(Tlc.Output output) {
        long states = 0;
        long distinct = 0;
        long depth = 0;
        String violation = null;
        for (String line : output.lines()) {
            Matcher matcher = VIOLATED.matcher(line);
            if (matcher.matches()) {
                violation = matcher.group(1);
            }
            matcher = COUNTED.matcher(line);
            if (matcher.matches()) {
                states = number(matcher, 1);
                distinct = number(matcher, 2);
            }
            matcher = SIMULATED.matcher(line);
            if (matcher.matches()) {
                states = number(matcher, matcher.group(1) != null ? 1 : 2);
            }
            matcher = DEPTH.matcher(line);
            if (matcher.matches()) {
                depth = number(matcher, matcher.group(1) != null ? 1 : 2);
            }
        }
        int code = output.exitCode();
        boolean isExpectedExit = code == 0 || code == TIMED_OUT || code == SAFETY_VIOLATED && violation != null;
        return new TlcResult(
                states, distinct, depth, violation, code != TIMED_OUT, isExpectedExit ? null : tail(output.lines()));
    }

    private static long number(Matcher matcher, int group) {
        return Long.parseLong(matcher.group(group).replace(",", ""));
    }

    private static String tail(List<String> lines) {
        List<String> errors = lines.stream()
                .filter(line -> !line.contains("Semantic processing") && !line.contains("Parsing file"))
                .toList();
        return String.join("\n", errors.subList(Math.max(0, errors.size() - 40), errors.size()));
    }
}
