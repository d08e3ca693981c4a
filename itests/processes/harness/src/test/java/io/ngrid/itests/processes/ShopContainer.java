package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.shop.Gate;
import io.ngrid.itests.processes.shop.Journal;
import io.ngrid.itests.processes.shop.Order;
import io.ngrid.itests.processes.shop.Parcel;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** A stock Karaf with NGrid and the user's bundle of the package {@code shop}, operated through its shell. */
final class ShopContainer {
    private final KarafInstance karaf;

    ShopContainer(KarafInstance karaf) {
        this.karaf = karaf;
    }

    static ConditionFactory eventually() {
        return await().pollDelay(Duration.ZERO).atMost(Timeouts.HANG);
    }

    /** The bundle has the imports that bnd derives from the API of ea0598a1 and from its Kryo. */
    static TestBundle shop() {
        return new TestBundle("shop")
                .packageOf(Order.class)
                .header(
                        "Import-Package",
                        "io.ngrid.api;version=\"[1.1,2)\", com.esotericsoftware.kryo.*;version=\"[5.6,6)\", *");
    }

    String id() {
        return karaf.nodeId();
    }

    KarafInstance karaf() {
        return karaf;
    }

    /** Edits the files that the KAR ships, and declares the shop's queues. */
    void configure(Kar kar, Map<String, String> node) throws IOException {
        String shipped = "mvn:io.ngrid/ngrid-features/" + kar.version() + "/cfg/";
        Files.write(file("etc/io.ngrid.node.cfg"), kar.artifact(shipped + "node"));
        karaf.edit("io.ngrid.node.cfg", node);
        Files.write(file("etc/org.apache.karaf.command.acl.ngrid.cfg"), kar.artifact(shipped + "command-acl"));
        karaf.edit("org.apache.karaf.command.acl.ngrid.cfg", Map.of("queue-browse", "admin"));
        karaf.edit("io.ngrid.queue-default.cfg", Map.of("name", "invoices", "codec", "string"));
        Map<String, Class<?>> queues = Map.of("orders", Order.class, "parcels", Parcel.class);
        for (Map.Entry<String, Class<?>> queue : queues.entrySet()) {
            karaf.edit(
                    "io.ngrid.queue-" + queue.getKey() + ".cfg",
                    Map.of(
                            "name",
                            queue.getKey(),
                            "codec",
                            "kryo",
                            "classes",
                            queue.getValue().getName()));
        }
    }

    Path file(String name) {
        return karaf.base().resolve(name);
    }

    String shell(String command) {
        return KarafNodes.shell(karaf, command);
    }

    /** Runs a command that must succeed. */
    String run(String command) {
        String output = shell(command);
        assertThat(output).as("%s on %s", command, id()).doesNotContain("Error executing command", "Command not found");
        return output;
    }

    /** The cells of a command's table. */
    List<List<String>> table(String command) {
        return cells(run(command));
    }

    private static List<List<String>> cells(String output) {
        return output.lines()
                .filter(line -> line.contains("\t"))
                .map(line ->
                        Arrays.stream(line.split("\t", -1)).map(String::trim).toList())
                .toList();
    }

    /** A line of {@code ngrid:status}; empty while the node is not running. */
    String status(String property) {
        return cells(shell("ngrid:status --no-format")).stream()
                .filter(row -> row.get(0).equals(property))
                .map(row -> row.get(1))
                .findFirst()
                .orElse("");
    }

    /** The state of each bundle, by location. */
    Map<String, String> bundles() {
        Map<String, String> states = new TreeMap<>();
        table("bundle:list -t 0 -l --no-format").forEach(row -> states.put(row.get(4), row.get(1)));
        return states;
    }

    /** The IDs and names of the threads of NGrid and of its Netty. */
    List<String> threads() {
        return table("shell:threads --list --no-format").stream()
                .filter(row -> row.get(1).startsWith("ngrid-") || row.get(1).startsWith("globalEventExecutor"))
                .map(row -> row.get(0) + " " + row.get(1))
                .toList();
    }

    /** The content of NGrid's files in etc, by name. */
    Map<String, String> configuration() throws IOException {
        Map<String, String> content = new TreeMap<>();
        try (Stream<Path> files = Files.list(file("etc"))) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().contains("ngrid")) {
                    content.put(file.getFileName().toString(), Files.readString(file));
                }
            }
        }
        return content;
    }

    /** Runs one of the scripts that the feature installs. */
    String script(String name, String... arguments) throws IOException {
        return KarafNodes.installedScript(karaf, name, arguments);
    }

    List<String> journal(Journal journal) {
        return journal.read(karaf.base());
    }

    /** Returns when both workers are in a handler, where they stay until they are released or the node stops. */
    void holdHandlers() throws IOException {
        int held = journal(Journal.HELD).size();
        Files.createFile(file(Gate.FILE));
        awaitLines(Journal.HELD, held + 2);
    }

    void releaseHandlers() throws IOException {
        Files.deleteIfExists(file(Gate.FILE));
    }

    /** Waits until the producer and both workers have finished a call. A worker's second call proves the end of the first. */
    void awaitWork() {
        Map<Journal, Integer> goals = new TreeMap<>();
        Stream.of(Journal.OFFERED, Journal.BILLING, Journal.SHIPPING)
                .forEach(journal -> goals.put(journal, journal(journal).size() + 2));
        goals.forEach(this::awaitLines);
    }

    private void awaitLines(Journal journal, int lines) {
        eventually().alias(journal + " on " + id()).until(() -> journal(journal).size() >= lines);
    }
}
