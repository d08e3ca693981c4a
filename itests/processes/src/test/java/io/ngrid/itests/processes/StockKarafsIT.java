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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three Karafs as Apache ships them, which reach no Maven repository: {@code feature:install ngrid} from the KAR first, then
 * a user's bundle, and the files that make one cluster of them later.
 */
class StockKarafsIT {
    private static final int NODES = 3;
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final String FILE = "io.ngrid.node.cfg";

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final List<KarafInstance> instances = new ArrayList<>();
    private int[] ports = new int[0];

    /**
     * Each is a cluster of one at first, named node-1 like the others. Only because they share a machine, each gets a port
     * of its own before the next one is installed. Nothing is deleted by hand.
     */
    @Test
    void clustersOfOneBecomeOneClusterWhenTheirFilesSaySo() throws IOException {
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
            instance.edit(FILE, Map.of("port", "" + ports[i]));
            String alone = "127.0.0.1:" + ports[i];
            await().atMost(LONG)
                    .until(
                            () -> KarafNodes.shell(instance, "ngrid:status"),
                            said -> said.contains("LEADER") && said.contains(alone));
        }

        String peers = Arrays.stream(ports, 0, NODES)
                .mapToObj(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(", "));
        for (KarafInstance instance : instances) {
            instance.edit(FILE, Map.of("node.id", instance.nodeId(), "peers", peers));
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
                instances) { // each one's file asks for it, and the new cluster has to be asked anew
            await().atMost(LONG)
                    .until(() -> KarafNodes.shell(instance, "ngrid:queue-list").contains("default"));
        }
        KarafNodes.shell(instances.get(0), "ngrid:queue-offer default from-the-first");
        assertThat(KarafNodes.shell(instances.get(2), "ngrid:queue-poll default"))
                .contains("from-the-first");
        // Not before: what it puts into its queue would keep the node in its cluster of one.
        assertThat(KarafNodes.shell(instances.get(0), "bundle:install -s file:" + greeter))
                .contains("Hello from the queue");
        assertThat(instances.get(0).base().resolve("etc/org.apache.karaf.command.acl.ngrid.cfg"))
                .exists();
        assertThat(KarafNodes.installedScript(instances.get(0), "ngrid-verify"))
                .contains("Reading " + instances.get(0).base().resolve("ngrid"));
    }
}
