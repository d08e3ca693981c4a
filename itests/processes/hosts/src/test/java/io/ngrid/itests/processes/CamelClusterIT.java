package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.CamelJobs.NAMESPACES;
import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafCluster;
import io.ngrid.itests.processes.CamelJobs.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Clustered Camel routes on three Karafs. {@link JmsIT} has a short form with one.
 *
 * <p>Routes with a policy and with {@code master:} must never overlap during two kills and two hot upgrades.
 */
@Tag("hosts")
class CamelClusterIT {
    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private List<ShopContainer> nodes;
    private CamelJobs jobs;

    @Test
    void routesMoveAndNeverRunTwiceDuringKillsAndUpgrades() throws IOException {
        start();
        for (String namespace : NAMESPACES) {
            killTheHolderOf(namespace);
        }

        List<String> activations = jobs.activations();
        Kar sameApi = NextKar.withSameApi(Kar.built(), karafs.directory());
        upgradeAllTo(sameApi);
        assertThat(jobs.activations()).as("starts of Camel").isEqualTo(activations);

        upgradeAllTo(NextKar.withNewApi(sameApi, karafs.directory()));
        eventually().until(() -> jobs.activations().size() >= activations.size() + nodes.size());
        jobs.assertNoRouteRanTwice();
    }

    private void start() throws IOException {
        jobs = new CamelJobs(karafs.directory());
        KarafCluster cluster = karafs.assembly("unused");
        nodes = cluster.instances().stream().map(ShopContainer::new).toList();
        for (ShopContainer node : nodes) {
            node.karaf().edit("io.ngrid.node.cfg", Map.of("handback", "off", "election.timeout", "3s"));
            JmsContainer.useLocalRepository(node.karaf());
        }
        cluster.start();
        for (ShopContainer node : nodes) {
            KarafNodes.awaitBoot(node.karaf());
            JmsContainer.addCamelRepositories(node);
            node.shell("feature:install camel-master ngrid-camel"); // it may refresh the shell, which ends the command
            eventually()
                    .until(() ->
                            node.shell("bundle:list -s --no-format").matches("(?s).*Active[^\n]*io.ngrid.camel.*"));
        }
        Path bundle = jobs.bundle(30, JmsContainer.camelJars(nodes.get(0)));
        for (ShopContainer node : nodes) {
            node.run("bundle:install -s " + bundle.toUri());
            KarafNodes.awaitWriteBacks(node.karaf()); // a kill could otherwise truncate a file
        }
        eventually().until(() -> jobs.activations().size() == nodes.size());
    }

    private void killTheHolderOf(String namespace) throws IOException {
        Entry last = jobs.awaitWork(namespace);
        ShopContainer holder = container(last);
        int activations = jobs.activations().size();

        holder.karaf().kill();
        jobs.awaitTokenAbove(namespace, last.token());
        assertThat(container(jobs.awaitWork(namespace))).isNotSameAs(holder);

        holder.karaf().start();
        KarafNodes.awaitBoot(holder.karaf());
        eventually().until(() -> jobs.activations().size() > activations);
        eventually().until(() -> holder.status("State").matches("FOLLOWER|LEADER"));
        KarafNodes.awaitWriteBacks(holder.karaf());
    }

    private void upgradeAllTo(Kar release) throws IOException {
        for (ShopContainer node : nodes) {
            List<Entry> before = List.of(jobs.awaitWork(NAMESPACES.get(0)), jobs.awaitWork(NAMESPACES.get(1)));

            assertThat(node.run("ngrid:release-install " + release.file()))
                    .contains("OK: the node runs " + release.version());

            for (int i = 0; i < before.size(); i++) {
                if (container(before.get(i)) == node) {
                    jobs.awaitTokenAbove(NAMESPACES.get(i), before.get(i).token());
                }
            }
        }
    }

    private ShopContainer container(Entry entry) throws IOException {
        for (ShopContainer node : nodes) {
            if (Files.isSameFile(node.karaf().base(), Path.of(entry.container()))) {
                return node;
            }
        }
        throw new AssertionError("no container has written " + entry);
    }
}
