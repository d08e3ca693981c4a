package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.view.NodeView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"level-14.zip, false", "level-14.zip, true", "raised.zip, false", "raised.zip, true"})
    void theDeclaredOrderAppliesAtLevel16(String fixture, boolean declaredBeforeTheRise) throws IOException {
        try (NGridNode node = start(fixture)) {
            if (declaredBeforeTheRise) {
                declare(node);
            }
            ((NodeView) node).upgrade(false);
            await().until(() -> node.featureLevel() == FeatureLevel.SAFE_DECLARATIONS);
            declare(node);

            await().untilAsserted(() -> DECLARED.forEach(name -> assertThat(
                            node.queueSettings(name).orElseThrow().deliveries().options())
                    .as(name)
                    .isEqualTo(declared(name).options())));
        }
    }

    private static void declare(NGridNode node) {
        DECLARED.forEach(name -> node.queue(QueueSettings.of(name, "string").with(declared(name)), Codecs.string())
                .add("job"));
    }

    private static DeliverySettings declared(String queue) {
        DeliverySettings fair = DeliverySettings.UNSET.withOption("order", "fair");
        return queue.equals("rated") ? fair.withOption("key.rate", "5/1s") : fair;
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
