package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Release.LEVEL_10;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directory, the backup and the export of release 1.5.0, and serves its messages to a JMS client. */
@Tag("slow")
class Level10IT extends ReleasedDataCases {
    Level10IT() {
        super(LEVEL_10);
    }

    /** The release has let the probe's publication for the east into a subscription that selects the south. */
    @Override
    List<String> expectedProbe() throws IOException {
        return super.expectedProbe().stream()
                .map(line -> line.replace("-events.selected [new east]", "-events.selected []"))
                .toList();
    }

    /** The release has recorded its hash after every entry, so this also detects a deadline that takes effect at another entry. */
    @Test
    void logReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, LEVEL_10, "killed", 1);

        assertThat(replay.checkpoint().queues().keySet())
                .contains("checkpoint-shared", "checkpoint-jms", "checkpoint-events.selected")
                .anyMatch(Names::isTemporary)
                .noneMatch(name -> name.contains("tail-"));
        assertThat(replay.last().queues().keySet())
                .contains("tail-jms", "tail-events.selected", "changed-transfer", "changed-restart")
                .noneMatch(Names::isTemporary);
        assertThat(replay.hashes()).hasSameSizeAs(Files.readAllLines(LEVEL_10.fixture("killed/hashes.txt")));
        assertTimers(replay.last());
    }
}
