package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.NodeProbe;
import io.ngrid.itests.processes.shop.Billing;
import io.ngrid.itests.processes.shop.Journal;
import io.ngrid.itests.processes.shop.Producer;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.jms.JmsWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The procedure of docs/upgrading.md on three stock Karafs, each with a producer and two workers. Upgrades share a cluster, because
 * booting it takes longer than an upgrade. In the first test, JMS clients outside the containers fail over between the nodes.
 */
@Timeout(
        value = 30,
        unit = TimeUnit.MINUTES) // six boots and fourteen upgrades may exceed the default on a busy machine
class HotUpgradeIT {
    private static final int WITH_FEATURE = 2;
    private static final int PAGE = 10_000;
    private static final String COMMAND_ACL = "org.apache.karaf.command.acl.ngrid.cfg";

    /**
     * Qpid JMS does not wait for a send within a transaction. If the server closes first, it tells the exception listener, and
     * the commit fails. An exception from a call would end the client, and fail the test.
     */
    private static final Pattern UNANSWERED_SEND =
            Pattern.compile("application error in (transacted|relay-\\d): .*: The server is closing: .*");

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final List<ShopContainer> nodes = new ArrayList<>();
    private String shop = "";

    @FunctionalInterface
    private interface Step {
        void on(ShopContainer node) throws IOException;
    }

    @Test
    void survivesLeaderKillAndUpgradesWithoutRestartingBundles() throws Exception {
        Kar built = Kar.built();
        startCluster(built, Map.of("operation.timeout", "5m")); // no call may fail, even on a slow machine

        try (JmsWorkload jms = new JmsWorkload(installAmqp(), "karaf", "karaf")) {
            jms.start();
            jms.awaitProgress();
            killLeaderAndUpgrade(built, jms);

            assertThat(jms.failovers().values())
                    .as("reconnections of each client")
                    .allMatch(count -> count > 0);
            assertThat(jms.finish().violations()).allMatch(UNANSWERED_SEND.asMatchPredicate());
        }
        eventually()
                .untilAsserted(() -> assertThat(nodes.get(0).run("ngrid:queue-list --temporary --json"))
                        .isEqualToIgnoringWhitespace("[]"));
    }

    /** Installs the JMS features from the KAR, and returns the address of each node. */
    private List<String> installAmqp() throws IOException {
        List<String> addresses = new ArrayList<>();
        for (ShopContainer node : nodes) {
            int port = Ports.free(1)[0];
            node.karaf().edit("io.ngrid.amqp.cfg", Map.of("port", "" + port, "lease", "5s"));
            node.run("feature:install ngrid-jms ngrid-jakarta-jms");
            addresses.add("amqp://127.0.0.1:" + port);
        }
        return addresses;
    }

