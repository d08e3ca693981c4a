package io.ngrid.benchmarks.shaped;

import io.ngrid.benchmarks.Bench;
import io.ngrid.benchmarks.Workspace;
import io.ngrid.benchmarks.cluster.Progress;
import io.ngrid.benchmarks.peers.EtcdProcesses;
import io.ngrid.benchmarks.shaped.ShapedReport.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;

/** Offers a rising load to clusters whose network ports have a limited rate. */
public final class ShapedBench {
    private final List<List<Series>> groups;
    private final long millisPerSecond;
    private final String etcd;
    private final Path out;
    private final Progress progress = new Progress();
    private final ShapedReport report = new ShapedReport();

    /**
     * Selects the series that match.
     *
     * @param only substrings of names, or empty for everything
     * @param skip substrings of the names to omit
     * @param quick whether to shorten the steps so much that they only test the set-up
     * @param etcd the path of etcd's binary, or its name on the PATH
     * @param out directory for results and temporary node data
     * @throws IllegalArgumentException if a substring matches nothing, or etcd is selected but not installed
     */
    public ShapedBench(List<String> only, List<String> skip, boolean quick, String etcd, Path out) {
        this.groups = Series.select(only, skip);
        this.millisPerSecond = quick ? 150 : 1_000;
        this.etcd = etcd;
        this.out = out;
        if (groups.stream().flatMap(List::stream).anyMatch(series -> series.kind() == Series.Kind.ETCD)) {
            EtcdProcesses.requireInstalled(etcd);
        }
    }

    /**
     * Runs the benchmark, and writes the report. Failed calls and elections are results, and do not fail the run.
     *
     * @param command the command-line arguments, for the report
     * @throws Exception after all series have run, if a process has exited or stopped answering
     */
    public void run(String command) throws Exception {
        Path logs = Workspace.empty(out.resolve("shaped"));
        String header =
                Bench.header(command, out) + ", TCP with " + firstLine("/proc/sys/net/ipv4/tcp_congestion_control");
        boolean passed = true;
        String text = "";
        for (List<Series> group : groups) {
            CountDownLatch started = new CountDownLatch(group.size());
            List<FutureTask<Boolean>> runs = new ArrayList<>();
            for (Series series : group) {
                FutureTask<Boolean> run = new FutureTask<>(() -> runSeries(series, started, logs));
                new Thread(run, series.toString()).start();
                runs.add(run);
            }
            for (FutureTask<Boolean> run : runs) {
                passed &= run.get();
            }
            text = report.save(header, out);
        }
        System.out.print(text);
        System.out.println("bench: " + out.resolve("shaped.md") + " " + out.resolve("shaped.svg"));
        if (!passed) {
            throw new IllegalStateException("a series has failed; the logs are in " + logs);
        }
    }

    private boolean runSeries(Series series, CountDownLatch started, Path logs) {
        progress.report("starting " + series);
        Path directory = logs.resolve(series.kind().name().toLowerCase(Locale.ROOT) + "-" + series.megabits());
        try (ShapedCluster cluster = new ShapedCluster(series, etcd, directory)) {
            try {
                cluster.start();
            } finally {
                started.countDown();
            }
            report.note(series.kind().title + " runs " + cluster.request(OpenLoop.VERSION));
            progress.report(series + " is ready");
            started.await(); // starting JVMs would take the processors from a measurement
            measure(series, cluster);
            return true;
        } catch (Exception e) {
            progress.report(series + " has failed: " + e);
            report.note("FAILED: " + series + "; see " + directory);
            return false;
        }
    }

    private void measure(Series series, ShapedCluster cluster) throws Exception {
        Counts start = cluster.counts();
        for (Step step : Step.values()) {
            cluster.offer(step.load, step.window(series));
            Thread.sleep(step.settleSeconds * millisPerSecond);
            Counts settled = cluster.counts();
            double busy = busyShareDuring(step.measureSeconds * millisPerSecond);
            Counts end = cluster.counts();
            Point point = new Point(series, step, settled.since(start), end.since(settled), cluster.leads(), busy);
            report.add(point);
            progress.report(point.toString());
            start = end;
        }
    }

    /** Sleeps, and observes the whole machine, because the kernel and other series also compete for the processors. */
    private static double busyShareDuring(long millis) throws IOException, InterruptedException {
        Ticks before = Ticks.now();
        Thread.sleep(millis);
        Ticks after = Ticks.now();
        return 1 - (after.idle - before.idle) / (double) (after.total - before.total);
    }

    private static String firstLine(String file) throws IOException {
        return Files.readAllLines(Path.of(file)).get(0);
    }

    private record Ticks(long idle, long total) {
        static Ticks now() throws IOException {
            // The fields are user, nice, system, idle, iowait, irq, softirq and steal.
            long[] fields = Arrays.stream(firstLine("/proc/stat").split(" +"), 1, 9)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new Ticks(fields[3] + fields[4], Arrays.stream(fields).sum());
        }
    }
}
