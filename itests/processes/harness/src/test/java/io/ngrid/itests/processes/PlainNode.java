package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.NodesOnLanes;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.spi.view.NodeStatus;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadInfo;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs a node without OSGi in a separate process, until standard input is closed. The arguments are ID, port, peers and
 * directory; other settings are system properties, see {@link #config}. It may run on the jars of
 * {@link Release#LAST}. It prints its start and each state change
 * to standard output, and reads these commands:
 *
 * <pre>
 * produce LEDGER THREADS COUNT PAUSE PADDING  offers COUNT elements per thread, PAUSE milliseconds apart;
 *                                             element names start with the ledger's name
 * consume LEDGER                              polls elements; prints EMPTY after a second without one
 * handle LEDGER BATCH WORK LEASE              receives up to BATCH elements, works for WORK milliseconds
 *                                             and acknowledges them; see AckingConsumer
 * counts                                      prints "counts OFFERED ACKNOWLEDGED REMAINING" for the queue
 * put LEDGER                                  puts 1, 2, 3 ... under one key of a map
 * count LEDGER                                likewise, but paced, and with the ledger's name as the key
 * fill COUNT                                  puts COUNT other entries into the map, then prints FILLED
 * get LEDGER                                  reads the key of put, and records when each read started
 * answered                                    prints "answered COUNT": completed calls, excluding fill
 * slowest                                     prints "slowest MILLIS": the slowest call since the last query
 * promote NODE, remove NODE, quorum W, transfer NODE, raise
 *                                             runs the operation and prints "changed ..." or "refused ..."
 * log                                         prints "log INDEX UPTIME": the last index and the uptime
 * stop                                        stops all load after the calls in flight
 * finish                                      likewise, and prints "finish COUNT" when the ledgers are complete
 * jobs LEDGER LEDGER LEDGER                   starts the DeliveryLoad and prints "jobs started"
 * content FILE                                writes the ClusterDump to a file and prints "content FILE"
 * hash                                        prints "hash INDEX HASH" for the applied state
 * applied                                     prints "applied INDEX commit INDEX"
 * heap                                        collects garbage and prints "heap BYTES"
 * stops                                       prints the pauses of the apply lane; see InstrumentedLanes.Report
 * cpu                                         prints "cpu NODE PROCESS WALL TURNS": nanoseconds and lane wake-ups
 * level                                       prints "level LEVEL", the feature level of the cluster
 * versions                                    prints "versions OWN PEER=VERSION ..."
 * </pre>
 *
 * <p>Ledgers have the demo's format. {@link FixtureCommands}, {@link HoldCommands} and {@link LockCommands} have more commands.
 */
public final class PlainNode {
    private static final String QUEUE = "orders";

    private final NGridNode node;
    private final Supplier<String> stops;
    private final LongSupplier turns;
    private final Workload work;

    private PlainNode(Started started) {
        this.node = started.node;
        this.stops = started.stops;
        this.turns = started.turns;
        this.work = new Workload(
                () -> node.queue(QUEUE, Codecs.string()), () -> node.map("numbers", Codecs.string(), Codecs.string()));
    }

    /** A node and the metrics of its {@link InstrumentedLanes}. */
    private record Started(NGridNode node, Supplier<String> stops, LongSupplier turns) {}

    /** A separate class, because it refers to internal classes, which may differ in the last release. */
    private static final class Instrumented {
        private Instrumented() {}

        static Started start(NGridConfig config) {
            InstrumentedLanes lanes = new InstrumentedLanes(new ThreadLanes(config.nodeId()));
            return new Started(NodesOnLanes.start(config, lanes), lanes::pauses, lanes::turns);
        }
    }

    /**
     * Runs the node.
     *
     * @param args see above
     * @throws IOException if a ledger cannot be written or the input cannot be read
     * @throws InterruptedException if a command is interrupted
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        NGridConfig config = config(args);
        print("begins " + Workload.millis());
        Started started = Release.running() == Release.CURRENT
                ? Instrumented.start(config)
                : new Started(NGridNodes.start(config), () -> "", () -> 0);
        NGridNode node = started.node;
        node.addListener(changed -> print("state " + changed.state() + " "
                + changed.leader().map(Object::toString).orElse("-") + " " + changed.epoch() + " " + changed.reason()));
        PlainNode plain = new PlainNode(started);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            plain.execute(line.split(" "));
        }
        node.close(); // deliberately with calls in flight
        plain.work.finish();
        System.exit(0);
    }

    /** Durations are system properties in milliseconds. The defaults are long enough for a slow machine. */
    private static NGridConfig config(String[] args) {
        int electionMillis = Integer.getInteger("plain.election.timeout", 20_000);
        NGridConfig.Builder config = NGridConfig.builder()
                .cluster("processes")
                .nodeId(args[0])
                .host(System.getProperty("plain.host", "127.0.0.1"))
                .port(Integer.parseInt(args[1]))
                .peers(args[2].isEmpty() ? new String[0] : args[2].split(","))
                .dataDirectory(Path.of(args[3]))
                .heartbeat(Duration.ofMillis(Math.min(100, electionMillis / 10)))
                .electionTimeout(Duration.ofMillis(electionMillis))
                .handbackDelay(Duration.ofMillis(Integer.getInteger("plain.handback.delay", 5_000)))
                .sessionTimeout(Duration.ofMillis(Integer.getInteger("plain.session.timeout", 3_600_000)))
                .operationTimeout(Duration.ofMinutes(2))
                .upgradeSettle(Duration.ofMillis(Integer.getInteger("plain.upgrade.settle", 3_600_000)))
                .replaceAfter(Duration.ofMillis(Integer.getInteger("plain.replace.after", 300_000)));
        if (System.getProperty("plain.downtime.max") != null) {
            config.option("downtime.max", System.getProperty("plain.downtime.max") + "ms");
        }
        if (System.getProperty("plain.backup.directory") != null) {
            config.option("backup.directory", System.getProperty("plain.backup.directory"))
                    .option("backup.cron", "* * * * *");
        }
        if (System.getProperty("plain.tls") != null) {
            Path files = Path.of(System.getProperty("plain.tls"), args[0]);
            config.tlsCertificate(files.resolve("certificate.pem"))
                    .tlsKey(files.resolve("key.pem"))
                    .tlsTrusted(files.resolve("trusted.pem"))
                    .insecure(Boolean.getBoolean("plain.insecure"));
        }
        return config.build();
    }

    private void execute(String[] command) throws IOException, InterruptedException {
        switch (command[0]) {
            case "produce" ->
                work.produce(
                        command[1],
                        Integer.parseInt(command[2]),
                        Integer.parseInt(command[3]),
                        Integer.parseInt(command[4]),
                        Integer.parseInt(command[5]));
            case "consume" -> work.consume(command[1]);
            case "handle" ->
                work.handle(
                        command[1],
                        Integer.parseInt(command[2]),
                        Integer.parseInt(command[3]),
                        Integer.parseInt(command[4]));
            case "hold-entry", "entry-held", "entry-holder" ->
                print(command[0] + " " + HoldCommands.execute(node, command[0], command[1]));
            case "counts" -> print("counts " + AckingConsumer.counts(node, QUEUE));
            case "put" -> work.put(command[1]);
            case "count" -> work.count(command[1]);
            case "fill" -> work.fill(Integer.parseInt(command[1]));
            case "get" -> work.get(command[1]);
            case "versions" -> print("versions " + versions());
            case "answered" -> print("answered " + work.answered());
            case "slowest" -> print("slowest " + work.slowest());
            case "promote" -> change(view -> view.promote(new NodeId(command[1])));
            case "remove" -> change(view -> view.remove(new NodeId(command[1])));
            case "quorum" -> change(view -> view.replicationQuorum(Integer.parseInt(command[1])));
            case "transfer" ->
                change(view -> view.transferLeadership(new NodeId(command[1])).toString());
            case "raise" -> change(view -> view.upgrade(false));
            case "log" ->
                print("log " + status().log().lastIndex() + " "
                        + status().activity().uptimeMillis());
            case "stop" -> work.stop();
            case "finish" -> {
                work.finish();
                print("finish " + work.answered());
            }
            case "jobs" -> {
                new DeliveryLoad(node).start(work, command[1], command[2], command[3]);
                print("jobs started");
            }
            case "content" -> {
                Files.write(Path.of(command[1]), ClusterDump.of(node));
                print("content " + command[1]);
            }
            case "applied" ->
                print("applied " + status().applied().index() + " commit "
                        + status().log().commitIndex());
            case "hash" -> print(hash());
            case "storage" -> print("storage " + status().disk().note());
            case "heap" -> print("heap " + heap());
            case "stops" -> print("stops " + stops.get());
            case "cpu" -> print(cpu());
            case "level" -> print("level " + status().featureLevel());
            case "keyed-offer", "keyed-work", "keyed-done", "keyed-result" -> KeyCommands.run(node, command);
            case "topic-subscribe", "topic-publish", "topic-content", "topic-exists", "topic-close" ->
                TopicCommands.run(node, command);
            case "fence", "singleton", "withdraw", "holds", "chain" -> LockCommands.run(node, command);
            default -> FixtureCommands.run(node, command);
        }
    }

    /** Runs on a separate thread, because other commands may arrive before the change completes. */
    private void change(Function<NodeAccess, String> change) {
        Thread thread = new Thread(
                () -> {
                    try {
                        print("changed " + change.apply(NodeAccess.of(node)));
                    } catch (IllegalStateException | NGridException e) {
                        print("refused " + e.getMessage());
                    }
                },
                "change");
        thread.setDaemon(true);
        thread.start();
    }

    private NodeStatus status() {
        return NodeAccess.of(node).status();
    }

    /** The node's own version, followed by {@code id=version} for each peer. */
    private String versions() {
        NodeStatus status = status();
        return status.version()
                + status.peers().stream()
                        .map(peer -> " " + peer.node() + "=" + peer.version())
                        .collect(Collectors.joining());
    }

    private String hash() {
        NodeStatus.AppliedView applied = status().applied();
        return "hash " + applied.index() + " " + applied.hash();
    }

    private static long heap() {
        System.gc();
        MemoryUsage usage = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        return usage.getUsed();
    }

    /** The node's CPU time is that of the threads named after it. The process's time includes the JVM's threads. */
    private String cpu() {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        var system = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long wall = System.nanoTime();
        long[] ids = threads.getAllThreadIds();
        long[] cpu = threads.getThreadCpuTime(ids);
        ThreadInfo[] infos = threads.getThreadInfo(ids);
        long own = 0;
        StringBuilder each = new StringBuilder();
        for (int i = 0; i < ids.length; i++) {
            if (infos[i] != null && infos[i].getThreadName().startsWith("ngrid-" + node.id())) {
                own += cpu[i];
                each.append(String.format(
                        Locale.ROOT,
                        " %s=%d",
                        infos[i].getThreadName().substring(("ngrid-" + node.id() + "-").length()),
                        cpu[i]));
            }
        }
        return "cpu " + own + " " + system.getProcessCpuTime() + " " + wall + " " + turns.getAsLong() + each;
    }

    /** Prints a line for the test to read. */
    static synchronized void print(String line) {
        System.out.println(line);
    }
}