    private void killLeaderAndUpgrade(Kar built, JmsWorkload jms) throws Exception {
        ShopContainer killed = leader();
        killed.karaf().kill();
        nodes.stream().filter(node -> node != killed).forEach(ShopContainer::awaitWork);
        jms.awaitProgress();
        killed.karaf().start();
        KarafNodes.awaitBoot(killed.karaf());
        killed.awaitWork();

        Runnable assertNothingRepeated = watchForRepeats();
        Kar next = NextKar.withSameApi(built, karafs.directory());
        nodes.get(0).karaf().edit(COMMAND_ACL, Map.of("futureChange", "admin"));
        List<List<String>> factories = connectionFactories();

        failsToInstallBrokenReleases(nodes.get(0), built, next);
        replaceWithSameApi(built, next, jms);
        assertThat(nodes.get(0).configuration().get(COMMAND_ACL))
                .contains("futureRead = viewer", "futureChange = admin", "queue-browse = admin")
                .doesNotContain("futureChange = manager");
        assertThat(nodes.get(1).configuration().get("jmx.acl.io.ngrid.Queue.cfg"))
                .contains("futureChange = manager");
        replaceWithSameApi(next, built, jms);

        assertThat(connectionFactories()).as("service IDs").isEqualTo(factories);
        assertThat(nodes.get(1).run("ngrid:event-list --no-format"))
                .contains("release-install", "the node runs " + next.version() + " and has caught up");
        assertNothingLostAndEachOrderBilledOnce();
        assertNothingRepeated.run();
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

    private void failsToInstallBrokenReleases(ShopContainer node, Kar built, Kar next) throws Exception {
        Path directory = karafs.directory();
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
    private static void installByJmx(ShopContainer node, Kar kar) throws IOException {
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

    @Test
    @Tag("slow")
    void upgradesFromEachReleaseAndOnwardsWhileBundlesWork() throws IOException {
        Kar built = Kar.built();
        Kar old = ReleasedKar.assemble(Release.LEVEL_5, built, karafs.directory());
        startCluster(old, Map.of());

        upgradeAndRollBack(Release.LEVEL_5, old, built);
        Kar last = ReleasedKar.assemble(Release.LAST, built, karafs.directory());
        returnTo(last, built);
        // The last step of the level is left to this build, even if the last release could take it.
        Release level = Release.LAST.hasLowerLevel() ? Release.LAST : Release.LEVEL_5;
        if (level == Release.LAST) {
            raiseFeatureLevel(level);
        }
        upgradeWithNewApi(last, built);
        assertLevel(level);
        for (ShopContainer node : nodes) {
            assertThat(node.bundles().keySet()).as("an upgrade opens no port").noneMatch(url -> url.contains("amqp"));
        }
        raiseFeatureLevel(Release.CURRENT);
        checkScripts();
        uninstall(old, built);
        restart(old, built);

        Runnable assertNothingRepeated = watchForRepeats();
        upgradeWithNewApi(built, NextKar.withNewApi(built, karafs.directory()));

        assertNothingLostAndEachOrderBilledOnce();
        assertNothingRepeated.run();
    }

    /** The test above reaches the last release with the configuration files and the cluster of an older release. */
    @Test
    @Tag("full")
    void upgradesNewInstallationOfTheLastRelease() throws IOException {
        Kar built = Kar.built();
        Kar last = ReleasedKar.assemble(Release.LAST, built, karafs.directory());
        startCluster(last, Map.of());

        upgradeAndRollBack(Release.LAST, last, built);
        for (ShopContainer node : nodes) { // each must take over the lock of the one before
            node.run("ngrid:release-install " + last.file());
            assertRuns(node, built, last);
        }
        upgradeAndRollBack(Release.LAST, last, built);
        eventually().until(() -> !leader().run("ngrid:lock-list").contains("ngrid.release-install"));
        if (Release.LAST.hasLowerLevel()) {
            raiseFeatureLevel(Release.CURRENT);
        }
        checkScripts();

        assertNothingLostAndEachOrderBilledOnce();
    }

    /** The first two nodes get the user's bundle by {@code bundle:install}, and the third by a feature that depends on NGrid. */
    private void startCluster(Kar kar, Map<String, String> settings) throws IOException {
        int[] ports = Ports.free(3);
        String peers =
                Arrays.stream(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(", "));
        for (int port : ports) {
            ShopContainer node = new ShopContainer(karafs.stock("node-" + (nodes.size() + 1)));
            node.configure(kar, Map.of("node.id", node.id(), "port", "" + port, "peers", peers));
            // The test chooses the leader, even on a slow machine.
            node.karaf().edit("io.ngrid.node.cfg", Map.of("handback", "off", "election.timeout", "3s"));
            node.karaf().edit("io.ngrid.node.cfg", settings);
            node.karaf().start();
            nodes.add(node);
        }
        shop = "file:" + ShopContainer.buildShop(karafs.directory());
        Path feature = Files.writeString(karafs.directory().resolve("shop.xml"), """
                <features name="shop" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
                  <feature name="shop" version="1.0.0">
                    <feature version="[0,2)">ngrid</feature>
                    <bundle>%s</bundle>
                  </feature>
                </features>
                """.formatted(shop));
        for (ShopContainer node : nodes) {
            KarafNodes.awaitBoot(node.karaf());
            node.run("kar:install file:" + kar.file());
        }
        nodes.get(0).run("feature:install ngrid; bundle:install -s " + shop);
        nodes.get(1).run("feature:install ngrid; bundle:install -s " + shop);
        nodes.get(WITH_FEATURE).run("feature:repo-add file:" + feature + "; feature:install shop");
        nodes.forEach(ShopContainer::awaitWork);
    }

    /** Handlers are held on one node only, because ea0598a1 then needs 12 s to stop. The node with the user's feature also rolls back. */
    private void upgradeAndRollBack(Release release, Kar old, Kar built) throws IOException {
        followersThenLeader(node -> {
            Map<String, String> configuration = node.configuration();
            node.run("kar:install file:" + built.file());
            if (node == nodes.get(0)) {
                node.holdHandlers();
            }
            replaceAllBundles(node, old, built);
            if (node == nodes.get(WITH_FEATURE)) {
                replaceAllBundles(node, built, old);
                replaceAllBundles(node, old, built);
            }
            assertThat(node.configuration()).containsAllEntriesOf(configuration);
            assertThat(node.status("Version")).isEqualTo(built.version());
            assertThat(node.status("Level")).isEqualTo("" + release.level());
        });
    }

    /** The level has not risen yet, so all nodes can be downgraded. That takes less time than booting another cluster. */
    private void returnTo(Kar last, Kar built) throws IOException {
        followersThenLeader(node -> {
            // Forced, because the cluster's level has no locks yet.
            assertThat(node.run("ngrid:release-install --force " + last.file()))
                    .contains("OK: the node runs " + last.version());
            assertRuns(node, built, last);
            assertThat(node.status("Version")).isEqualTo(last.version());
        });
    }

    private void raiseFeatureLevel(Release release) {
        leader().run("ngrid:upgrade");
        assertLevel(release);
    }

    private void assertLevel(Release release) {
        for (ShopContainer node : nodes) {
            eventually().until(() -> node.status("Level"), ("" + release.level())::equals);
        }
    }

    /** The command transfers the leadership itself. */
    private void replaceWithSameApi(Kar from, Kar to, JmsWorkload jms) throws IOException {
        for (ShopContainer node : nodes) {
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
            assertRuns(node, from, to);
            assertThat(node.run("feature:list -i --no-format; kar:list"))
                    .contains("ngrid-jakarta-jms")
                    .doesNotContain(from.version() + " ", from.version() + "\t", from.name());
            assertThat(node.journal(Journal.DRAINED).stream().skip(drained)).contains("orders", "parcels");
            assertThat(node.journal(Journal.ACTIVATED)).as("activations").isEqualTo(activations);
            assertThat(node.journal(Journal.FAILED)).as("failed offers").isEqualTo(failures);
            jms.awaitProgress();
        }
    }

    private void upgradeWithNewApi(Kar from, Kar to) throws IOException {
        followersThenLeader(node -> {
            int drained = node.journal(Journal.DRAINED).size();
            if (!node.run("kar:list").contains(to.name())) {
                node.run("kar:install file:" + to.file());
            }
            node.holdHandlers();
            replaceAllBundles(node, from, to);
            assertThat(node.journal(Journal.DRAINED).stream().skip(drained)).contains("orders", "parcels");
        });
    }

    private void followersThenLeader(Step step) throws IOException {
        ShopContainer leader = leader();
        for (ShopContainer node : nodes) {
            if (node != leader) {
                step.on(node);
            }
        }
        if (leader() == leader) {
            leader.run("ngrid:leader-transfer");
        }
        step.on(leader);
    }

    private void replaceAllBundles(ShopContainer node, Kar from, Kar to) throws IOException {
        List<String> threads = node.threads();
        assertThat(threads).isNotEmpty();
        install(node, from, to);
        eventually().untilAsserted(() -> assertThat(node.threads()).doesNotContainAnyElementsOf(threads));
    }

    private void install(ShopContainer node, Kar from, Kar to) throws IOException {
        node.run("feature:install -u ngrid/" + to.version());
        node.releaseHandlers();
        assertRuns(node, from, to);
    }

    private void assertRuns(ShopContainer node, Kar previous, Kar current) {
        List<String> currentUrls = Kar.urls(current.features());
        List<String> replaced = Kar.urls(previous.features()).stream()
                .filter(url -> !currentUrls.contains(url) && !isKryo(url))
                .toList();
        eventually().untilAsserted(() -> {
            Map<String, String> bundles = node.bundles();
            assertThat(bundles.keySet())
                    .as("bundles on " + node.id())
                    .contains(shop, "mvn:io.ngrid/ngrid-node/" + current.version())
                    .doesNotContainAnyElementsOf(replaced);
            bundles.keySet().removeIf(location -> !location.equals(shop) && !currentUrls.contains(location));
            assertThat(bundles.values()).as("%s on %s", bundles, node.id()).containsOnly("Active");
        });
        node.awaitWork();
        eventually().untilAsserted(() -> node.run("ngrid:check"));
        assertThat(node.karaf().isAlive()).as("the JVM that the test started").isTrue();
    }

    private void checkScripts() throws IOException {
        ShopContainer node = nodes.get(0);
        String backup = karafs.directory().resolve("backup").toString();
        node.run("ngrid:backup " + backup);
        assertThat(node.script("ngrid-verify", backup)).contains("verify: OK");
        String classes = shop.substring("file:".length());
        assertThat(node.script("ngrid-export", "--classpath", classes, backup))
                .contains(node.journal(Journal.OFFERED).get(0));
        Path restored = karafs.directory().resolve("restored");
        String restore = node.script("ngrid-restore", backup, restored.toString());
        assertThat(restored.resolve("identity")).as(restore).exists();
        Path certificates = karafs.directory().resolve("certificates");
        String tls = node.script("ngrid-tls-init", certificates.toString(), "node-1@127.0.0.1");
        assertThat(certificates).as(tls).isNotEmptyDirectory();
    }

    /** Where a user's feature accepts the old version, Karaf keeps the old Kryo bundles for as long as the old KAR offers them. */
    private void uninstall(Kar old, Kar built) {
        for (ShopContainer node : nodes) {
            List<String> activations = node.journal(Journal.ACTIVATED);
            node.run("kar:uninstall " + old.name() + "; feature:refresh");
            assertRuns(node, old, built);
            assertThat(node.bundles().keySet()).noneMatch(HotUpgradeIT::isKryo);
            if (node != nodes.get(WITH_FEATURE)) {
                assertThat(node.journal(Journal.ACTIVATED)).as("activations").isEqualTo(activations);
            }
        }
    }

    private static boolean isKryo(String url) {
        return url.startsWith("mvn:com.esotericsoftware/") || url.startsWith("mvn:org.objenesis/");
    }

    private void restart(Kar old, Kar built) throws IOException {
        nodes.forEach(node -> node.karaf().kill());
        for (ShopContainer node : nodes) {
            // From now on no call may fail, even on a slow machine. The timeout is not raised earlier, because ea0598a1
            // may wait for all of it when it stops a worker.
            node.karaf().edit("io.ngrid.node.cfg", Map.of("operation.timeout", "5m"));
            node.karaf().start();
        }
        for (ShopContainer node : nodes) {
            KarafNodes.awaitBoot(node.karaf());
            assertRuns(node, old, built);
        }
    }

    /** What was in flight before this call, in ea0598a1 or in a killed JVM, may be handled again. */
    private Runnable watchForRepeats() {
        Set<String> billed = Set.copyOf(journals(Journal.BILLING));
        Set<String> shipped = Set.copyOf(journals(Journal.SHIPPING));
        return () -> {
            assertThat(journals(Journal.BILLING))
                    .filteredOn(id -> !billed.contains(id))
                    .doesNotHaveDuplicates();
            assertThat(journals(Journal.SHIPPING))
                    .filteredOn(id -> !shipped.contains(id))
                    .doesNotHaveDuplicates();
        };
    }

    private void assertNothingLostAndEachOrderBilledOnce() throws IOException {
        for (ShopContainer node : nodes) {
            Files.createFile(node.file(Producer.STOP_FILE));
        }
        ShopContainer node = nodes.get(0);
        try (NodeProbe probe = new NodeProbe(node.karaf())) {
            Map<String, Object> empty = Map.of("Ready", 0L, "InFlight", 0L, "Delayed", 0L, "DeadLetters", 0L);
            for (String queue : List.of("orders", "parcels")) {
                eventually().until(() -> probe.queue(queue, empty.keySet().toArray(String[]::new)), empty::equals);
            }
        }
        // An offer that was in flight may still arrive.
        eventually().untilAsserted(() -> {
            Set<String> offered = Set.copyOf(journals(Journal.OFFERED));
            List<String> invoices = invoices(node);
            assertThat(invoices).doesNotHaveDuplicates().containsAll(offered);
            assertThat(node.run("ngrid:map-get default " + Billing.COUNTER).trim())
                    .isEqualTo("" + invoices.size());
            assertThat(journals(Journal.SHIPPING)).containsAll(offered);
        });
    }

    private static List<String> invoices(ShopContainer node) {
        List<String> invoices = new ArrayList<>();
        List<List<String>> page;
        do {
            page = node.table(
                    "ngrid:queue-browse --no-format --max " + PAGE + " --offset " + invoices.size() + " invoices");
            page.forEach(row -> invoices.add(row.get(1)));
        } while (page.size() == PAGE);
        return invoices;
    }

    private List<String> journals(Journal journal) {
        return nodes.stream().flatMap(node -> node.journal(journal).stream()).toList();
    }

    private ShopContainer leader() {
        return eventually()
                .until(
                        () -> nodes.stream()
                                .filter(node -> node.status("State").equals("LEADER"))
                                .findAny()
                                .orElse(null),
                        Objects::nonNull);
    }
}
