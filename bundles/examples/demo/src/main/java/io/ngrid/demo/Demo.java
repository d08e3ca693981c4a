package io.ngrid.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The {@code ngrid-demo} program. It starts three Karaf processes on loopback, offers messages on one follower and
 * polls them on the other. Midway it kills the leader with SIGKILL and later restarts it. Finally, a separate process
 * compares the acknowledged messages with the received ones. All processes terminate with the demo, including on Ctrl-C
 * or failure. With {@code --keep}, the cluster then runs the {@link Showcase} until Ctrl-C.
 */
public final class Demo {
    private static final String QUEUE = "demo";
    private static final String TARGET = "(ngrid.queue=" + QUEUE + ")";
    private static final int NODES = 3;
    private static final long STALL_SECONDS = 60;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Options options;
    private final Path directory;
    private final Screen screen = new Screen();
    private final KarafCluster cluster;
    private final Random random = new Random();
    private volatile boolean passed;

    private Demo(Path home, Options options, Path directory) {
        this.options = options;
        this.directory = directory;
        this.cluster = new KarafCluster(home, directory);
    }

    /**
     * Runs the demo.
     *
     * @param args see {@link Options#USAGE}
     * @throws Exception if the demo cannot run; its processes are stopped first
     */
    public static void main(String[] args) throws Exception {
        if (List.of(args).contains("--help")) {
            System.out.println(Options.HELP);
            return;
        }
        Path home = Path.of(System.getProperty("ngrid.home"));
        Options options;
        try {
            options = Options.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.println("ngrid-demo: " + e.getMessage());
            System.err.println(Options.USAGE);
            System.exit(2);
            return;
        }
        Path directory = options.directory() != null ? options.directory() : Files.createTempDirectory("ngrid-demo-");
        Demo demo = new Demo(home, options, directory);
        Runtime.getRuntime().addShutdownHook(new Thread(demo::end, "demo-end"));
        int exit = 1;
        try {
            exit = demo.run();
        } catch (IOException | IllegalStateException e) {
            demo.screen.important("failed: " + e.getMessage());
            demo.cluster.showLogs();
            System.out.println("demo: FAIL " + e.getMessage());
        } finally {
            demo.cluster.stop();
        }
        System.exit(exit);
    }

    /** Runs at every exit, including Ctrl-C. */
    private void end() {
        cluster.stop();
        if (!passed || options.directory() != null) {
            System.err.println("ngrid-demo: logs and ledgers are kept in " + directory);
            return;
        }
        try {
            delete(directory);
        } catch (IOException e) {
            System.err.println("ngrid-demo: cannot delete " + directory + ": " + e);
        }
    }

    private int run() throws IOException, InterruptedException {
        screen.line("three Karaf processes in " + directory);
        cluster.layOut(NODES, QUEUE, options.keep());
        cluster.start();
        awaitCluster();
        showCluster("the cluster");

        KarafInstance first = leader();
        List<KarafInstance> followers = cluster.instances().stream()
                .filter(instance -> instance != first)
                .toList();
        KarafInstance producer = followers.get(0);
        KarafInstance consumer = followers.get(1);
        Path offered = directory.resolve("offered.ledger");
        Path received = directory.resolve("taken.ledger");
        consumer.edit("io.ngrid.example.consumer.cfg", Map.of("queue.target", TARGET, "ledger", received.toString()));
        producer.edit(
                "io.ngrid.example.producer.cfg",
                Map.of("queue.target", TARGET, "messages", "" + options.messages(), "ledger", offered.toString()));
        screen.line("offering " + options.messages() + " messages on " + producer.nodeId() + ", taking them on "
                + consumer.nodeId());

        long killAt = options.messages() * (40 + random.nextInt(21)) / 100;
        awaitCounts(offered, received, killAt, "");
        KarafInstance leader = leader();
        long pid = leader.pid();
        leader.kill();
        screen.important(
                "killed the leader " + leader.nodeId() + " with -9 (pid " + pid + ") after " + killAt + " offers");
        LineCount count = new LineCount(offered);
        long before = count.lines();
        awaitCounts(offered, received, Math.min(options.messages(), before + 1_000), "without " + leader.nodeId());
        showCluster("after the kill");
        leader.start();
        screen.line("started " + leader.nodeId() + " again");
        awaitCounts(offered, received, options.messages() + 1, ""); // plus the "end" line
        awaitCluster();
        awaitDrained(received);
        showCluster("at the end");
        if (!options.keep()) {
            cluster.stop();
        }
        int exit = compare(offered, received);
        passed = exit == 0;
        if (passed && options.keep()) {
            Showcase.run(cluster, screen);
        }
        return exit;
    }

