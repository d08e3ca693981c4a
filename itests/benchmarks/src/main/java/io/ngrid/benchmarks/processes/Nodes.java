package io.ngrid.benchmarks.processes;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.cluster.Usage;
import io.ngrid.benchmarks.processes.node.Command;
import io.ngrid.benchmarks.processes.node.NodeMain;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The processes of one system. */
public abstract class Nodes implements AutoCloseable {
    protected static final int COUNT = 3;
    protected static final int HEAP_MIB = 1_024;

    /** The heap of a one-off job. */
    public static final int JOB_HEAP_MIB = 32;

    protected static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final Path directory;
    private final List<ChildJvm> jvms = new ArrayList<>();
    private final List<ChildJvm> clients = new ArrayList<>();

    protected Nodes(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    /** Starts the processes, and returns once the application can make calls. Close this object even if it fails. */
    public abstract void start() throws Exception;

    /** Fails if a round could have measured something other than a healthy cluster with the intended leader. */
    public void checkRound() {}

    /** The final check, which may take longer. */
    public void verify() throws Exception {}

    /** What the report should say about this system. */
    public List<String> notes() {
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
                        Stream.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m", Usage.KEEP_COMPILERS),
                        Arrays.stream(extra.replace("%p", directory.getFileName() + "-" + process)
                                .split("\\s+")))
                .filter(option -> !option.isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Starts a {@link NodeMain}. */
    protected final void startJvm(String process, List<String> options, Object... arguments) throws IOException {
        String[] words = Arrays.stream(arguments).map(Object::toString).toArray(String[]::new);
        startProcess(process, ChildJvm.java(NodeMain.class, options, List.of(), words), directory.resolve(process));
    }

    /** Starts any node that executes commands. */
    protected final void startProcess(String name, ProcessBuilder command, Path home) throws IOException {
        jvms.add(new ChildJvm(name, command, home));
    }

    /** Starts any client that executes commands, and waits until it is ready. */
    protected final ChildJvm startClient(String name, ProcessBuilder command) throws IOException {
        ChildJvm client = new ChildJvm(name, command, directory.resolve(name));
        clients.add(client);
        return client.awaitReady();
    }

    /** The directory with the classes of the benchmarks. */
    protected static Path classes() {
        return Path.of(URI.create(
                Nodes.class.getProtectionDomain().getCodeSource().getLocation().toString()));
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

    /** The processor time of the nodes so far. */
    public final Usage usage() throws IOException {
        return Usage.of(jvms);
    }

    @Override
    public void close() throws IOException {
        clients.forEach(ChildJvm::close);
        jvms.forEach(ChildJvm::close);
    }
}
