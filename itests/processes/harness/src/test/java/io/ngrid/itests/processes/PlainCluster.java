package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Ledger;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Plain-Java nodes in separate processes on real disks, three by default. They are killed when the test ends, and their
 * logs are printed if it failed.
 */
final class PlainCluster implements BeforeEachCallback, AfterEachCallback {
    static final Duration LONG = Timeouts.HANG.multipliedBy(2);
    static final int NODES = 3;

    static final List<String> SMALL = List.of(("-Xmx128m " + QuickJvm.OPTIONS).split(" +"));

    private final int size;
    private final List<String> jvmOptions;
    private final Map<Integer, List<String>> launchers = new TreeMap<>();
    private final Map<Integer, int[]> configuredPeers = new TreeMap<>();
    private final Map<Integer, Path> parents = new TreeMap<>();
    private final List<Path> externalDirectories = new ArrayList<>();
    private final Map<Integer, PlainProcess> nodes = new TreeMap<>();
    private final List<PlainProcess> started = new ArrayList<>();
    private Path directory = Path.of("");
    private int[] ports = new int[0];

    PlainCluster() {
        this(SMALL);
    }

    PlainCluster(List<String> jvmOptions) {
        this(NODES, jvmOptions);
    }

    private PlainCluster(int size, List<String> jvmOptions) {
        this.size = size;
        this.jvmOptions = new ArrayList<>(jvmOptions);
    }

    /** Creates a cluster with settings that {@link PlainNode} reads, such as {@code election.timeout=300}. */
    static PlainCluster of(int size, String... settings) {
        return new PlainCluster(
                size,
                Stream.concat(SMALL.stream(), Arrays.stream(settings).map(setting -> "-Dplain." + setting))
                        .toList());
    }

    /**
     * Three nodes with an election timeout of a second, for tests that kill a leader: a node does not vote during its first
     * timeout. These tests must tolerate an election at any time.
     */
    static PlainCluster withFastElections() {
        return of(NODES, "election.timeout=" + Timeouts.SHORT_ELECTION.toMillis());
    }

    /** Adds a setting for the nodes that are started from now on. */
    void set(String setting) {
        jvmOptions.add("-Dplain." + setting);
    }

    /** Replaces the default heap of all nodes. */
    PlainCluster withHeap(String size) {
        jvmOptions.add("-Xmx" + size);
        return this;
    }

    /** Pins a node to one processor, counted from 0. Linux only. */
    PlainCluster pinned(int number, int processor) {
        launchers.put(number, List.of("taskset", "--cpu-list", String.valueOf(processor)));
        return this;
    }

    /** Configures only the given nodes as a node's peers. */
    PlainCluster withPeers(int number, int... others) {
        configuredPeers.put(number, others);
        return this;
    }

