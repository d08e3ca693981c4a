package io.ngrid.itests.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NGridNode;
import io.ngrid.demo.KarafInstance;
import io.ngrid.demo.NodeProbe;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The distribution, unpacked and started with its scripts as an operator would. */
@Tag("manual")
class DistributionIT {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final String COMMANDS = "These commands move it: ";

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private KarafInstance karaf;

    /**
     * Early configuration files named a directory that {@code karaf clean} deletes. The log explains how to move the
     * data.
     */
    @Test
    void cleanKeepsTheDataOnceTheAdviceWasFollowed() throws IOException {
        karaf = karafs.unpackedWithoutPassword();
        Files.writeString(users(), "alice = secret,viewer\n", StandardOpenOption.APPEND);
        karaf.edit("io.ngrid.node.cfg", Map.of("data.directory", "${karaf.data}/ngrid"));
        // A new node refuses that directory, so a plain one leaves its data there.
        try (NGridNode earlier = NGridNodes.start(Timeouts.config()
                .port(0)
                .dataDirectory(karaf.base().resolve("data/ngrid"))
                .build())) {
            await().atMost(LONG).until(earlier::canServe);
        }
        List<String> image = Image.files(karaf.base());
        script("start");
        String password = generatedPassword(); // bin/client may follow immediately
        awaitShell("ngrid:queue-offer default kept", "offered");
        assertThat(karaf.base().resolve("etc/host.key")).exists();
        assertThat(Image.files(karaf.base()))
                .as("an image built after this run")
                .containsExactlyInAnyOrderElementsOf(image);
        assertThat(karaf.base().resolve("data/ngrid/identity")).exists();

        List<String> advice = advice();
        assertThat(advice).hasSize(1);
        String commands = advice.get(0).substring(advice.get(0).indexOf(COMMANDS) + COMMANDS.length());
        KarafNodes.run(withOptions(new ProcessBuilder("sh", "-c", commands)));
        awaitShell("ngrid:queue-browse default", "kept");
        assertThat(advice()).isEqualTo(advice);
        assertThat(karaf.base().resolve("data/ngrid")).doesNotExist();

        stop();
        assertThat(script("ngrid-verify"))
                .contains("Reading " + karaf.base().resolve("ngrid"))
                .contains("verify: OK");
        if (OS.LINUX.isCurrentOs()) { // ngrid-run needs it
            assertThatAServiceGetsNoSecretOfThisRun();
        }
        Path cleaned = Files.writeString(karaf.base().resolve("data/witness"), "");
        script("start", "clean");
        awaitShell("ngrid:queue-browse default", "kept");
        assertThat(cleaned).doesNotExist();
        assertThat(karaf.password()).isEqualTo(password);
        assertThat(advice()).isEqualTo(advice);
    }

    private void assertThatAServiceGetsNoSecretOfThisRun() throws IOException {
        Path service = karafs.directory().resolve("service");
        ProcessBuilder check = withOptions(new ProcessBuilder(karaf.base() + "/bin/ngrid-run", "--check"));
        check.environment().put("KARAF_BASE", service.toString());
        assertThat(KarafNodes.run(check)).isEmpty();

        String secret = "\nkaraf.shutdown.command";
        assertThat(karaf.base().resolve("etc/config.properties")).content().contains(secret);
        assertThat(service.resolve("etc/config.properties")).content().doesNotContain(secret);
        assertThat(service.resolve("etc/host.key")).doesNotExist();

        Path image = Image.users(karaf.base(), karafs.directory());
        assertThat(Files.getPosixFilePermissions(image)).contains(PosixFilePermission.OTHERS_READ);
        for (Path users : List.of(service.resolve("etc/users.properties"), image)) {
            assertThat(users).content().contains("\nalice = secret,").doesNotContain(karaf.password());
        }
    }

    private Path users() {
        return karaf.base().resolve("etc/users.properties");
    }

