package io.ngrid.benchmarks;

import io.ngrid.benchmarks.cluster.ClusterBench;
import io.ngrid.benchmarks.cluster.FailoverBench;
import io.ngrid.benchmarks.cluster.GrowthBench;
import io.ngrid.benchmarks.cluster.KeysBench;
import io.ngrid.benchmarks.cluster.Pace;
import io.ngrid.benchmarks.cluster.Selection;
import io.ngrid.benchmarks.cluster.TopicsBench;
import io.ngrid.benchmarks.everyday.EverydayBench;
import io.ngrid.benchmarks.peers.PeersBench;
import io.ngrid.benchmarks.scale.Goal;
import io.ngrid.benchmarks.scale.ScaleBench;
import io.ngrid.benchmarks.shaped.ShapedBench;
import io.ngrid.benchmarks.stores.Contenders;
import io.ngrid.benchmarks.sustained.ManyQueuesBench;
import io.ngrid.benchmarks.sustained.SustainedBench;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
            usage: bench storage [--quick] [--only TEXT]... [--round MILLIS] [--out DIR]
                   bench cluster [--quick] [--only TEXT]... [--round MILLIS] [--rounds N] [--warm-up MILLIS] [--out DIR]
                           [--sustained [--skip TEXT]... [--first MILLIS] [--rabbitmq DIR]]
                   bench everyday [--quick] [--only TEXT]... [--round MILLIS] [--rounds N] [--warm-up MILLIS] [--out DIR]
                           [--karaf | --release JAR] [--fsync-delay]
                   bench peers [--quick] [--only TEXT]... [--round MILLIS] [--rounds N] [--warm-up MILLIS] [--out DIR]
                           [--skip TEXT]... [--limit SECONDS] [--etcd FILE]
                   bench shaped [--quick] [--only TEXT]... [--skip TEXT]... [--etcd FILE] [--out DIR]
                   bench failover [--kills N] [--out DIR]
                   bench keys|topics|search [--quick] [--out DIR]
                   bench scale [--quick] [--only TEXT]... [--out DIR]
                   bench many-queues [--quick] [--out DIR]
              storage      compare the local queue with other stores
              cluster      compare a three-node cluster with other products, and measure how it scales
              everyday     JMS one message at a time, compared with ActiveMQ and Artemis, and the latency to an idle worker
                           and a map listener. Rounds take 500 ms (250 with --quick), and a run about six minutes
              peers        compare maps with etcd and Hazelcast, and then queues with Kafka. Each of the two parts has a warm-up
                           of 400000 ms and 9 rounds of 800 ms (30000, 3 and 400 with --quick). Needs Linux
              shaped       overload clusters on ports of 10, 100 and 1000 Mbit/s, and compare them with release 1.9.0 and
                           etcd. Takes about nine minutes; --quick only tests the set-up. Needs Linux and iproute2
              failover     measure how long callers wait after the leader is killed
              keys         compare offers and receives that use deduplication and ordering keys with plain ones
              topics       compare ten subscriptions, and a queue with mixed priorities, with a plain queue
              search       compare a search among 1,000,000 elements (100,000 with --quick) with reading them
              scale        fill one node with dead letters, delayed elements, keys and queues, first to a tenth of the
                           full size, where --quick stops
              many-queues  stop and start Karaf with 0, 1,000 and, without --quick, 10,000 queues, and time calls during
                           a checkpoint, at 1 ms per fsync. Needs Linux and a C compiler
              --sustained  a process per node and long rounds: workers, large elements, backlogs, JMS, Karaf and network delay,
                           compared with RabbitMQ, Artemis, release 1.9.0 and two bare logs. Rounds take 10000 ms
                           (3000 with --quick)
              --karaf      also runs the JMS patterns inside Karaf
              --release JAR  compares the JMS patterns with release 1.9.0, whose ngrid-jakarta-jms-client is JAR
              --fsync-delay  adds 2 ms to each fsync of all servers, as on cloud disks. Needs Linux and a C compiler
              --quick      short rounds and small sizes: minutes instead of an hour or more
              --only TEXT  a store, peer or row whose name contains TEXT, 'growth', or a part of storage (%s);
                           may be repeated
              --round MILLIS  duration of a round; by default 1000 for cluster (500 with --quick) and 1200 for storage
                           (120 with --quick). MVStore defers writes by a second, so shorter rounds overstate its
                           throughput
              --rounds N   number of rounds per row
              --warm-up MILLIS  limit for warming up a new cluster; with --sustained, by default 180000 (60000 with
                           --quick). A shorter one may measure the JIT compiler. For everyday, the time after which no
                           further warm-up round starts, by default 110000 (20000 with --quick)
              --skip TEXT  omits the peers and rows whose name contains TEXT; may be repeated
              --first MILLIS  how long to measure after a start or a hot upgrade (default 30000)
              --rabbitmq DIR  where RabbitMQ 4.2 is installed, such as a conda environment (default: on the PATH)
              --limit SECONDS  shortens the warm-up and omits rounds, so that each part of peers ends in time (default 720)
              --etcd FILE  the binary of etcd (default: on the PATH)
              --kills N    number of times the leader is killed (default 50)
              --out DIR    directory for results and temporary data; determines which disk is measured
                           (default itests/benchmarks/target/bench)""".formatted(String.join(", ", Settings.PARTS));

    private static final int KILLS = 50;
    private static final long FIRST_MILLIS = 30_000;
    private static final Duration CLOUD_FSYNC_DELAY = Duration.ofMillis(2);

    private Bench() {}

    /**
     * Runs the benchmarks.
     *
     * @param arguments see the usage text
     * @throws Exception if a store fails or loses data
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
        long round = number(option(remaining, "--round"));
        int kills = (int) number(option(remaining, "--kills"));
        String command = String.join(" ", arguments);
        boolean isPaced =
                remaining.contains("cluster") || remaining.contains("everyday") || remaining.contains("peers");
        int rounds = isPaced ? (int) number(option(remaining, "--rounds")) : 0;
        long warmUp = isPaced ? number(option(remaining, "--warm-up")) : 0;
        UnaryOperator<Pace> adjusted = defaults -> {
            Pace pace = round == 0 ? defaults : defaults.withRound(round);
            pace = rounds == 0 ? pace : pace.withRounds(rounds);
            return warmUp == 0 ? pace : pace.withWarmUp(warmUp);
        };
        if (remaining.remove("--sustained")) {
            sustained(
                    remaining, only, adjusted.apply(quick ? SustainedBench.QUICK : SustainedBench.FULL), out, command);
            return;
        }
        if (remaining.equals(List.of("cluster"))) {
            cluster(only, adjusted.apply(quick ? Pace.QUICK : Pace.FULL), out, command);
            return;
        }
        if (remaining.remove("everyday")) {
            everyday(remaining, only, adjusted.apply(quick ? EverydayBench.QUICK : EverydayBench.FULL), out, command);
            return;
        }
        if (remaining.remove("peers")) {
            peers(remaining, only, adjusted.apply(quick ? PeersBench.QUICK : PeersBench.FULL), out, command);
            return;
        }
        if (remaining.remove("shaped")) {
            shaped(remaining, only, quick, out, command);
            return;
        }
        if (remaining.equals(List.of("keys"))) {
            System.out.print(new KeysBench(100_000, quick ? 5 : 15).run(out));
            return;
        }
        if (remaining.equals(List.of("topics"))) {
            System.out.print(new TopicsBench(100_000, quick ? 5 : 15).run(out));
            return;
        }
        if (remaining.equals(List.of("search"))) {
            System.out.print(new SearchBench(quick ? 100_000 : 1_000_000, 5).run(out));
            return;
        }
        if (remaining.equals(List.of("scale"))) {
            scale(only, quick, out, command);
            return;
        }
        if (remaining.equals(List.of("many-queues"))) {
            new ManyQueuesBench(quick ? List.of(0, 1_000) : List.of(0, 1_000, 10_000), out).run(command);
            return;
        }
        if (remaining.equals(List.of("failover"))) {
            new FailoverBench(kills == 0 ? KILLS : kills, out).run(command);
            return;
        }
        if (!remaining.equals(List.of("storage"))) {
            throw usageError(USAGE);
        }
        Settings settings = quick ? Settings.quick(only, out) : Settings.full(only, out);
        storage(round == 0 ? settings : settings.withRound(Duration.ofMillis(round)), command);
        System.exit(0); // some competitors leave non-daemon threads running
    }

    private static void cluster(List<String> only, Pace pace, Path out, String command) throws Exception {
        Selection selection;
        try {
            selection = Selection.of(only);
        } catch (IllegalArgumentException e) {
            throw usageError("bench: " + e.getMessage());
        }
        if (!selection.works().isEmpty()) {
            new ClusterBench(selection, pace, out).run(command);
        }
        if (!selection.growths().isEmpty()) {
            new GrowthBench(selection.growths(), pace, out).run(command);
        }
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

    private static void sustained(List<String> remaining, List<String> only, Pace pace, Path out, String command)
            throws Exception {
        List<String> skip = options(remaining, "--skip");
        long first = number(option(remaining, "--first"));
        String rabbit = option(remaining, "--rabbitmq");
        if (rabbit != null) {
            System.setProperty(SustainedBench.RABBITMQ_PROPERTY, rabbit);
        }
        if (!remaining.equals(List.of("cluster"))) {
            throw usageError(USAGE);
        }
        SustainedBench bench;
        try {
            bench = new SustainedBench(only, skip, pace, first == 0 ? FIRST_MILLIS : first, out);
        } catch (IllegalArgumentException e) {
            throw usageError("bench: " + e.getMessage());
        }
        bench.run(command);
    }

    private static void everyday(List<String> remaining, List<String> only, Pace pace, Path out, String command)
            throws Exception {
        boolean karaf = remaining.remove("--karaf");
        String release = karaf ? null : option(remaining, "--release");
        boolean delayed = remaining.remove("--fsync-delay");
        if (!remaining.isEmpty()) {
            throw usageError(USAGE);
        }
        EverydayBench bench;
        try {
            bench = new EverydayBench(
                    only,
                    pace,
                    karaf,
                    release == null ? null : Path.of(release),
                    delayed ? CLOUD_FSYNC_DELAY : Duration.ZERO,
                    out);
        } catch (IllegalArgumentException e) {
            throw usageError("bench: " + e.getMessage());
        }
        bench.run(command);
    }

    private static void peers(List<String> remaining, List<String> only, Pace pace, Path out, String command)
            throws Exception {
        List<String> skip = options(remaining, "--skip");
        long seconds = number(option(remaining, "--limit"));
        Duration limit = seconds == 0 ? PeersBench.LIMIT : Duration.ofSeconds(seconds);
        String etcd = option(remaining, "--etcd");
        if (!remaining.isEmpty()) {
            throw usageError(USAGE);
        }
        PeersBench bench;
        try {
            bench = new PeersBench(only, skip, pace, limit, etcd == null ? "etcd" : etcd, out);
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

    static void storage(Settings settings, String command) throws Exception {
        Instant start = Instant.now();
        Path stores = settings.out().resolve("stores");
        Workspace.delete(stores);
        StorageBench bench = new StorageBench(
                settings,
                Contenders.all(),
                new Workspace(stores),
                text -> System.err.printf(
                        "[%4d s] %s%n", Duration.between(start, Instant.now()).toSeconds(), text));
        Path report = settings.out().resolve("storage.txt");
        String header = header(
                        command,
                        settings.out(),
                        settings.rounds(),
                        settings.round().toMillis()) + "; each store's elements read back and compared\n\n";
        System.out.print(header);
        Files.writeString(report, header);
        bench.run(table -> {
            System.out.print(table);
            try {
                Files.writeString(report, table.toString(), StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        System.out.println("bench: " + report);
        if (!bench.appends().isEmpty()) {
            Path plot = settings.out().resolve("storage.svg");
            Plot.write("Elements appended per second", "elements/s", bench.appends(), plot);
            System.out.println("bench: " + plot);
        }
        Workspace.delete(stores);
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