    /** Places a node's data directory under another parent, for example on another disk. */
    PlainCluster placed(int number, Path parent) {
        parents.put(number, parent);
        return this;
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        directory = Files.createTempDirectory("plain-");
        ports = Ports.free(size);
        for (Map.Entry<Integer, Path> placed : parents.entrySet()) {
            Path external = Files.createTempDirectory(placed.getValue(), "plain-");
            externalDirectories.add(external);
            Files.createSymbolicLink(directory.resolve("node-" + placed.getKey()), external);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        started.forEach(PlainProcess::kill);
        if (context.getExecutionException().isPresent()) {
            for (int number : nodes.keySet()) {
                Cleanup.printTail(directory.resolve("node-" + number + ".log"));
            }
            System.err.println("---- all files are in " + directory);
        } else {
            Cleanup.delete(directory);
        }
        nodes.clear();
        started.clear();
        for (Path external : externalDirectories) {
            Cleanup.delete(external);
        }
        externalDirectories.clear();
        Cleanup.assertNoProcess(directory);
    }

    /** Starts or restarts a node. */
    PlainProcess start(int number) {
        return start(number, Release.CURRENT);
    }

    PlainProcess start(int number, Release release) {
        return start(number, release, port(number), peers(number), List.of());
    }

    int port(int number) {
        return ports[number - 1];
    }

    /** The setting {@code peers} of a node. */
    String peers(int number) {
        int[] all = IntStream.rangeClosed(1, size).toArray();
        return Arrays.stream(configuredPeers.getOrDefault(number, all))
                .mapToObj(other -> "127.0.0.1:" + port(other))
                .collect(Collectors.joining(","));
    }

    /** Starts a node at 127.0.0.1N. All such nodes have the same {@link #sharedPort}, and resolve names with the file {@code hosts}. */
    PlainProcess startOnOwnAddress(int number, String peers) {
        return start(
                number,
                Release.CURRENT,
                sharedPort(),
                peers,
                List.of(
                        "-Dplain.host=127.0.0.1" + number,
                        "-Djdk.net.hosts.file=" + path("hosts"),
                        "-Dsun.net.inetaddr.ttl=0"));
    }

    int sharedPort() {
        return ports[0];
    }

    private PlainProcess start(int number, Release release, int port, String peers, List<String> further) {
        List<String> options = new ArrayList<>(jvmOptions);
        options.addAll(further);
        options.addAll(release == Release.CURRENT ? ClassArchive.options() : List.of("-cp", release.classPath()));
        try {
            PlainProcess node = new PlainProcess(
                    "node-" + number,
                    port,
                    peers,
                    directory,
                    release,
                    launchers.getOrDefault(number, List.of()),
                    options);
            nodes.put(number, node);
            started.add(node);
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void startAll() {
        startAll(Release.CURRENT);
    }

    void startAll(Release release) {
        IntStream.rangeClosed(1, size).forEach(number -> start(number, release));
    }

    /** Sends SIGKILL to all nodes before it waits for any of them. */
    void killAll() {
        nodes.values().forEach(PlainProcess::signalKill);
        nodes.values().forEach(PlainProcess::kill);
    }

    /** Excludes a node from {@link #nodes} until it is restarted. */
    void forget(PlainProcess node) {
        nodes.values().remove(node);
    }

    PlainProcess node(int number) {
        return nodes.get(number);
    }

    Collection<PlainProcess> nodes() {
        return nodes.values();
    }

    int number(PlainProcess node) {
        return Integer.parseInt(node.id().substring("node-".length()));
    }

    List<PlainProcess> others(PlainProcess node) {
        return nodes.values().stream().filter(other -> other != node).toList();
    }

    /** Waits until all started nodes agree on a leader, and returns it. */
    PlainProcess awaitLeader(Duration atMost) {
        return await().atMost(atMost).pollInterval(Duration.ofMillis(20)).until(this::agreedLeader, Objects::nonNull);
    }

    /** Waits until all started nodes agree that the given node is the leader, and returns it. */
    PlainProcess awaitLeader(int number) {
        return await().atMost(LONG).until(this::agreedLeader, leader -> leader == node(number));
    }

    /** The leader on which all nodes agree, or null. */
    PlainProcess agreedLeader() {
        List<PlainProcess.State> states =
                nodes.values().stream().map(PlainProcess::state).toList();
        PlainProcess leader = nodes.values().stream()
                .filter(node -> node.state().isLeader())
                .findFirst()
                .orElse(null);
        boolean one = leader != null
                && states.stream()
                        .allMatch(state -> (state.isLeader() || state.isFollower())
                                && state.leader().equals(leader.id())
                                && state.epoch() == leader.state().epoch());
        return one ? leader : null;
    }

    /** Whether a leader has raised the feature level. */
    boolean hasRaisedLevel() throws IOException {
        return logged("state=raising_level") > 0;
    }

    /** Waits until all nodes report a feature level. */
    void awaitLevel(int level) {
        await().atMost(LONG).until(() -> nodes.values().stream().allMatch(node -> node.level() == level));
    }

    /** Forces a checkpoint on a node by taking a backup, and returns the backup. */
    Path checkpoint(int number) throws IOException {
        Path backup = Files.createTempDirectory(directory, "checkpoint-").resolve("backup");
        node(number).query("backup " + backup);
        return backup;
    }

    /** Asserts that a release exits when it is started on a stopped node's directory, and changes no file. */
    void assertRefusesDirectory(int number, Release release) throws IOException {
        Path data = directory.resolve("node-" + number);
        Map<String, Long> before = checksums(data);
        PlainProcess old = start(number, release);
        await().atMost(LONG).until(() -> !old.isAlive());
        assertThat(checksums(data)).isEqualTo(before);
    }

    private static Map<String, Long> checksums(Path directory) throws IOException {
        Map<String, Long> sums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                CRC32C sum = new CRC32C();
                sum.update(Files.readAllBytes(file));
                sums.put(directory.relativize(file).toString(), sum.getValue());
            }
        }
        return sums;
    }

    /** Unpacks the directories that an old release wrote, for all nodes. */
    void unpack(Release release, String stored) throws IOException {
        for (int number = 1; number <= size; number++) {
            unpack(release, stored, number, directory.resolve("node-" + number));
        }
    }

    /** Unpacks one node's directory into the target. */
    void unpack(Release release, String stored, int number, Path target) throws IOException {
        PackedDirectory.unpack(release.fixture(stored + "/node-" + number + ".zip"), target);
    }

    /** Waits until all nodes report the same applied index and state hash, and returns them. */
    String awaitEqualHashes() {
        Set<String> hashes = new HashSet<>();
        await().atMost(LONG).pollInterval(Duration.ofMillis(50)).until(() -> {
            hashes.clear();
            nodes.values().forEach(node -> hashes.add(node.query("hash")));
            return hashes.size() == 1;
        });
        return hashes.iterator().next();
    }

    /** Counts the lines that contain the text in a node's log, across restarts. */
    long logged(int number, String text) throws IOException {
        try (Stream<String> lines = Files.lines(directory.resolve("node-" + number + ".log"))) {
            return lines.filter(line -> line.contains(text)).count();
        }
    }

    /** Counts the lines that contain the text in the logs of all nodes. */
    long logged(String text) throws IOException {
        long lines = 0;
        for (int number = 1; number <= size; number++) {
            lines += Files.exists(directory.resolve("node-" + number + ".log")) ? logged(number, text) : 0;
        }
        return lines;
    }

    String path(String file) {
        return directory.resolve(file).toString();
    }

    int size() {
        return size;
    }

    Path directory() {
        return directory;
    }

    /** Merges several ledgers by time. */
    Ledger ledger(String... files) {
        List<Ledger.Line> lines = new ArrayList<>();
        try {
            for (String file : files) {
                lines.addAll(Ledger.read(directory.resolve(file)).lines());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lines.sort(Comparator.comparingLong(Ledger.Line::millis));
        return new Ledger(List.copyOf(lines));
    }

    /** Waits until a consumer has found the queue empty twice in a row after its last element, which it records in the ledger. */
    void awaitDrained(PlainProcess consumer, String ledger) {
        long before = consumer.count("EMPTY");
        awaitWhileGrowing(ledger, () -> consumer.count("EMPTY") >= before + 2);
    }

    /** Fails only if the ledger records no successful call for a long time, because the duration of a load depends on the machine. */
    void awaitWhileGrowing(String ledger, BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            int before = ledger(ledger).elements("ok").size();
            await("progress in " + ledger)
                    .atMost(LONG)
                    .until(() ->
                            done.getAsBoolean() || ledger(ledger).elements("ok").size() > before);
        }
    }
}
