package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Release.LEVEL_12;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Names;
import io.ngrid.node.state.GridState;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directory, the backup and the export of release 1.9.0, and serves its messages to a JMS client. */
@Tag("slow")
class Level12IT extends ReleasedDataCases {
    Level12IT() {
        super(LEVEL_12);
    }

    /** The release has recorded its hash after every entry, so this also detects a deadline that takes effect at another entry. */
    @Test
    void logReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, LEVEL_12, "killed", 1);

        assertThat(replay.checkpoint().queues().keySet())
                .contains("checkpoint-shared", "checkpoint-scheduled", "checkpoint-events.selected")
                .anyMatch(Names::isTemporary)
                .noneMatch(name -> name.contains("tail-"));
        assertThat(replay.last().queues().keySet())
                .contains("tail-scheduled", "tail-events.selected", "changed-transfer", "changed-restart")
                .noneMatch(Names::isTemporary);
        assertThat(replay.hashes()).hasSameSizeAs(Files.readAllLines(LEVEL_12.fixture("killed/hashes.txt")));
        assertThat(waiters(replay.checkpoint(), "checkpoint-awaited")).containsExactly("node-1");
        assertThat(waiters(replay.last(), "tail-awaited")).containsExactly("node-1");
        assertThat(waiters(replay.last(), "tail-passed")).isEmpty();
        assertTimers(replay.last());
    }

    /** Held entries end with their lease, because their owner was killed. */
    @Override
    void assertTimers(GridState state) {
        super.assertTimers(state);
        for (String prefix : DeliveryFixture.PREFIXES) {
            assertChange(state, CoordinationFixture.HOLD_LEASE, entries(prefix + "-members"), 3, 1);
            assertChange(state, CoordinationFixture.COUNTER_TTL, entries(prefix + "-counters"), 5, 4);
            assertChange(state, CoordinationFixture.TOUCH_TTL, entries(prefix + "-counters"), 4, 3);
        }
    }

    private static ToLongFunction<GridState> entries(String map) {
        return state -> state.maps().get(map).get().size();
    }

    private static List<String> waiters(GridState state, String lock) {
        return state.locks().byName().get(lock).get().queue().nodes();
    }
}
