package io.ngrid.itests.processes;

import static java.io.File.pathSeparator;
import static java.util.stream.Collectors.joining;

import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Processes of the example in bundles/examples/orders: three nodes of one cluster, or clients of another. They are numbered from 0. */
final class OrderInstances implements AutoCloseable {
    static final Path JAR = Path.of("../../../bundles/examples/orders/target/orders.jar")
            .toAbsolutePath()
            .normalize();

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path directory;
    private final List<String> properties;
    private final int[] grid = Ports.free(3);
    private final int[] http;
    private final int[] jmx = Ports.free(3);
    private final Process[] instances;
    private final List<Process> processes = new CopyOnWriteArrayList<>();

    /** @param properties arguments for each instance, which must name the database */
    OrderInstances(Path directory, String... properties) {
        this(directory, 3, properties);
    }

    /** @param count the number of instances, which can exceed three only if they are {@linkplain #startClient clients} */
    OrderInstances(Path directory, int count, String... properties) {
        this.directory = directory;
        this.http = Ports.free(count);
        this.instances = new Process[count];
        this.properties = List.of(properties);
    }

    static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Timeouts.HANG)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsInstanceOf(IOException.class);
    }

    void start(int instance) throws IOException {
        // Only this class, because the other resources of the tests could configure Spring Boot.
        Path launcher = directory.resolve("launcher");
        String file = LoopbackJmx.class.getName().replace('.', '/') + ".class";
        if (Files.notExists(launcher)) {
            Files.createDirectories(launcher.resolve(file).getParent());
            try (InputStream bytes = LoopbackJmx.class.getResourceAsStream("/" + file)) {
                Files.copy(bytes, launcher.resolve(file));
            }
        }
        List<String> arguments = new ArrayList<>(List.of(
                "-cp",
                launcher + pathSeparator + JAR,
                LoopbackJmx.class.getName(),
                "" + jmx[instance],
                "com.example.OrderService",
                "--server.port=" + http[instance],
                "--ngrid.node.id=node-" + instance,
                "--ngrid.port=" + grid[instance],
                "--ngrid.peers="
                        + IntStream.of(grid)
                                .mapToObj(port -> "127.0.0.1:" + port)
                                .collect(joining(",")),
                "--ngrid.data.directory=node-" + instance,
                "--ngrid.operation.timeout=5s",
                "--ngrid.worker.orderWorker.lease=10s"));
        arguments.addAll(properties);
        instances[instance] = java("" + instance, arguments);
    }

    /** Starts an instance with the profile {@code client}. The properties must include those of {@code ngrid.client}. */
    void startClient(int instance) throws IOException {
        List<String> arguments = new ArrayList<>();
        // If the first instance is stopped, it leaves an archive of its classes, which shortens the later starts.
        if (instance == 0) {
            arguments.addAll(List.of("-XX:ArchiveClassesAtExit=classes.jsa", "-Xlog:cds=off"));
        } else if (!instances[0].isAlive()) {
            arguments.add("-XX:SharedArchiveFile=classes.jsa");
        }
        arguments.addAll(List.of(
                "-jar",
                JAR.toString(),
                "--spring.profiles.active=client",
                "--server.port=" + http[instance],
                "--ngrid.worker.orderWorker.lease=10s"));
        arguments.addAll(properties);
        instances[instance] = java("" + instance, arguments);
    }

    /** Starts a JVM that ends with the instances, and writes its output to {@code NAME.log}. */
    Process java(String name, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(QuickJvm.OPTIONS.strip().split(" +")));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".log").toFile()))
                .start();
        processes.add(process);
        return process;
    }

    Process process(int instance) {
        return instances[instance];
    }

    /** Sends SIGKILL, and waits for the end of the process. */
    void kill(int instance) {
        instances[instance].destroyForcibly().onExit().join();
    }

    /** Sends SIGTERM, and waits for the end of the process. */
    void stop(int instance) {
        instances[instance].destroy();
        await().alias("instance " + instance + " has stopped").until(() -> !instances[instance].isAlive());
    }

    void awaitReady(int instance) {
        awaitProbe(instance, "readiness");
    }

    void awaitProbe(int instance, String probe) {
        await().failFast("see " + directory.resolve(instance + ".log"), () -> !instances[instance].isAlive())
                .until(() -> get(instance, "/actuator/health/" + probe).statusCode() == 200);
    }

    @SuppressWarnings("BanJNDI") // the test has started this server
    JMXConnector connect(int instance) throws IOException {
        return JMXConnectorFactory.connect(LoopbackJmx.url(jmx[instance]));
    }

    HttpResponse<String> get(int instance, String path) throws IOException, InterruptedException {
        return Loopback.get(http[instance], path);
    }

    /** Returns the status, or 0 if the instance does not answer. */
    int put(int instance, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + http[instance] + path))
                .timeout(Timeouts.HANG)
                .PUT(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            return CLIENT.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException e) {
            return 0;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
