package io.ngrid.model;

import io.ngrid.simulation.Components;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@code itests/bin/model --replay A-B [--traffic] [--trace]}: validates simulated runs against the specification. */
final class ReplayCommand {
    /** Runs are recorded and validated in batches of this size, to bound memory use. */
    private static final int BATCH_SIZE = 20;

    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})(?:-(\\d{1,18}))?");

    private ReplayCommand() {}

    /** Returns the exit code. */
    static int run(String seeds, RecordedRun.Traffic traffic, boolean traced, Tlc tlc)
            throws IOException, InterruptedException {
        Matcher range = RANGE.matcher(seeds);
        if (!range.matches()) {
            System.err.println("model: invalid --replay " + seeds + "; expected a seed or a range such as 1-20");
            return 2;
        }
        long from = Long.parseLong(range.group(1));
        return run(from, range.group(2) == null ? from : Long.parseLong(range.group(2)), traffic, traced, tlc) ? 0 : 1;
    }

    private static boolean run(long from, long to, RecordedRun.Traffic traffic, boolean traced, Tlc tlc)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Replay replay = new Replay(tlc);
        Map<String, Long> kinds = new TreeMap<>();
        int replayed = 0;
        int failed = 0;
        for (long first = from; first <= to; first += BATCH_SIZE) {
            List<RecordedRun> runs = new ArrayList<>();
            for (long seed = first; seed <= Math.min(to, first + BATCH_SIZE - 1); seed++) {
                runs.add(RecordedRun.of(seed, traffic, Components.real(), traced ? System.out::println : null));
            }
            for (Replay.Result result : replay.validate(runs)) {
                System.out.println(result);
                replayed++;
                failed += result.accepted() ? 0 : 1;
                result.run().kinds().forEach((kind, steps) -> kinds.merge(kind, steps, Long::sum));
            }
        }
        boolean passed = failed == 0 && replayed > 0;
        System.out.println("steps: "
                + kinds.entrySet().stream()
                        .map(kind -> kind.getKey() + " " + kind.getValue())
                        .collect(Collectors.joining(", ")));
        System.out.printf(
                "model: %s replayed=%d failed=%d steps=%d seconds=%d%n",
                passed ? "PASS" : "FAIL",
                replayed,
                failed,
                kinds.values().stream().mapToLong(Long::longValue).sum(),
                (System.nanoTime() - begin) / 1_000_000_000L);
        return passed;
    }
}
