package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.KarafCluster;
import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.caches.BoundedCaches;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The Karaf processes of a test. They are killed when the test ends, and their logs are printed if it failed. */
final class KarafNodes implements BeforeEachCallback, AfterEachCallback {
    static final Path DISTRIBUTION =
            Path.of("../../../karaf-assembly/target/assembly").toAbsolutePath().normalize();

    static final Path JDK = Path.of(System.getProperty("java.home"));

    private final List<KarafInstance> instances = new ArrayList<>();
    private Path directory = Path.of("");

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        createDirectory();
    }

    void createDirectory() throws IOException {
        directory = Files.createTempDirectory("karaf-").toAbsolutePath();
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        close(context.getExecutionException().isPresent());
    }

    /** Kills all instances. After a failure, prints their logs and keeps their files. */
    void close(boolean failed) throws IOException {
        instances.forEach(KarafInstance::kill);
        for (KarafInstance instance : instances) {
            daemon(instance).ifPresent(KarafNodes::kill);
        }
        if (failed) {
            for (KarafInstance instance : instances) {
                Cleanup.printTail(instance.base().resolve("data/log/karaf.log"));
            }
            System.err.println("---- all files are in " + directory);
        } else {
            Cleanup.delete(directory);
        }
        instances.clear();
        Cleanup.assertNoProcess(directory);
    }

    Path directory() {
        return directory;
    }

    /** Three instances of the NGrid distribution. */
    KarafCluster assembly(String queue) throws IOException {
        KarafCluster cluster = new KarafCluster(DISTRIBUTION, directory);
        cluster.layOut(3, queue);
        for (KarafInstance instance : cluster.instances()) {
            add(instance);
        }
        return cluster;
    }

    /** Registers an instance that the test has created, and gives its user {@code karaf} the password {@code karaf}. */
    KarafInstance add(KarafInstance instance) throws IOException {
        instance.setPassword("karaf");
        return register(instance);
    }

    private KarafInstance register(KarafInstance instance) throws IOException {
        // Generating an RSA key takes a second, and every SSH command would parse the completion script.
        instance.edit("org.apache.karaf.shell.cfg", Map.of("algorithm", "EC", "keySize", "256"));
        Files.deleteIfExists(instance.base().resolve("etc/scripts/shell.completion.script"));
        instances.add(instance);
        return instance;
    }

    /** A Karaf as Apache ships it and prepared for Java 25, with a login and without any Maven repository, so that all else must come from a KAR. */
    KarafInstance stock(String id) throws IOException {
        return stock(id, KarafHost.LATEST);
    }

    /** The same with another version of Karaf, or another framework. */
    KarafInstance stock(String id, KarafHost host) throws IOException {
        Path home = host.home();
        int[] ports = Ports.free(3);
        KarafInstance instance = add(new KarafInstance(home, directory.resolve(id), id, ports[0], ports[1], ports[2]));
        instance.edit(
                "org.ops4j.pax.url.mvn.cfg",
                Map.of(
                        "org.ops4j.pax.url.mvn.localRepository",
                        directory.resolve("empty").toString(),
                        "org.ops4j.pax.url.mvn.repositories",
                        ""));
        // See assembly-property-edits.xml.
        instance.edit("system.properties", Map.of("sun.nio.ch.internalThreadPoolSize", "2"));
        host.configure(instance);
        return instance;
    }

    /** Waits until the boot features are installed: the shell accepts logins before it has all commands. */
    static void awaitBoot(KarafInstance instance) {
        await(instance.nodeId() + " has booted")
                .atMost(Duration.ofMinutes(5))
                .until(
                        () -> shell(instance, "kar:list; feature:list -i; service:list BootFinished"),
                        output -> output.contains("[org.apache.karaf.features.BootFinished]"));
    }

    /** Writes the AMQP server's file in a stock Karaf. The feature then does not install its own, so this one needs the permissions. */
    static void configureAmqp(KarafInstance instance, Map<String, String> values) throws IOException {
        Map<String, String> file = new HashMap<>();
        for (String key : List.of("admin.send", "admin.consume", "admin.create", "manager.send", "manager.consume")) {
            file.put("role." + key, "*");
        }
        file.putAll(values);
        instance.edit("io.ngrid.amqp.cfg", file);
    }

    /**
     * Edits a file of a running Karaf. A stock Karaf writes each configuration back to its file after reading it, and would
     * overwrite an edit made in between. This method therefore waits until those writes are complete.
     */
    static void reconfigure(KarafInstance instance, String file, Map<String, String> values) throws IOException {
        awaitWriteBacks(instance);
        instance.edit(file, values);
    }

    /** Waits until Karaf has read all changed files, and has written them back if it does that. */
    static void awaitWriteBacks(KarafInstance instance) throws IOException {
        // Files of one scan are read in any order, so only the second marker is certain to follow all earlier changes.
        awaitWriteBack(instance);
        awaitWriteBack(instance);
    }

    /** Karaf writes configurations back on one thread, in the order in which it has read them. */
    private static void awaitWriteBack(KarafInstance instance) throws IOException {
        FileTime unwritten = FileTime.fromMillis(0);
        Path draft = Files.writeString(Files.createTempFile(instance.base(), "marker", ".cfg"), "key = value\n");
        Path marker = instance.base().resolve("etc").resolve(draft.getFileName());
        Files.move(Files.setLastModifiedTime(draft, unwritten), marker);
        if (Files.readString(instance.base().resolve("etc/config.properties")).contains("enableConfigSave = false")) {
            String pid = marker.getFileName().toString().replace(".cfg", "");
            await(instance.nodeId() + " has read " + marker)
                    .until(() -> shell(instance, "config:list '(service.pid=" + pid + ")'")
                            .contains("key = value"));
            return;
        }
        await(instance.nodeId() + " has written back " + marker)
                .until(() -> !Files.getLastModifiedTime(marker).equals(unwritten));
    }

    /** Unpacks the distribution's archive, and sets the password as {@link #add} does. */
    KarafInstance unpacked() throws IOException {
        KarafInstance instance = unpackedWithoutPassword();
        instance.setPassword("karaf");
        return instance;
    }

    /** Unpacks the distribution's archive, as a user would. */
    KarafInstance unpackedWithoutPassword() throws IOException {
        Path home = Files.createDirectory(directory.resolve("karaf"));
        unpackDistribution(home);
        int[] ports = Ports.free(4);
        KarafInstance instance = register(new KarafInstance(home, home, "node-1", ports[0], ports[1], ports[2]));
        instance.edit("io.ngrid.node.cfg", Map.of("port", "" + ports[3]));
        return instance;
    }

    static void unpackDistribution(Path home) throws IOException {
        try (Stream<Path> built = Files.list(Path.of("../../../karaf-assembly/target"))) {
            Path archive = built.filter(file -> file.toString().endsWith(".tar.gz"))
                    .findFirst()
                    .orElseThrow();
            assertThat(run(new ProcessBuilder(
                            "tar", "xzf", archive.toString(), "--strip-components=1", "-C", home.toString())))
                    .isEmpty();
        }
    }

    /** Runs a script that the feature has installed in a {@link #stock} Karaf, and returns its output. */
    static String installedScript(KarafInstance instance, String name, String... arguments) throws IOException {
        ProcessBuilder script = new ProcessBuilder(
                "sh", instance.base().resolve("bin").resolve(name).toString());
        script.command().addAll(List.of(arguments));
        script.environment().put("KARAF_HOME", instance.home().toString());
        return run(script);
    }

    /** The process that {@code bin/start} left in the background: Karaf writes its ID to a file. */
    static Optional<ProcessHandle> daemon(KarafInstance instance) throws IOException {
        Path file = instance.base().resolve("karaf.pid");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        return ProcessHandle.of(Long.parseLong(Files.readString(file).trim()))
                .filter(process -> process.info()
                        .commandLine()
                        .orElse("")
                        .contains(instance.base().toString()));
    }

    static void emptyBoundedCaches(KarafInstance instance, Path directory) throws IOException {
        Path bundle = new TestBundle("caches")
                .packageOf(BoundedCaches.class)
                .header("Bundle-Activator", BoundedCaches.class.getName())
                .writeTo(directory);
        assertThat(shell(instance, "bundle:install -s " + bundle.toUri() + "; bundle:uninstall caches"))
                .doesNotContain("Error");
    }

    private static void kill(ProcessHandle process) {
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Returns the output of a shell command. Waits for a container that is still starting. */
    static String shell(KarafInstance instance, String command) {
        try {
            String output = KarafShell.run(instance.sshPort(), "karaf", instance::password, command);
            instance.mark(command + ": " + output);
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(command, e);
        }
    }

    /** Runs a command and returns its standard output and standard error. */
    static String run(ProcessBuilder command) throws IOException {
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.onExit().join();
        return output;
    }
}
