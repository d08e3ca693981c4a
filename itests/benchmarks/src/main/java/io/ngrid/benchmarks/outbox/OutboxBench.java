package io.ngrid.benchmarks.outbox;

import static org.awaitility.Awaitility.await;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.benchmarks.Bench;
import io.ngrid.benchmarks.LoadGenerator;
import io.ngrid.benchmarks.Rounds;
import io.ngrid.benchmarks.Table;
import io.ngrid.benchmarks.Workspace;
import io.ngrid.benchmarks.cluster.Pace;
import io.ngrid.benchmarks.cluster.Progress;
import io.ngrid.benchmarks.outbox.Workloads.Workload;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.DatabaseServer;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Compares transactions that use the outbox with the same inserts alone, on PostgreSQL and three nodes in this JVM. */
public final class OutboxBench {
    /** The pace of a run, which takes under three minutes. */
    public static final Pace FULL = new Pace(7, 1_400, 70_000);

    /** A pace that only tests the set-up. */
    public static final Pace QUICK = new Pace(2, 250, 1);

    private static final List<Integer> THREADS = List.of(1, 16);

    private final Pace pace;
    private final Path out;
    private final Progress progress = new Progress();

    /**
     * Prepares the benchmark.
     *
     * @param pace the rounds; the warm-up always lasts until its limit
     * @param out directory for results and temporary node data
     */
    public OutboxBench(Pace pace, Path out) {
        this.pace = pace;
        this.out = out;
    }

    /**
     * Runs the benchmark, and writes the report. After a failure, it keeps the nodes' files.
     *
     * @param command the command-line arguments, for the report
     * @throws Exception if an element is lost or repeated
     */
    public void run(String command) throws Exception {
        Path data = Workspace.empty(out.resolve("outbox"));
        Table table = new Table(
                "Transactions with one row and one offer; the delay lasts from the commit to the handler",
                "workload",
                "threads",
                "per second",
                "ratio to the row alone",
                "ratio to both inserts",
                "delay p50, ms",
                "delay p99, ms");
        try (DatabaseServer database = DatabaseServer.postgresql();
                TestCluster cluster =
                        new TestCluster(data, 3, NGridNodes::start).start().awaitReady()) {
            await().atMost(Timeouts.HANG).until(() -> cluster.node(3).state() == NodeState.LEADER);
            measure(database, cluster.awaitReady().node(1), table);
        }
        Workspace.delete(data);
        String text = Bench.header(command, out, pace.rounds(), pace.roundMillis()) + "\nPostgreSQL on "
                + Files.getFileStore(Path.of("/tmp")).type() + "\n\n" + table;
        System.out.print(text);
        System.out.println("bench: " + Files.writeString(out.resolve("outbox.txt"), text));
    }

    private void measure(DatabaseServer database, NGridNode follower, Table table) throws Exception {
        int connections = Collections.max(THREADS);
        try (Shop unrelayed = new Shop(database.createDatabase(), follower, connections);
                Shop relayed = new Shop(database.createDatabase(), follower, connections);
                Workloads workloads = new Workloads(follower, unrelayed, relayed)) {
            warmUp(workloads);
            for (int threads : THREADS) {
                progress.report("measuring with " + threads + " threads");
                measure(workloads, threads, table);
            }
        }
    }

    private void warmUp(Workloads workloads) throws Exception {
        progress.report("warming up");
        Duration turn = Duration.ofMillis(pace.roundMillis() / 3);
        long start = System.nanoTime();
        while (Duration.ofNanos(System.nanoTime() - start).toMillis() < pace.warmMillis()) {
            for (Workload workload : Workload.values()) {
                for (int threads : THREADS) {
                    var _ = workloads.run(workload, new LoadGenerator(threads, turn), new Histogram(3));
                }
            }
        }
    }

    private void measure(Workloads workloads, int threads, Table table) throws Exception {
        LoadGenerator load = new LoadGenerator(threads, Duration.ofMillis(pace.roundMillis()));
        Rounds<Workload> rates = new Rounds<>();
        Histogram delays = new Histogram(3);
        List<Workload> order = new ArrayList<>(List.of(Workload.values()));
        for (int round = 0; round < pace.rounds(); round++) {
            for (Workload workload : order) {
                rates.add(workload, workloads.run(workload, load, delays));
            }
            Collections.rotate(order, 1);
        }
        for (Workload workload : Workload.values()) {
            boolean isHandled = workload == Workload.WORKER;
            table.row(
                    workload.toString(),
                    String.valueOf(threads),
                    Table.number(rates.median(workload)),
                    rates.ratioWithRange(workload, Workload.ROW.toString()),
                    rates.ratioWithRange(workload, Workload.TWO_INSERTS.toString()),
                    isHandled ? Table.number(delays.getValueAtPercentile(50) / 1e6) : "",
                    isHandled ? Table.number(delays.getValueAtPercentile(99) / 1e6) : "");
        }
    }
}