    private KarafInstance leader() {
        KarafInstance leader = cluster.leader();
        if (leader == null) {
            throw new IllegalStateException("no node reports that it is the leader");
        }
        return leader;
    }

    private void awaitCluster() {
        cluster.awaitLeader(
                ready -> screen.line(ready + " of " + cluster.instances().size() + " nodes have a leader"));
    }

    /** Waits until the producer's ledger has at least {@code minOffered} lines. */
    private void awaitCounts(Path offered, Path received, long minOffered, String note) {
        LineCount offers = new LineCount(offered);
        LineCount receipts = new LineCount(received);
        long lastSum = -1;
        long changedNanos = System.nanoTime();
        while (true) {
            long done = offers.lines();
            long delivered = receipts.lines();
            screen.progress(Math.min(done, options.messages()), delivered, options.messages(), note);
            if (done >= minOffered) {
                return;
            }
            if (done + delivered != lastSum) {
                lastSum = done + delivered;
                changedNanos = System.nanoTime();
            } else if (System.nanoTime() - changedNanos > TimeUnit.SECONDS.toNanos(STALL_SECONDS)) {
                throw new IllegalStateException("no progress for " + STALL_SECONDS + " s: offered " + done
                        + ", delivered " + delivered + " of " + options.messages());
            }
            LockSupport.parkNanos(minOffered - done < 2_000 ? POLL_NANOS / 20 : POLL_NANOS);
        }
    }

    /** Waits until the queue is empty and the consumer has recorded nothing for two seconds. */
    private void awaitDrained(Path received) {
        LineCount receipts = new LineCount(received);
        long last = receipts.lines();
        long changedNanos = System.nanoTime();
        while (true) {
            long delivered = receipts.lines();
            if (delivered != last) {
                last = delivered;
                changedNanos = System.nanoTime();
            }
            screen.progress(options.messages(), delivered, options.messages(), "draining");
            Map<String, Object> queue =
                    cluster.probe(cluster.instances().get(1)).queue(QUEUE, "Size");
            boolean empty = queue != null && Long.valueOf(0).equals(queue.get("Size"));
            long quietNanos = System.nanoTime() - changedNanos;
            if (empty && quietNanos > TimeUnit.SECONDS.toNanos(2)) {
                return;
            }
            if (quietNanos > TimeUnit.SECONDS.toNanos(STALL_SECONDS)) {
                throw new IllegalStateException("the queue was not drained: delivered " + delivered);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void showCluster(String title) {
        screen.line(title);
        List<List<String>> rows = new ArrayList<>();
        for (KarafInstance instance : cluster.instances()) {
            NodeProbe probe = cluster.probe(instance);
            Map<String, Object> node =
                    probe.node("State", "Leader", "Epoch", "CommitIndex", "AppliedIndex", "PeersConnected");
            Map<String, Object> queue = probe.queue(QUEUE, "Size");
            if (node == null) {
                rows.add(List.of(instance.nodeId(), "down", "", "", "", "", "", ""));
            } else {
                rows.add(List.of(
                        instance.nodeId(),
                        String.valueOf(node.get("State")).toLowerCase(Locale.ROOT),
                        String.valueOf(node.get("Leader")),
                        String.valueOf(node.get("Epoch")),
                        String.valueOf(node.get("CommitIndex")),
                        String.valueOf(node.get("AppliedIndex")),
                        String.valueOf(node.get("PeersConnected")),
                        queue == null ? "" : String.valueOf(queue.get("Size"))));
            }
        }
        screen.table(List.of("node", "state", "leader", "epoch", "commit", "applied", "peers", "queue"), rows);
    }

    private int compare(Path offered, Path received) throws IOException, InterruptedException {
        for (LedgerFault plant : options.plants()) {
            plant.inject(received);
        }
        Process comparison = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Comparison.class.getName(),
                        offered.toString(),
                        received.toString())
                .inheritIO()
                .start();
        return comparison.waitFor();
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : (Iterable<Path>) files.sorted(Comparator.reverseOrder())::iterator) {
                Files.delete(file);
            }
        }
    }
}
