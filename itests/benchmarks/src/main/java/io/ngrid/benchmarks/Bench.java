package io.ngrid.benchmarks;

import io.ngrid.benchmarks.cluster.ColdStartBench;
import io.ngrid.benchmarks.cluster.FailoverBench;
import io.ngrid.benchmarks.cluster.Pace;
import io.ngrid.benchmarks.cluster.Selection;
import io.ngrid.benchmarks.everyday.EverydayBench;
import io.ngrid.benchmarks.outbox.OutboxBench;
import io.ngrid.benchmarks.peers.Lineup;
import io.ngrid.benchmarks.peers.PeersBench;
import io.ngrid.benchmarks.peers.RatioPlot;
import io.ngrid.benchmarks.peers.Sizes;
import io.ngrid.benchmarks.scale.Goal;
import io.ngrid.benchmarks.scale.ScaleBench;
import io.ngrid.benchmarks.shaped.ShapedBench;
import io.ngrid.benchmarks.shaped.SharePlot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The command {@code itests/bin/bench}. */
public final class Bench {
    private static final String USAGE = """
            usage: bench peers [--quick] [--only TEXT]... [--round MILLIS] [--rounds N] [--warm-up MILLIS] [--out DIR]
                           [--skip TEXT]... [--etcd FILE] [--clients [--on-leader]]
                   bench everyday [--quick] [--only TEXT]... [--round MILLIS] [--rounds N] [--warm-up MILLIS] [--out DIR]
                           [--karaf]
                   bench shaped [--quick] [--only TEXT]... [--skip TEXT]... [--etcd FILE] [--out DIR]
                   bench outbox [--quick] [--round MILLIS] [--rounds N] [--warm-up MILLIS] [--out DIR]
                   bench cold-start [--quick] [--out DIR]
                   bench scale [--quick] [--only TEXT]... [--out DIR]
                   bench failover [--kills N] [--out DIR]
                   bench plot FILE
              peers        compare maps with etcd and Hazelcast, and then queues with Kafka, in 9 rounds of 800 ms
                           (3 of 400 with --quick). Needs Linux
              everyday     JMS one message at a time, compared with ActiveMQ and Artemis, and the latency to an idle worker
                           and a map listener, in 9 rounds of 500 ms (3 of 250 with --quick). Needs Linux
              shaped       overload clusters on ports of 10, 100 and 1000 Mbit/s, and compare them with release 1.12.0 and
                           etcd. Takes about nine minutes; --quick only tests the set-up. Needs Linux and iproute2
              outbox       compare transactions that use the outbox with their inserts alone, in 7 rounds of 1400 ms after a
                           warm-up of 70 s (2 of 250 with --quick). Needs Debian's package postgresql
              cold-start   measure latency and throughput in the first 30 s of one node and of three (3 s with --quick)
              scale        fill one node with dead letters, delayed elements, keys and queues, first to a tenth of the
                           full size, where --quick stops
              failover     measure how long callers wait after the leader is killed
              plot         draw a file such as peers.tsv or shaped.tsv, which those benchmarks write
              --quick      short rounds, small sizes and a short warm-up, to test the set-up
              --only TEXT  selects the systems and rows whose name contains TEXT; may be repeated
              --skip TEXT  omits the systems and rows whose name contains TEXT; may be repeated
              --round MILLIS  duration of a round
              --rounds N   number of rounds
              --warm-up MILLIS  limit for the warm-up, which ends when the JIT compilers of all systems are idle (default
                           1200000, and 20000 with --quick). For peers, it applies to the maps and again to the queues
              --clients    compares ngrid-client with the other systems' clients, and with its goals, in 7 rounds. Takes about
                           ten minutes, because the default of --warm-up is 120000
              --on-leader  connects NGrid's clients to the leader instead of a follower
              --karaf      also runs the JMS patterns inside Karaf
              --etcd FILE  the binary of etcd (default: on the PATH)
              --kills N    number of times the leader is killed (default 50)
              --out DIR    directory for results and temporary data; determines which disk is measured
                           (default itests/benchmarks/target/bench)""";

    private static final int KILLS = 50;

    private Bench() {}

    /**
     * Runs the benchmarks.
     *
     * @param arguments see the usage text
     * @throws Exception if a system fails or loses data
     */
    public static void main(String[] arguments) throws Exception {
        List<String> remaining = new ArrayList<>(Arrays.asList(arguments));
        boolean quick = remaining.remove("--quick");
        List<String> only = options(remaining, "--only");
        Path out = Path.of("itests", "benchmarks", "target", "bench");
        String directory = option(remaining, "--out");
        if (directory != null) {
            out = Path.of(directory);
        }
        int kills = (int) number(option(remaining, "--kills"));
        String command = String.join(" ", arguments);
        boolean isPaced = remaining.contains("everyday") || remaining.contains("peers") || remaining.contains("outbox");
        long round = isPaced ? number(option(remaining, "--round")) : 0;
        int rounds = isPaced ? (int) number(option(remaining, "--rounds")) : 0;
        long warmUp = isPaced ? number(option(remaining, "--warm-up")) : 0;
        UnaryOperator<Pace> adjusted = defaults -> {
            Pace pace = round == 0 ? defaults : defaults.withRound(round);
            pace = rounds == 0 ? pace : pace.withRounds(rounds);
            return warmUp == 0 ? pace : pace.withWarmUp(warmUp);
        };
        if (remaining.remove("everyday")) {
            everyday(remaining, only, adjusted.apply(quick ? EverydayBench.QUICK : EverydayBench.FULL), out, command);
            return;
        }
        if (remaining.remove("peers")) {
            peers(remaining, only, quick, adjusted, out, command);
            return;
        }
        if (remaining.remove("shaped")) {
            shaped(remaining, only, quick, out, command);
            return;
        }
        if (remaining.equals(List.of("outbox"))) {
            new OutboxBench(adjusted.apply(quick ? OutboxBench.QUICK : OutboxBench.FULL), out).run(command);
            return;
        }
        if (remaining.equals(List.of("cold-start"))) {
            new ColdStartBench(Duration.ofSeconds(quick ? 3 : 30), out).run(command);
            return;
        }
        if (remaining.size() == 2 && remaining.get(0).equals("plot")) {
            Path data = Path.of(remaining.get(1));
            boolean isShaped = Files.readString(data).startsWith(SharePlot.HEADING);
            System.out.println("bench: " + (isShaped ? SharePlot.draw(data) : RatioPlot.draw(data)));
            return;
        }
        if (remaining.equals(List.of("scale"))) {
            scale(only, quick, out, command);
            return;
        }
        if (!remaining.equals(List.of("failover"))) {
            throw usageError(USAGE);
        }
        new FailoverBench(kills == 0 ? KILLS : kills, out).run(command);
    }

