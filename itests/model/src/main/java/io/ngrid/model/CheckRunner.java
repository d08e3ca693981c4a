package io.ngrid.model;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Runs a {@link Check} with TLC and evaluates the result. */
final class CheckRunner {
    /** Timeout for checks that must run to completion, with a margin for a loaded machine. */
    private static final long LIMIT_SECONDS = 900;

    private final Tlc tlc;

    CheckRunner(Tlc tlc) {
        this.tlc = tlc;
    }

    Verdict run(Check check) throws IOException, InterruptedException {
        Tlc.Output output = tlc.run(module(check), configuration(check), arguments(check), limitSeconds(check));
        TlcResult tlcResult = TlcResult.of(output);
        boolean isTimeLimited = check.search().minutes() > 0;
        String result;
        boolean passed = false;
        if (tlcResult.error() != null) {
            result = "TLC failed:\n" + tlcResult.error();
        } else if (tlcResult.violation() != null) {
            passed = tlcResult.violation().equals(check.violation());
            result = tlcResult.violation() + " violated"
                    + (passed ? ", as expected" : check.violation() == null ? "" : ", expected " + check.violation());
        } else if (check.violation() != null) {
            result = check.violation() + " was expected to be violated";
        } else if (!tlcResult.finished() && !isTimeLimited) {
            result = "not finished within " + limitSeconds(check) + " s";
        } else {
            passed = tlcResult.states() > 0;
            result = "no error" + (tlcResult.finished() ? "" : " so far") + depth(tlcResult);
        }
        if (!passed && tlcResult.violation() != null) {
            result += "\n" + String.join("\n", output.lines());
        }
        return new Verdict(
                check.name(), check.bounds(), tlcResult.states(), tlcResult.distinct(), output.nanos(), passed, result);
    }

    private static String depth(TlcResult tlcResult) {
        return tlcResult.depth() == 0 ? "" : ", depth " + tlcResult.depth();
    }

    private static long limitSeconds(Check check) {
        int minutes = check.search().minutes();
        return minutes > 0 ? minutes * 60L : LIMIT_SECONDS;
    }

    private static List<String> arguments(Check check) {
        if (check.search() instanceof Check.Search.Walks walks) {
            return List.of(
                    "-simulate",
                    "num=" + walks.number(),
                    "-depth",
                    String.valueOf(walks.depth()),
                    "-seed",
                    String.valueOf(walks.seed()));
        }
        return List.of("-fp", "0");
    }

    private static String module(Check check) {
        boolean directed = !check.script().isEmpty();
        List<String> voters = check.nodeNames().subList(0, check.changes().voters());
        return "---- MODULE Run ----\n"
                + "EXTENDS " + (directed ? "NGridDirected" : "NGridPrompt") + ", TLC\n"
                + "CONSTANTS " + String.join(", ", check.nodeNames()) + "\n"
                + "RunFirst == Half({" + String.join(", ", voters) + "}, W)\n"
                + "RunHalves == " + check.changes().halves() + "\n"
                + "Renamed(p, half) == Half({p[n] : n \\in half.voters}, half.w)\n"
                + "Symmetry == {p \\in Permutations(Node) : Renamed(p, RunFirst) = RunFirst\n"
                + "  /\\ \\A half \\in RunHalves : Renamed(p, half) \\in RunHalves}\n"
                + (directed
                        ? "Script == <<\n  " + String.join(",\n  ", check.script()) + ">>\n"
                                + "RunInit == DirectedInit\nRunNext == DirectedNext(Script)\n"
                        : "RunInit == Init\nRunNext == " + (check.changes().any() ? "PromptNext" : "Next") + "\n")
                + "====\n";
    }

    private String configuration(Check check) {
        List<String> lines = new ArrayList<>();
        lines.add("CONSTANTS");
        check.nodeNames().forEach(node -> lines.add("  " + node + " = " + node));
        lines.add("  Node = {" + String.join(", ", check.nodeNames()) + "}");
        lines.add("  W = " + check.quorum());
        lines.add("  First <- RunFirst");
        lines.add("  Halves <- RunHalves");
        lines.add("  MaxEpoch = " + check.epochs());
        lines.add("  MaxLen = " + check.length());
        lines.add("  Parts = {"
                + check.parts().stream().sorted().map(part -> '"' + part + '"').collect(Collectors.joining(", "))
                + "}");
        lines.add("  Mutant = \"" + check.mutant() + "\"");
        lines.add("INIT RunInit");
        lines.add("NEXT RunNext");
        lines.add("CHECK_DEADLOCK FALSE");
        if (!(check.search() instanceof Check.Search.Walks) && check.script().isEmpty()) {
            lines.add("SYMMETRY Symmetry");
        }
        lines.addAll(check.violation() == null ? tlc.invariants() : List.of("INVARIANT " + check.violation()));
        return String.join("\n", lines) + "\n";
    }
}
