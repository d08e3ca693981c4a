package io.ngrid.benchmarks.sustained;

import io.ngrid.benchmarks.Bench;
import io.ngrid.benchmarks.Table;
import io.ngrid.benchmarks.Workspace;
import io.ngrid.benchmarks.cluster.Pace;
import io.ngrid.benchmarks.cluster.Progress;
import io.ngrid.benchmarks.cluster.Selection;
import io.ngrid.benchmarks.sustained.Row.Contender;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Measures the {@link Row}s in interleaved rounds. */
public final class SustainedBench {
    /** The system property with RabbitMQ's directory. Without it, the PATH is searched. */
    public static final String RABBITMQ_PROPERTY = "ngrid.bench.rabbitmq";

    /** Ten times the small heap, in elements of 1 KiB. */
    private static final int BACKLOG = 10 * Setup.SMALL_HEAP_MIB * 1_024;

    /** Long rounds, each of which spans several checkpoints. */
    public static final Pace FULL = new Pace(5, 10_000, 180_000, BACKLOG);

    /** Short rounds. Most of the time goes to starts and warm-up. */
    public static final Pace QUICK = new Pace(2, 3_000, 60_000, BACKLOG);

    private static final long WARM_UP_ROUND_MILLIS = 1_500;

    /** By how much the limit for the warm-up is shorter for other systems, and for a cluster that ran an earlier row. */
    private static final long PEER_DIVISOR = 5;

    private static final long LATER_ROW_DIVISOR = 10;

    /** A cluster counts as warm once fewer JIT compilers than this are active on average. On two processors, NGrid needs about a minute to get there, and runs at half its rate after 20 seconds. */
    private static final double WARM_COMPILERS = 0.4;

    /** Elements per second in the latency row if RabbitMQ, whose throughput otherwise sets the rate, is omitted. */
    private static final long DEFAULT_FIXED_RATE = 5_000;

    private final List<Row> rows;
    private final Pace pace;
    private final long firstMillis;
    private final Path out;
    private final Progress progress = new Progress();
    private final SustainedReport report = new SustainedReport();
    private final Set<Setup> warmed = EnumSet.noneOf(Setup.class);
    private long fixedRate = DEFAULT_FIXED_RATE;

    /**
     * Selects the rows and systems that match, and always NGrid.
     *
     * @param only substrings of names, or empty for everything
     * @param skip substrings of the names of rows and of other systems to omit
     * @param pace how long to measure
     * @param firstMillis how long to measure after a start or an upgrade
     * @param out directory for results and temporary node data
     * @throws IllegalArgumentException if a substring matches nothing, or a selected system is not installed
     */
    public SustainedBench(List<String> only, List<String> skip, Pace pace, long firstMillis, Path out) {
        List<String> systems =
                Arrays.stream(Setup.values()).map(Setup::system).distinct().toList();
        List<?> names = Stream.concat(systems.stream(), Row.ALL.stream()).toList();
        Selection.requireMatches(names, only, skip);
        List<String> peers = Selection.namedOrAll(systems, only);
        Predicate<Object> kept = Selection.isNamed(skip).negate();
        Predicate<Setup> selected =
                setup -> setup.isNGrid() || (peers.contains(setup.system()) && kept.test(setup.system()));
        this.rows = Selection.namedOrAll(Row.ALL, only).stream()
                .filter(kept)
                .map(row -> row.with(selected))
                .toList();
        this.pace = pace;
        this.firstMillis = firstMillis;
        this.out = out;
        rows.forEach(row -> row.setups().forEach(Setup::requireInstalled));
    }

