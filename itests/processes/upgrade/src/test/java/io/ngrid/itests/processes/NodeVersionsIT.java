package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The versions that nodes show in a new cluster of this build and the last release. */
@Tag("upgrade")
class NodeVersionsIT {
    @RegisterExtension
    final PlainCluster cluster = new PlainCluster();

    @Test
    void showsPeerVersionOrDisconnected() throws IOException {
        cluster.start(1, Release.LAST);
        PlainProcess middle = cluster.start(2, Release.CURRENT); // has an old peer with a lower and with a higher ID
        cluster.start(3, Release.LAST);
        cluster.awaitLeader(LONG);
        String version = middle.query("versions").split(" ", -1)[0];
        String last = cluster.node(3).query("versions").split(" ", -1)[0];
        assertThat(version).isNotEqualTo(last).matches("\\d+\\.\\d+\\.\\d+.*");
        assertThat(cluster.logged(2, "started node=node-2 version=" + version)).isOne();
        awaitVersions(middle, version + " node-1=" + last + " node-3=" + last);

        cluster.node(1).stop();
        awaitVersions(middle, version + " node-1= node-3=" + last);

        PlainProcess upgraded = cluster.start(1, Release.CURRENT);
        awaitVersions(middle, version + " node-1=" + version + " node-3=" + last);
        awaitVersions(upgraded, version + " node-2=" + version + " node-3=" + last);

        upgraded.stop();
        awaitVersions(middle, version + " node-1= node-3=" + last);
    }

    private static void awaitVersions(PlainProcess node, String expected) {
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(node.query("versions")).isEqualTo(expected));
    }
}
