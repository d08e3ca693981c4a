package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An old release rejoins after the cluster has raised its feature level. */
@Tag("upgrade")
class FeatureLevelIT {
    private static final int OLD = 2;

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.of(3, "upgrade.settle=0");

    @Test
    void oldReleaseIsRejectedWithoutDamageAfterLevelIsRaised() throws IOException {
        cluster.unpack(Release.FORMAT_1, "closed");
        cluster.startAll();
        await().atMost(LONG).until(cluster::hasRaisedLevel);
        PlainProcess leader = cluster.awaitLeader(LONG);
        List<String> stored = leader.content(cluster.directory().resolve("stored"));
        assertThat(stored).isEqualTo(Files.readAllLines(Release.FORMAT_1.fixture("closed/content.txt")));
        leader.write("third");
        assertThat(ClusterDump.maps(leader.content(cluster.directory().resolve("later"))))
                .as("each key is found again")
                .isEqualTo(ClusterDump.maps(stored));
        cluster.awaitEqualHashes();

        cluster.node(OLD).stop();
        Path data = cluster.directory().resolve("node-" + OLD);
        cluster.assertRefusesDirectory(OLD, Release.FORMAT_1);

        Path aside = Files.move(data, cluster.directory().resolve("aside"));
        cluster.unpack(Release.FORMAT_1, "closed", OLD, data); // as if its old directory had been restored too
        PlainProcess oldNode = cluster.start(OLD, Release.FORMAT_1);
        String message = "supports at most 0: upgrade node-2";
        await().atMost(LONG).until(() -> cluster.logged(1, message) > 0 && cluster.logged(3, message) > 0);
        assertThat(oldNode.state().leader()).isEqualTo("-");
        oldNode.stop();
        Cleanup.delete(data);
        Files.move(aside, data);

        cluster.start(OLD);
        cluster.awaitLeader(LONG);
        cluster.node(OLD).write("third");
        cluster.awaitEqualHashes();
    }
}
