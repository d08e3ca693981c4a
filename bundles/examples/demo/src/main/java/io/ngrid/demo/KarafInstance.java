package io.ngrid.demo;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Karaf process with its own base directory (etc, data, deploy) on a shared NGrid installation. It is started with
 * {@code bin/karaf server}, so that the child process is the JVM itself.
 */
public final class KarafInstance {
    static final String USER = "karaf";

    private static final String FELIX_HTTP = "org.apache.felix.http.cfg";

    private final Path home;
    private final Path base;
    private final String nodeId;
    private final int rmiRegistryPort;
    private final int rmiServerPort;
    private final int sshPort;
    private Path data;
    private int httpPort = -1;
    private Path javaHome = Path.of(System.getProperty("java.home"));
    private @Nullable Process process;

    /**
     * Creates a base directory. HTTP is off until {@link #enableHttp} is called.
     *
     * @param home the distribution
     * @param base the new base directory, or the distribution itself to run it in place
     * @param nodeId the ID of the node
     * @param rmiRegistryPort the port of the RMI registry
     * @param rmiServerPort the port of the JMX server
     * @param sshPort the port of the remote shell
     * @throws IOException if the files cannot be copied
     */
    public KarafInstance(Path home, Path base, String nodeId, int rmiRegistryPort, int rmiServerPort, int sshPort)
            throws IOException {
        this.home = home;
        this.base = base;
        this.data = base.resolve("data");
        this.nodeId = nodeId;
        this.rmiRegistryPort = rmiRegistryPort;
        this.rmiServerPort = rmiServerPort;
        this.sshPort = sshPort;
        if (!base.equals(home)) {
            copy(home.resolve("etc"), base.resolve("etc"));
        }
        Files.createDirectories(base.resolve("data/log"));
        Files.createDirectories(base.resolve("deploy"));
        edit(
                "org.apache.karaf.management.cfg",
                Map.of("rmiRegistryPort", "" + rmiRegistryPort, "rmiServerPort", "" + rmiServerPort));
        edit("org.apache.karaf.shell.cfg", Map.of("sshHost", "127.0.0.1", "sshPort", "" + sshPort));
        if (Files.exists(base.resolve("etc").resolve(FELIX_HTTP))) {
            edit(FELIX_HTTP, Map.of("org.apache.felix.http.enable", "false"));
        }
    }

    /**
     * Configures Felix HTTP and Pax Web, whichever is installed, to listen on loopback.
     *
     * @param port the HTTP port
     * @throws IOException if the files cannot be written
     */
    public void enableHttp(int port) throws IOException {
        httpPort = port;
        edit(
                FELIX_HTTP,
                Map.of(
                        "org.apache.felix.http.enable", "true",
                        "org.apache.felix.http.host", "127.0.0.1",
                        "org.osgi.service.http.port", "" + port));
        edit(
                "org.ops4j.pax.web.cfg",
                Map.of("org.ops4j.pax.web.listening.addresses", "127.0.0.1", "org.osgi.service.http.port", "" + port));
    }

