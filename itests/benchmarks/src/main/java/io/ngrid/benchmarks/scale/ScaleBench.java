package io.ngrid.benchmarks.scale;

import io.ngrid.benchmarks.Bench;
import io.ngrid.benchmarks.Table;
import io.ngrid.benchmarks.Workspace;
import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.cluster.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Fills a node that has a heap of 512 MiB, and compares it with the same node when it was empty. A refused call, a lost item or
 * an {@link OutOfMemoryError} fails the run.
 *
 * @param goals the kinds of items
 * @param divisors the sizes, as fractions of the full size
 * @param probe how long to measure the latency of the filled node
 * @param out directory for results and temporary node data
 */
public record ScaleBench(List<Goal> goals, List<Integer> divisors, Duration probe, Path out) {
    /** Includes a checkpoint, which also removes the elements' bodies from the heap. */
    public static final Duration PROBE = Duration.ofSeconds(40);

    private static final List<String> JVM = List.of("-Xmx512m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError");
    private static final int STEPS = 10;

    /**
     * Runs the benchmark, and writes its table.
     *
     * @param command the command-line arguments, for the report
     * @throws IOException if a file cannot be written
     */
    public void run(String command) throws IOException {
        Files.createDirectories(out);
        Progress progress = new Progress();
        Table table = new Table(
                Bench.header(command, out) + "; one node with " + String.join(" ", JVM)
                        + ". Latency is that of offer, receive and ack from one thread",
                "items",
                "number",
                "heap bytes each",
                "added per second",
                "p50 / empty",
                "p99 / empty",
                "longest, ms",
                "restart, s");
        Path report = out.resolve("scale.txt");
        for (int divisor : divisors) {
            for (Goal goal : goals) {
                table.row(measure(goal, goal.fullSize() / divisor, progress));
                Files.writeString(report, table.toString());
            }
        }
        System.out.print(table);
        System.out.println("bench: " + report);
    }

    private String[] measure(Goal goal, int size, Progress progress) throws IOException {
        Path home = Workspace.empty(out.resolve("scale"));
        String data = home.resolve("data").toAbsolutePath().toString();
        String[] row;
        try (ChildJvm node = new ChildJvm(ScaleNode.class, JVM, home, goal.name(), "" + size, data)) {
            node.awaitReady();
            progress.report(goal + ": the empty node");
            ask(node, "probe " + probe.toMillis() / 4); // for the JIT compiler
            double[] empty = ask(node, "probe " + probe.toMillis() / 8);
            double emptyHeap = ask(node, "heap")[0];

            double addNanos = 0;
            for (int step = 1; step <= STEPS; step++) {
                addNanos += ask(node, "add " + size / STEPS * (step - 1) + " " + size / STEPS * step)[0];
                progress.report(String.format(Locale.ROOT, "%s: %,d of %,d", goal, size / STEPS * step, size));
            }
            // Deduplication keys expire during the probe, and two are added for each that remains.
            boolean expires = goal == Goal.DEDUPLICATED;
            double heap = expires ? ask(node, "heap")[0] : 0;
            double[] filled = ask(node, "probe " + probe.toMillis());
            heap = expires ? heap : ask(node, "heap")[0];
            row = new String[] {
                goal.toString(),
                Table.number(size),
                Table.number((heap - emptyHeap) / size),
                Table.number((expires ? 2e9 : 1e9) * size / addNanos),
                Table.number(filled[0] / empty[0]),
                Table.number(filled[1] / empty[1]),
                Table.number(filled[2] / 1e6),
                Table.number(ask(node, "restart")[0] / 1e9)
            };
        }
        Workspace.delete(home);
        return row;
    }

    private static double[] ask(ChildJvm node, String command) {
        return Arrays.stream(node.ask(command).split(" "))
                .mapToDouble(Double::parseDouble)
                .toArray();
    }
}
