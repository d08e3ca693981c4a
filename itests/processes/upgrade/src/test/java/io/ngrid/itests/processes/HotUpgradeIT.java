package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.NodeProbe;
import io.ngrid.itests.processes.shop.Journal;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.jms.JmsWorkload;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The procedures of docs/operate/upgrading.md on one {@link ShopCluster}, which starts with the last release. JMS clients outside the containers fail
 * over between the nodes. The last test checks the traffic of all others.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // so that the subclass has its own cluster
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HotUpgradeIT {
    private static final String COMMAND_ACL = "org.apache.karaf.command.acl.ngrid.cfg";

    /**
     * Qpid JMS does not wait for a send within a transaction. If the server closes first, it tells the exception listener, and
     * the commit fails. An exception from a call would end the client, and fail the test.
     */
    private static final Pattern UNANSWERED_SEND =
            Pattern.compile("application error in (transacted|relay-\\d): .*: The server is closing: .*");

    @RegisterExtension
    final ShopCluster cluster = new ShopCluster();

    private final List<ShopContainer> nodes = cluster.nodes();
    Kar last;
    Kar built;
    private List<String> amqpAddresses;
    private JmsWorkload jms;
    private MinutelySchedule schedule;

    @BeforeAll
    void start() throws Exception {
        built = Kar.built();
        Map<String, String> settings = Map.of("operation.timeout", "5m"); // no call may fail, even on a slow machine
        last = cluster.start(Release.LAST, settings);
        if (hasLearner()) {
            cluster.addLearner(last, settings);
        }
        schedule = MinutelySchedule.declare(nodes);
        amqpAddresses = installAmqp();
        jms = new JmsWorkload(amqpAddresses, "karaf", "karaf");
        jms.start(Duration.ofMillis(100)); // it runs for minutes, and the last test must receive all its messages
        jms.awaitProgress();
    }

    boolean hasLearner() {
        return false;
    }

    @AfterAll
    void stop() {
        if (jms != null) {
            jms.close();
        }
    }

    /** Installs the JMS features from the KAR, and returns the address of each node. */
    private List<String> installAmqp() throws IOException {
        List<String> addresses = new ArrayList<>();
        for (ShopContainer node : nodes) {
            int port = Ports.free(1)[0];
            KarafNodes.configureAmqp(node.karaf(), Map.of("port", "" + port, "lease", "5s"));
            node.run("feature:install ngrid-jms ngrid-jakarta-jms");
            addresses.add("amqp://127.0.0.1:" + port);
        }
        return addresses;
    }

    /** The first node is upgraded manually, so that one run covers both procedures. */
    @Test
    @Order(2)
    void upgradesFromTheLastRelease() throws IOException {
        Runnable assertNothingRepeated = cluster.watchForRepeats();
        cluster.followersThenLeader(node -> {
            Map<String, String> configuration = node.configuration();
            if (node == nodes.get(0)) {
                node.run("kar:install file:" + built.file());
                cluster.replaceAllBundles(node, last, built, "ngrid", "ngrid-amqp", "ngrid-jms", "ngrid-jakarta-jms");
                assertThat(node.configuration()).containsAllEntriesOf(configuration);
                jms.awaitProgress();
            } else {
                install(node, last, built);
                Map<String, String> withNewRules = node.configuration();
                configuration.forEach((file, text) ->
                        assertThat(withNewRules.get(file)).as(file).startsWith(text));
            }
        });
        cluster.assertLevel(Release.LAST);
        if (Release.LAST.hasLowerLevel()) {
            cluster.raiseFeatureLevel(Release.CURRENT);
        }
        assertNothingRepeated.run();
    }

    @Test
    @Order(3)
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // seven installations may exceed the default on a busy machine
    void installsAReleaseWithTheSameApiAndReturnsWithoutRestartingApplications() throws Exception {
        Runnable assertNothingRepeated = cluster.watchForRepeats();
        Kar next = NextKar.withSameApi(built, cluster.directory());
        nodes.get(2).karaf().edit(COMMAND_ACL, Map.of("futureChange", "admin"));
        List<List<String>> factories = connectionFactories();

        failsToInstallBrokenReleases(nodes.get(0), next);
        if (cluster.leader() != nodes.get(2)) {
            nodes.get(2).run("ngrid:leader-transfer " + nodes.get(2).id()); // the command must run on a leader once
        }
        replaceWithSameApi(built, next);
        assertThat(nodes.get(2).configuration().get(COMMAND_ACL))
                .contains("futureRead = viewer", "futureChange = admin", "queue-browse = admin")
                .doesNotContain("futureChange = manager");
        assertThat(nodes.get(1).configuration().get("jmx.acl.io.ngrid.Queue.cfg"))
                .contains("futureChange = manager");
        replaceWithSameApi(next, built);

        assertThat(connectionFactories()).as("service IDs").isEqualTo(factories);
        assertThat(nodes.get(1).run("ngrid:event-list --no-format"))
                .contains("release-install", "the node runs " + next.version() + " and has caught up");
        assertNothingRepeated.run();
    }

    @Test
    @Order(4)
    void scriptsUseTheInstalledVersion() throws IOException {
        cluster.checkScripts();
    }

    /** It precedes the kills, because a downtime may drop occurrences. */
    @Test
    @Order(5)
    void noUpgradeHasDroppedOrRepeatedAnOccurrence() throws JMSException {
        schedule.assertOfferedEachMinuteOnce(amqpAddresses.get(0));
    }

    /** No later test uses JMX, because a stock Karaf starts its JMX server twice at a restart, and may then find its ports in use. */
    @Test
    @Order(6)
    void survivesTheKillOfTheLeader() throws IOException {
        ShopContainer killed = cluster.leader();
        killed.karaf().kill();
        nodes.stream().filter(node -> node != killed).forEach(ShopContainer::awaitWork);
        jms.awaitProgress();
        killed.karaf().start();
        KarafNodes.awaitBoot(killed.karaf());
        killed.awaitWork();
    }

    @Test
    @Order(7)
    void survivesTheKillOfAllNodes() throws IOException {
        cluster.killAll();
        cluster.startAll();
        nodes.forEach(node -> cluster.assertRuns(node, last, built));
        jms.awaitProgress();
    }

    @Test
    @Order(8)
    void nothingIsLost() throws Exception {
        cluster.assertNothingLostAndEachOrderBilledOnce();
        assertThat(jms.failovers().values()).as("reconnections of each client").allMatch(count -> count > 0);
        assertThat(jms.finish().violations()).allMatch(UNANSWERED_SEND.asMatchPredicate());
        eventually()
                .untilAsserted(() -> assertThat(nodes.get(0).run("ngrid:queue-list --temporary --json"))
                        .isEqualToIgnoringWhitespace("[]"));
    }

    /** Returns the output of the installer. */
    String install(ShopContainer node, Kar from, Kar to) {
        String output = node.run("ngrid:release-install " + to.file());
        assertThat(output).contains("OK: the node runs " + to.version());
        cluster.assertRuns(node, from, to);
        jms.awaitProgress();
        return output;
    }

    /** A component that uses a factory is deactivated when that is registered anew. */
    private List<List<String>> connectionFactories() {
        return nodes.stream()
                .map(node -> eventually()
                        .until(
                                () -> node.run("service:list ConnectionFactory")
                                        .lines()
                                        .filter(line -> line.contains("service.id"))
                                        .sorted()
                                        .toList(),
                                ids -> ids.size() == 2))
                .toList();
    }

    private void failsToInstallBrokenReleases(ShopContainer node, Kar next) throws Exception {
        Path directory = cluster.directory();
        List<String> activations = node.journal(Journal.ACTIVATED);
        Map<String, String> bundles = node.bundles();
        Path truncated =
                Files.write(directory.resolve("cut.kar"), Arrays.copyOf(Files.readAllBytes(next.file()), 1_000_000));
        Kar unresolvable = next.withBundle(
                "ngrid-transport",
                files -> files.put(
                        "META-INF/MANIFEST.MF",
                        new String(files.get("META-INF/MANIFEST.MF"), UTF_8)
                                .replace("Import-Package: ", "Import-Package: absent,")
                                .getBytes(UTF_8)),
                directory);
        Kar dead =
                next.withBundle("ngrid-node", files -> files.remove("io/ngrid/node/loop/NodeEngine.class"), directory);

        assertThat(node.shell("ngrid:release-install " + truncated)).contains("nothing was installed: cannot use");
        assertThat(node.shell("ngrid:release-install '" + unresolvable.file() + "'"))
                .contains("Error executing command: the node still runs " + built.version(), "absent");
        assertThat(node.shell("ngrid:release-install --timeout 2s '" + dead.file() + "'"))
                .contains("Error executing command: the node runs " + built.version() + " again", "has not started");

        assertThat(node.bundles()).isEqualTo(bundles);
        assertThat(node.run("kar:list; ngrid:lock-list")).doesNotContain(next.name(), "release-install");
        assertThat(node.journal(Journal.ACTIVATED)).as("activations").isEqualTo(activations);
        node.awaitWork();
    }

    /** Starts the installation as JConsole does. */
    @SuppressWarnings("BanJNDI") // a fixed address on loopback
    private void installByJmx(ShopContainer node, Kar kar) throws IOException {
        try (JMXConnector connector = JMXConnectorFactory.connect(
                        new JMXServiceURL(node.karaf().jmxUrl()),
                        Map.of(JMXConnector.CREDENTIALS, new String[] {"karaf", "karaf"}));
                NodeProbe probe = new NodeProbe(node.karaf())) {
            connector
                    .getMBeanServerConnection()
                    .invoke(
                            new ObjectName("io.ngrid:type=Node,node=" + node.id()),
                            "installRelease",
                            new Object[] {kar.file().toString(), ""},
                            new String[] {String.class.getName(), String.class.getName()});
            String[] lines = eventually()
                    .until(
                            () -> (String[]) Objects.requireNonNullElse(
                                            probe.node("InstallationProgress"), Map.<String, Object>of())
                                    .getOrDefault("InstallationProgress", new String[0]),
                            steps -> Stream.of(steps).anyMatch(step -> step.matches("\\S+ (OK|FAILED): .*")));
            assertThat(lines[lines.length - 1]).contains("OK: the node runs " + kar.version());
        } catch (JMException e) {
            throw new AssertionError(e);
        }
    }

    /** Replaces the release on two nodes, by JMX and by the command, which transfers the leadership itself. The first node keeps this build. */
    private void replaceWithSameApi(Kar from, Kar to) throws IOException {
        for (ShopContainer node : nodes.subList(1, 3)) {
            List<String> activations = node.journal(Journal.ACTIVATED);
            List<String> failures = node.journal(Journal.FAILED);
            int drained = node.journal(Journal.DRAINED).size();
            node.holdHandlers();
            if (node == nodes.get(1)) {
                installByJmx(node, to);
            } else {
                boolean leads = node.status("State").equals("LEADER");
                String output = node.run("ngrid:release-install " + to.file());
                assertThat(output).contains("OK: the node runs " + to.version()).doesNotContain("Warning");
                assertThat(output.contains("Transferred the leadership"))
                        .as(output)
                        .isEqualTo(leads);
            }
            node.releaseHandlers();
            cluster.assertRuns(node, from, to);
            assertThat(node.run("feature:list -i --no-format; kar:list"))
                    .contains("ngrid-jakarta-jms")
                    .doesNotContain(from.version() + " ", from.version() + "\t", from.name());
            assertThat(node.journal(Journal.DRAINED).stream().skip(drained)).contains("orders", "parcels");
            assertThat(node.journal(Journal.ACTIVATED)).as("activations").isEqualTo(activations);
            assertThat(node.journal(Journal.FAILED)).as("failed offers").isEqualTo(failures);
            jms.awaitProgress();
        }
    }
}
