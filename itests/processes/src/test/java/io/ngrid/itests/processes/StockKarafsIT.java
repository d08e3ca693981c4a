package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.KarafInstance;
import io.ngrid.demo.NodeProbe;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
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
 * Three stock Karafs without access to a Maven repository. Each installs NGrid from the KAR, and editing the
 * configuration then joins them into one cluster.
 */
@Tag("slow")
class StockKarafsIT {
    private static final int NODES = 3;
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
            instances.add(karafs.stock("node-" + (i + 1)));
        }
        for (KarafInstance instance : instances) {
            instance.start();
        }
        Path greeter = UserProject.build(Path.of("../../bundles/examples/greeter"), karafs.directory(), "package")
                .resolve("target/greeter-1.0.0.jar");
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
        // Not earlier: a node with data in its queue would stay in its single-node cluster.
        assertThat(KarafNodes.shell(instances.get(0), "bundle:install -s file:" + greeter))
                .contains("Hello from the queue");
        assertThat(instances.get(0).base().resolve("etc/org.apache.karaf.command.acl.ngrid.cfg"))
                .exists();
        assertThat(KarafNodes.installedScript(instances.get(0), "ngrid-verify"))
                .contains("Reading " + instances.get(0).base().resolve("ngrid"));
    }
}
