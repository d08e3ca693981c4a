package io.ngrid.benchmarks.cluster;

import static org.awaitility.Awaitility.await;

import io.ngrid.benchmarks.Bench;
import io.ngrid.benchmarks.Workspace;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * Measures how long callers wait after the leader's process is killed. Uses three nodes with default settings, each in
 * its own process. The time runs from the kill until an offer made then on a surviving node completes.
 *
 * @param kills number of times the leader is killed and restarted
 * @param out directory for results and temporary node data
 */
public record FailoverBench(int kills, Path out) {
    private static final int NODES = 3;
    private static final int HIGHEST_MILLIS = 60_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int[] RANGES = {50, 100, 200, 500, 1_000, 2_000, 3_000, HIGHEST_MILLIS};

    /**
     * Runs the benchmark, and writes a histogram and a CSV file.
     *
     * @param command the command-line arguments, for the report
     * @throws Exception if a node or a call fails, or if the nodes end in different states
     */
    public void run(String command) throws Exception {
        Path data = Workspace.empty(out.resolve("clusters"));
        int[] ports = Ports.free(NODES);
        Progress progress = new Progress();
        List<ChildJvm> nodes = new ArrayList<>();
        List<Long> millis = new ArrayList<>();
        try {
            for (int i = 0; i < NODES; i++) {
                nodes.add(start(data, ports, i));
            }
            nodes.forEach(ChildJvm::awaitReady);
            for (int kill = 1; kill <= kills; kill++) {
                int leader = awaitLeader(nodes);
                ChildJvm survivor = nodes.get((leader + 1 + kill % (NODES - 1)) % NODES);
                long killed = System.nanoTime();
                nodes.get(leader).kill();
                survivor.ask(FailoverNode.WRITE);
                millis.add(Duration.ofNanos(System.nanoTime() - killed).toMillis());
                nodes.get(leader).awaitExit();
                nodes.set(leader, start(data, ports, leader).awaitReady());
                progress.report("kill " + kill + ": " + millis.get(kill - 1) + " ms");
            }
            verify(nodes);
        } finally {
            nodes.forEach(ChildJvm::close);
            Workspace.delete(data);
        }
        report(Bench.header(command, out), millis);
    }

    private static ChildJvm start(Path data, int[] ports, int number) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of(String.valueOf(number), data.toAbsolutePath().toString()));
        Arrays.stream(ports).mapToObj(String::valueOf).forEach(arguments::add);
        return new ChildJvm(
                FailoverNode.class,
                List.of("-Xmx256m"),
                data.resolve("process-" + (number + 1)),
                arguments.toArray(String[]::new));
    }

    /** Waits until all nodes are healthy and follow one leader, and returns its number. */
    private static int awaitLeader(List<ChildJvm> nodes) {
        String leader = await("one leader")
                .atMost(TIMEOUT)
                .until(
                        () -> askAll(nodes, FailoverNode.LEADER),
                        leaders -> leaders.size() == 1 && !leaders.contains(FailoverNode.NONE))
                .iterator()
                .next();
        return Integer.parseInt(leader.substring(leader.indexOf('-') + 1)) - 1;
    }

    private static void verify(List<ChildJvm> nodes) {
        awaitLeader(nodes);
        askAll(nodes, FailoverNode.STOP);
        await("all nodes to have the same state")
                .atMost(TIMEOUT)
                .until(() -> askAll(nodes, FailoverNode.STATE).size() == 1);
    }

    private static Set<String> askAll(List<ChildJvm> nodes, String request) {
        return nodes.stream().map(node -> node.ask(request)).collect(Collectors.toSet());
    }

    private void report(String header, List<Long> millis) throws IOException {
        Histogram histogram = new Histogram(HIGHEST_MILLIS, 3);
        millis.forEach(histogram::recordValue);
        StringBuilder text = new StringBuilder(header + "\n\nFrom killing the leader to the next acknowledged offer, "
                + kills
                + " times: p50 " + histogram.getValueAtPercentile(50) + " ms, p99 " + histogram.getValueAtPercentile(99)
                + " ms, max " + histogram.getMaxValue() + " ms\n\n");
        int from = 0;
        for (int to : RANGES) {
            int low = from;
            int count = (int) millis.stream().filter(m -> m >= low && m < to).count();
            text.append(String.format("%,6d to %,6d ms  %3d  %s%n", from, to, count, "#".repeat(count)));
            from = to;
        }
        System.out.print(text);
        Path report = out.resolve("failover.txt");
        Path csv = out.resolve("failover.csv");
        Files.writeString(report, text);
        List<String> lines = new ArrayList<>(List.of("kill,ms"));
        for (int i = 0; i < millis.size(); i++) {
            lines.add(i + 1 + "," + millis.get(i));
        }
        Files.write(csv, lines);
        System.out.println("bench: " + report + " " + csv);
    }
}
