package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Release.LEVEL_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directory, the backup and the export of release 1.2.0. */
@Tag("slow")
class Level8IT extends ReleasedDataCases {
    Level8IT() {
        super(LEVEL_8);
    }

    @Test
    void logReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, LEVEL_8, "killed", 1);

        assertThat(replay.checkpoint().queues().keySet()).allMatch(name -> name.startsWith("checkpoint-"));
        assertThat(replay.last().queues().keySet())
                .contains("tail-keyed", "changed-drop-bytes-retrying", "changed-transfer", "changed-restart");
        assertThat(replay.hashes()).hasSameSizeAs(Files.readAllLines(LEVEL_8.fixture("killed/hashes.txt")));
        assertTimers(replay.last());
    }
}
