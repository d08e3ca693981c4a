package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The versions that nodes show in a cluster of all releases. */
@Tag("upgrade")
class NodeVersionsIT {
    @RegisterExtension
    final PlainCluster cluster = new PlainCluster();

    @Test
    void showsPeerVersionOrUnknownOrDisconnected() throws IOException {
        cluster.start(1, Release.FORMAT_1);
        PlainProcess middle = cluster.start(2, Release.CURRENT); // has an old peer with a lower and with a higher ID
        cluster.start(3, Release.LEVEL_5);
        cluster.awaitLeader(LONG);
        String version = middle.query("versions").split(" ", -1)[0];
        assertThat(version).matches("\\d+\\.\\d+\\.\\d+.*");
        assertThat(cluster.logged(2, "started node=node-2 version=" + version)).isOne();
        awaitVersions(middle, version + " node-1=unknown node-3=unknown");

        cluster.node(1).stop();
        awaitVersions(middle, version + " node-1= node-3=unknown");

        PlainProcess upgraded = cluster.start(1, Release.CURRENT);
        awaitVersions(middle, version + " node-1=" + version + " node-3=unknown");
        awaitVersions(upgraded, version + " node-2=" + version + " node-3=unknown");

        upgraded.stop();
        awaitVersions(middle, version + " node-1= node-3=unknown");
    }

    private static void awaitVersions(PlainProcess node, String expected) {
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(node.query("versions")).isEqualTo(expected));
    }
}
