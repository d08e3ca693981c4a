package io.ngrid.benchmarks.shaped;

import static org.awaitility.Awaitility.await;

import io.ngrid.benchmarks.Workspace;
import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.peers.EtcdProcesses;
import io.ngrid.benchmarks.peers.PeerProcesses;
import io.ngrid.benchmarks.processes.Nodes;
import io.ngrid.benchmarks.shaped.Series.Kind;
import io.ngrid.transport.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The network and the processes of one series. The last process runs the application. */
final class ShapedCluster extends Nodes {
    private static final long START_SECONDS = 90;
    private static final long REPLY_SECONDS = 20;
    private static final int WARM_UP_WINDOW = 4;

    /** The warm-up has as many calls as the port can carry in this time. */
    private static final int WARM_UP_PORT_SECONDS = 3;

    /** The optimizing compiler would occupy the processors for longer than a series lasts. */
    private static final String QUICK_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";

    private static final Path RELEASE_JARS = Path.of("itests/releases/level-15-7c56aa2c2/jars");

    /** Only optimized code uses the processor's AES instructions, and large records make too few calls to get it soon. */
    private static final String OPTIMIZE_CIPHERS_EARLY =
            "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.01";

    private final Series series;
    private final String etcd;
    private final Path data;
    private final Hosts hosts = new Hosts();

    ShapedCluster(Series series, String etcd, Path directory) {
        super(directory);
        this.series = series;
        this.etcd = etcd;
        this.data = directory().resolve("data");
    }

    @Override
    public void start() throws Exception {
        hosts.connect(series.megabits(), directory());
        if (series.kind() == Kind.ETCD) {
            startEtcd();
        } else {
            startNGrid();
        }
        for (ChildJvm jvm : series.kind() == Kind.ETCD ? List.of(application()) : jvms()) {
            within(START_SECONDS, jvm::awaitReady);
        }
        warmUp();
    }

    /** Keeps few calls pending, because a backlog from the cold start could cause a collapse that lasts. */
    private void warmUp() throws Exception {
        offer(Step.LIGHT.load, WARM_UP_WINDOW);
        await("the warm-up has ended, and the application's node leads")
                .atMost(Duration.ofSeconds(START_SECONDS))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> counts().completed() >= WARM_UP_PORT_SECONDS * series.capacity() && leads());
    }

    private void startNGrid() throws IOException {
        Path certificates = data.resolve("certificates");
        if (series.kind() == Kind.TLS) {
            new CertificateAuthority()
                    .generate(
                            certificates,
                            IntStream.range(0, COUNT)
                                    .mapToObj(host -> Hosts.name(host) + "@" + Hosts.address(host))
                                    .toList());
        }
        List<Path> jars = series.kind() == Kind.RELEASE ? releaseJars() : List.of();
        for (int host = 0; host < COUNT; host++) {
            String name = Hosts.name(host);
            String[] arguments = {
                series.kind().name(),
                String.valueOf(host),
                data.resolve(name).toString(),
                certificates.resolve(name).toString()
            };
            startOn(
                    host,
                    name,
                    ChildJvm.java(NGridLoad.class, jvmOptions(name), jars, arguments)
                            .command());
        }
    }

    /** The jars of {@link Kind#RELEASE}, which take precedence over the build's classes. */
    private static List<Path> releaseJars() throws IOException {
        if (!Files.isDirectory(RELEASE_JARS)) {
            throw new IllegalStateException(RELEASE_JARS + " is missing; run the benchmark in the repository's root");
        }
        try (Stream<Path> jars = Files.list(RELEASE_JARS)) {
            return jars.sorted().toList();
        }
    }

    private void startEtcd() throws IOException {
        IntFunction<String> client = host -> "http://" + Hosts.address(host) + ":2379";
        IntFunction<String> peer = host -> "http://" + Hosts.address(host) + ":2380";
        for (int host = 0; host < COUNT; host++) {
            String name = Hosts.name(host);
            List<String> command = new ArrayList<>(EtcdProcesses.command(etcd, host, data.resolve(name), client, peer));
            command.add("--pre-vote"); // NGrid has it, and older releases of etcd leave it off
            command.add("--quota-backend-bytes=" + (8L << 30)); // more than the fastest port carries in a series
            command.add("--snapshot-count=5000"); // etcd keeps the entries since its last snapshot in memory
            startOn(host, name, PeerProcesses.untilEndOfInput(name, command));
        }
        String[] urls = IntStream.range(0, COUNT).mapToObj(client).toArray(String[]::new);
        startOn(
                Hosts.LEADER,
                "client",
                ChildJvm.java(EtcdLoad.class, jvmOptions("client"), PeerProcesses.classPath(), urls)
                        .command());
    }

    private List<String> jvmOptions(String name) {
        List<String> options = options(name, HEAP_MIB);
        options.removeIf(option -> option.startsWith("-Xms")); // a dozen full heaps would displace the page cache
        options.add("-XX:+ExitOnOutOfMemoryError"); // it must not pass for a slow system
        options.add(0, series.kind() == Kind.TLS ? OPTIMIZE_CIPHERS_EARLY : QUICK_COMPILER_ONLY);
        return options;
    }

    private void startOn(int host, String name, List<String> command) throws IOException {
        startProcess(name, hosts.on(host, command), directory().resolve(name));
    }

    private ChildJvm application() {
        return jvms().get(jvms().size() - 1);
    }

    /** Sends a command of {@link OpenLoop}. Fails if a node has exited, because that would relieve the leader's port. */
    String request(String command) throws Exception {
        jvms().forEach(ChildJvm::requireAlive);
        return within(REPLY_SECONDS, () -> application().ask(command));
    }

    /** Sets the load as a multiple of the capacity, and the limit of pending calls. */
    void offer(double load, int window) throws Exception {
        request(OpenLoop.OFFER + " " + load * series.capacity() + " " + window);
    }

    boolean leads() throws Exception {
        return Boolean.parseBoolean(request(OpenLoop.LEADS));
    }

    Counts counts() throws Exception {
        return Counts.parse(request(OpenLoop.COUNTS));
    }

    private static <T> T within(long seconds, Callable<T> call) throws Exception {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task, "reply").start();
        return task.get(seconds, TimeUnit.SECONDS);
    }

    /** Deletes the data, which can have many gigabytes, and keeps the logs. */
    @Override
    public void close() throws IOException {
        super.close();
        hosts.close();
        Workspace.delete(data);
    }
}
