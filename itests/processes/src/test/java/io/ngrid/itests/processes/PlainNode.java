package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.NodesOnLanes;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.spi.view.NodeView;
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

/**
 * A node in a process of its own, without OSGi; ends when its standard input does. Arguments: ID, port, peers, directory; the
 * other settings are system properties, see {@link #config}. It may run on an old {@link Release}: what only later ones have is
 * touched only when it is asked for. It says on its standard output when the node begins, and how its state changes. Lines of its
 * input:
 *
 * <pre>
 * produce LEDGER THREADS COUNT PAUSE PADDING  offers so many elements a thread, milliseconds apart;
 *                                             their names begin with the ledger's
 * consume LEDGER                              takes elements; says EMPTY when there was none for a second
 * handle LEDGER MOST WORK LEASE               receives so many elements at once at most, works on them for milliseconds, and
 *                                             acknowledges them; see Handling
 * counts                                      says "counts OFFERED ACKNOWLEDGED LEFT" of the queue
 * put LEDGER                                  puts 1, 2, 3 ... under one key of a map
 * count LEDGER                                the same, under a key that has the ledger's name
 * fill COUNT                                  puts so many other entries into the map, and says FILLED
 * get LEDGER                                  reads that key, with the time at which each read began
 * answered                                    says "answered COUNT", the calls done of these, without those of fill
 * slowest                                     says "slowest MILLIS", of the calls that ended since it was asked last
 * promote NODE, remove NODE, quorum W, transfer NODE
 *                                             does what operators ask of a leader, and says "changed ..." or "refused ..."
 * log                                         says "log INDEX UPTIME", the last entry, and how old the node was then
 * stop                                        ends all these after the call under way
 * finish                                      does so, and says "finish COUNT" when their ledgers are complete
 * write STEP                                  does a step of the Stock, and says "written STEP"
 * content FILE                                writes the Content into a file, and says "content FILE"
 * checkpoint                                  says "checkpoint INDEX", that of the last one
 * hash                                        says "hash INDEX HASH", of the state applied
 * applied                                     says "applied INDEX commit INDEX"
 * heap                                        collects garbage and says "heap BYTES"
 * stops                                       says "stops ..." of its apply lane, see WatchedLanes.Report
 * cpu                                         says "cpu NODE PROCESS WALL TURNS": three times in nanoseconds, and the turns of all lanes
 * level                                       prints "level LEVEL", the feature level of the cluster
 * versions                                    prints "versions OWN PEER=VERSION ..."; not in an old release
 * </pre>
 *
 * The ledgers are as the demo's. {@link Level5Commands} has more commands.
 */
public final class PlainNode {
    private static final String QUEUE = "orders";

    private final NGridNode node;
    private final Supplier<String> stops;
    private final LongSupplier turns;
    private final Work work;

    private PlainNode(Started started) {
        this.node = started.node;
        this.stops = started.stops;
        this.turns = started.turns;
        this.work = new Work(
                () -> node.queue(QUEUE, Codecs.string()), () -> node.map("numbers", Codecs.string(), Codecs.string()));
    }

    /** A node, and the figures of its {@link WatchedLanes}. */
    private record Started(NGridNode node, Supplier<String> stops, LongSupplier turns) {}

    /** Apart from the rest, because a JVM that runs an old release does not find the classes that are named here. */
    private static final class Watched {
        private Watched() {}

        static Started start(NGridConfig config) {
            WatchedLanes lanes = new WatchedLanes(new ThreadLanes(config.nodeId()));
            return new Started(NodesOnLanes.start(config, lanes), lanes::stops, lanes::turns);
        }
    }

