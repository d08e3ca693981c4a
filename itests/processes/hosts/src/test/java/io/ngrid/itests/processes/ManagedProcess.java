package io.ngrid.itests.processes;

import static java.io.File.pathSeparator;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** A process of the program in {@code managed-project}: a plain-Java node with {@code ngrid-jmx}, and only the libraries that Maven resolves. */
final class ManagedProcess {
    /** The users of the remote connector. Their password is their name. */
    static final String READ_WRITE = "olga";

    static final String READ_ONLY = "victor";

    private static final String MAIN = "com.example.managed.Main";

    private final String id;
    private final String description;
    private final Path directory;
    private final int httpPort = Ports.free(1)[0];
    private final int jmxPort = Ports.free(1)[0];
    private final Process process;

    ManagedProcess(Path project, String javaHome, boolean modular, String id, int port, String peers)
            throws IOException {
        this.id = id;
        description = id + " on " + Path.of(javaHome).getFileName() + (modular ? ", module path" : ", class path");
        directory = Files.createDirectory(project.resolveSibling(id));
        String path = project.resolve("target/classes") + pathSeparator + libraries(project);
        List<String> command = java(javaHome);
        command.add("-Djava.rmi.server.hostname=127.0.0.1");
        command.addAll(
                modular
                        ? List.of(
                                "--module-path",
                                path,
                                "--add-modules",
                                "ALL-MODULE-PATH,java.sql",
                                "--module",
                                "com.example.managed/" + MAIN)
                        : List.of("-cp", path, MAIN));
        command.addAll(List.of(id, "" + port, peers, "" + httpPort));
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }

    static String libraries(Path project) throws IOException {
        return Files.readString(project.resolve("classpath.txt"));
    }

    static List<String> java(String home) {
        List<String> command =
                new ArrayList<>(List.of(Path.of(home, "bin", "java").toString(), "-Xmx256m"));
        command.addAll(List.of(QuickJvm.OPTIONS.trim().split(" +")));
        return command;
    }

    /**
     * Waits for the program, and starts the JDK's remote connector on loopback. The equivalent system properties would also start the local
     * connector, which listens on all addresses.
     */
    void openConnector() throws IOException, AttachNotSupportedException {
        await(id + " serves its metrics")
                .failFast(id + " has ended", () -> !process.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> metrics().statusCode() == 200);
        Path passwords = Files.writeString(
                directory.resolve("jmx.password"), "%1$s %1$s\n%2$s %2$s\n".formatted(READ_WRITE, READ_ONLY));
        Files.setPosixFilePermissions(passwords, PosixFilePermissions.fromString("rw-------"));
        Path access = Files.writeString(
                directory.resolve("jmx.access"), READ_WRITE + " readwrite\n" + READ_ONLY + " readonly\n");
        Properties settings = new Properties();
        Map.of(
                        "host", "127.0.0.1",
                        "port", jmxPort,
                        "rmi.port", jmxPort,
                        "ssl", false,
                        "password.file", passwords,
                        "access.file", access)
                .forEach((key, value) -> settings.setProperty("com.sun.management.jmxremote." + key, value.toString()));
        VirtualMachine jvm = VirtualMachine.attach("" + process.pid());
        try {
            jvm.startManagementAgent(settings);
        } finally {
            jvm.detach();
        }
    }

    @SuppressWarnings("BanJNDI") // a fixed address on loopback
    JMXConnector connect(String user) throws IOException {
        return JMXConnectorFactory.connect(
                new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + jmxPort + "/jmxrmi"),
                Map.of(JMXConnector.CREDENTIALS, new String[] {user, user}));
    }

    /** The name of an MBean of this node, such as {@code Node} or {@code Queue,name=orders}. */
    ObjectName bean(String type) throws MalformedObjectNameException {
        return new ObjectName("io.ngrid:node=" + id + ",type=" + type);
    }

    HttpResponse<String> metrics() throws IOException, InterruptedException {
        return Loopback.get(httpPort, "/metrics");
    }

    /** Lets the application act on a queue, topic or map of orders. */
    String act(String action, String name, String codec) throws IOException, InterruptedException {
        HttpResponse<String> response = Loopback.get(httpPort, "/app/" + action + "/" + name + "/" + codec);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    String id() {
        return id;
    }

    Path directory() {
        return directory;
    }

    Path log() {
        return directory.resolve("output.log");
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public String toString() {
        return description;
    }
}
