package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.state.GridState;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** This build reads everything that the feature levels 0 to 4 stored. Backups and exports exist from level 2 on. */
@Tag("upgrade")
class EarlyLevelsIT {
    /** Without this setting, the age of the fixtures would end their delays and TTLs. */
    @RegisterExtension
    final PlainCluster one = PlainCluster.of(1, "upgrade.settle=0", "downtime.max=0");

    @RegisterExtension
    final PlainCluster three = PlainCluster.of(3, "upgrade.settle=0");

    @ParameterizedTest
    @EnumSource(names = {"FORMAT_1", "LEVEL_1", "LEVEL_2", "LEVEL_3", "LEVEL_4"})
    void opensDirectoryOfKilledNode(Release release) throws IOException {
        Replay.verified(one, release, "killed", 1);
        one.unpack(release, "killed");

        assertOpensWithAllData(one, recorded(release, "killed"));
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
        three.unpack(Release.FORMAT_1, "closed");

        assertOpensWithAllData(three, recorded(Release.FORMAT_1, "closed"));
    }

    @ParameterizedTest
    @EnumSource(names = {"LEVEL_2", "LEVEL_3", "LEVEL_4"})
    void backupRestoresOffline(Release release) throws IOException {
        NGridBackups.restore(
                release.backup(one.directory()),
                new NodeId("node-1"),
                one.directory().resolve("node-1"),
                file -> {});

        assertOpensWithAllData(one, recorded(release, "killed"));
    }

    @ParameterizedTest
    @EnumSource(names = {"LEVEL_2", "LEVEL_3", "LEVEL_4"})
    void backupRestoresOnline(Release release) throws IOException {
        assertLoads("restore " + release.backup(one.directory()), recorded(release, "killed"));
    }

    @ParameterizedTest
    @EnumSource(names = {"LEVEL_2", "LEVEL_3", "LEVEL_4"})
    void exportImports(Release release) throws IOException {
        assertLoads("import " + release.export(one.directory()), recorded(release, "killed"));
    }

    /** The online routes copy no counters, and can make elements ready that were in flight or delayed. */
    private void assertLoads(String command, List<String> expected) throws IOException {
        one.start(1);
        one.awaitLeader(LONG).query(command);

        List<String> content = content(one);
        assertThat(ClusterDump.maps(content)).isEqualTo(ClusterDump.maps(expected));
        assertThat(ClusterDump.queueSettings(content)).containsAll(ClusterDump.queueSettings(expected));
        for (String queue : ClusterDump.queues(expected)) {
            List<String> elements = ClusterDump.elements(expected, queue);
            if (!queue.matches("tail-(orders|strict|delayed)")) {
                assertThat(ClusterDump.elements(content, queue)).as(queue).isEqualTo(elements);
            } else {
                assertThat(ClusterDump.elements(content, queue)).as(queue).containsAll(elements);
            }
        }
        assertKeysAreFound(one, expected);
    }

    private static void assertOpensWithAllData(PlainCluster cluster, List<String> expected) throws IOException {
        cluster.startAll();
        cluster.awaitLevel(Release.CURRENT.level());
        assertThat(content(cluster)).isEqualTo(expected);

        List<String> left = assertKeysAreFound(cluster, expected);
        assertThat(left).isNotEqualTo(expected);

        for (PlainProcess node : cluster.nodes()) {
            cluster.checkpoint(cluster.number(node));
        }
        cluster.killAll();
        cluster.startAll();
        assertThat(content(cluster)).isEqualTo(left);
        cluster.awaitEqualHashes();
    }

    /** Writes again, and returns the new content. */
    private static List<String> assertKeysAreFound(PlainCluster cluster, List<String> expected) throws IOException {
        cluster.awaitLeader(LONG).query("repeat-writes");
        List<String> content = content(cluster);
        assertThat(ClusterDump.maps(content)).as("each key is found again").isEqualTo(ClusterDump.maps(expected));
        return content;
    }

    private static List<String> recorded(Release release, String stored) throws IOException {
        return Files.readAllLines(release.fixture(stored + "/content.txt"));
    }

    private static List<String> content(PlainCluster cluster) throws IOException {
        return cluster.awaitLeader(LONG).content(cluster.directory().resolve("content"));
    }
}
