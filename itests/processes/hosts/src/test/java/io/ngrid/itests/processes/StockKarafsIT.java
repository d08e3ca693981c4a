package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.KarafInstance;
import io.ngrid.demo.NodeProbe;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three different stock Karafs without access to Maven Central. Each installs NGrid from the KAR, and editing the
 * configuration then joins them into one cluster.
 */
@Tag("hosts")
class StockKarafsIT {
    private static final List<KarafHost> HOSTS =
            List.of(KarafHost.OLDEST, KarafHost.LATEST.onEquinox(), KarafHost.LATEST);
    private static final int NODES = HOSTS.size();
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final String FILE = "io.ngrid.node.cfg";

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final List<KarafInstance> instances = new ArrayList<>();
    private int[] ports = new int[0];

    /**
     * Each starts as a single-node cluster named node-1. They share a machine, so each is moved to another port before
     * the next is installed. No file is deleted manually.
     */
    @Test
    void singleNodeClustersMergeAfterConfigurationChange() throws IOException {
        ports = Ports.free(NODES);
        for (int i = 0; i < NODES; i++) {
            instances.add(karafs.stock("node-" + (i + 1), HOSTS.get(i)));
        }
        for (KarafInstance instance : instances) {
            instance.start();
        }
        for (int i = 0; i < NODES; i++) {
            KarafInstance instance = instances.get(i);
            String install = "kar:install file:" + System.getProperty("ngrid.kar") + "; feature:install ngrid";
            KarafNodes.awaitBoot(instance);
            assertThat(KarafNodes.shell(instance, install)).isBlank();
            KarafNodes.reconfigure(instance, FILE, Map.of("port", "" + ports[i]));
            String address = "127.0.0.1:" + ports[i];
            await().atMost(LONG)
                    .until(
                            () -> KarafNodes.shell(instance, "ngrid:status"),
                            output -> output.contains("LEADER") && output.contains(address));
        }

        String peers = Arrays.stream(ports, 0, NODES)
                .mapToObj(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(", "));
        for (KarafInstance instance : instances) {
            KarafNodes.reconfigure(instance, FILE, Map.of("node.id", instance.nodeId(), "peers", peers));
        }
        List<NodeProbe> probes = instances.stream().map(NodeProbe::new).toList();
        await().atMost(LONG)
                .until(() -> probes.stream().allMatch(probe -> {
                    Map<String, Object> node = probe.node("Leader", "ClusterId");
                    return node != null && "node-3".equals(node.get("Leader"));
                }));
        assertThat(probes.stream()
                        .map(probe -> probe.node("ClusterId").get("ClusterId"))
                        .distinct())
                .hasSize(1);
        probes.forEach(NodeProbe::close);

        for (KarafInstance instance :
                instances) { // every node's file declares the queue, so it must be created again in the new cluster
            await().atMost(LONG)
                    .until(() -> KarafNodes.shell(instance, "ngrid:queue-list").contains("default"));
        }
        KarafNodes.shell(instances.get(0), "ngrid:queue-offer default from-the-first");
        assertThat(KarafNodes.shell(instances.get(2), "ngrid:queue-poll default"))
                .contains("from-the-first");
        assertThat(instances.get(0).base().resolve("etc/org.apache.karaf.command.acl.ngrid.cfg"))
                .exists();
        for (KarafInstance instance : instances) {
            // The scripts must find the installed bundles, which is all that an installation from Maven leaves.
            Cleanup.delete(instance.base().resolve("data/kar"));
            assertThat(KarafNodes.installedScript(instance, "ngrid-verify"))
                    .contains("Reading " + instance.base().resolve("ngrid"));
        }
    }
}
