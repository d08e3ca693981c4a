package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.state.GridState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The further cases for a release from 1.10.0 on, whose fixtures have entries with owners, and a directory with damaged elements. */
abstract class OwnedAndDamagedDataCases extends ReleasedDataCases {
    OwnedAndDamagedDataCases(Release release) {
        super(release);
    }

    /** The release has recorded its hash after every entry, so this also detects a deadline that takes effect at another entry. */
    @Test
    void logReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, release, "killed", 1);

        assertThat(replay.checkpoint().queues().keySet())
                .contains("checkpoint-shared", "checkpoint-scheduled", "checkpoint-events.selected")
                .anyMatch(Names::isTemporary)
                .noneMatch(name -> name.contains("tail-"));
        assertThat(replay.last().queues().keySet())
                .contains("tail-scheduled", "tail-events.selected", "changed-transfer", "changed-restart")
                .noneMatch(Names::isTemporary);
        assertThat(replay.hashes()).hasSameSizeAs(Files.readAllLines(release.fixture("killed/hashes.txt")));
        assertThat(waiters(replay.checkpoint(), "checkpoint-awaited")).containsExactly("node-1");
        assertThat(waiters(replay.last(), "tail-awaited")).containsExactly("node-1");
        assertThat(waiters(replay.last(), "tail-passed")).isEmpty();
        assertTimers(replay.last());
        assertHeldEntries(replay.last());
    }

    @Test
    void logWithDamagedElementsReplaysWithTheResultsOfTheRelease() throws IOException {
        Replay replay = Replay.verified(one, release, "damaged", 1);

        assertThat(replay.hashes())
                .containsKey(1L)
                .hasSameSizeAs(Files.readAllLines(release.fixture("damaged/hashes.txt")));
        assertThat(damagedCounts(replay.checkpoint())).containsExactly(2L, 1L, 1L, 1L, 0L);
        assertThat(damagedCounts(replay.last())).containsExactly(2L, 1L, 1L, 0L, 0L);
        assertChange(replay.checkpoint(), DamageFixture.LEASE, entries(DamageFixture.MAP), 3, 0);
    }

    @Test
    void damagedElementsStaySetAside() throws IOException {
        one.unpack(release, "damaged");

        assertThat(probeDamage()).isEqualTo(Files.readAllLines(release.fixture("damaged/probe.txt")));
    }

    /** A restore omits the damaged elements, so no other element waits for them. */
    @Test
    @Tag("upgrade")
    void backupWithGapsRestoresOffline() throws IOException {
        Path backup = one.directory().resolve("backup");
        PackedDirectory.unpack(release.fixture("damaged/backup.zip"), backup);
        NGridBackups.restore(backup, new NodeId("node-1"), one.directory().resolve("node-1"), file -> {});

        assertThat(probeDamage())
                .containsExactly(
                        "polled damaged=[] ready=[<polled 2>, <polled 4>, <polled 6>]",
                        "polled waiting=[]",
                        "received damaged=[] ready=[<received 3>, <received 4>, <received 5>]",
                        "received waiting=[]",
                        "strict damaged=[] ready=[<strict 2>, <strict 3>, <strict 4>, <strict 5>]",
                        "strict waiting=[]",
                        "deleted damaged=[] ready=[<deleted 3>, <deleted 4>, <deleted 5>]",
                        "deleted waiting=[]",
                        "repaired damaged=[] ready=[<repaired 1>, <repaired 3>, <repaired 4>, <repaired 5>]",
                        "repaired waiting=[]");
    }

    @Override
    void assertTimers(GridState state) {
        super.assertTimers(state);
        for (String prefix : DeliveryFixture.PREFIXES) {
            assertChange(state, CoordinationFixture.COUNTER_TTL, entries(prefix + "-counters"), 5, 4);
            assertChange(state, CoordinationFixture.TOUCH_TTL, entries(prefix + "-counters"), 4, 3);
        }
    }

    /** They end with their lease, because their owner was killed. {@link #assertTimers} also gets restored states, which omit them. */
    private static void assertHeldEntries(GridState state) {
        for (String prefix : DeliveryFixture.PREFIXES) {
            assertChange(state, CoordinationFixture.HOLD_LEASE, entries(prefix + "-members"), 3, 1);
        }
    }

    /** Only the entry that another writer has replaced remains. It was written last, so it has the highest version. */
    @Override
    List<String> withoutOwnedEntries(List<String> lines) {
        List<String> kept = new ArrayList<>();
        boolean members = false;
        for (String line : lines) {
            if (!line.startsWith("  ")) {
                members = line.matches("(map|versions) \\w+-members .*");
            }
            if (!members) {
                kept.add(line);
            } else if (!line.matches(" {2}String (held|updated) = .*")) {
                kept.add(line.replace(" size=3", " size=1").replaceFirst("\\[\\d+, \\d+, ", "["));
            }
        }
        return kept;
    }

    private List<String> probeDamage() throws IOException {
        Path probe = one.directory().resolve("probe");
        start(CURRENT).query("probe-damage " + probe);
        return Files.readAllLines(probe);
    }

    private static List<Long> damagedCounts(GridState state) {
        return DamageFixture.QUEUES.stream()
                .map(name -> state.queues().get(name).get().damagedCount())
                .toList();
    }

    private static ToLongFunction<GridState> entries(String map) {
        return state -> state.maps().get(map).get().size();
    }

    private static List<String> waiters(GridState state, String lock) {
        return state.locks().byName().get(lock).get().queue().nodes();
    }
}
