package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.itests.processes.shop.Journal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Manual upgrades and downgrades of a {@link ShopCluster} that starts with the configuration files and the data of ea0598a1. */
@Tag("upgrade")
class OldReleaseUpgradeIT {
    @RegisterExtension
    static final ShopCluster CLUSTER = new ShopCluster();

    private static final List<ShopContainer> nodes = CLUSTER.nodes();

    @Test
    void upgradesFromEachReleaseAndOnwardsWhileBundlesWork() throws IOException {
        Kar built = Kar.built();
        Kar old = CLUSTER.start(Release.LEVEL_5, Map.of());

        upgradeAndRollBack(Release.LEVEL_5, old, built);
        Release lower = Release.lastWithLowerLevel(); // so that the level rises under load
        Kar last = ReleasedKar.assemble(lower, built, CLUSTER.directory());
        returnTo(last, built);
        CLUSTER.raiseFeatureLevel(lower); // the installer needs locks
        upgradeWithNewApi(last, built);
        CLUSTER.assertLevel(lower);
        for (ShopContainer node : nodes) { // each must take over the lock of the one before
            node.run("ngrid:release-install " + last.file());
            CLUSTER.assertRuns(node, built, last);
        }
        upgradeAndRollBack(lower, last, built);
        eventually().until(() -> !CLUSTER.leader().run("ngrid:lock-list").contains("ngrid.release-install"));
        for (ShopContainer node : nodes) {
            assertThat(node.bundles().keySet()).as("an upgrade opens no port").noneMatch(url -> url.contains("amqp"));
        }
        CLUSTER.raiseFeatureLevel(Release.CURRENT);
        CLUSTER.checkScripts();
        uninstall(old, built);
        restart(old, built);

        Runnable assertNothingRepeated = CLUSTER.watchForRepeats();
        installWithNewApi(built, NextKar.withNewApi(built, CLUSTER.directory()));

        CLUSTER.assertNothingLostAndEachOrderBilledOnce();
        assertNothingRepeated.run();
    }

    /** Handlers are held on one node only, because ea0598a1 then needs 12 s to stop. The node with the user's feature also rolls back. */
    private static void upgradeAndRollBack(Release release, Kar old, Kar built) throws IOException {
        CLUSTER.followersThenLeader(node -> {
            Map<String, String> configuration = node.configuration();
            node.run("kar:install file:" + built.file());
            if (node == nodes.get(0)) {
                node.holdHandlers();
            }
            CLUSTER.replaceAllBundles(node, old, built, "ngrid");
            if (node == nodes.get(ShopCluster.WITH_FEATURE)) {
                CLUSTER.replaceAllBundles(node, built, old, "ngrid");
                CLUSTER.replaceAllBundles(node, old, built, "ngrid");
            }
            assertThat(node.configuration()).containsAllEntriesOf(configuration);
            assertThat(node.status("Version")).isEqualTo(built.version());
            assertThat(node.status("Level")).isEqualTo("" + release.level());
        });
    }

    /** The level has not risen yet, so all nodes can be downgraded. That takes less time than booting another cluster. */
    private static void returnTo(Kar last, Kar built) throws IOException {
        CLUSTER.followersThenLeader(node -> {
            // Forced, because the cluster's level has no locks yet.
            assertThat(node.run("ngrid:release-install --force " + last.file()))
                    .contains("OK: the node runs " + last.version());
            CLUSTER.assertRuns(node, built, last);
            assertThat(node.status("Version")).isEqualTo(last.version());
        });
    }

    private static void upgradeWithNewApi(Kar from, Kar to) throws IOException {
        CLUSTER.followersThenLeader(node -> {
            int drained = node.journal(Journal.DRAINED).size();
            if (!node.run("kar:list").contains(to.name())) {
                node.run("kar:install file:" + to.file());
            }
            node.holdHandlers();
            CLUSTER.replaceAllBundles(node, from, to, "ngrid");
            assertThat(node.journal(Journal.DRAINED).stream().skip(drained)).contains("orders", "parcels");
        });
    }

    private static void installWithNewApi(Kar from, Kar to) throws IOException {
        CLUSTER.followersThenLeader(node -> {
            int drained = node.journal(Journal.DRAINED).size();
            node.holdHandlers();
            node.run("ngrid:release-install " + to.file());
            node.releaseHandlers();
            CLUSTER.assertRuns(node, from, to);
            assertThat(node.journal(Journal.DRAINED).stream().skip(drained)).contains("orders", "parcels");
        });
    }

    /** Where a user's feature accepts the old version, Karaf keeps the old Kryo bundles for as long as the old KAR offers them. */
    private static void uninstall(Kar old, Kar built) {
        for (ShopContainer node : nodes) {
            List<String> activations = node.journal(Journal.ACTIVATED);
            node.run("kar:uninstall " + old.name() + "; feature:refresh");
            CLUSTER.assertRuns(node, old, built);
            assertThat(node.bundles().keySet()).noneMatch(ShopCluster::isKryo);
            if (node != nodes.get(ShopCluster.WITH_FEATURE)) {
                assertThat(node.journal(Journal.ACTIVATED)).as("activations").isEqualTo(activations);
            }
        }
    }

    private static void restart(Kar old, Kar built) throws IOException {
        CLUSTER.killAll();
        for (ShopContainer node : nodes) {
            // From now on no call may fail, even on a slow machine. The timeout is not raised earlier, because ea0598a1
            // may wait for all of it when it stops a worker.
            node.karaf().edit("io.ngrid.node.cfg", Map.of("operation.timeout", "5m"));
        }
        CLUSTER.startAll();
        nodes.forEach(node -> CLUSTER.assertRuns(node, old, built));
    }
}
