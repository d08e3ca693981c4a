package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.DeclarationFixture.CHANGED_CAPACITY;
import static io.ngrid.itests.processes.DeclarationFixture.CHANGED_TTL;
import static io.ngrid.itests.processes.DeliveryFixture.DELAY;
import static io.ngrid.itests.processes.EditFixture.EDITED_CAPACITY;
import static io.ngrid.itests.processes.EditFixture.FIRST_CAPACITY;
import static io.ngrid.itests.processes.Release.CURRENT;
import static io.ngrid.itests.processes.Release.LEVEL_15;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.KeyRanking;
import io.ngrid.spi.admin.KeyBacklogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directories, the backups and the export of release 1.12.0, and serves its messages to a JMS client. */
class Level15IT extends OwnedAndDamagedDataCases {
    Level15IT() {
        super(LEVEL_15);
    }

    /** An override has no tag of the overridden method, so the gate opens the directory of the last release. */
    @Override
    @Test
    void directoryKeepsAllDataWhenLevelIsRaised() throws IOException {
        super.directoryKeepsAllDataWhenLevelIsRaised();
    }

    /** The gate opens the same directory, and checks the same data after it has raised the level. */
    @Test
    @Tag("upgrade")
    void directoryKeepsAllDataAtItsLevel() throws IOException {
        one.unpack(release, "killed");

        start(CURRENT);

        one.awaitLevel(release.level());
        assertAllData();
    }

    @Test
    @Tag("upgrade")
    void releaseOpensTheDirectoryAgainUntilTheLevelRises() throws IOException {
        one.unpack(release, "killed");
        start(CURRENT);
        assertThat(content()).isEqualTo(recorded("content.txt"));
        one.checkpoint(1);
        one.node(1).stop();

        start(release);

        assertAllData(recorded("probe.txt"));
    }

    @Test
    void declarationsAndHoldsKeepTheirResultsAtLevel15() throws IOException {
        GridState state = Replay.verified(one, LEVEL_15, "killed", 1).last();

        for (String prefix : DeliveryFixture.PREFIXES) {
            assertThat(settings(state, prefix + "-queue-changed").capacity()).isEqualTo(CHANGED_CAPACITY);
            assertThat(settings(state, prefix + "-queue-removed").deliveries().elementTtl())
                    .as("a repeated declaration has not set it again")
                    .isNull();
            assertThat(settings(state, prefix + "-program").capacity()).isEqualTo(EDITED_CAPACITY);
            assertThat(map(state, prefix + "-program").settings().ttl()).isEqualTo(CHANGED_TTL);
            assertThat(settings(state, prefix + "-file"))
                    .isEqualTo(QueueSettings.of(prefix + "-file", "string").withCapacity(EDITED_CAPACITY));
            assertThat(settings(state, prefix + "-overfull").capacity()).isEqualTo(FIRST_CAPACITY);
            assertThat(state.declarations().ofQueue(prefix + "-overfull").declarers())
                    .anyMatch(declarer -> declarer.refused().containsKey("capacity"));
            assertThat(map(state, prefix + "-loaded").history().loaded()).isTrue();
            assertThat(state.readyCount(prefix + "-drained")).isEqualTo(2);
            assertChange(state, DELAY, heldKeys(prefix + "-withheld"), 1, 0);
        }
    }

    /** It also records where its node ran. */
    @Test
    void scheduledBackupRestoresOffline() throws IOException {
        Path backup = one.directory().resolve("backup");
        Path data = one.directory().resolve("node-1");
        PackedDirectory.unpack(release.fixture("scheduled-backup.zip"), backup);
        assertThat(backup.resolve("SITE")).exists();

        NGridBackups.restore(backup, new NodeId("node-1"), data, file -> {});

        GridState state = Replay.of(data, "node-1").last();
        assertThat(DecimalKeys.ALL)
                .allSatisfy(keys -> assertThat(map(state, keys.name()).size())
                        .isEqualTo(keys.keys().size()));
    }

    @Override
    void assertTimers(GridState state) {
        super.assertTimers(state);
        for (String prefix : DeliveryFixture.PREFIXES) {
            ToLongFunction<GridState> kept =
                    later -> map(later, prefix + "-kept").size();
            assertChange(state, DeliveryFixture.ENTRY_TTL, kept, 3, 1);
            assertChange(state, DELAY, ready(prefix + "-move-target"), 0, 1);
            assertChange(state, DELAY, ready(prefix + "-due.shorter"), 0, 1);
        }
    }

    private static QueueSettings settings(GridState state, String queue) {
        return state.queues().get(queue).get().settings();
    }

    private static MapState map(GridState state, String name) {
        return state.maps().get(name).get();
    }

    private static ToLongFunction<GridState> heldKeys(String queue) {
        return state -> new KeyRanking(state.queues().get(queue).get(), state.time())
                .largest(10).stream()
                        .filter(key -> key.backlog().heldBackBy() == KeyBacklogs.Cause.RELEASE)
                        .count();
    }

    private static ToLongFunction<GridState> ready(String queue) {
        return state -> state.readyCount(queue);
    }
}
