package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Release.LEVEL_9;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directory, the backup and the export of release 1.4.0. */
@Tag("slow")
class Level9IT extends ReleasedDataCases {
    Level9IT() {
        super(LEVEL_9);
    }

    /** The release has recorded its hash after every entry, so this also detects a deadline that takes effect at another entry. */
    @Test
    void logReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, LEVEL_9, "killed", 1);

        assertThat(replay.checkpoint().queues().keySet())
                .contains("checkpoint-shared")
                .allMatch(name -> name.startsWith("checkpoint-"));
        assertThat(replay.last().queues().keySet())
                .contains("tail-keyed", "changed-drop-bytes-retrying", "changed-transfer", "changed-restart");
        assertThat(replay.hashes()).hasSameSizeAs(Files.readAllLines(LEVEL_9.fixture("killed/hashes.txt")));
        assertTimers(replay.last());
    }
}
