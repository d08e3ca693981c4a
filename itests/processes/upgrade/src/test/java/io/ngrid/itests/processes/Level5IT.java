package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Release.CURRENT;
import static io.ngrid.itests.processes.Release.LEVEL_5;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directory, the backup and the export that {@link Release#LEVEL_5} made of the {@link DeliveryFixture}. */
@Tag("slow")
class Level5IT extends ReleasedDataCases {
    Level5IT() {
        super(LEVEL_5);
    }

    @Test
    void logReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, LEVEL_5, "killed", 1);

        assertThat(replay.checkpoint().queues().toJavaMap())
                .containsKey("checkpoint-expired")
                .doesNotContainKey("tail-expired");
        assertThat(replay.last().queues().get("tail-expired").get().totalSize()).isZero();
        assertThat(replay.last().queues().get("tail-expired.dlq").get().totalSize())
                .as("level 5 drops an element that expires during its retry wait")
                .isZero();
        assertTimers(replay.last());
    }

    /** An export of this release has no delivery state, so every element arrives ready. */
    @Override
    @Test
    @Tag("upgrade")
    void exportImports() throws IOException {
        start(CURRENT)
                .query("import "
                        + Files.copy(
                                LEVEL_5.fixture("export.jsonl"), one.directory().resolve("export")));

        List<String> content = assertElementsAndEntries();
        for (String prefix : DeliveryFixture.PREFIXES) {
            assertThat(ClusterDump.elements(content, prefix + "-orders"))
                    .isEqualTo(texts(
                            "redriven", "in flight", "waiting for a retry", "delayed", "released", "retried", "ready"));
            assertThat(ClusterDump.elements(content, prefix + "-strict"))
                    .isEqualTo(texts("waiting for a retry", "blocked by the retry"));
        }
    }
}
