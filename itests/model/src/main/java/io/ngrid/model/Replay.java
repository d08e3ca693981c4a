package io.ngrid.model;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Validates recorded runs with TLC: the specification must allow every step. Runs with the same N and W share one TLC
 * process.
 */
final class Replay {
    private static final Pattern PRINTED =
            Pattern.compile("\"(accepted|broken|rejected) (\\d+)(?: (\\d+) has (.*))?\"");
    private static final long LIMIT_SECONDS = 1_800;
    private static final int STEPS_SHOWN = 8;

    private final Tlc tlc;

    Replay(Tlc tlc) {
        this.tlc = tlc;
    }

    /**
     * The result for one run.
     *
     * @param run the run
     * @param accepted whether all steps are allowed and all invariants hold at the end
     * @param at number of the rejected step, from 1, or 0 if there is none
     * @param result a description
     */
    record Result(RecordedRun run, boolean accepted, int at, String result) {
        /** The name of the rejected step, or an empty string. */
        String rejectedStep() {
            return at == 0 ? "" : Steps.name(run.steps().get(at - 1));
        }

        @Override
        public String toString() {
            return "seed " + run.seed() + ", N=" + run.nodes() + " W=" + run.quorum() + ": " + result;
        }
    }

    /** Validates runs, and returns their results in the same order. */
    List<Result> validate(List<RecordedRun> runs) throws IOException, InterruptedException {
        Map<RecordedRun, Result> results = new HashMap<>();
        for (List<RecordedRun> group : runs.stream()
                .collect(Collectors.groupingBy(run -> List.of(run.nodes(), run.quorum())))
                .values()) {
            Tlc.Output output = tlc.run(module(group), configuration(group), List.of("-fp", "0"), LIMIT_SECONDS);
            for (int i = 0; i < group.size(); i++) {
                results.put(group.get(i), parse(group.get(i), i + 1, output));
            }
        }
        List<Result> inOrder = new ArrayList<>();
        runs.forEach(run -> inOrder.add(results.get(run)));
        return inOrder;
    }

    private static Result parse(RecordedRun run, int number, Tlc.Output output) {
        for (String line : output.lines()) {
            Matcher matcher = PRINTED.matcher(line);
            if (matcher.matches() && Integer.parseInt(matcher.group(2)) == number) {
                return parse(run, matcher);
            }
        }
        return new Result(
                run,
                false,
                0,
                "TLC printed no result within " + LIMIT_SECONDS + " s:\n" + String.join("\n", output.lines()));
    }

    private static Result parse(RecordedRun run, Matcher printed) {
        if (printed.group(1).equals("accepted")) {
            return new Result(run, true, 0, run.steps().size() + " steps allowed, up to " + run.end());
        }
        if (printed.group(1).equals("broken")) {
            return new Result(run, false, 0, "all steps are allowed, but an invariant is violated after the last one");
        }
        int at = Integer.parseInt(printed.group(3));
        String before = String.join("\n    ", run.steps().subList(Math.max(0, at - STEPS_SHOWN), at));
        return new Result(
                run,
                false,
                at,
                "step " + at + " of " + run.steps().size()
                        + " is not allowed; it is the last one below (see NGridSteps.tla):\n    "
                        + before + "\n  State of the specification: " + printed.group(4)
                        + "\n  To repeat: itests/bin/model --replay "
                        + run.seed() + " --trace");
    }

    private static String module(List<RecordedRun> runs) {
        return "---- MODULE Run ----\nEXTENDS NGridTrace\nRuns == <<\n"
                + runs.stream()
                        .map(run -> "<<\n" + String.join(",\n", run.steps()) + ">>")
                        .collect(Collectors.joining(",\n"))
                + ">>\nRunInit == TraceInit(Runs)\nRunNext == TraceNext(Runs)\n====\n";
    }

    private static String configuration(List<RecordedRun> runs) {
        RecordedRun first = runs.get(0);
        String nodes = IntStream.rangeClosed(1, first.nodes())
                .mapToObj(i -> "\"node-" + i + "\"")
                .collect(Collectors.joining(", ", "{", "}"));
        long epochs = runs.stream().mapToLong(RecordedRun::highestEpoch).max().orElse(1);
        return "CONSTANTS\n  Node = " + nodes + "\n  W = " + first.quorum() + "\n  MaxEpoch = " + epochs
                + "\n  MaxLen = 0\n  Parts = {\"late\", \"fetches\"}\n  Mutant = \"none\"\n"
                + "INIT RunInit\nNEXT RunNext\nVIEW Place\nCHECK_DEADLOCK FALSE\n"
                + "INVARIANT OneLeaderAnEpoch\nINVARIANT Linearizable\n";
    }
}