    /**
     * Runs the benchmark, and writes the tables, a plot and a CSV file. After a failure, it keeps the nodes' files
     * and continues with the next row on new clusters.
     *
     * @param command the command-line arguments, for the report
     * @throws Exception if any system fails, loses or repeats an element, or changes its leader
     */
    public void run(String command) throws Exception {
        Path data = Workspace.empty(out.resolve("sustained"));
        String header = Bench.header(command, out, pace.rounds(), pace.roundMillis());
        Path failed = out.resolve("sustained-failed");
        Workspace.delete(failed);
        List<Exception> failures = new ArrayList<>();
        try (Clusters clusters = new Clusters(data, progress)) {
            for (int i = 0; i < rows.size(); i++) {
                Row row = rows.get(i);
                try {
                    if (row.phase() == Row.Phase.WARM) {
                        measure(row, clusters);
                    } else {
                        measureFirst(row, clusters);
                    }
                    // Stopping verifies a cluster, and a failure of that check belongs to this row.
                    List<Setup> next = i + 1 < rows.size() ? rows.get(i + 1).setups() : List.of();
                    clusters.runOnly(next.stream().filter(clusters::isRunning).toList());
                } catch (Exception e) {
                    failures.add(e);
                    progress.report(row + " failed: " + e);
                    clusters.close();
                    Path files =
                            Files.move(data, Files.createDirectories(failed).resolve("" + failures.size()));
                    report.note("FAILED: " + row + "; the nodes' files are in " + files);
                }
                warmed.removeIf(setup -> !clusters.isRunning(setup));
                clusters.notes().forEach(report::note);
                report.save(header, out);
            }
        }
        Workspace.delete(data);
        report.write(header, out);
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    /** Measures one system at a time, because a new one would warm up while it waits for its turn. */
    private void measureFirst(Row row, Clusters clusters) throws Exception {
        report.note("Rows after a start or an upgrade have one round of " + firstMillis + " ms");
        for (Contender contender : row.contenders()) {
            Setup setup = contender.setup();
            if (row.phase() == Row.Phase.STARTED) {
                clusters.runOnly(List.of());
            }
            clusters.runOnly(List.of(setup));
            if (row.phase() == Row.Phase.UPGRADED) {
                if (!warmed.contains(setup)) {
                    warmUp(clusters, setup, Trial::endToEnd); // the JDK's own code stays compiled
                }
                progress.report("upgrading " + setup);
                ((KarafProcesses) clusters.get(setup)).upgrade();
            }
            Trial trial = new Trial(clusters, clusters.get(setup), firstMillis, pace.largest(), fixedRate, true);
            progress.report(row + ": " + runRound(row, contender, 1, trial));
        }
    }

    /** Adds a round to the report, and returns its summary. */
    private String runRound(Row row, Contender contender, int round, Trial trial) throws Exception {
        Sample sample = contender.round().run(trial);
        report.add(row, contender, round, sample);
        return contender + " "
                + (row.isLatency()
                        ? Table.number(sample.outcome().nanos99() / 1e6) + " ms"
                        : Table.number(sample.outcome().perSecond()) + "/s");
    }

    private void measure(Row row, Clusters clusters) throws Exception {
        clusters.runOnly(row.setups());
        progress.report(row + ": warming up");
        if (row.isLatency()) {
            chooseFixedRate(clusters);
        }
        Setup lastNew = null;
        for (Contender contender : row.contenders()) {
            lastNew = contender.setup().warmsSlowly() && !warmed.contains(contender.setup())
                    ? contender.setup()
                    : lastNew;
            warmUp(clusters, contender.setup(), contender.round());
        }
        for (Contender contender : row.contenders()) {
            if (lastNew != null && contender.setup().warmsSlowly() && contender.setup() != lastNew) {
                // It has been idle for a minute, so its log may have left the page cache.
                contender.round().run(trial(clusters, contender.setup(), pace.warmMillis() / LATER_ROW_DIVISOR));
            }
        }
        List<Contender> order = new ArrayList<>(row.contenders());
        for (int round = 1; round <= pace.rounds(); round++) {
            List<String> results = new ArrayList<>();
            for (Contender contender : order) {
                results.add(runRound(row, contender, round, trial(clusters, contender.setup(), pace.roundMillis())));
            }
            progress.report(row + ", round " + round + " of " + pace.rounds() + ": " + String.join(", ", results));
            Collections.rotate(order, 1); // a system may leave the disk busy for the next one
        }
    }

    private void chooseFixedRate(Clusters clusters) throws Exception {
        if (clusters.isRunning(Setup.RABBITMQ)) {
            if (!warmed.contains(Setup.RABBITMQ)) {
                warmUp(clusters, Setup.RABBITMQ, Trial::endToEnd);
            }
            Sample maximum = trial(clusters, Setup.RABBITMQ, pace.roundMillis()).endToEnd();
            fixedRate = Math.max(1, Math.round(maximum.outcome().perSecond() / 2));
        }
        report.note("The fixed rate is " + fixedRate + " elements per second");
    }

    /**
     * Repeats short rounds until the JIT compilers are mostly idle or the time limit is reached.
     */
    private void warmUp(Clusters clusters, Setup setup, Row.Round round) throws Exception {
        Trial trial = trial(clusters, setup, Math.min(WARM_UP_ROUND_MILLIS, pace.roundMillis()));
        boolean isNew = warmed.add(setup);
        long divisor = !isNew ? LATER_ROW_DIVISOR : setup.warmsSlowly() ? 1 : PEER_DIVISOR;
        long end = nowMillis() + pace.warmMillis() / divisor;
        int quietRounds = 0;
        while (quietRounds < (isNew ? 2 : 1) && nowMillis() < end) {
            Sample sample = round.run(trial);
            quietRounds = sample.compilers() < WARM_COMPILERS ? quietRounds + 1 : 0;
            progress.report("  " + setup + " " + Table.number(sample.outcome().perSecond()) + "/s, "
                    + Table.number(sample.compilers()) + " active compilers");
        }
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private Trial trial(Clusters clusters, Setup setup, long millis) {
        return new Trial(clusters, clusters.get(setup), millis, pace.largest(), fixedRate, false);
    }
}
