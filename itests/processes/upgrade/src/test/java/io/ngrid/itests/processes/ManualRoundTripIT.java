package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.itests.processes.shop.Journal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The manual upgrade of a {@link ShopCluster} whose handlers are busy, the way back, and then an installation that replaces the API. */
@Tag("upgrade")
class ManualRoundTripIT {
    @RegisterExtension
    static final ShopCluster CLUSTER = new ShopCluster();

    private static final List<ShopContainer> nodes = CLUSTER.nodes();

    @Test
    void upgradesFromTheLastReleaseAndOnwardsWhileBundlesWork() throws IOException {
        Kar built = Kar.built();
        Kar last = CLUSTER.start(
                Release.LAST, Map.of("operation.timeout", "5m")); // no call may fail, even on a slow machine
        Runnable assertNothingRepeated = CLUSTER.watchForRepeats();

        upgradeAndRollBack(last, built);
        for (ShopContainer node : nodes) {
            assertThat(node.bundles().keySet()).as("an upgrade opens no port").noneMatch(url -> url.contains("amqp"));
        }
        uninstall(last, built);
        installWithNewApi(built, NextKar.withNewApi(built, CLUSTER.directory()));

        CLUSTER.assertNothingLostAndEachOrderBilledOnce();
        assertNothingRepeated.run();
    }

    /** The node with the user's feature also rolls back. */
    private static void upgradeAndRollBack(Kar last, Kar built) throws IOException {
        CLUSTER.followersThenLeader(node -> {
            Map<String, String> configuration = node.configuration();
            int drained = node.journal(Journal.DRAINED).size();
            node.run("kar:install file:" + built.file());
            node.holdHandlers();
            CLUSTER.replaceAllBundles(node, last, built, "ngrid");
            assertThat(node.journal(Journal.DRAINED).stream().skip(drained)).contains("orders", "parcels");
            if (node == nodes.get(ShopCluster.WITH_FEATURE)) {
                CLUSTER.replaceAllBundles(node, built, last, "ngrid");
                CLUSTER.replaceAllBundles(node, last, built, "ngrid");
            }
            assertThat(node.configuration()).containsAllEntriesOf(configuration);
            assertThat(node.status("Version")).isEqualTo(built.version());
        });
        CLUSTER.assertLevel(Release.LAST);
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

    private static void uninstall(Kar last, Kar built) {
        for (ShopContainer node : nodes) {
            List<String> activations = node.journal(Journal.ACTIVATED);
            node.run("kar:uninstall " + last.name() + "; feature:refresh");
            CLUSTER.assertRuns(node, last, built);
            assertThat(node.journal(Journal.ACTIVATED)).as("activations").isEqualTo(activations);
        }
    }
}
