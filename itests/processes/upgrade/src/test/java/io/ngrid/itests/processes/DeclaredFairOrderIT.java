package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This build opens the directories in which a program of release 1.12.0 has declared {@code order = fair} at feature level 14. */
class DeclaredFairOrderIT {
    private static final List<String> DECLARED = List.of("existing", "new", "rated");

    @TempDir
    private Path directory;

    @Test
    void theDirectoryAtLevel14OpensWhole() throws IOException {
        try (NGridNode node = start("level-14.zip")) {
            assertThat(node.featureLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);
            assertThat(queues(node)).isEqualTo(DECLARED);
            DECLARED.forEach(name -> assertJobs(node, name, 1));
        }
    }

    @Test
    void theDirectoryAfterTheRiseOpensWhole() throws IOException {
        try (NGridNode node = start("raised.zip")) {
            assertThat(node.featureLevel()).isEqualTo(Release.LEVEL_15.level());
            assertThat(queues(node)).containsExactly("control", "existing", "new", "rated");
            DECLARED.forEach(name -> assertJobs(node, name, 2));
            assertJobs(node, "control", 1);
            assertThat(node.queueSettings("control").orElseThrow().deliveries().options())
                    .containsEntry("order", "fair")
                    .containsEntry("key.rate", "5/1s");
        }
    }

    private static List<String> queues(NGridNode node) {
        return node.queues().stream()
                .map(QueueSettings::name)
                .filter(name -> !name.endsWith(".dlq"))
                .sorted()
                .toList();
    }

    private static void assertJobs(NGridNode node, String queue, int count) {
        assertThat(node.queue(queue, Codecs.string()).browse(0, 10))
                .as(queue)
                .isEqualTo(Collections.nCopies(count, "job"));
    }

    private NGridNode start(String fixture) throws IOException {
        PackedDirectory.unpack(Release.LEVEL_15.fixture("declared-fair/" + fixture), directory);
        NGridNode node = NGridNodes.start(NGridConfig.builder()
                .port(0)
                .dataDirectory(directory)
                .operationTimeout(PlainCluster.LONG)
                .build());
        node.catchUp();
        return node;
    }
}
