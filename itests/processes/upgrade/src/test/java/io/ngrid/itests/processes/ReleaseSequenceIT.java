package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.payouts.Payouts;
import io.ngrid.itests.processes.stock.Inventory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Installs sequences of releases in a stock Karaf whose operator has stopped bundles and deleted files. */
@Tag("upgrade")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ReleaseSequenceIT {
    private static final List<String> DELETED =
            List.of("etc/io.ngrid.queue-default.cfg", "etc/jmx.acl.io.ngrid.Queue.cfg", "bin/ngrid-tls-init");

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private ShopContainer node;
    private Kar built;
    private Kar running;
    private final List<String> offered = new ArrayList<>();
    private List<String> starts = List.of();

    static Stream<KarafHost> hosts() {
        return Stream.of(KarafHost.OLDEST, KarafHost.LATEST.onEquinox());
    }

    @BeforeEach
    void readKar() throws IOException {
        built = Kar.built();
    }

    @Test
    void patchBackPatchMinor() throws Exception {
        start(karafs.stock("node-1"), built);
        makeChoices();
        Kar patch = NextKar.patch(built, false, karafs.directory());

        install(patch);
        install(built);
        returnsFrom(patch, "ngrid-json", "io/ngrid/json/CanonicalJson", "the codec json fails");
        install(patch);
        install(NextKar.withNewApi(patch, karafs.directory()));

        assertChoicesCanBeReverted();
    }

    @ParameterizedTest
    @MethodSource("hosts")
    void otherHostsWithoutAutomaticRefresh(KarafHost host) throws Exception {
        KarafInstance karaf = karafs.stock("node-1", host);
        karaf.edit("org.apache.karaf.features.cfg", Map.of("autoRefresh", "false"));
        start(karaf, built);
        node.run("feature:stop ngrid-json");
        makeChoices();
        Kar patch = NextKar.patch(built, true, karafs.directory());

        for (Kar release : List.of(patch, built, NextKar.withNewApi(built, karafs.directory()), patch, built)) {
            install(release);
            assertThat(node.run("feature:list -i; bundle:list -s"))
                    .containsPattern("ngrid-json .*Resolved")
                    .containsPattern("Resolved.*io.ngrid.json");
        }

        assertChoicesCanBeReverted();
    }

    @Test
    void theLastReleaseInstallsThisOneAndBack() throws Exception {
        Kar last = ReleasedKar.assemble(Release.LAST, built, karafs.directory());
        start(karafs.stock("node-1"), last);
        assertThat(node.run("ngrid:release-install --force " + built.file()))
                .contains("OK: the node runs " + built.version());
        makeChoices();

        install(NextKar.patch(built, true, karafs.directory()));
        install(last);

        assertThat(node.run("ngrid:release-install --force " + built.file()))
                .contains("OK: the node runs " + built.version());
        assertThat(node.run("ngrid:queue-browse kept")).contains(offered);
    }

    /** A single node could raise the level alone, but the installer could then no longer return. */
    @Test
    void aSingleNodeOfAnEarlierLevelReturnsUntilThatIsRaised() throws Exception {
        Kar last = ReleasedKar.assemble(Release.LAST, built, karafs.directory());
        KarafInstance karaf = karafs.stock("node-1");
        Path data = karafs.directory().resolve("data");
        PackedDirectory.unpack(Release.BEFORE_LAST.fixture("killed/node-1.zip"), data);
        karaf.edit(
                "io.ngrid.node.cfg",
                Map.of("cluster", "processes", "node.id", "node-1", "data.directory", data.toString()));
        start(karaf, last);
        node.run("ngrid:queue-offer kept earlier");

        String output = node.shell(command(built));
        if (Release.BEFORE_LAST.hasServedLevel()) {
            assertThat(output).contains("OK: the node runs " + built.version());
            assertThat(node.run(command(last))).contains("OK: the node runs " + last.version());
        } else {
            assertThat(output.replaceFirst("(?s).*Error executing", ""))
                    .contains("the node runs " + last.version() + " again", "ngrid:level-raise");
        }
        awaitReady();
        assertThat(node.status("Level")).isEqualTo("" + Release.BEFORE_LAST.level());

        eventually().untilAsserted(() -> node.run("ngrid:level-raise"));
        assertThat(node.run(command(built))).contains("OK: the node runs " + built.version());
        assertThat(node.run("ngrid:queue-browse kept")).contains("earlier");
    }

    @Test
    void returnsFromDefectiveReleases() throws Exception {
        start(karafs.stock("node-1"), built);
        makeChoices();
        Kar minor = NextKar.withNewApi(built, karafs.directory());
        Kar patch = NextKar.patch(built, false, karafs.directory());

        returnsFrom(patch, "ngrid-node", "io/ngrid/node/osgi/NodeServiceFactory", "NodeServiceFactory");
        returnsFrom(
                minor, "ngrid-node", "io/ngrid/node/client/map/MapPageIterator", "Inventory of inventory has failed");
        returnsFrom(minor, "ngrid-json", "io/ngrid/json/JsonCodecFactory", "codec json");
        install(minor);
    }

    @Test
    void continuesAPatchAfterAKill() throws Exception {
        start(karafs.stock("node-1"), built);
        makeChoices();
        Kar patch = NextKar.patch(built, true, karafs.directory());
        Path log = node.file("data/log/karaf.log");

        for (String step : List.of("Updating bundles:", "Starting bundles:")) {
            running = running == built ? patch : built;
            int logged = Files.readString(log).length();
            CompletableFuture<String> shell = inBackground(running);
            eventually()
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> Files.readString(log).indexOf(step, logged) > 0);
            node.karaf().kill();
            shell.exceptionally(Throwable::toString).join();
            if (step.startsWith("Starting")) {
                truncateEmbeddedJar();
            }
            node.karaf().start();

            assertThat(eventually()
                            .until(
                                    () -> Files.readString(node.file("data/ngrid-install/progress.log")),
                                    text -> text.matches("(?s).* (OK|FAILED): .*")))
                    .contains("after a restart", "OK: the node runs " + running.version());
            assertIntact();
        }
        assertChoicesCanBeReverted();
    }

    @Test
    void itsAdviceWorks() throws Exception {
        start(karafs.stock("node-1"), built);
        Kar patch = NextKar.patch(built, false, karafs.directory());
        Path deployed = Files.createDirectories(node.file("deploy"))
                .resolve(patch.file().getFileName());
        Files.move(Files.copy(patch.file(), node.file("upload")), deployed);
        eventually().until(() -> node.run("feature:repo-list").contains("ngrid-" + patch.version()));
        KarafNodes.configureAmqp(node.karaf(), Map.of("port", "0"));
        node.run("feature:install ngrid-amqp"); // takes the feature of the deployed release
        makeChoices();
        Cleanup.delete(node.file("data/kar/" + built.name() + "/io/ngrid/ngrid-node"));

        assertThat(node.shell(command(patch)))
                .contains("put an intact " + built.file().getFileName())
                .doesNotContain("delete " + deployed);
        Files.copy(built.file(), patch.file().resolveSibling(built.file().getFileName()));
        assertThat(install(patch)).contains("Restoring the files of " + built.version());

        assertThat(install(built)).contains("delete " + deployed);
        Files.delete(deployed);
        eventually()
                .until(() ->
                        Files.readString(node.file("data/log/karaf.log")).contains("Uninstalling KAR " + patch.name()));
        node.karaf().stop();
        node.karaf().start();
        awaitReady();
        assertIntact();
        eventually().until(() -> node.run("ngrid:gateway-info").contains("127.0.0.1:"));
    }

    private void start(KarafInstance karaf, Kar release) throws IOException {
        node = new ShopContainer(karaf);
        running = release;
        karaf.edit("io.ngrid.node.cfg", Map.of("port", "0", "operation.timeout", "2m"));
        karaf.start();
        KarafNodes.awaitBoot(karaf);
        node.run("kar:install file:" + release.file() + "; feature:install ngrid ngrid-json");
        awaitReady();
        eventually()
                .until(() -> node.run("ngrid:queue-list").contains("default")); // its file is read in the background
        Path inventory = bundle("inventory", Inventory.class).writeTo(karafs.directory());
        node.run("ngrid:queue-create kept; bundle:install -s " + inventory.toUri());
        eventually().until(() -> Files.exists(node.file("inventory")));
    }

    /** Leaves what a kill leaves if Felix is just extracting that jar. */
    private void truncateEmbeddedJar() throws IOException {
        try (Stream<Path> files = Files.walk(node.file("data/cache"))) {
            for (Path jar : files.filter(file -> file.endsWith("bundle.jar")).toList()) {
                if (Files.readString(jar.getParent().resolveSibling("bundle.info"))
                        .contains("/ngrid-json/")) {
                    Files.write(
                            Files.createDirectories(jar.resolveSibling("bundle.jar-embedded/lib"))
                                    .resolve("jackson-core.jar"),
                            new byte[100]);
                }
            }
        }
    }

    private void awaitReady() {
        eventually().until(() -> node.shell("ngrid:check --ready").contains("catchup complete"));
    }

    private static TestBundle bundle(String name, Class<?> content) {
        return new TestBundle(name).packageOf(content).header("Import-Package", "io.ngrid.api;version=\"[1.5,2)\", *");
    }

    private URI recordingBundle(String name) throws IOException {
        return bundle(name, Payouts.class)
                .header("Bundle-Activator", Payouts.class.getName())
                .writeTo(karafs.directory())
                .toUri();
    }

    /** Keeps bundles from running in each way that Karaf offers. */
    private void makeChoices() throws IOException {
        Path features = Files.writeString(karafs.directory().resolve("application.xml"), """
                <features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0" name="application">
                  <feature name="payouts" version="1.0.0"><bundle>%s</bundle><bundle>%s</bundle><bundle>%s</bundle></feature>
                  <feature name="refunds" version="1.0.0"><bundle>%s</bundle></feature>
                </features>
                """.formatted(
                        recordingBundle("payouts"),
                        recordingBundle("postponed"),
                        recordingBundle("uninstalled"),
                        recordingBundle("refunds")));
        node.run("feature:repo-add " + features.toUri()
                + "; feature:install payouts refunds; feature:stop refunds; bundle:install -s "
                + recordingBundle("unmanaged")
                + "; bundle:stop payouts unmanaged; bundle:start-level postponed 200; bundle:uninstall uninstalled");
        for (String file : DELETED) {
            Files.delete(node.file(file));
        }
        // The command fails if Karaf deletes a configuration between listing it and reading its properties.
        eventually().until(() -> node.shell("config:list '(service.factoryPid=io.ngrid.queue)'"), String::isBlank);
        KarafNodes.awaitWriteBacks(node.karaf());
        node.run("ngrid:queue-delete --force default");
        starts = Files.readAllLines(node.file("starts"));
        assertThat(starts).contains("payouts", "postponed", "uninstalled", "refunds", "unmanaged");
    }

    private static String command(Kar release) {
        return "ngrid:release-install --force '" + release.file().toUri() + "'";
    }

    private CompletableFuture<String> inBackground(Kar release) {
        return CompletableFuture.supplyAsync(() -> node.shell(command(release)), task -> new Thread(task).start());
    }

    private String install(Kar release) throws IOException {
        String output = node.run(command(release));
        assertThat(output).contains("OK: the node runs " + release.version());
        running = release;
        assertIntact();
        return output;
    }

    /** Also follows the progress in JMX, where it must be readable while the bundles are replaced. */
    @SuppressWarnings("BanJNDI") // a fixed address on loopback
    private void returnsFrom(Kar release, String bundle, String missingClass, String reason) throws Exception {
        Kar defective = release.withBundle(
                bundle,
                files -> assertThat(files.remove(missingClass + ".class")).isNotNull(),
                karafs.directory());
        try (JMXConnector jmx = JMXConnectorFactory.connect(
                new JMXServiceURL(node.karaf().jmxUrl()),
                Map.of(JMXConnector.CREDENTIALS, new String[] {"karaf", "karaf"}))) {
            Callable<String> progress = () -> String.join("\n", (String[]) jmx.getMBeanServerConnection()
                    .getAttribute(new ObjectName("io.ngrid:type=Installation"), "Progress"));
            CompletableFuture<String> shell = inBackground(defective);
            eventually()
                    .ignoreExceptions()
                    .until(progress, text -> text.contains(defective.file().toString()) && text.contains("Resolving"));
            eventually().until(progress, text -> text.contains("Returning to") || shell.isDone());

            assertThat(shell.join().replaceFirst("(?s).*Error executing", ""))
                    .contains("the node runs " + running.version() + " again", reason);
            assertThat(progress.call()).contains("FAILED: ");
        }
        assertIntact();
    }

    private void assertIntact() throws IOException {
        assertThat(Files.readAllLines(node.file("starts"))).isEqualTo(starts);
        DELETED.forEach(file -> assertThat(node.file(file)).doesNotExist());
        String element = "element-" + offered.size();
        offered.add(element);
        assertThat(node.run("ngrid:queue-offer kept " + element + "; ngrid:queue-browse kept; ngrid:queue-list"))
                .contains(offered)
                .doesNotContain("default");
        assertThat(node.status("Version")).isEqualTo(running.version());
        assertThat(node.run("kar:list")
                        .lines()
                        .filter(line -> line.contains("ngrid"))
                        .map(String::strip))
                .containsExactly(running.name());
    }

    /** Also checks that the offline tools find the bundles of the running release. */
    private void assertChoicesCanBeReverted() throws IOException {
        assertThat(node.run("bundle:start payouts; bundle:status payouts; bundle:start-level postponed"))
                .contains("Active", "200");
        node.karaf().stop();
        assertThat(node.script("ngrid-export")).contains(offered);
    }
}
