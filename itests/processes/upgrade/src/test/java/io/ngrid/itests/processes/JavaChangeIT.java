package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.itests.processes.shop.Journal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A cluster of release 1.12.0 moves from Java 17 to Java 25 and to this build, under load, as the upgrade notes describe. */
@Tag("upgrade")
class JavaChangeIT {
    private static final int OLD_JAVA = 17;

    @RegisterExtension
    static final ShopCluster CLUSTER = new ShopCluster();

    private final List<ShopContainer> nodes = CLUSTER.nodes();

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // eight boots may exceed the default on a busy machine
    void eachNodeChangesItsJavaAndItsRelease() throws IOException {
        Path oldJdk = oldJdk();
        Kar built = Kar.built();
        Kar last = CLUSTER.startOn(oldJdk, OLD_JAVA, Release.LEVEL_15, Map.of("operation.timeout", "5m"));
        ShopContainer first = nodes.get(0);

        assertRefuses(first, built);
        CLUSTER.assertRuns(first, built, last);

        // All nodes share one installation, so this also shows that it can change while Karaf runs.
        KarafHost.prepare(first.karaf().home());
        restart(first, KarafNodes.JDK);
        assertThat(javaOf(first)).isEqualTo(Runtime.version().feature());
        assertThat(first.file("console.log")).content().doesNotContain("WARNING:");
        restart(first, oldJdk);
        assertThat(javaOf(first)).isEqualTo(OLD_JAVA);
        restart(first, KarafNodes.JDK);

        install(first, last, built);
        install(first, built, last);
        install(first, last, built);

        replaceInstallation(nodes.get(1), last, built);

        ShopContainer third = nodes.get(2);
        if (CLUSTER.leader() != third) {
            third.run("ngrid:leader-transfer " + third.id());
        }
        assertThat(javaOf(CLUSTER.leader())).isEqualTo(OLD_JAVA);
        nodes.forEach(ShopContainer::awaitWork);
        restart(third, KarafNodes.JDK);
        install(third, last, built);

        CLUSTER.assertNothingLostAndEachOrderBilledOnce();
    }

    private static Path oldJdk() {
        String directory = System.getenv("NGRID_JDK_17");
        assertThat(directory)
                .as("NGRID_JDK_17, the directory of a JDK 17; .ci/run installs one and sets it")
                .isNotBlank();
        return Path.of(directory);
    }

    private static void assertRefuses(ShopContainer node, Kar release) {
        Map<String, String> bundles = node.bundles();
        List<String> activations = node.journal(Journal.ACTIVATED);

        assertThat(node.shell("ngrid:release-install " + release.file()))
                .contains("nothing was installed", "this JVM cannot load its classes");

        assertThat(node.bundles()).isEqualTo(bundles);
        assertThat(node.journal(Journal.ACTIVATED)).isEqualTo(activations);
        assertThat(node.run("kar:list; ngrid:lock-list")).doesNotContain(release.name(), "release-install");
    }

    private static int javaOf(ShopContainer node) {
        return Integer.parseInt(
                node.run("system:property java.specification.version").strip());
    }

    private static void restart(ShopContainer node, Path jdk) throws IOException {
        node.karaf().stop();
        node.karaf().runOn(jdk);
        node.karaf().start();
        KarafNodes.awaitBoot(node.karaf());
        node.awaitWork();
        ShopContainer.eventually().untilAsserted(() -> node.run("ngrid:check"));
    }

    private void install(ShopContainer node, Kar from, Kar to) {
        assertThat(node.run("ngrid:release-install " + to.file())).contains("OK: the node runs " + to.version());
        CLUSTER.assertRuns(node, from, to);
    }

    /** Like {@code ngrid-run}, it keeps no bundle, so that the new release on the new Java opens what the old one has written. */
    private void replaceInstallation(ShopContainer node, Kar from, Kar to) throws IOException {
        node.karaf().stop();
        Cleanup.delete(node.file("data/cache"));
        Cleanup.delete(node.file("data/kar"));
        assertThat(node.file("ngrid/identity")).exists();
        node.karaf().runOn(KarafNodes.JDK);
        node.karaf().start();
        KarafNodes.awaitBoot(node.karaf());
        CLUSTER.installWithShop(node, to);
        CLUSTER.assertRuns(node, from, to);
    }
}