    private String generatedPassword() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(users())))
                .isEqualTo("rw-------");
        assertThat(karaf.password()).matches("generated-[0-9a-f]{32}");
        return karaf.password();
    }

    @Test
    void scriptsAndNodeReadTheSameConfiguration() throws IOException {
        karaf = karafs.unpackedWithoutPassword();
        Files.writeString(
                karaf.base().resolve("bin/setenv"),
                "export DATA=env ID=node-7 IO_NGRID_NODE_NODE_ID='$[env:ID]' KARAF_OPTS=-Dfrom.option=option\n");
        Files.writeString(karaf.base().resolve("etc/a-secret"), "secret");
        karaf.edit("custom.system.properties", Map.of("from.system", "system"));
        karaf.edit("custom.properties", Map.of("from.framework", "framework"));
        karaf.edit(
                "io.ngrid.node.cfg",
                Map.of(
                        "data.directory",
                        "${env:DATA} ${env:NGRID_UNSET:-default}/${cluster}/${from.option}/\\\n  ${from.system}/${from.framework}/$[secret:a-secret]"));
        Path node = karaf.base().resolve("etc/io.ngrid.node.cfg");
        Files.writeString(node, Files.readString(node).replace("data.directory =", "Data.Directory ="));
        karaf.edit("io.ngrid.queue-orders.cfg", Map.of("Name", "orders"));
        karaf.edit("io.ngrid.map-prices.cfg", Map.of("NAME", "prices"));
        Path data = karaf.base().toRealPath().resolve("env default/ngrid/option/system/framework/secret");
        Path backup = karafs.directory().resolve("backup");
        karaf.enableHttp(Ports.free(1)[0]);

        script("start");
        awaitShell("ngrid:queue-offer orders kept", "offered");
        awaitShell("ngrid:map-list", "prices");
        assertThat(KarafNodes.shell(karaf, "ngrid:backup " + backup + "; ngrid:tls-init certificates"))
                .contains("node-7");
        awaitProbe("ready", 200);
        new ConsoleClient("http://127.0.0.1:" + karaf.httpPort() + "/ngrid/", "karaf", karaf.password())
                .get("overview");
        stop();
        assertThat(log().lines())
                .as("the log of a healthy start, login and stop")
                .noneMatch(line -> line.matches(".*\\| (WARN|ERROR) .*"));

        assertThat(script("ngrid-verify")).contains("Reading " + data, "verify: OK");
        assertThat(script("ngrid-export")).contains("Reading " + data, "kept");
        Cleanup.delete(data);
        assertThat(script("ngrid-restore", backup.toString())).contains("node-7");
        assertThat(data.resolve("identity")).exists();

        Files.writeString(node, "data.directory = ${karaf.base}/x${env:NGRID_UNSET}\n");
        assertThat(script("ngrid-verify"))
                .contains("${env:NGRID_UNSET} has no value")
                .doesNotContain("Reading");
        assertThat(script("ngrid-restore", backup.toString())).contains("${env:NGRID_UNSET} has no value", "FAILED");
        assertThat(script("ngrid-export", data.toString())).contains("kept");
    }

    @Test
    void configCommandsKeepTheNodesFile() throws IOException {
        karaf = karafs.unpacked();
        Path file = karaf.base().resolve("etc/io.ngrid.node.cfg");
        List<String> lines = Files.readAllLines(file);
        karaf.start();
        awaitShell("ngrid:queue-offer default kept", "offered");

        KarafNodes.shell(
                karaf,
                "config:property-get -p io.ngrid.node cluster; ".repeat(100)
                        + "config:property-set -p io.ngrid.node backup.keep 3; config:property-set -p io.ngrid.node backup.zone CET");

        await().atMost(LONG)
                .untilAsserted(() -> assertThat(file.resolveSibling("io.ngrid.node.cfg.last-good"))
                        .content()
                        .contains("backup.keep = 3", "backup.zone = CET"));
        assertThat(Files.readAllLines(file)).containsAll(lines);

        awaitShell("ngrid:check --may-stop", "FAIL stop writes need 1 of 1 voters");
        KarafNodes.shell(karaf, "config:delete io.ngrid.node");
        awaitShell("ngrid:status", "its configuration was deleted");
        awaitShell("ngrid:check --may-stop", "OK   stop no node is running here");
        Files.write(file, List.of("# saved again"), StandardOpenOption.APPEND);
        awaitShell("ngrid:queue-browse default", "kept");
    }

    /** The JDK's debug agent stands for any agent with a port. */
    @ParameterizedTest
    @ValueSource(strings = {"EXTRA_JAVA_OPTS", "JAVA_TOOL_OPTIONS"})
    void scriptsWorkWithAnAgentInSetenv(String variable) throws IOException {
        karaf = karafs.unpackedWithoutPassword();
        Files.writeString(karaf.base().resolve("bin/setenv"), """
                export EXTRA_JAVA_OPTS='-Xms128m -Xmx192m -XX:+UseParallelGC -XX:TieredStopAtLevel=1'
                export %1$s="$%1$s -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:%2$d"
                """.formatted(variable, Ports.free(1)[0]));
        karaf.start();
        awaitShell("ngrid:check --ready", "catchup complete");
        assertThat(log()).doesNotContain(generatedPassword());

        for (String line : List.of(
                "ngrid-check --ready|catchup complete",
                "status|Running",
                "client ngrid:queue-list|default",
                "ngrid-verify|Reading")) {
            String[] parts = line.split("\\|", 2);
            ProcessBuilder script = new ProcessBuilder("sh", "-c", "bin/" + parts[0]);
            assertThat(KarafNodes.run(script.directory(karaf.base().toFile()))).contains(parts[1]);
        }
    }

    @Test
    void httpSurvivesATakenPortAnUpgradeAndAMissingNode() throws Exception {
        karaf = karafs.unpacked();
        int amqpPort = Ports.free(1)[0];
        Files.write(
                karaf.base().resolve("etc/io.ngrid.amqp.cfg"),
                Kar.built()
                        .artifact("mvn:io.ngrid/ngrid-features/" + Kar.built().version() + "/cfg/amqp"));
        karaf.edit("io.ngrid.amqp.cfg", Map.of("port", "" + amqpPort));
        karaf.bootFeature("ngrid-jms, ngrid-jakarta-jms");
        try (ServerSocket taken = new ServerSocket(Ports.free(1)[0], 1, InetAddress.getLoopbackAddress())) {
            karaf.enableHttp(taken.getLocalPort());
            karaf.start();
            KarafNodes.awaitBoot(karaf);
            awaitShell("ngrid:queue-offer default kept", "offered");
            await().atMost(LONG).until(() -> log().contains("Address already in use"));
        }
        karaf.enableHttp(Ports.free(1)[0]);
        awaitProbe("ready", 200);
        assertThat(log()).doesNotContain("HTTP:8080", "0.0.0.0:");
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(
                                Loopback.get(karaf.httpPort(), "/").headers().firstValue("Location"))
                        .hasValue("ngrid/"));
        assertThat(Loopback.get(karaf.httpPort(), "/other").statusCode()).isEqualTo(404);

        Kar next = NextKar.withNewApi(Kar.built(), karafs.directory());
        useEveryBundle(amqpPort);
        assertThat(KarafNodes.shell(karaf, "ngrid:release-install " + next.file()))
                .contains("nothing was installed: the cluster cannot spare this node");
        String install = "ngrid:release-install --force " + next.file();
        assertThat(KarafNodes.shell(karaf, "bundle:stop io.ngrid.json; " + install))
                .contains(
                        "io.ngrid.json stays stopped",
                        "Warning: bin/karaf clean would reinstall",
                        "OK: the node runs " + next.version());
        assertThat(KarafNodes.shell(karaf, "bundle:status io.ngrid.json; bundle:start io.ngrid.json"))
                .contains("Resolved");
        awaitShell("bundle:list -l", "mvn:io.ngrid/ngrid-console/" + next.version());
        awaitProbe("ready", 200);
        assertThat(KarafNodes.shell(karaf, "bundle:list -l").lines())
                .filteredOn(line -> line.matches(".*/ngrid-(node|metrics|console)/.*"))
                .hasSize(3)
                .allMatch(line -> line.contains("/" + next.version()));
        useEveryBundle(amqpPort);
        await().atMost(LONG)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(classesWithOldCopies()).isEmpty());

        returnsAfterAKillIfTheAmqpServerDoesNotStart(next, amqpPort);
        Files.delete(karaf.base().resolve("etc/io.ngrid.node.cfg"));
        await().atMost(LONG)
                .until(() -> Loopback.get(karaf.httpPort(), "/ngrid-metrics/metrics")
                        .body()
                        .contains("ngrid_node_running 0"));
        awaitProbe("ready", 503);
        awaitProbe("live", 200);
        assertHttpsAsDocumented();
    }

    /** The JVM dies while Karaf installs the bundles, and another program takes the AMQP port before it is back. */
    private void returnsAfterAKillIfTheAmqpServerDoesNotStart(Kar running, int amqpPort) throws Exception {
        int deployments = log().split("Installing bundles:", -1).length;
        CompletableFuture<String> shell = CompletableFuture.supplyAsync(
                () -> KarafNodes.shell(karaf, "ngrid:release-install --force " + System.getProperty("ngrid.kar")),
                task -> new Thread(task).start());
        await().atMost(LONG)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> log().split("Installing bundles:", -1).length > deployments);
        karaf.kill();
        shell.exceptionally(Throwable::toString).join();

        Path progress = karaf.base().resolve("data/ngrid-install/progress.log");
        try (ServerSocket taken = new ServerSocket(amqpPort, 1, InetAddress.getLoopbackAddress())) {
            karaf.start();
            await().atMost(Timeouts.HANG).until(() -> Files.readString(progress).contains("Returning to"));
        }
        await().atMost(Timeouts.HANG).until(() -> Files.readString(progress).contains("FAILED: "));

        assertThat(Files.readString(progress))
                .containsPattern(
                        "FAILED: the node runs " + running.version() + " again, because .*Address already in use");
        assertThat(KarafNodes.shell(karaf, "bundle:list -t 0 -l; ngrid:lock-list; ngrid:queue-browse default"))
                .contains("kept")
                .doesNotContain("ngrid-installer", "release-install")
                .doesNotContainPattern("mvn:io.ngrid/\\S+/"
                        + Pattern.quote(Kar.built().version()) + "\\b(?!/jar/api)"); // all releases share those
    }

    /** JmsIT checks the class loaders of JMS factories that have been used. */
    private void useEveryBundle(int amqpPort) throws Exception {
        awaitProbe("ready", 200);
        assertThat(Loopback.get(karaf.httpPort(), "/ngrid-metrics/metrics").body())
                .contains("ngrid_node_running 1");
        assertThat(HttpClient.newHttpClient()
                        .send(
                                HttpRequest.newBuilder(URI.create(
                                                "http://127.0.0.1:" + karaf.httpPort() + "/ngrid/api/overview"))
                                        .header(
                                                "Authorization",
                                                "Basic "
                                                        + Base64.getEncoder()
                                                                .encodeToString("karaf:karaf".getBytes(UTF_8)))
                                        .build(),
                                HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("node-1");
        try (NodeProbe probe = new NodeProbe(karaf)) {
            await().atMost(LONG).until(() -> probe.node("WriteLatency"), Objects::nonNull);
        }
        awaitShell("ngrid:queue-create --codec json documents; ngrid:queue-offer documents '[1]'", "offered");
        awaitShell("ngrid:gateway-info", ":" + amqpPort);
        try (JMSContext jms =
                new JmsConnectionFactory("amqp://127.0.0.1:" + amqpPort).createContext("karaf", "karaf")) {
            jms.createProducer().send(jms.createQueue("letters"), "text");
            assertThat(jms.createConsumer(jms.createQueue("letters")).receiveBody(String.class, LONG.toMillis()))
                    .isEqualTo("text");
        }
    }

    /** NGrid's classes that more class loaders have than the installed bundles explain, after a full collection. */
    private List<String> classesWithOldCopies() throws IOException {
        String jcmd = KarafNodes.JDK.resolve("bin/jcmd").toString();
        KarafNodes.emptyBoundedCaches(karaf, karafs.directory());
        KarafNodes.run(new ProcessBuilder(jcmd, "" + karaf.pid(), "GC.run"));
        Map<String, Long> copies = Pattern.compile("(?m)--(io\\.ngrid\\.[\\w.]+)/0x")
                .matcher(KarafNodes.run(new ProcessBuilder(jcmd, "" + karaf.pid(), "VM.class_hierarchy")))
                .results()
                .collect(Collectors.groupingBy(result -> result.group(1), Collectors.counting()));
        assertThat(copies.keySet().stream().map(name -> name.split("\\.", -1)[2]))
                .contains(
                        "api runtime spi transport election replication storage node services json management shell metrics console amqp jms"
                                .split(" "));
        return copies.entrySet().stream()
                .filter(entry ->
                        !entry.getKey().matches(".*\\.spi\\.(settings|callback)\\..*")) // several bundles embed these
                .filter(entry ->
                        entry.getValue() > (entry.getKey().matches("io\\.ngrid\\.(jms|spi\\.held)\\..*") ? 2 : 1))
                .map(entry -> entry.getKey().substring(0, entry.getKey().lastIndexOf('.')))
                .distinct()
                .sorted()
                .toList();
    }

    /** The request names an address that the certificate does not, like a probe. */
    private void assertHttpsAsDocumented() throws Exception {
        Path file = karaf.base().resolve("etc/console.p12");
        ProcessBuilder keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/keytool").toString(), "-keystore", file.toString());
        keytool.command()
                .addAll(List.of("-genkeypair -keyalg EC -dname CN=ngrid.example.com -storepass secret".split(" ")));
        KarafNodes.run(keytool);
        int port = Ports.free(1)[0];
        KarafNodes.reconfigure(
                karaf,
                "org.apache.felix.http.cfg",
                Map.of(
                        "org.apache.felix.http.enable", "false",
                        "org.apache.felix.https.enable", "true",
                        "org.osgi.service.http.port.secure", "" + port,
                        "org.apache.felix.https.keystore", "${karaf.etc}/console.p12",
                        "org.apache.felix.https.keystore.password", "secret"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(file.toFile(), "secret".toCharArray()));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        await().atMost(LONG).ignoreExceptions().untilAsserted(() -> {
            try (Socket socket = tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write("GET /ngrid/ HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n".getBytes(UTF_8));
                assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                        .startsWith("HTTP/1.1 200");
            }
        });
    }

    private void awaitProbe(String probe, int status) {
        await(probe)
                .atMost(LONG)
                .ignoreExceptions()
                .until(() -> Loopback.get(karaf.httpPort(), "/ngrid-metrics/" + probe)
                                .statusCode()
                        == status);
    }

    private String log() throws IOException {
        return Files.readString(karaf.base().resolve("data/log/karaf.log"));
    }

    private List<String> advice() throws IOException {
        Path log = karaf.base().resolve("data/log/karaf.log");
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("| WARN ") && line.contains(COMMANDS))
                .toList();
    }

    private void awaitShell(String command, String answer) {
        // Each attempt is an SSH login, which takes processor time from the booting container.
        await(command)
                .atMost(LONG)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> KarafNodes.shell(karaf, command).contains(answer));
    }

    private String script(String name, String... arguments) throws IOException {
        return KarafNodes.run(withOptions(karaf.script(name, arguments)));
    }

    private static ProcessBuilder withOptions(ProcessBuilder command) {
        command.environment().put("EXTRA_JAVA_OPTS", "-Xms64m -Xmx192m " + QuickJvm.OPTIONS);
        return command;
    }

    private void stop() throws IOException {
        ProcessHandle process = KarafNodes.daemon(karaf).orElseThrow();
        script("stop");
        process.onExit().join();
    }
}
