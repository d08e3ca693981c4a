package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.itests.processes.shop.Billing;
import io.ngrid.itests.processes.shop.Journal;
import io.ngrid.itests.processes.shop.Producer;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.osgi.framework.Version;

/** Stock Karafs, of which three are voters. Each has a producer and two workers. The tests of a class share it, because a boot takes longer than an upgrade. */
final class ShopCluster implements TestWatcher, AfterAllCallback {
    /** The index of the node that has the user's bundle from a feature. */
    static final int WITH_FEATURE = 2;

    private static final int PAGE = 10_000;

    private final KarafNodes karafs = new KarafNodes();
    private final List<ShopContainer> nodes = new ArrayList<>();
    private KarafHost host = KarafHost.LATEST;
    private Path jdk = KarafNodes.JDK;
    private String shop = "";
    private String peers = "";
    private boolean failed = true; // until it has started

    @FunctionalInterface
    interface Step {
        void on(ShopContainer node) throws IOException;
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        failed = true;
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        karafs.close(failed);
    }

    Path directory() {
        return karafs.directory();
    }

    List<ShopContainer> nodes() {
        return nodes;
    }

    /** Returns the KAR of the release. The first two nodes get the user's bundle by {@code bundle:install}, and the third by a feature that depends on NGrid. */
    Kar start(Release release, Map<String, String> settings) throws IOException {
        karafs.createDirectory();
        return launch(release, settings, ShopContainer.shop());
    }

    /** The same on an older Java, with a Karaf that has not been prepared for Java 25, and a bundle for that Java. */
    Kar startOn(Path olderJdk, int version, Release release, Map<String, String> settings) throws IOException {
        karafs.createDirectory();
        jdk = olderJdk;
        host = host.unpreparedCopy(directory().resolve("karaf"));
        return launch(release, settings, ShopContainer.shop().forJava(version));
    }

    private Kar launch(Release release, Map<String, String> settings, TestBundle bundle) throws IOException {
        Kar kar = ReleasedKar.assemble(release, Kar.built(), directory());
        int[] ports = Ports.free(3);
        peers = Arrays.stream(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(", "));
        for (int port : ports) {
            boot(kar, port, settings);
        }
        shop = "file:" + bundle.writeTo(karafs.directory());
        Path feature = Files.writeString(karafs.directory().resolve("shop.xml"), """
                <features name="shop" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
                  <feature name="shop-base" version="1.0.0">
                    <feature>ngrid</feature>
                  </feature>
                  <feature name="shop" version="1.0.0">
                    <feature>shop-base</feature>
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
        failed = false;
        return kar;
    }

    /** Adds a node with the user's bundle to the running cluster. */
    void addLearner(Kar kar, Map<String, String> settings) throws IOException {
        ShopContainer node = boot(kar, Ports.free(1)[0], settings);
        KarafNodes.awaitBoot(node.karaf());
        installWithShop(node, kar);
    }

    void installWithShop(ShopContainer node, Kar kar) {
        node.run("kar:install file:" + kar.file() + "; feature:install ngrid; bundle:install -s " + shop);
        node.awaitWork();
    }

    private ShopContainer boot(Kar kar, int port, Map<String, String> settings) throws IOException {
        ShopContainer node = new ShopContainer(karafs.stock("node-" + (nodes.size() + 1), host));
        node.karaf().runOn(jdk);
        node.configure(kar, Map.of("node.id", node.id(), "port", "" + port, "peers", peers));
        // The test chooses the leader, even on a slow machine.
        node.karaf().edit("io.ngrid.node.cfg", Map.of("handback", "off", "election.timeout", "3s"));
        node.karaf().edit("io.ngrid.node.cfg", settings);
        node.karaf().start();
        nodes.add(node);
        return node;
    }

    void raiseFeatureLevel(Release release) {
        leader().run("ngrid:level-raise");
        assertLevel(release);
    }

    void assertLevel(Release release) {
        for (ShopContainer node : nodes) {
            eventually().until(() -> node.status("Level"), ("" + release.level())::equals);
        }
    }

    void followersThenLeader(Step step) throws IOException {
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

    /** Upgrades or downgrades these features manually. */
    void replaceAllBundles(ShopContainer node, Kar from, Kar to, String... features) throws IOException {
        List<String> threads = node.threads();
        assertThat(threads).isNotEmpty();
        node.run(Stream.of(features)
                .map(name -> name + "/" + to.version())
                .collect(Collectors.joining(" ", "feature:install -u ", "")));
        node.releaseHandlers();
        // Kryo is a dependency of the feature, so Karaf keeps a newer one, which the older release accepts too.
        boolean downgrade = new Version(to.version()).compareTo(new Version(from.version())) < 0;
        assertRuns(node, from, to, url -> downgrade && url.contains("/ngrid-kryo/"));
        eventually().untilAsserted(() -> assertThat(node.threads()).doesNotContainAnyElementsOf(threads));
    }

    void assertRuns(ShopContainer node, Kar previous, Kar current) {
        assertRuns(node, previous, current, _ -> false);
    }

    private void assertRuns(ShopContainer node, Kar previous, Kar current, Predicate<String> mayStay) {
        List<String> currentUrls = Kar.urls(current.features());
        List<String> replaced = Kar.urls(previous.features()).stream()
                .filter(url -> !currentUrls.contains(url) && !isJmsApiLink(url) && !mayStay.test(url))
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

    void checkScripts() throws IOException {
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

    /** These bundles have a constant version, so Karaf keeps them under their first location. */
    static boolean isJmsApiLink(String url) {
        return url.matches("mvn:io\\.ngrid/ngrid-jms/[^/]+/jar/api(11)?");
    }

    /** What was in flight before this call, as in a killed JVM, may be handled again. */
    Runnable watchForRepeats() {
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

    void assertNothingLostAndEachOrderBilledOnce() throws IOException {
        for (ShopContainer node : nodes) {
            Files.createFile(node.file(Producer.STOP_FILE));
        }
        ShopContainer node = nodes.get(0);
        eventually()
                .untilAsserted(() -> assertThat(node.table("ngrid:queue-list --no-format"))
                        .filteredOn(row -> Set.of("orders", "parcels").contains(row.get(0)))
                        .flatMap(row -> List.of(row.get(2), row.get(8), row.get(9), row.get(10)))
                        .as("ready, in flight, delayed and dead")
                        .hasSize(8)
                        .containsOnly("0"));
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

    ShopContainer leader() {
        return eventually()
                .until(
                        () -> nodes.stream()
                                .filter(node -> node.status("State").equals("LEADER"))
                                .findAny()
                                .orElse(null),
                        Objects::nonNull);
    }

    /** Sends SIGKILL to all nodes at once. */
    void killAll() throws IOException {
        Signal.KILL.send(nodes.stream().mapToLong(node -> node.karaf().pid()).toArray());
        nodes.forEach(node -> node.karaf().kill());
    }

    void startAll() throws IOException {
        for (ShopContainer node : nodes) {
            node.karaf().start();
        }
        nodes.forEach(node -> KarafNodes.awaitBoot(node.karaf()));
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
}
