package io.ngrid.itests.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Ports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The packaged JMS client libraries. Each application runs in its own process, with nothing from the class path of the test.
 *
 * <p>A library must bring no dependency other than the JMS API and SLF4J, and have no name in common with Qpid JMS or Netty. It must work
 * alone, beside them, and with a node of the last release.
 */
class ClientLibraryIT {
    private static final String LAST_RELEASE = "../releases/level-15-7c56aa2c2/jars";
    private static final String LAST_LEVEL = "15";

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void anApplicationInheritsOnlyTheApiAndSlf4j(ClientLibrary library) throws Exception {
        assertThat(library.classPath())
                .map(jar -> jar.getFileName().toString().replaceFirst("-\\d.*", ""))
                .endsWith(library == ClientLibrary.JAKARTA ? "jakarta.jms-api" : "geronimo-jms_2.0_spec", "slf4j-api")
                .hasSize(3);
    }

    @ParameterizedTest
    @EnumSource
    void theJarSharesNoNameWithQpidJmsOrNetty(ClientLibrary library) throws IOException {
        try (JarFile jar = new JarFile(library.jar().toFile())) {
            assertThat(files(jar))
                    .filteredOn(name -> !name.matches("(META-INF/services/)?io/ngrid/jms/.*|META-INF/maven/.*"))
                    .containsExactlyInAnyOrder(
                            "META-INF/MANIFEST.MF",
                            "META-INF/LICENSE",
                            "META-INF/NOTICE",
                            "META-INF/THIRD-PARTY-NOTICES.txt");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theJarHasTheFactoriesThatQpidJmsLooksUp(ClientLibrary library) throws IOException {
        String services = "META-INF/services/" + (ClientLibrary.SHADED + "org.apache.qpid.jms.").replace('.', '/');
        try (JarFile jar = new JarFile(library.jar().toFile())) {
            assertThat(files(jar))
                    .filteredOn(name -> name.startsWith(services))
                    .map(name -> name.substring(services.length()))
                    .contains("provider/amqp", "provider/amqps", "transports/tcp", "transports/ssl", "sasl/PLAIN")
                    .allSatisfy(name -> {
                        Properties factory = new Properties();
                        factory.load(jar.getInputStream(jar.getEntry(services + name)));
                        assertThat(jar.getEntry(factory.getProperty("class").replace('.', '/') + ".class"))
                                .isNotNull();
                    });
        }
    }

    @ParameterizedTest
    @EnumSource
    void theNoticesNameEachLibraryInTheJar(ClientLibrary library) throws IOException {
        try (JarFile jar = new JarFile(library.jar().toFile())) {
            JarEntry notices = jar.getJarEntry("META-INF/THIRD-PARTY-NOTICES.txt");
            assertThat(new String(jar.getInputStream(notices).readAllBytes(), UTF_8))
                    .contains(files(jar).stream()
                            .filter(name -> name.startsWith("META-INF/maven/") && !name.contains("jctools"))
                            .map(name -> name.split("/", -1)[3])
                            .toList());
        }
    }

    private static List<String> files(JarFile jar) {
        return jar.stream()
                .filter(entry -> !entry.isDirectory())
                .map(JarEntry::getName)
                .toList();
    }

    @Test
    @Tag("jms")
    void worksAlone() throws Exception {
        try (Endpoints cluster = new Endpoints(directory)) {
            for (ClientLibrary library : ClientLibrary.values()) {
                run(library, List.of(), Map.of(), String.join(",", cluster.addresses()));
            }
        }
    }

    @Test
    @Tag("jms")
    void theLibraryOfTheLastReleaseWorksWithThisBuild() throws Exception {
        try (Endpoints cluster = new Endpoints(directory)) {
            run(
                    ClientLibrary.JAKARTA,
                    List.of(ClientLibrary.LAST_RELEASE),
                    Map.of(),
                    String.join(",", cluster.addresses()));
        }
    }

    @Test
    @Tag("jms")
    void worksWithTlsBesideStockQpidJmsAndAnOlderNetty() throws Exception {
        ServerCertificate certificate = ServerCertificate.create(directory.resolve("tls"));
        try (Endpoints cluster = new Endpoints(directory, certificate)) {
            for (ClientLibrary library : ClientLibrary.values()) {
                List<Path> others = new ArrayList<>(ClientLibrary.jarsIn("target/stock-libraries"));
                others.add(library.stockClient());
                run(library, others, certificate.trust(), cluster.addresses().get(0));
            }
        }
    }

    /** The old node keeps the cluster at its feature level, as during an upgrade. */
    @Test
    @Tag("jms")
    void worksWithBothNodesOfAClusterThatHasOneOfTheLastRelease() throws Exception {
        List<Path> release = new ArrayList<>(ClientLibrary.jarsIn(LAST_RELEASE));
        ClientLibrary.testClassPath().stream()
                .filter(entry -> !entry.getFileName().toString().matches("ngrid-(?!testkit|amqp-clients).*"))
                .forEach(release::add);
        int[] ports = Ports.free(4);
        try (Program old = node(0, release, ports);
                Program current = node(1, ClientLibrary.testClassPath(), ports)) {
            for (Program node : List.of(old, current)) {
                node.awaitWhileRunning().until(() -> node.query("state").matches("LEADER|FOLLOWER"));
                node.awaitWhileRunning().until(() -> node.query("level").equals(LAST_LEVEL));
            }
            for (ClientLibrary library : ClientLibrary.values()) {
                run(library, List.of(), Map.of(), "amqp://127.0.0.1:" + ports[2]);
                run(library, List.of(), Map.of(), "amqp://127.0.0.1:" + ports[3]);
            }
        }
    }

    /** @param ports those of the two nodes, and then those of their AMQP servers */
    private Program node(int index, List<Path> classPath, int[] ports) throws IOException {
        String id = "node-" + (index + 1);
        List<String> command = Program.java(
                classPath,
                NodeProcess.class.getName(),
                id,
                String.valueOf(ports[index]),
                "127.0.0.1:" + ports[0] + ",127.0.0.1:" + ports[1],
                directory.resolve(id).toString(),
                String.valueOf(ports[2 + index]));
        return new Program(id, command, Map.of());
    }

    /** @param others further jars, such as stock Qpid JMS with its libraries. They come first, so they win every conflict. */
    private void run(ClientLibrary library, List<Path> others, Map<String, String> environment, String address)
            throws Exception {
        Path classes = compile(library);
        List<Path> classPath = new ArrayList<>(others);
        classPath.addAll(library.classPath());
        classPath.add(classes);
        String queue = classes.getFileName().toString();
        List<String> command = Program.java(
                classPath, ClientApplication.class.getName(), address, Endpoints.USER, Endpoints.PASSWORD, queue);
        if (others.contains(library.stockClient())) {
            command.add("org.apache.qpid.jms.JmsConnectionFactory");
        }
        try (Program application = new Program("application", command, environment)) {
            assertThat(application.awaitSuccess())
                    .as("%s through %s", library, address)
                    .anyMatch(line -> line.matches("version: \\d+\\.\\d+\\.\\d+"))
                    .filteredOn(line -> line.startsWith("received "))
                    .containsExactly(
                            "received first: one",
                            "received recovered: one again",
                            "received transacted: [two]",
                            "received rolled back: [two] again",
                            "received committed: three");
        }
    }

    private Path compile(ClientLibrary library) throws Exception {
        Path classes = Files.createTempDirectory(directory, "application-");
        String text = Files.readString(
                Path.of("src/test/java", ClientApplication.class.getName().replace('.', '/') + ".java"));
        Path source = Files.writeString(
                classes.resolve("ClientApplication.java"), text.replace("jakarta.jms", library.api()));
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        String[] options = {
            "-proc:none",
            "-Xlint:all",
            "-Werror",
            "-cp",
            Program.join(library.classPath()),
            source.toString(),
            "-d",
            classes.toString()
        };
        int status = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, options);
        assertThat(status).as(messages.toString(UTF_8)).isZero();
        return classes;
    }
}
