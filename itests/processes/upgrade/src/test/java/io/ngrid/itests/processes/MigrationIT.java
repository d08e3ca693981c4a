package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.spi.FeatureLevel;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A stopped cluster of a level that this build only replays migrates at its first start.
 *
 * <p>In the fixtures with three nodes, the first node lacks acknowledged writes, and only the third has a write that was never acknowledged.
 * {@code upgrade.settle} is an hour, so the level rises only as far as it must.
 */
@Tag("upgrade")
class MigrationIT {
    private static final String ELECTION = "election.timeout=" + Timeouts.SHORT_ELECTION.toMillis();
    private static final int SERVED_LEVEL = FeatureLevel.OLDEST_SERVED;

    /** Without the second setting, the age of the fixtures would end their delays and TTLs. */
    @RegisterExtension
    final PlainCluster one = PlainCluster.of(1, ELECTION, "downtime.max=0");

    @RegisterExtension
    final PlainCluster three = PlainCluster.of(3, ELECTION, "downtime.max=0");

    /** What a test can see of a migration from outside, in its order. The processes run on for a few milliseconds until the signal arrives. */
    enum Moment {
        /** A node has opened its directory. */
        STARTED,
        /** The leader has decided to raise the level. */
        RAISING,
        /** A node has recorded the level in its identity, which precedes the entry. */
        RECORDED,
        /** A node reports a leader, which it does only after it has applied the entry. */
        SERVING
    }

    @ParameterizedTest
    @EnumSource(names = {"FORMAT_1", "LEVEL_13"})
    void logsHaveDifferentTails(Release release) throws IOException {
        List<Replay> replays = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            Path copy = three.directory().resolve("copy-" + number);
            three.unpack(release, "cluster", number, copy);
            replays.add(Replay.of(copy, "node-" + number));
        }

        long committed = replays.get(1).last().appliedIndex();
        assertThat(Files.readAllLines(release.fixture("cluster/hashes.txt")))
                .containsExactly(committed + " " + replays.get(1).hashes().get(committed));
        assertThat(replays.get(0).last().appliedIndex()).isLessThan(committed);
        assertThat(replays.get(2).last().appliedIndex()).isEqualTo(committed + 1);
    }

    @ParameterizedTest
    @CsvSource({
        "FORMAT_1, 1, 2, 3", "FORMAT_1, 1, 3, 2", "FORMAT_1, 2, 3, 1",
        "LEVEL_13, 1, 2, 3", "LEVEL_13, 1, 3, 2", "LEVEL_13, 2, 3, 1"
    })
    void anyTwoNodesMigrateAndTheThirdJoinsLater(Release release, int first, int second, int late) throws IOException {
        three.unpack(release, "cluster");
        three.start(first);
        three.start(second);

        // The third node has the longest log, so it wins any election in which it takes part.
        List<String> expected = late == 3 ? acknowledged(release) : withUnacknowledgedWrite(release);
        assertThat(migratedContent(three, first)).isEqualTo(expected);

        three.start(late);
        assertThat(migratedContent(three, late)).isEqualTo(expected);
        assertThat(ClusterDump.elements(expected, "orders"))
                .isEqualTo(Files.readAllLines(release.fixture("cluster/acknowledged.txt")).stream()
                        .map(ClusterDump::text)
                        .toList());
        assertAllNodesWrite(three);
    }

    @ParameterizedTest
    @CsvSource({
        "FORMAT_1, STARTED", "FORMAT_1, RAISING", "FORMAT_1, RECORDED", "FORMAT_1, SERVING",
        "LEVEL_13, STARTED", "LEVEL_13, RAISING", "LEVEL_13, RECORDED", "LEVEL_13, SERVING"
    })
    void aKilledNodeFinishesAtItsNextStart(Release release, Moment moment) throws IOException {
        one.unpack(release, "killed");
        startAndKill(one, moment);

        one.startAll();

        assertThat(migratedContent(one, 1)).isEqualTo(Files.readAllLines(release.fixture("killed/content.txt")));
        assertAllNodesWrite(one);
    }

    @ParameterizedTest
    @CsvSource({
        "FORMAT_1, RAISING", "FORMAT_1, RECORDED", "FORMAT_1, SERVING",
        "LEVEL_13, STARTED", "LEVEL_13, RAISING", "LEVEL_13, RECORDED"
    })
    void aKilledClusterFinishesAtItsNextStart(Release release, Moment moment) throws IOException {
        three.unpack(release, "cluster");
        startAndKill(three, moment);

        three.startAll();

        assertThat(migratedContent(three, 1)).isIn(acknowledged(release), withUnacknowledgedWrite(release));
        assertAllNodesWrite(three);
    }

    private static void startAndKill(PlainCluster cluster, Moment moment) throws IOException {
        Callable<Boolean> reached = switch (moment) {
            case STARTED -> () -> cluster.logged("started node=") > 0;
            case RAISING -> cluster::hasRaisedLevel;
            case RECORDED -> {
                List<String> before = identities(cluster);
                yield () -> !identities(cluster).equals(before);
            }
            case SERVING ->
                () -> cluster.nodes().stream().anyMatch(node -> node.state().isLeader());
        };
        cluster.startAll();
        await(moment.name()).atMost(LONG).pollInterval(Duration.ofMillis(1)).until(reached);
        cluster.killAll();
    }

    private static List<String> identities(PlainCluster cluster) throws IOException {
        List<String> identities = new ArrayList<>();
        for (int number = 1; number <= cluster.size(); number++) {
            identities.add(Arrays.toString(Files.readAllBytes(Path.of(cluster.path("node-" + number), "identity"))));
        }
        return identities;
    }

    private static List<String> migratedContent(PlainCluster cluster, int number) throws IOException {
        cluster.awaitLevel(SERVED_LEVEL);
        cluster.awaitLeader(LONG);
        return cluster.node(number).content(cluster.directory().resolve("content"));
    }

    private static void assertAllNodesWrite(PlainCluster cluster) throws IOException {
        for (PlainProcess node : cluster.nodes()) {
            String ledger = "offered-" + node.id();
            node.send("produce " + cluster.path(ledger) + " 1 1 0 0");
            await().atMost(LONG)
                    .until(() -> cluster.ledger(ledger).elements("ok").size() == 1);
        }
        cluster.awaitEqualHashes();
        assertThat(cluster.logged("state=degraded")).as("degraded nodes").isZero();
    }

    private static List<String> acknowledged(Release release) throws IOException {
        return Files.readAllLines(release.fixture("cluster/content.txt"));
    }

    private static List<String> withUnacknowledgedWrite(Release release) throws IOException {
        return acknowledged(release).stream()
                .map(line -> line.replaceFirst("^( {2}String number = String )\\d+$", "$11"))
                .toList();
    }
}
