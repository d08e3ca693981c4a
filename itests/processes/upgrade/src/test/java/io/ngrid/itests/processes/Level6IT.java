package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Release.LEVEL_6;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directory, the backup and the export of release 1.0.0. */
@Tag("slow")
class Level6IT extends ReleasedDataCases {
    Level6IT() {
        super(LEVEL_6);
    }

    @Test
    void logReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, LEVEL_6, "killed", 1);

        assertThat(replay.checkpoint().queues().keySet()).allMatch(name -> name.startsWith("checkpoint-"));
        assertThat(replay.last().queues().keySet()).contains("tail-orders", "loaded-orders");
        assertThat(replay.last().queues().get("tail-expired.dlq").get().totalSize())
                .as("an element that expires during its retry wait is a dead letter")
                .isOne();
        assertThat(replay.hashes()).hasSameSizeAs(Files.readAllLines(LEVEL_6.fixture("killed/hashes.txt")));
        assertTimers(replay.last());
    }
}
