package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static io.ngrid.itests.processes.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * This build reads the data directory and the backup of an old release. A subclass per release adds the cases of its log and export.
 *
 * <p>The old log must replay to the same hashes, and all state must be intact after the level has risen. The backup must restore offline
 * and online, and the export must import.
 */
abstract class ReleasedDataCases {
    /** More than the log time that passes while the fixture is written and a test runs. */
    private static final Duration TOLERANCE = Duration.ofMinutes(10);

    /** A restore or an import chooses the next token from the clock [M11]. */
    private static final String JUMPED_TOKEN = "next-token above all old ones";

    /** Without this setting, the age of the fixtures would end their delays and TTLs. */
    @RegisterExtension
    final PlainCluster one = PlainCluster.of(1, "downtime.max=0");

    final Release release;

    ReleasedDataCases(Release release) {
        this.release = release;
    }

    /** If this build has no higher level, it still has to recover from a kill, and from its own checkpoint. */
    @Test
    @Tag("upgrade")
    void directoryKeepsAllDataWhenLevelIsRaised() throws IOException {
        one.unpack(release, "killed");
        one.set("upgrade.settle=0");
        start(CURRENT);
        one.awaitLevel(CURRENT.level());
        assertThat(content()).isEqualTo(recorded("content.txt"));
        one.node(1).kill();
        if (release == Release.LAST && release.hasLowerLevel()) {
            one.assertRefusesDirectory(1, release);
            assertThat(one.logged("belongs to a cluster at feature level " + CURRENT.level()))
                    .isPositive();
        }

        start(CURRENT); // replays the old entries in a directory of the new level
        one.checkpoint(1);
        one.node(1).stop();
        start(CURRENT);

        assertAllData();
    }

    @Test
    @Tag("upgrade")
    void backupRestoresOffline() throws IOException {
        NGridBackups.restore(
                release.backup(one.directory()),
                new NodeId("node-1"),
                one.directory().resolve("node-1"),
                file -> {});
        assertThat(start(CURRENT).level())
                .isGreaterThanOrEqualTo(Math.max(release.level(), FeatureLevel.OLDEST_SERVED));

        assertData(
                withoutOwnedEntries(recorded("content.txt")),
                withoutOwnedEntries(expectedProbe()).stream()
                        .filter(line -> !line.matches("(holder|schedule) .*"))
                        .map(line -> line.startsWith("next-token ") ? JUMPED_TOKEN : line)
                        .toList());
    }

    @Test
    @Tag("upgrade")
    void backupRestoresOnline() throws IOException {
        start(CURRENT).query("restore " + release.backup(one.directory()));

        assertLoadedOnline();
    }

    @Test
    @Tag("upgrade")
    void exportImports() throws IOException {
        start(CURRENT).query("import " + release.export(one.directory()));

        assertLoadedOnline();
    }

    private void assertLoadedOnline() throws IOException {
        assertElementsAndEntries();
        assertTimers(state());
        List<String> expected = preservedOnline(expectedProbe()).stream()
                // The element that was in flight is ready again, with its two attempts.
                .map(line -> line.replace("[redriven=1, ", "[redriven=1, in flight=3, "))
                // An element that followed another of its key in flight waits for that one again.
                .map(line -> line.replace("-chosen delayed=1 ", "-chosen delayed=2 "))
                // In a fair queue, the elements that were in flight wait for their key's turn again.
                .map(line -> line.replace("-made-fair delayed=2 ", "-made-fair delayed=3 "))
                .map(line -> line.replace("-slots delayed=2 ", "-slots delayed=4 "))
                // Elements are loaded in the order of their offers, which level 9 has not kept for a returned dead
                // letter.
                .map(line -> line.replace("[second, first, third]", "[first, second, third]"))
                // The online routes do not carry lost deliveries [Q45].
                .map(line -> line.replaceFirst("^(losses \\S+) \\d", "$1 0"))
                .map(line -> line.startsWith("next-token ") ? JUMPED_TOKEN : line)
                .toList();
        assertThat(preservedOnline(probe()))
                .map(ReleasedDataCases::withJumpedToken)
                .containsExactlyElementsOf(expected);
    }

    private static String withJumpedToken(String line) {
        return line.matches("next-token \\d{13,16}") ? JUMPED_TOKEN : line;
    }

    final void assertAllData() throws IOException {
        assertAllData(expectedProbe());
    }

    final void assertAllData(List<String> probe) throws IOException {
        assertData(recorded("content.txt"), probe);
    }

    private void assertData(List<String> content, List<String> probe) throws IOException {
        assertThat(content()).isEqualTo(content);
        assertTimers(state());
        assertThat(probe()).map(ReleasedDataCases::withJumpedToken).containsExactlyElementsOf(probe);
    }

    /** What remains of the recorded content or probe after a restore or an import, which omit entries that have an owner [Q55]. */
    List<String> withoutOwnedEntries(List<String> lines) {
        return lines;
    }

