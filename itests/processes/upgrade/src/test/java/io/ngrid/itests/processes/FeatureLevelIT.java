package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The last release rejoins after the cluster has raised its feature level. It is rejected unless it supports that level. */
@Tag("upgrade")
class FeatureLevelIT {
    private static final int OLD = 2;

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.of(3, "upgrade.settle=0");

    @Test
    void oldReleaseCausesNoDamageAfterLevelIsRaised() throws IOException {
        cluster.unpack(Release.FORMAT_1, "closed");
        cluster.startAll();
        cluster.awaitLevel(Release.CURRENT.level());
        cluster.awaitLeader(LONG).query("repeat-writes");
        cluster.awaitEqualHashes();

        cluster.node(OLD).stop();
        if (Release.LAST.hasLowerLevel()) {
            assertRejected();
        } else {
            assertWrites(Release.LAST);
            cluster.node(OLD).stop();
        }

        assertWrites(Release.CURRENT);
    }

    private void assertRejected() throws IOException {
        Path data = cluster.directory().resolve("node-" + OLD);
        cluster.assertRefusesDirectory(OLD, Release.LAST);

        Path aside = Files.move(data, cluster.directory().resolve("aside"));
        cluster.unpack(Release.FORMAT_1, "closed", OLD, data); // as if its old directory had been restored too
        PlainProcess oldNode = cluster.start(OLD, Release.LAST);
        String message = "supports at most " + Release.LAST.level() + ": upgrade node-2";
        await().atMost(LONG).until(() -> cluster.logged(1, message) > 0 && cluster.logged(3, message) > 0);
        assertThat(oldNode.state().leader()).isEqualTo("-");
        oldNode.stop();
        Cleanup.delete(data);
        Files.move(aside, data);
    }

    private void assertWrites(Release release) {
        cluster.start(OLD, release);
        cluster.awaitLeader(LONG);
        cluster.node(OLD).query("repeat-writes");
        cluster.awaitEqualHashes();
    }
}
