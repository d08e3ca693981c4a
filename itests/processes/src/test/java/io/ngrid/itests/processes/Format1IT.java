package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.node.state.GridState;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * This build reads everything that format 1 stored. While the feature level is 0, the old release also reads everything
 * that this build writes, so an upgrade can be rolled back.
 */
@Tag("upgrade")
class Format1IT {
    @RegisterExtension
    final PlainCluster one = PlainCluster.of(1);

    @RegisterExtension
    final PlainCluster three = PlainCluster.of(3);

    @Test
    void opensDirectoryOfKilledNode() throws IOException {
        Replay.verified(one, Release.FORMAT_1, "killed", 1);
        assertOpensWithAllData(one, "killed", node -> {
            long old = checkpoint(node);
            node.write("pass");
            // the old release must start from a checkpoint of this build
            await().atMost(LONG).until(() -> checkpoint(node) > old);
            node.write("third");
        });
    }

    @Test
    void opensDirectoriesOfClosedCluster() throws IOException {
        for (int number = 1; number <= 3; number++) {
            GridState state =
                    Replay.verified(three, Release.FORMAT_1, "closed", number).checkpoint();
            assertThat(state.ended()).as("ended sessions").isNotEmpty();
            assertThat(state.sessions().values())
                    .as("open sessions with results")
                    .filteredOn(session -> !session.results().isEmpty())
                    .hasSizeGreaterThan(1);
        }
        assertOpensWithAllData(three, "closed", node -> node.write("third"));
    }

    private static void assertOpensWithAllData(PlainCluster cluster, String stored, Consumer<PlainProcess> use)
            throws IOException {
        List<String> expected = Files.readAllLines(Release.FORMAT_1.fixture(stored + "/content.txt"));
        cluster.unpack(Release.FORMAT_1, stored);
        cluster.startAll();
        assertThat(content(cluster)).isEqualTo(expected);
        use.accept(cluster.awaitLeader(LONG));
        List<String> left = content(cluster);
        assertThat(left).isNotEqualTo(expected);
        assertThat(ClusterDump.maps(left)).as("each key is found again").isEqualTo(ClusterDump.maps(expected));
        for (PlainProcess node : cluster.nodes()) {
            node.stop();
        }

        cluster.startAll(Release.FORMAT_1);
        assertThat(content(cluster)).isEqualTo(left);
        cluster.awaitEqualHashes();
    }

    private static List<String> content(PlainCluster cluster) throws IOException {
        return cluster.awaitLeader(LONG).content(cluster.directory().resolve("content"));
    }

    private static long checkpoint(PlainProcess node) {
        return Long.parseLong(node.query("checkpoint"));
    }
}