    /** Checks what both online routes preserve, and returns the content. */
    final List<String> assertElementsAndEntries() throws IOException {
        List<String> expected = withoutInternalMaps(withoutOwnedEntries(recorded("content.txt")));
        List<String> content = content();
        GridState state = state();
        assertThat(ClusterDump.maps(content)).isEqualTo(ClusterDump.maps(expected));
        assertThat(ClusterDump.queueSettings(content)).containsAll(ClusterDump.queueSettings(expected));
        for (String prefix : DeliveryFixture.PREFIXES) {
            for (String name :
                    List.of("-expired", "-failed", "-listed", "-newest", "-produced", "-recreated", "-unlisted")) {
                assertThat(ClusterDump.elements(content, prefix + name))
                        .as(prefix + name)
                        .isEqualTo(ClusterDump.elements(expected, prefix + name));
            }
            assertThat(ClusterDump.elements(content, prefix + "-orders"))
                    .containsSubsequence(texts("redriven", "in flight", "released", "retried", "ready"));
            assertThat(List.of("-orders", "-strict", "-delayed"))
                    .map(name -> state.queues().get(prefix + name).get().totalSize())
                    .as("elements, ready or not")
                    .containsExactly(7L, 2L, 1L);
            assertThat(ClusterDump.elements(content, prefix + "-orders.dlq"))
                    .isEqualTo(texts("rejected", "out of attempts"));
        }
        return content;
    }

    /** Every retry wait, delay and TTL ends when it was due. */
    void assertTimers(GridState state) {
        for (String prefix : DeliveryFixture.PREFIXES) {
            ToLongFunction<GridState> orders = later -> later.readyCount(prefix + "-orders");
            ToLongFunction<GridState> sessions =
                    later -> later.maps().get(prefix + "-sessions").get().size();
            assertChange(state, DeliveryFixture.RETRY_WAIT, orders, 5, 6);
            assertChange(state, DeliveryFixture.DELAY, orders, 6, 7);
            assertChange(state, DeliveryFixture.ELEMENT_TTL, orders, 7, 1); // a redriven element never expires
            assertChange(state, DeliveryFixture.MAP_TTL, sessions, 2, 1);
            assertChange(state, DeliveryFixture.ENTRY_TTL, sessions, 1, 0);
            assertChange(
                    state,
                    DeliveryFixture.ENTRY_TTL,
                    later -> later.maps().get(prefix + "-prices").get().size(),
                    3,
                    2);
        }
    }

    static void assertChange(GridState state, Duration due, ToLongFunction<GridState> size, long from, long to) {
        GridState before = advance(state, due.minus(TOLERANCE));
        GridState after = advance(before, TOLERANCE.multipliedBy(2));
        assertThat(size.applyAsLong(before)).as("size shortly before %s", due).isEqualTo(from);
        assertThat(size.applyAsLong(after)).as("size shortly after %s", due).isEqualTo(to);
    }

    /** Applies the ticks that a leader would write during that time. */
    private static GridState advance(GridState from, Duration time) {
        long end = from.time() + time.toNanos();
        GridState state = from;
        while (state.time() < end) {
            long next = Math.min(state.nextDeadline(), end);
            state = state.apply(new LogEntry(
                            state.appliedIndex() + 1, state.appliedEpoch(), next, EntryKind.TICK, new byte[0]))
                    .state();
        }
        return state;
    }

    final PlainProcess start(Release version) {
        one.start(1, version);
        return one.awaitLeader(LONG);
    }

    final List<String> content() throws IOException {
        return one.node(1).content(one.directory().resolve("content"));
    }

    private List<String> probe() throws IOException {
        return one.node(1).probe(release, one.directory().resolve("probe"));
    }

    /** The state of the running node, read from a backup because the node locks its directory. */
    private GridState state() throws IOException {
        Path copy = Files.createTempDirectory(one.directory(), "state-");
        NGridBackups.restore(one.checkpoint(1), new NodeId("node-1"), copy, file -> {});
        return Replay.of(copy, "node-1").last();
    }

    /** What this build must answer to the probe: the release's answers, in which a subclass corrects the wrong ones. */
    List<String> expectedProbe() throws IOException {
        return recorded("probe.txt");
    }

    final List<String> recorded(String file) throws IOException {
        return Files.readAllLines(release.fixture("killed/" + file));
    }

    /** An online restore ends leases and locks, renumbers versions and sequences, and copies no statistics, deleted names, schedules or turns. */
    private static List<String> preservedOnline(List<String> probe) {
        return withoutInternalMaps(probe).stream()
                .filter(line -> !line.matches("(in-flight|versions|totals|deleted|holder|sequences|schedule|turns) .*"))
                .toList();
    }

    /** The online routes omit the maps of connected AMQP clients and of schedules. The entries of a map follow it, indented. */
    private static List<String> withoutInternalMaps(List<String> lines) {
        List<String> kept = new ArrayList<>();
        boolean internal = false;
        for (String line : lines) {
            if (!line.startsWith("  ")) {
                internal = line.contains(" ngrid.amqp.claims ") || line.contains(" ngrid.schedules ");
            }
            if (!internal) {
                kept.add(line);
            }
        }
        return kept;
    }

    static List<String> texts(String... elements) {
        return Stream.of(elements).map(ClusterDump::text).toList();
    }
}