    private static void scale(List<String> only, boolean quick, Path out, String command) throws IOException {
        List<Goal> goals = Arrays.stream(Goal.values())
                .filter(goal -> only.isEmpty() || Selection.isNamed(only).test(goal))
                .toList();
        if (goals.isEmpty()) {
            throw usageError("bench: nothing matches " + only + "; available: " + Arrays.toString(Goal.values()));
        }
        new ScaleBench(goals, quick ? List.of(10) : List.of(10, 1), ScaleBench.PROBE, out).run(command);
    }

    private static void everyday(List<String> remaining, List<String> only, Pace pace, Path out, String command)
            throws Exception {
        boolean karaf = remaining.remove("--karaf");
        if (!remaining.isEmpty()) {
            throw usageError(USAGE);
        }
        EverydayBench bench;
        try {
            bench = new EverydayBench(only, pace, karaf, out);
        } catch (IllegalArgumentException e) {
            throw usageError("bench: " + e.getMessage());
        }
        bench.run(command);
    }

    private static void peers(
            List<String> remaining,
            List<String> only,
            boolean quick,
            UnaryOperator<Pace> adjusted,
            Path out,
            String command)
            throws Exception {
        Lineup lineup = Lineup.EMBEDDED;
        if (remaining.remove("--clients")) {
            lineup = remaining.remove("--on-leader") ? Lineup.CLIENTS_ON_LEADER : Lineup.CLIENTS;
        }
        Pace pace = adjusted.apply(quick ? PeersBench.QUICK : lineup.pace());
        Sizes sizes = quick ? Sizes.QUICK : Sizes.FULL;
        List<String> skip = options(remaining, "--skip");
        String etcd = option(remaining, "--etcd");
        if (!remaining.isEmpty()) {
            throw usageError(USAGE);
        }
        PeersBench bench;
        try {
            bench = new PeersBench(lineup, only, skip, pace, sizes, etcd == null ? "etcd" : etcd, out);
        } catch (IllegalArgumentException e) {
            throw usageError("bench: " + e.getMessage());
        }
        bench.run(command);
    }

    private static void shaped(List<String> remaining, List<String> only, boolean quick, Path out, String command)
            throws Exception {
        List<String> skip = options(remaining, "--skip");
        String etcd = option(remaining, "--etcd");
        if (!remaining.isEmpty()) {
            throw usageError(USAGE);
        }
        ShapedBench bench;
        try {
            bench = new ShapedBench(only, skip, quick, etcd == null ? "etcd" : etcd, out);
        } catch (IllegalArgumentException e) {
            throw usageError("bench: " + e.getMessage());
        }
        bench.run(command);
    }

    /** Prints a message and exits. Callers throw the result only to tell the compiler that this does not return. */
    private static Error usageError(String message) {
        System.err.println(message);
        System.exit(2);
        return new AssertionError(message);
    }

    /** Returns 0 if the option is absent. */
    private static long number(@Nullable String text) {
        if (text != null && !text.matches("[1-9][0-9]{0,6}")) {
            throw usageError("'" + text + "' is not a number from 1 to 9999999");
        }
        return text == null ? 0 : Long.parseLong(text);
    }

    private static List<String> options(List<String> arguments, String name) {
        List<String> values = new ArrayList<>();
        for (String text = option(arguments, name); text != null; text = option(arguments, name)) {
            values.add(text);
        }
        return values;
    }

    private static @Nullable String option(List<String> arguments, String name) {
        int at = arguments.indexOf(name);
        if (at < 0 || at + 1 == arguments.size()) {
            return null;
        }
        arguments.remove(at);
        return arguments.remove(at);
    }

    /** The report header: the command, the machine and the measurement method. */
    public static String header(String command, Path out, int rounds, long roundMillis) throws IOException {
        return header(command, out)
                + "; medians of " + rounds
                + " interleaved rounds of " + roundMillis
                + " ms, ratios within a round";
    }

    /** The report header: the command and the machine. */
    public static String header(String command, Path out) throws IOException {
        return "itests/bin/bench " + command + ", " + Instant.now() + "\n"
                + System.getProperty("os.name") + " " + System.getProperty("os.version") + ", "
                + Runtime.getRuntime().availableProcessors() + " processors, "
                + "Java " + System.getProperty("java.version") + ", "
                + Files.getFileStore(out).type();
    }
}
