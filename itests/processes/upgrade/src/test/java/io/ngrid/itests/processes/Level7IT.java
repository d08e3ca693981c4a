package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Release.LEVEL_7;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directory, the backup and the export of the development build at level 7. */
@Tag("slow")
class Level7IT extends ReleasedDataCases {
    Level7IT() {
        super(LEVEL_7);
    }

    @Test
    void logReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, LEVEL_7, "killed", 1);

        assertThat(replay.checkpoint().queues().keySet()).allMatch(name -> name.startsWith("checkpoint-"));
        assertThat(replay.last().queues().keySet()).contains("tail-paused", "tail-edited", "loaded-orders");
        assertThat(replay.hashes()).hasSameSizeAs(Files.readAllLines(LEVEL_7.fixture("killed/hashes.txt")));
        assertTimers(replay.last());
    }
}