    /**
     * Runs the node.
     *
     * @param args see above
     * @throws IOException if a ledger cannot be written, or the input not be read
     * @throws InterruptedException if a command is interrupted
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        NGridConfig config = config(args);
        say("begins " + Work.millis());
        Started started = Release.running() == Release.PRESENT
                ? Watched.start(config)
                : new Started(NGridNodes.start(config), () -> "", () -> 0);
        NGridNode node = started.node;
        node.addListener(changed -> say("state " + changed.state() + " "
                + changed.leader().map(Object::toString).orElse("-") + " " + changed.epoch() + " " + changed.reason()));
        PlainNode plain = new PlainNode(started);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            plain.obey(line.split(" "));
        }
        node.close(); // under the callers' hands
        plain.work.finish();
        System.exit(0);
    }

    /** The times are system properties, in milliseconds. By default no timeout expires because a process runs late. */
    private static NGridConfig config(String[] args) {
        int electionMillis = Integer.getInteger("plain.election.timeout", 20_000);
        NGridConfig.Builder config = NGridConfig.builder()
                .cluster("processes")
                .nodeId(args[0])
                .port(Integer.parseInt(args[1]))
                .peers(args[2].split(","))
                .dataDirectory(Path.of(args[3]))
                .heartbeat(Duration.ofMillis(Math.min(100, electionMillis / 10)))
                .electionTimeout(Duration.ofMillis(electionMillis))
                .handbackDelay(Duration.ofMillis(Integer.getInteger("plain.handback.delay", 5_000)))
                .sessionTimeout(Duration.ofMillis(Integer.getInteger("plain.session.timeout", 3_600_000)))
                .operationTimeout(Duration.ofMinutes(2));
        if (Release.running() != Release.FORMAT_1) {
            config.upgradeSettle(Duration.ofMillis(Integer.getInteger("plain.upgrade.settle", 3_600_000)))
                    .replaceAfter(Duration.ofMillis(Integer.getInteger("plain.replace.after", 300_000)));
        }
        if (System.getProperty("plain.tls") != null) {
            Protected.add(config, Path.of(System.getProperty("plain.tls"), args[0]));
        }
        return config.build();
    }

    /** Apart from the rest, as {@link Watched} is. */
    private static final class Protected {
        private Protected() {}

        static void add(NGridConfig.Builder config, Path files) {
            config.tlsCertificate(files.resolve("certificate.pem"))
                    .tlsKey(files.resolve("key.pem"))
                    .tlsTrusted(files.resolve("trusted.pem"))
                    .insecure(Boolean.getBoolean("plain.insecure"));
        }
    }

    private void obey(String[] command) throws IOException, InterruptedException {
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
            case "counts" -> say("counts " + Handling.counts(node, QUEUE));
            case "put" -> work.put(command[1]);
            case "count" -> work.count(command[1]);
            case "fill" -> work.fill(Integer.parseInt(command[1]));
            case "get" -> work.get(command[1]);
            case "versions" -> say("versions " + StatusFigures.versions(node));
            case "answered" -> say("answered " + work.answered());
            case "slowest" -> say("slowest " + work.slowest());
            case "promote" -> change(view -> view.promote(new NodeId(command[1])));
            case "remove" -> change(view -> view.remove(new NodeId(command[1])));
            case "quorum" -> change(view -> view.replicationQuorum(Integer.parseInt(command[1])));
            case "transfer" ->
                change(view -> view.transferLeadership(new NodeId(command[1])).toString());
            case "log" -> say("log " + figure("log.lastIndex") + " " + figure("activity.uptimeMillis"));
            case "stop" -> work.stop();
            case "finish" -> {
                work.finish();
                say("finish " + work.answered());
            }
            case "write" -> {
                new Stock(node).write(command[1]);
                say("written " + command[1]);
            }
            case "content" -> {
                Files.write(Path.of(command[1]), Content.of(node));
                say("content " + command[1]);
            }
            case "checkpoint" -> say("checkpoint " + figure("applied.checkpointIndex"));
            case "applied" -> say("applied " + figure("applied.index") + " commit " + figure("log.commitIndex"));
            case "hash" -> say(hash());
            case "storage" -> say("storage " + figure("disk.note"));
            case "heap" -> say("heap " + heap());
            case "stops" -> say("stops " + stops.get());
            case "cpu" -> say(cpu());
            case "level" -> say("level " + figure("featureLevel"));
            default -> Level5Commands.run(node, work, command);
        }
    }

    /** In a thread of its own, since other commands may come before the change is complete. */
    private void change(Function<NodeView, String> change) {
        Thread thread = new Thread(
                () -> {
                    try {
                        say("changed " + change.apply((NodeView) node));
                    } catch (IllegalStateException | NGridException e) {
                        say("refused " + e.getMessage());
                    }
                },
                "change");
        thread.setDaemon(true);
        thread.start();
    }

    private String figure(String name) {
        return StatusFigures.of(node).text(name);
    }

    private String hash() {
        StatusFigures figures = StatusFigures.of(node);
        return "hash " + figures.text("applied.index") + " " + figures.text("applied.hash");
    }

    private static long heap() {
        System.gc();
        MemoryUsage usage = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        return usage.getUsed();
    }

    /** The node's threads are the Java threads named after it; the process's time has the JVM's own as well. */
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

    private static synchronized void say(String line) {
        System.out.println(line);
    }

    /** Says something to the test. */
    static void tell(String line) {
        say(line);
    }
}
