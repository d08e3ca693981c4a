package io.ngrid.benchmarks.sustained;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.sustained.node.Command;
import io.ngrid.benchmarks.sustained.node.NodeMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The processes of one system. The application runs in the client's JVM if there is one, or else in the first node's. */
public abstract class Nodes implements AutoCloseable {
    protected static final int COUNT = 3;
    static final String QUEUE = "bench";
    protected static final int HEAP_MIB = 1_024;
    protected static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final Path directory;
    private final List<ChildJvm> jvms = new ArrayList<>();
    private @Nullable ChildJvm client;
    private @Nullable FsyncDelay fsyncDelay;

    protected Nodes(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    /** Slows down the fsyncs of the JVMs. Call it before {@link #start}. */
    public final void delayFsyncs(FsyncDelay delay) {
        fsyncDelay = delay;
    }

    /** Starts the processes, and returns once the application can make calls. Close this object even if it fails. */
    public abstract void start() throws Exception;

    /** Empties the queue. */
    void clear() {
        ask(Command.CLEAR, QUEUE);
    }

    /** Fails if a round could have measured something other than a healthy cluster with the intended leader. */
    public void checkRound() {}

    /** The final check, which may take longer. */
    public void verify() throws Exception {}

    /** The number of checkpoints so far, or NaN if the system does not report them. */
    double checkpoints() {
        return Double.NaN;
    }

    /** What the report should say about this system. */
    public List<String> notes() {
        return List.of();
    }

    /** The jars that take precedence over the build's classes. */
    List<Path> jars() throws IOException {
        return List.of();
    }

    protected final Path directory() {
        return directory;
    }

    protected final List<ChildJvm> jvms() {
        return jvms;
    }

    /** The JVM options. In {@code NGRID_JVM}, {@code %p} stands for the name of the system and process. */
    protected final List<String> options(String process, int heapMib) {
        String extra = System.getenv().getOrDefault("NGRID_JVM", "");
        return Stream.concat(
                        Stream.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m"),
                        Arrays.stream(extra.replace("%p", directory.getFileName() + "-" + process)
                                .split("\\s+")))
                .filter(option -> !option.isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Starts a {@link NodeMain}. */
    protected final void startJvm(String process, List<String> options, Object... arguments) throws IOException {
        String[] words = Arrays.stream(arguments).map(Object::toString).toArray(String[]::new);
        startProcess(process, ChildJvm.java(NodeMain.class, options, jars(), words), directory.resolve(process));
    }

    /** Starts any node that executes commands. */
    protected final void startProcess(String name, ProcessBuilder command, Path home) throws IOException {
        jvms.add(new ChildJvm(name, fsyncDelay == null ? command : fsyncDelay.applyTo(command), home));
    }

    /** Starts the application in a process of its own. */
    final void startClient(String kind, int port) throws IOException {
        startClient(ChildJvm.java(NodeMain.class, options("client", HEAP_MIB), List.of(), kind, "" + port, QUEUE));
    }

    /** Starts any client that executes commands, and waits until it is ready. */
    protected final ChildJvm startClient(ProcessBuilder command) throws IOException {
        client = new ChildJvm("client", command, directory.resolve("client"));
        return client.awaitReady();
    }

    private List<ChildJvm> clientAndNodes() {
        return Stream.concat(Stream.ofNullable(client), jvms.stream()).toList();
    }

    /** Sends a command to the application. */
    final String ask(Command command, Object... arguments) {
        return clientAndNodes().get(0).ask(line(command, arguments));
    }

    /** Sends a command to a node, counted from 0. */
    public final String askNode(int number, Command command, Object... arguments) {
        return jvms.get(number).ask(line(command, arguments));
    }

    /** Sends a command to each node in turn. */
    final List<String> askAll(Command command, Object... arguments) {
        return jvms.stream().map(jvm -> jvm.ask(line(command, arguments))).toList();
    }

    private static String line(Command command, Object... arguments) {
        return Stream.concat(Stream.of(command), Arrays.stream(arguments))
                .map(Object::toString)
                .collect(Collectors.joining(" "));
    }

    final long compiledMillis() {
        return clientAndNodes().stream()
                .mapToLong(jvm -> Long.parseLong(jvm.ask(Command.COMPILED.name())))
                .sum();
    }

    Stream<ProcessHandle> processes() {
        return clientAndNodes().stream().map(ChildJvm::handle);
    }

    /** Processor time of all processes so far. */
    final long cpuNanos() {
        return processes()
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .mapToLong(Duration::toNanos)
                .sum();
    }

    /** The bytes that the JVMs have read from the disk rather than from the page cache. */
    final long diskReads() throws IOException {
        long bytes = 0;
        for (ChildJvm jvm : jvms) {
            for (String line : Files.readAllLines(Path.of("/proc", jvm.handle().pid() + "", "io"))) {
                bytes += line.startsWith("read_bytes: ") ? Long.parseLong(line.substring(line.indexOf(' ') + 1)) : 0;
            }
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        clientAndNodes().forEach(ChildJvm::close);
    }
}
