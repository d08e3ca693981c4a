package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.KarafNodes.shell;
import static io.ngrid.itests.processes.ManagedProcess.READ_ONLY;
import static io.ngrid.itests.processes.ManagedProcess.READ_WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.demo.KarafInstance;
import io.ngrid.management.ClusterMXBean;
import io.ngrid.management.EventInfo;
import io.ngrid.management.FindingInfo;
import io.ngrid.management.NodeMXBean;
import io.ngrid.management.QueueMXBean;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.MembershipChanges;
import io.ngrid.testkit.Ports;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows docs/java/management.md with three plain-Java processes, which the tests share. The third uses the module path.
 */
@Tag("hosts")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlainManagementIT {
    private static final Path PAGE = Path.of("../../../docs/java/management.md");
    private static final String JDK = System.getProperty("java.home");
    private static final List<String> VOTERS = List.of("node-1", "node-2", "node-3");
    private static final String ORDER = "Order[item=tea, quantity=3]";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // keeps the nodes' logs after a failure
    static Path directory;

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final int[] ports = Ports.free(3);
    private final String peers =
            Arrays.stream(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    private final List<ManagedProcess> nodes = new ArrayList<>();
    private final Map<ManagedProcess, JMXConnector> connectors = new HashMap<>();
    private Path project;
    private String metricsWithoutQuorum;
    private boolean writesAllowedWithoutQuorum;

    @BeforeAll
    void startCluster() throws Exception {
        project = UserProject.build(
                Path.of("src/test/resources/managed-project"),
                directory,
                "-Dngrid.version=" + UserProject.jar("ngrid").getParent().getFileName(),
                "-Dmdep.outputFile=classpath.txt",
                "compile",
                "dependency:build-classpath");

        ManagedProcess first = start(0, JDK, false);
        connect(first);
        metricsWithoutQuorum = first.metrics().body();
        writesAllowedWithoutQuorum = node(first).isWritesAllowed();

        for (ManagedProcess process : List.of(start(1, JDK, false), start(2, JDK, true))) {
            connect(process);
        }
        for (ManagedProcess process : nodes) {
            await(process + " is ready").until(node(process)::isReady);
        }
    }

    private ManagedProcess start(int index, String jdk, boolean modular) throws IOException {
        ManagedProcess process = new ManagedProcess(project, jdk, modular, VOTERS.get(index), ports[index], peers);
        nodes.add(process);
        return process;
    }

    private void connect(ManagedProcess process) throws Exception {
        process.openConnector();
        connectors.put(process, process.connect(READ_WRITE));
    }

    @AfterAll
    void stopCluster() throws IOException {
        try {
            for (JMXConnector connector : connectors.values()) {
                connector.close();
            }
        } finally {
            nodes.forEach(ManagedProcess::kill);
        }
        for (ManagedProcess process : nodes) {
            assertThat(process.log()).content().doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
        }
    }

    List<ManagedProcess> nodes() {
        return nodes;
    }

    @Test
    void mavenResolvesNoContainerClasses() throws IOException {
        assertThat(ManagedProcess.libraries(project).split(File.pathSeparator))
                .extracting(jar -> Path.of(jar).getFileName().toString())
                .anyMatch(jar -> jar.startsWith("ngrid-jmx-"))
                .noneMatch(jar -> jar.matches(".*(osgi|karaf|felix|servlet).*"));
    }

    @Test
    void theExamplePrintsItsOutputAndOpensNoPort(@TempDir Path work) throws IOException {
        List<TutorialBlock> blocks = TutorialBlock.parse(PAGE);
        Files.writeString(
                work.resolve("Example.java"), """
                import io.ngrid.api.*;
                import io.ngrid.jmx.NGridManagement;
                import io.ngrid.node.NGridNodes;
                import java.io.*;
                import java.nio.file.*;
                import java.util.*;

                public class Example {
                    public static void main(String[] args) {
                        var config = NGridConfig.builder().nodeId("node-1").port(0).dataDirectory(Path.of("data"));
                        try (NGridNode node = NGridNodes.start(config.build())) {
                            node.queue("orders", Codecs.string()).add("order-1");
                            Set<String> before = sockets();
                            %s
                            if (!before.containsAll(sockets())) {
                                throw new AssertionError("a socket was opened");
                            }
                        }
                    }

                    /** Only Linux lists them. */
                    static Set<String> sockets() {
                        Set<String> targets = new HashSet<>();
                        for (File file : Objects.requireNonNullElse(new File("/proc/self/fd").listFiles(), new File[0])) {
                            try {
                                targets.add(Files.readSymbolicLink(file.toPath()).toString());
                            } catch (IOException closedMeanwhile) {
                            }
                        }
                        targets.removeIf(target -> !target.startsWith("socket:"));
                        return targets;
                    }
                }
                """.formatted(blocks.get(0).text()));
        List<String> command = ManagedProcess.java(JDK);
        command.addAll(List.of(
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                ManagedProcess.libraries(project),
                "Example.java"));

        assertThat(KarafNodes.run(new ProcessBuilder(command).directory(work.toFile())))
                .isEqualTo(blocks.get(1).text());
    }

    @Test
    void theMBeansAndMetricsNeedNoQuorum() {
        assertThat(writesAllowedWithoutQuorum).isFalse();
        assertThat(metricsWithoutQuorum).contains("\nngrid_node_running 1.0\n", "\nngrid_has_leader 0.0\n");
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void aReadWriteUserFindsAndRetriesADeadLetter(ManagedProcess process) throws Exception {
        String name = "retried-" + process.id();
        process.act("reject", name, "kryo");
        QueueMXBean queue = queue(process, name);

        assertThat(node(process).getVoters()).containsExactlyInAnyOrderElementsOf(VOTERS);
        await().untilAsserted(() -> assertThat(cluster(process).getFindingData())
                .extracting(FindingInfo::code, FindingInfo::name)
                .contains(tuple("dead-letters", name)));
        assertThat(queue.showElement(1)).contains("out of stock", "quantity", "tea");

        assertThat(queue.retryElement(1)).isEqualTo("requeued");

        process.act("consume", name, "kryo");
        awaitHandled(process, name, "kryo");
        awaitAudit(process, READ_WRITE, "JMX", "retry", name);
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void aReadWriteUserTakesABackupAndDeletesAQueue(ManagedProcess process, @TempDir Path elsewhere) throws Exception {
        String name = "saved-" + process.id();
        String backup = elsewhere.resolve("backup").toString();
        process.act("offer", name, "json");

        node(process).backup(backup);
        queue(process, name).delete(true);

        ObjectName bean = process.bean("Queue,name=" + name);
        await().until(() -> !server(process).isRegistered(bean));
        node(process).restoreQueue(backup, name, name + "-restored", "fail");
        assertThat(queue(process, name + "-restored").pollText()).contains("tea");
        awaitAudit(process, READ_WRITE, "JMX", "backup", "");
        awaitAudit(process, READ_WRITE, "JMX", "delete", name);
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void aReadWriteUserChangesTheMembership(ManagedProcess process, @TempDir Path data) throws Exception {
        String id = "added-by-" + process.id();
        NodeMXBean node = node(process);
        NGridConfig config = NGridConfig.builder()
                .cluster("shop")
                .nodeId(id)
                .port(Ports.free(1)[0])
                .peers(peers.split(","))
                .dataDirectory(data)
                .build();
        try (NGridNode added = NGridNodes.start(config)) {
            await().until(added::canServe);

            // A promotion is refused until the leader has seen the learner catch up.
            await().ignoreExceptionsMatching(MembershipChanges::isPrematureOrMeetsElection)
                    .untilAsserted(() -> node.promote(id));
            await().untilAsserted(() -> assertThat(node.getVoters()).contains(id));
            node.remove(id);
            await().untilAsserted(() -> assertThat(node.getVoters()).containsExactlyInAnyOrderElementsOf(VOTERS));
        }
        awaitAudit(process, READ_WRITE, "JMX", "promote", id);
        awaitAudit(process, READ_WRITE, "JMX", "remove", id);
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void aReadOnlyUserReadsEveryAttributeAndCallsNoOperation(ManagedProcess process) throws Exception {
        Set<ObjectName> beans = beansOfEveryType(process);

        try (JMXConnector connector = process.connect(READ_ONLY)) {
            MBeanServerConnection server = connector.getMBeanServerConnection();
            for (ObjectName bean : beans) {
                for (MBeanAttributeInfo attribute : server.getMBeanInfo(bean).getAttributes()) {
                    server.getAttribute(bean, attribute.getName());
                }
                for (MBeanOperationInfo operation : server.getMBeanInfo(bean).getOperations()) {
                    String[] types = Stream.of(operation.getSignature())
                            .map(MBeanParameterInfo::getType)
                            .toArray(String[]::new);
                    assertThatThrownBy(() -> server.invoke(bean, operation.getName(), new Object[types.length], types))
                            .as("%s of %s", operation.getName(), bean)
                            .isInstanceOf(SecurityException.class);
                }
            }
        }
        assertThatThrownBy(() -> process.connect("stranger")).isInstanceOf(SecurityException.class);
    }

    /** Such an operation would fail if it loaded a class of OSGi or Karaf. */
    @ParameterizedTest
    @MethodSource("nodes")
    void theReportsWorkWithoutAContainer(ManagedProcess process) throws Exception {
        for (ObjectName bean : beansOfEveryType(process)) {
            for (MBeanOperationInfo operation :
                    server(process).getMBeanInfo(bean).getOperations()) {
                if (operation.getSignature().length == 0 && operation.getName().matches("show.*|check|verify")) {
                    assertThat(server(process).invoke(bean, operation.getName(), null, null))
                            .as("%s of %s", operation.getName(), bean)
                            .isNotNull();
                }
            }
        }
    }

    private Set<ObjectName> beansOfEveryType(ManagedProcess process) throws Exception {
        process.act("offer", "any-queue", "json");
        process.act("publish", "any-topic", "json");
        process.act("put", "any-map", "json");
        String peer = VOTERS.get((VOTERS.indexOf(process.id()) + 1) % VOTERS.size());
        Set<ObjectName> beans = Set.of(
                process.bean("Cluster"),
                process.bean("Node"),
                process.bean("Peer,peer=" + peer),
                process.bean("Queue,name=any-queue"),
                process.bean("Topic,name=any-topic"),
                process.bean("Map,name=any-map"),
                process.bean("Gateway,name=amqp"));
        await().untilAsserted(
                        () -> assertThat(server(process).queryNames(null, null)).containsAll(beans));
        return beans;
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void theOperationsThatNeedKarafFailWithoutAChange(ManagedProcess process, @TempDir Path work) throws Exception {
        NodeMXBean node = node(process);
        String storage = node.getStorageId();
        List<String> files = List.of(process.directory().toFile().list());
        String setup = Files.writeString(work.resolve("node.setup"), "").toString();

        for (String options : List.of("", "dry-run=true", "force=true")) {
            assertThatThrownBy(() -> node.installRelease(System.getProperty("ngrid.kar"), options))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("nothing was installed: this node does not run in Karaf");
        }
        assertThatThrownBy(() -> cluster(process).applySetupFile(setup, "move-aside"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("nothing was changed: setup files require a node that runs in Karaf");

        assertThat(node.getStorageId()).isEqualTo(storage);
        assertThat(process.directory().toFile().list()).containsExactlyInAnyOrderElementsOf(files);
        process.act("offer", "any-queue", "json");
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void promtoolAcceptsTheMetrics(ManagedProcess process, @TempDir Path work) throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(path -> Files.isExecutable(Path.of(path, "promtool"))),
                "promtool is not installed");
        beansOfEveryType(process);
        HttpResponse<String> metrics =
                await().until(process::metrics, response -> response.body().contains("any-map"));
        assertThat(metrics.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/plain; version=0.0.4");

        for (String text : List.of(metrics.body(), metricsWithoutQuorum)) {
            File input = Files.writeString(work.resolve("metrics"), text).toFile();
            assertThat(KarafNodes.run(new ProcessBuilder("promtool", "check", "metrics").redirectInput(input)))
                    .isEmpty();
        }
    }

    /** One test, because each start of Karaf takes several seconds. */
    @Test
    void aKarafLearnerGivesTheClusterTheShellAndTheConsole() throws Exception {
        ManagedProcess application = nodes.get(1);
        application.act("reject", "orders", "kryo");
        application.act("consume", "orders", "kryo");
        application.act("reject", "invoices", "json");
        application.act("consume", "invoices", "json");

        KarafInstance karaf = startLearner();

        theCommandsOfThePageRetryADeadLetter(karaf, application);
        theConsoleRetriesADeadLetter(karaf, application);
        aBackupIsWrittenAtTheLearner(karaf);
        thePlainNodesHaveTheSameMetrics(karaf, application);
        assertThat(node(application).getVoters()).containsExactlyInAnyOrderElementsOf(VOTERS);
        theClusterDoesNotDependOnTheLearner(karaf, application);
    }

    private KarafInstance startLearner() throws IOException {
        KarafInstance karaf = karafs.unpacked();
        int[] own = Ports.free(2);
        Properties settings = new Properties();
        settings.load(new StringReader(TutorialBlock.parse(PAGE)
                .get(2)
                .text()
                .replace("127.0.0.1:7401, 127.0.0.1:7402, 127.0.0.1:7403", peers)
                .replace("7404", "" + own[0])));
        karaf.edit(
                "io.ngrid.node.cfg",
                settings.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, settings::getProperty)));
        karaf.edit("io.ngrid.node.cfg", Map.of("cluster", "shop"));
        karaf.edit("users.properties", Map.of("viewer", "viewer,viewer,ssh"));
        karaf.enableHttp(own[1]);
        karaf.start();
        awaitLearner(karaf);
        return karaf;
    }

    private static void awaitLearner(KarafInstance karaf) {
        await("the console shows the voters and the learner")
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(CompletionException.class)
                .untilAsserted(() -> {
                    JsonNode view = console(karaf, "viewer").get("nodes");
                    assertThat(view.at("/cluster/writesAllowed").asBoolean()).isTrue();
                    assertThat(view.get("nodes"))
                            .filteredOn(node -> node.get("state").asText().matches("LEADER|FOLLOWER"))
                            .extracting(node -> node.get("node").asText() + " "
                                    + node.get("role").asText())
                            .contains("node-1 VOTER", "node-2 VOTER", "node-3 VOTER", "console LEARNER");
                });
        KarafNodes.awaitBoot(karaf);
    }

    private void theCommandsOfThePageRetryADeadLetter(KarafInstance karaf, ManagedProcess application)
            throws Exception {
        Map<String, String> outputs = Map.of(
                "ngrid:node-list", "(?m)^console \\(here\\) .* learner ",
                "ngrid:queue-list", "(?m)^orders\\b",
                "ngrid:consumer-list", "(?m)^orders\\b.*\\bnode-2\\b",
                "ngrid:findings", "(?m)^.*dead-letters.*\\borders\\b",
                "ngrid:element-retry orders 1", "^requeued\\s*$");
        List<String> commands = TutorialBlock.parse(PAGE)
                .get(3)
                .text()
                .lines()
                .map(line -> line.replace("karaf@root()> ", ""))
                .toList();
        assertThat(commands).containsExactlyInAnyOrderElementsOf(outputs.keySet());

        // The learner lacks the class, so it cannot show the fields of this element.
        JsonNode content = console(karaf, "viewer")
                .get("element", "queue", "orders", "sequence", "1")
                .findValue("content");
        assertThat(content.get("format").asText()).isEqualTo("HEX");
        assertThat(shell(karaf, "ngrid:element-get orders 1"))
                .contains("out of stock")
                .doesNotContain("quantity");
        assertThat(shell(karaf, "ngrid:element-search orders tea")).contains("searched only as bytes");
        assertThat(queue(application, "orders").showElement(1)).contains("quantity");
        assertThat(KarafShell.run(karaf.sshPort(), "viewer", "ngrid:queue-list"))
                .contains("orders");
        assertThat(KarafShell.run(karaf.sshPort(), "viewer", "ngrid:element-retry orders 1"))
                .doesNotContain("requeued");

        for (String command : commands) {
            await().pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(shell(karaf, command)).containsPattern(outputs.get(command)));
        }

        awaitHandled(application, "orders", "kryo");
        awaitAudit(application, "karaf", "SHELL", "retry", "orders");
    }

    private void theConsoleRetriesADeadLetter(KarafInstance karaf, ManagedProcess application) throws Exception {
        ConsoleClient viewer = console(karaf, "viewer");
        await().untilAsserted(() -> {
            assertThat(viewer.get("queues").get("queues").findValuesAsText("name"))
                    .contains("orders", "invoices", "default");
            assertThat(viewer.get("maps").get("maps").findValuesAsText("name")).contains("default");
            assertThat(viewer.get("consumers").get("consumers"))
                    .extracting(consumer -> consumer.get("queue").asText() + " "
                            + consumer.get("node").asText())
                    .contains("invoices node-2");
            assertThat(viewer.get("overview").get("findings"))
                    .extracting(finding -> finding.get("code").asText() + " "
                            + finding.get("name").asText())
                    .contains("dead-letters invoices");
        });
        String[] letter = {"queue", "invoices", "sequence", "1"};
        assertThat(viewer.get("element", letter)
                        .findValue("content")
                        .get("text")
                        .asText())
                .contains("quantity", "tea");
        assertThat(viewer.tryPost("element/retry", letter).statusCode()).isEqualTo(403);

        console(karaf, "karaf").post("element/retry", letter);

        awaitHandled(application, "invoices", "json");
        awaitAudit(application, "karaf", "HTTP", "retry", "invoices");
    }

    private static void aBackupIsWrittenAtTheLearner(KarafInstance karaf) {
        Path backup = karaf.base().resolve("backup");
        shell(karaf, "ngrid:backup backup");
        assertThat(backup).isNotEmptyDirectory();
    }

    /** The alert rules are tested with the metrics of Karaf. */
    private static void thePlainNodesHaveTheSameMetrics(KarafInstance karaf, ManagedProcess application) {
        await().untilAsserted(() -> assertThat(families(application.metrics()))
                .containsAll(families(Loopback.get(karaf.httpPort(), "/ngrid-metrics/metrics", "viewer"))));
    }

    private static List<String> families(HttpResponse<String> metrics) {
        List<String> families = metrics.body()
                .lines()
                .filter(line -> line.startsWith("# TYPE "))
                .toList();
        assertThat(families).contains("# TYPE ngrid_has_leader gauge");
        return families;
    }

    private void theClusterDoesNotDependOnTheLearner(KarafInstance karaf, ManagedProcess application) throws Exception {
        karaf.kill();

        await().untilAsserted(() -> assertThat(cluster(application).getFindingData())
                .extracting(FindingInfo::code, FindingInfo::name)
                .contains(tuple("node-unreachable", "console")));
        assertThat(node(application).getFailuresTolerated()).isOne();
        application.act("consume", "meanwhile", "json");
        nodes.get(0).act("offer", "meanwhile", "json");
        awaitHandled(application, "meanwhile", "json");

        karaf.start();
        awaitLearner(karaf);
        await().untilAsserted(() -> assertThat(shell(karaf, "ngrid:queue-list")).contains("meanwhile"));

        karaf.stop();
        await().untilAsserted(() -> assertThat(cluster(application).getFindingData())
                .extracting(FindingInfo::name)
                .doesNotContain("console"));
    }

    private static ConsoleClient console(KarafInstance karaf, String user) {
        return new ConsoleClient("http://127.0.0.1:" + karaf.httpPort() + "/ngrid/", user);
    }

    private static void awaitHandled(ManagedProcess process, String queue, String codec) {
        await().untilAsserted(
                        () -> assertThat(process.act("handled", queue, codec)).isEqualTo(ORDER));
    }

    /** Waits for a successful event whose action and target contain the given words. */
    private void awaitAudit(ManagedProcess process, String user, String channel, String action, String target) {
        await().untilAsserted(() -> assertThat(cluster(process).readEvents(1000))
                .filteredOn(EventInfo::succeeded)
                .filteredOn(event ->
                        event.action().contains(action) && event.target().contains(target))
                .filteredOn(event -> event.node().equals(channel.equals("JMX") ? process.id() : "console"))
                .extracting(EventInfo::user, EventInfo::channel)
                .contains(tuple(user, channel)));
    }

    private MBeanServerConnection server(ManagedProcess process) throws IOException {
        return connectors.get(process).getMBeanServerConnection();
    }

    private NodeMXBean node(ManagedProcess process) throws IOException, JMException {
        return JMX.newMXBeanProxy(server(process), process.bean("Node"), NodeMXBean.class);
    }

    private ClusterMXBean cluster(ManagedProcess process) throws IOException, JMException {
        return JMX.newMXBeanProxy(server(process), process.bean("Cluster"), ClusterMXBean.class);
    }

    private QueueMXBean queue(ManagedProcess process, String name) throws IOException, JMException {
        ObjectName bean = process.bean("Queue,name=" + name);
        await(bean + " is registered").until(() -> server(process).isRegistered(bean));
        return JMX.newMXBeanProxy(server(process), bean, QueueMXBean.class);
    }
}
