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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Plain-Java nodes in processes of their own, three if nothing else is said, on real disks. A test starts, stops and kills them; at its end all are
 * killed, and their logs are shown if it failed.
 */
final class PlainCluster implements BeforeEachCallback, AfterEachCallback {
    static final Duration LONG = Timeouts.HANG.multipliedBy(2);
    static final int NODES = 3;

    private static final List<String> SMALL = List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private final int size;
    private final List<String> jvmOptions;
    private final Map<Integer, List<String>> launchers = new TreeMap<>();
    private final Map<Integer, int[]> known = new TreeMap<>();
    private final Map<Integer, Path> parents = new TreeMap<>();
    private final List<Path> elsewhere = new ArrayList<>();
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

    /** Another number of nodes, with some settings that {@link PlainNode} reads: {@code election.timeout=300}. */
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

    /** Another setting for the nodes that are started from now on. */
    void set(String setting) {
        jvmOptions.add("-Dplain." + setting);
    }

    /** A node is to run on one of the processors only, counted from 0 (Linux). */
    PlainCluster pinned(int number, int processor) {
        launchers.put(number, List.of("taskset", "--cpu-list", String.valueOf(processor)));
        return this;
    }

    /** A node is to have the addresses of these in its peers, not those of all. */
    PlainCluster knowing(int number, int... others) {
        known.put(number, others);
        return this;
    }

    /** A node is to have its files in a directory of its own there, as on another disk. */
    PlainCluster placed(int number, Path parent) {
        parents.put(number, parent);
        return this;
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        directory = Files.createTempDirectory("plain-");
        ports = Ports.free(size);
        for (Map.Entry<Integer, Path> placed : parents.entrySet()) {
            Path own = Files.createTempDirectory(placed.getValue(), "plain-");
            elsewhere.add(own);
            Files.createSymbolicLink(directory.resolve("node-" + placed.getKey()), own);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        started.forEach(PlainProcess::kill);
        if (context.getExecutionException().isPresent()) {
            for (int number : nodes.keySet()) {
                Leftovers.show(directory.resolve("node-" + number + ".log"));
            }
            System.err.println("---- all of it is in " + directory);
        } else {
            Leftovers.delete(directory);
        }
        nodes.clear();
        started.clear();
        for (Path own : elsewhere) {
            Leftovers.delete(own);
        }
        elsewhere.clear();
        Leftovers.assertNoProcess(directory);
    }

    /** Starts a node, again if it was killed. */
    PlainProcess start(int number) {
        return start(number, Release.PRESENT);
    }

    PlainProcess start(int number, Release release) {
        int[] all = IntStream.rangeClosed(1, size).toArray();
        String peers = Arrays.stream(known.getOrDefault(number, all))
                .mapToObj(other -> "127.0.0.1:" + ports[other - 1])
                .collect(Collectors.joining(","));
        try {
            PlainProcess node = new PlainProcess(
                    "node-" + number,
                    ports[number - 1],
                    peers,
                    directory,
                    release,
                    launchers.getOrDefault(number, List.of()),
                    jvmOptions);
            nodes.put(number, node);
            started.add(node);
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void startAll() {
        startAll(Release.PRESENT);
    }

    void startAll(Release release) {
        IntStream.rangeClosed(1, size).forEach(number -> start(number, release));
    }

    /** A node that ends does not count as one of the nodes until it is started again. */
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

    /** The nodes other than one. */
    List<PlainProcess> others(PlainProcess node) {
        return nodes.values().stream().filter(other -> other != node).toList();
    }

    /** Waits until all nodes that were started agree who leads, and returns it. */
    PlainProcess awaitLeader(Duration atMost) {
        return await().atMost(atMost).pollInterval(Duration.ofMillis(20)).until(this::agreed, Objects::nonNull);
    }

    /** Waits until all nodes that were started agree that this one leads, and returns it. */
    PlainProcess awaitLeader(int number) {
        return await().atMost(LONG).until(this::agreed, leader -> leader == node(number));
    }

    /** The leader on which all nodes agree, or null. */
    PlainProcess agreed() {
        List<PlainProcess.State> states =
                nodes.values().stream().map(PlainProcess::state).toList();
        PlainProcess leader = nodes.values().stream()
                .filter(node -> node.state().leads())
                .findFirst()
                .orElse(null);
        boolean one = leader != null
                && states.stream()
                        .allMatch(state -> (state.leads() || state.follows())
                                && state.leader().equals(leader.id())
                                && state.epoch() == leader.state().epoch());
        return one ? leader : null;
    }

    /** Whether a leader has raised the feature level. */
    boolean hasRaisedLevel() throws IOException {
        return logged("state=raising_level") > 0;
    }

    /** Waits until all nodes report a feature level. {@link Release#FORMAT_1} reports none. */
    void awaitLevel(int level) {
        await().atMost(LONG).until(() -> nodes.values().stream().allMatch(node -> node.level() == level));
    }

    /** Forces a checkpoint on a node by taking a backup, and returns the backup. */
    Path checkpoint(int number) throws IOException {
        Path backup = Files.createTempDirectory(directory, "checkpoint-").resolve("backup");
        node(number).ask("backup " + backup);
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

    /** Gives all nodes the directories that an old release wrote. */
    void unpack(Release release, String stored) throws IOException {
        for (int number = 1; number <= size; number++) {
            unpack(release, stored, number, directory.resolve("node-" + number));
        }
    }

    /** Puts a node's directory of an old release anywhere. */
    void unpack(Release release, String stored, int number, Path target) throws IOException {
        PackedDirectory.unpack(release.fixture(stored + "/node-" + number + ".zip"), target);
    }

    /** Waits until all nodes have applied the same and came to the same state, and returns its index and hash. */
    String awaitEqualHashes() {
        Set<String> hashes = new HashSet<>();
        await().atMost(LONG).pollInterval(Duration.ofMillis(50)).until(() -> {
            hashes.clear();
            nodes.values().forEach(node -> hashes.add(node.ask("hash")));
            return hashes.size() == 1;
        });
        return hashes.iterator().next();
    }

    /** Lines with such a part in a node's log, of all its starts. */
    long logged(int number, String part) throws IOException {
        try (Stream<String> lines = Files.lines(directory.resolve("node-" + number + ".log"))) {
            return lines.filter(line -> line.contains(part)).count();
        }
    }

    /** The same in the logs of all nodes that ever ran. */
    long logged(String part) throws IOException {
        long lines = 0;
        for (int number = 1; number <= size; number++) {
            lines += Files.exists(directory.resolve("node-" + number + ".log")) ? logged(number, part) : 0;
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

    /** What several ledgers say, in the order of time. */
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

    /** Waits until a consumer has found the queue empty twice in a row after its last element. */
    void awaitDrained(PlainProcess consumer) {
        long before = consumer.count("EMPTY");
        await().atMost(LONG).until(() -> consumer.count("EMPTY") >= before + 2);
    }
}