    /**
     * Returns the HTTP port.
     *
     * @return the port, or -1 if HTTP is off
     */
    public int httpPort() {
        return httpPort;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    /**
     * Sets keys in a configuration file in etc, creating the file if necessary. A running Karaf picks up the change.
     *
     * @param file the file name
     * @param values the keys and values to set
     * @throws IOException if the file cannot be written
     */
    public void edit(String file, Map<String, String> values) throws IOException {
        Path path = base.resolve("etc").resolve(file);
        List<String> lines = new ArrayList<>();
        if (Files.exists(path)) {
            boolean replaced = false;
            boolean continued = false;
            for (String line : Files.readAllLines(path)) {
                if (!continued) {
                    int equals = line.indexOf('=');
                    replaced = equals >= 0
                            && values.containsKey(line.substring(0, equals).trim());
                }
                continued = line.endsWith("\\");
                if (!replaced) {
                    lines.add(line);
                }
            }
        }
        values.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry -> lines.add(entry.getKey() + " = " + entry.getValue()));
        Path temporary = path.resolveSibling("." + file + ".new");
        Files.write(temporary, lines);
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Replaces all users with the admin {@code karaf}, in a file that only its owner can read.
     *
     * @param password the admin's password
     * @throws IOException if the file cannot be written
     */
    public void setPassword(String password) throws IOException {
        Path draft = Files.createTempFile(base.resolve("etc"), ".users", null);
        Files.write(
                draft,
                List.of(
                        USER + " = " + password + ",_g_:admingroup",
                        "_g_\\:admingroup = group,admin,manager,viewer,systembundles,ssh"));
        Files.move(draft, base.resolve("etc/users.properties"), StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Reads the password of the user {@code karaf}.
     *
     * @return the password
     * @throws IOException if the file cannot be read, or the first start has not yet generated the password
     */
    public String password() throws IOException {
        Path file = base.resolve("etc/users.properties");
        Properties users = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            users.load(in);
        }
        String entry = users.getProperty(USER);
        if (entry == null) {
            throw new IOException(file + " has no user " + USER);
        }
        return entry.split(",", 2)[0];
    }

    /**
     * Adds a feature to those that Karaf installs on its first start.
     *
     * @param feature the name of the feature
     * @throws IOException if the file cannot be written
     */
    public void bootFeature(String feature) throws IOException {
        Path path = base.resolve("etc/org.apache.karaf.features.cfg");
        String text = Files.readString(path);
        Files.writeString(path, text.replaceFirst("featuresBoot *=", "featuresBoot = " + feature + ", "));
    }

    /**
     * Selects a JVM other than the current one for the next start.
     *
     * @param home the JDK directory
     */
    public void runOn(Path home) {
        javaHome = home;
    }

    /**
     * Selects a {@code KARAF_DATA} other than {@code data}. The log stays in {@code data/log}.
     *
     * @param directory an existing directory
     */
    public void useDataDirectory(Path directory) {
        data = directory;
    }

    /**
     * Starts the process without waiting for the node to come up.
     *
     * @throws IOException if the process cannot be started
     */
    public void start() throws IOException {
        ProcessBuilder builder = script("karaf", "server");
        Map<String, String> env = builder.environment();
        env.put("KARAF_EXEC", "exec");
        env.put("CHECK_ROOT_INSTANCE_RUNNING", "false"); // instances share one installation
        env.put("EXTRA_JAVA_OPTS", "-Xms64m -Xmx192m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        File out = base.resolve("console.log").toFile();
        builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(out))
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
        process = builder.start();
    }

    /**
     * Prepares a script of the installation to run against this base directory.
     *
     * @param name the name of the script in bin
     * @param arguments the arguments of the script
     * @return the process builder
     */
    public ProcessBuilder script(String name, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(home.resolve("bin").resolve(name).toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> env = builder.environment();
        env.put("KARAF_BASE", base.toString());
        env.put("KARAF_ETC", base.resolve("etc").toString());
        env.put("KARAF_DATA", data.toString());
        env.put("KARAF_LOG", base.resolve("data/log").toString());
        env.put("JAVA_HOME", javaHome.toString());
        return builder;
    }

    /** Kills the process with SIGKILL and waits for it to exit. */
    public void kill() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
            awaitUninterruptibly(running, 30);
        }
    }

    /** Stops the process gracefully, and kills it if it has not exited after 30 seconds. */
    public void stop() {
        Process running = process;
        if (running != null && running.isAlive()) {
            running.destroy();
            if (!awaitUninterruptibly(running, 30)) {
                kill();
            }
        }
    }

    /** Requests a graceful stop without waiting. */
    public void askToStop() {
        Process running = process;
        if (running != null) {
            running.destroy();
        }
    }

    private static boolean awaitUninterruptibly(Process running, int seconds) {
        boolean interrupted = false;
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        try {
            while (true) {
                try {
                    return running.waitFor(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Returns whether the process is running.
     *
     * @return {@code true} if it is running
     */
    public boolean isAlive() {
        Process running = process;
        return running != null && running.isAlive();
    }

    /**
     * Returns the process ID.
     *
     * @return the ID, or -1 if the process was never started
     */
    public long pid() {
        Process running = process;
        return running == null ? -1 : running.pid();
    }

    /**
     * Returns the ID of the node.
     *
     * @return the node ID
     */
    public String nodeId() {
        return nodeId;
    }

    /**
     * Returns the installation.
     *
     * @return the directory
     */
    public Path home() {
        return home;
    }

    /**
     * Returns the base directory.
     *
     * @return the directory
     */
    public Path base() {
        return base;
    }

    /**
     * Returns the port of the remote shell.
     *
     * @return the port
     */
    public int sshPort() {
        return sshPort;
    }

    /**
     * Returns the address of the JMX server.
     *
     * @return the service URL
     */
    public String jmxUrl() {
        return "service:jmx:rmi://127.0.0.1:" + rmiServerPort + "/jndi/rmi://127.0.0.1:" + rmiRegistryPort
                + "/karaf-root";
    }

    /**
     * Returns the end of the log, for diagnosing failures.
     *
     * @param count the maximum number of lines
     * @return the lines
     */
    public List<String> lastLogLines(int count) {
        Path log = base.resolve("data/log/karaf.log");
        try {
            Path source = Files.exists(log) ? log : base.resolve("console.log");
            List<String> lines = Files.exists(source) ? Files.readAllLines(source) : List.of();
            return lines.subList(Math.max(0, lines.size() - count), lines.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Appends a marker line to the container's console log.
     *
     * @param line the line
     * @throws IOException if the log cannot be written
     */
    public void mark(String line) throws IOException {
        Files.writeString(
                base.resolve("console.log"), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
