package io.ngrid.benchmarks.peers;

import static org.awaitility.Awaitility.await;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.processes.Nodes;
import io.ngrid.benchmarks.processes.node.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The processes of another product. Its JVMs have a separate class path, without NGrid and its Netty. */
public abstract class PeerProcesses extends Nodes {
    static final String LOOPBACK = "127.0.0.1:";

    private static final Path JARS = Path.of("itests/benchmarks/target/peers-classpath");

    /** Runs a command, and kills it when its input closes, so that it never outlives the benchmark. */
    private static final String UNTIL_END_OF_INPUT = "exec 3<&0 >&2; (read -r line <&3; kill -9 $$) & exec \"$@\"";

    private String initialState = "";

    PeerProcesses(Path directory) {
        super(directory);
    }

    /** Starts the three servers, and then the client if the application does not run in the last server. */
    abstract void launch() throws IOException;

    @Override
    public final void start() throws Exception {
        launch();
        FutureTask<String> ready =
                new FutureTask<>(() -> application().awaitReady().ask(Command.STATE.name()));
        new Thread(ready, "start").start();
        await().atMost(START_TIMEOUT).until(() -> {
            jvms().forEach(ChildJvm::requireAlive);
            return ready.isDone();
        });
        initialState = ready.get();
    }

    final Target target() {
        return new Target(this, jvms().subList(0, COUNT), application(), application());
    }

    private ChildJvm application() {
        return jvms().get(jvms().size() - 1);
    }

    private String state() {
        return application().ask(Command.STATE.name());
    }

    @Override
    public final void checkRound() {
        jvms().forEach(ChildJvm::requireAlive);
        String state = state();
        if (!state.equals(initialState)) {
            throw new IllegalStateException(initialState + " has become " + state);
        }
    }

    @Override
    public final List<String> notes() {
        return List.of(initialState);
    }

    /** Starts a server that executes no commands. */
    final void startServer(String name, List<String> command) throws IOException {
        startLocal(name, untilEndOfInput(name, command));
    }

    /** Wraps the command of a server, so that it ends with the benchmark. */
    public static List<String> untilEndOfInput(String name, List<String> command) {
        return Stream.concat(Stream.of("sh", "-c", UNTIL_END_OF_INPUT, name), command.stream())
                .toList();
    }

    final void startApplication(String name, Class<?> main, String... arguments) throws IOException {
        startLocal(name, java(name, main, arguments));
    }

    private void startLocal(String name, List<String> command) throws IOException {
        startProcess(name, local(command), directory().resolve(name));
    }

    /** Clears the environment, which could name a proxy or override the product's settings. */
    static ProcessBuilder local(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().retainAll(Set.of("PATH", "LANG", "LC_ALL"));
        return builder;
    }

    final List<String> java(String name, Class<?> main, String... arguments) throws IOException {
        return ChildJvm.java(main, localOptions(name, HEAP_MIB), classPath(), arguments)
                .command();
    }

    final List<String> localOptions(String name, int heapMib) throws IOException {
        // With this file, the JVM never queries a name server.
        String host = Files.readString(Path.of("/proc/sys/kernel/hostname"));
        Path hosts = Files.writeString(
                Files.createDirectories(directory()).resolve(name + ".hosts"), "127.0.0.1 localhost " + host);
        List<String> options = options(name, heapMib);
        options.addAll(List.of("-Djava.net.preferIPv4Stack=true", "-Djdk.net.hosts.file=" + hosts));
        return options;
    }

    /** The classes of the benchmarks, and the jars of the other products. */
    public static String classPath() throws IOException {
        return classPath("");
    }

    /** The classes of the benchmarks, and those jars of the other products whose names have a prefix. */
    static String classPath(String prefix) throws IOException {
        if (!Files.exists(JARS)) {
            throw new IllegalStateException(JARS + " is missing; itests/bin/bench peers creates it");
        }
        return Stream.of(Files.readString(JARS).strip().split(File.pathSeparator))
                .filter(jar -> Path.of(jar).getFileName().toString().startsWith(prefix))
                .collect(Collectors.joining(File.pathSeparator, classes() + File.pathSeparator, ""));
    }

    /** Joins a text for each server with commas. */
    static String join(IntFunction<String> text) {
        return IntStream.range(0, COUNT).mapToObj(text).collect(Collectors.joining(","));
    }
}
