package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Release.LEVEL_11;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Names;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directory, the backup and the export of release 1.6.0, and serves its messages to a JMS client. */
@Tag("slow")
class Level11IT extends ReleasedDataCases {
    Level11IT() {
        super(LEVEL_11);
    }

    /** The release has recorded its hash after every entry, so this also detects a deadline that takes effect at another entry. */
    @Test
    void logReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, LEVEL_11, "killed", 1);

        assertThat(replay.checkpoint().queues().keySet())
                .contains("checkpoint-shared", "checkpoint-gateway", "checkpoint-events.selected")
                .anyMatch(Names::isTemporary)
                .noneMatch(name -> name.contains("tail-"));
        assertThat(replay.last().queues().keySet())
                .contains("tail-gateway", "tail-events.selected", "changed-transfer", "changed-restart")
                .noneMatch(Names::isTemporary);
        assertThat(replay.hashes()).hasSameSizeAs(Files.readAllLines(LEVEL_11.fixture("killed/hashes.txt")));
        assertTimers(replay.last());
    }
}
