package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Comparison;
import io.ngrid.demo.Ledger;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A voter catches up by snapshot after an absence during which the log was compacted. The state has a queue backlog and
 * a map of 200,000 entries. In the first test the voter is killed five times while it catches up.
 *
 * <p>{@code -Dngrid.away.mib=1024} sets the size of the backlog, and {@code -Dngrid.away.kills=5} kills the voter in
 * both tests. Writes must continue throughout; {@link SnapshotRateIT} measures their rate. Pauses of the leader and its
 * apply lane are printed.
 */
@Tag("faults")
class AbsentVoterIT {
    private static final long MIB = 1 << 20;
    private static final int ELEMENT_BYTES = 100_000;
    private static final long BACKLOG = Long.getLong("ngrid.away.mib", 128) * MIB;
    private static final long EARLY = 16 * MIB;
    private static final int THREADS = 8;
    private static final int ENTRIES = 200_000;
    private static final int KILLS = 5;
    private static final Duration CATCH_UP_TIMEOUT = LONG.multipliedBy(3);

    /** Timeout for one consumer to drain the backlog element by element, which is slow on a shared disk. */
    private static final Duration DRAIN_TIMEOUT = LONG.multipliedBy(3 + BACKLOG / (64 * MIB));

    @RegisterExtension
    final PlainCluster cluster = new PlainCluster(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));

    private final Random random = new Random();

    @Test
    void H16_H17_absentVoterCatchesUpUnderLoadDespiteKills() throws IOException {
        cluster.startAll();
        PlainProcess leader = cluster.awaitLeader(3);
        cluster.node(1).kill();
        assertCatchesUp("since formation", leader, kills(KILLS));
    }

    @Test
    void H17_formerFollowerCatchesUpAfterLogCompaction() throws IOException {
        cluster.startAll();
        PlainProcess leader = cluster.awaitLeader(3);
        PlainProcess voter = cluster.node(1);
        voter.send("produce " + cluster.path("early") + " " + THREADS + " " + EARLY / ELEMENT_BYTES / THREADS + " 0 "
                + ELEMENT_BYTES);
        await().atMost(LONG).until(() -> cluster.ledger("early").elements("end").size() == THREADS && hashesAreEqual());
        voter.kill();
        assertCatchesUp("after " + EARLY / MIB + " MiB", leader, kills(0));
    }

    private static int kills(int defaultKills) {
        return Integer.getInteger("ngrid.away.kills", defaultKills);
    }

    private void assertCatchesUp(String absence, PlainProcess leader, int kills) throws IOException {
        InstrumentedLanes.Report.of(leader);
        PlainProcess producer = cluster.node(2);
        long each = BACKLOG / ELEMENT_BYTES / THREADS;
        producer.send("produce " + cluster.path("offered") + " " + THREADS + " " + each + " 0 " + ELEMENT_BYTES);
        producer.send("fill " + ENTRIES);
        await().atMost(CATCH_UP_TIMEOUT).until(() -> offered() == THREADS * each && producer.count("FILLED") == 1);
        leader.send("produce " + cluster.path("later") + " 2 1000000 25 1000");
        leader.send("put " + cluster.path("puts"));
        await().atMost(LONG).until(() -> writes() > 0);
        InstrumentedLanes.Report pausesBefore = InstrumentedLanes.Report.of(leader);

        int received = 0;
        InstrumentedLanes.Report.of(leader);
        long restartMillis = Workload.millis();
        long writesBefore = writes();
        for (int kill = 0; kill < kills; kill++) {
            PlainProcess restarted = cluster.start(1);
            boolean duringTransfer =
                    kill % 2 == 0; // other kills come at any time, even before it has requested a snapshot
            await().atMost(LONG)
                    .until(() -> duringTransfer
                            ? restarted.isReceiving() || installs() > 0
                            : restarted.state().isFollower());
            received += restarted.isReceiving() ? 1 : 0;
            long pause = kill == 0 ? 0 : random.nextLong(2_000);
            await().pollDelay(Duration.ofMillis(pause)).atMost(LONG).until(() -> true);
            restarted.kill();
        }
        PlainProcess voter = cluster.start(1);
        await("a snapshot").atMost(CATCH_UP_TIMEOUT).until(() -> installs() > 0 && hasAppliedEntries(voter));
        long installed = Workload.millis();
        InstrumentedLanes.Pauses pausesDuring =
                InstrumentedLanes.Report.of(leader).all();
        long pause = longestPause(restartMillis, installed);
        System.out.printf(
                Locale.ROOT,
                "away node: %s, backlog %d MiB, %d map entries, killed %d times, %d times after a snapshot began, resumed %d times;"
                        + " snapshots installed %d in %.1f s; longest pause of the leader's answers %d ms;"
                        + " apply lane pauses while the backlog was written"
                        + " %s; during catch-up %s%n",
                absence,
                BACKLOG / MIB,
                ENTRIES,
                kills,
                received,
                cluster.logged(1, "state=snapshot_resumed"),
                installs(),
                (installed - restartMillis) / 1_000.0,
                pause,
                pausesBefore,
                pausesDuring);
        assertThat(received).as("kills after a snapshot began").isGreaterThanOrEqualTo(Math.min(1, kills));
        assertThat(writes()).as("writes continue").isGreaterThan(writesBefore);

        cluster.others(voter).forEach(node -> node.send("stop"));
        await().atMost(CATCH_UP_TIMEOUT).until(this::hashesAreEqual);
        voter.send("consume " + cluster.path("taken"));
        await().atMost(DRAIN_TIMEOUT).until(() -> voter.count("EMPTY") >= 2);
        Comparison comparison = Comparison.of(cluster.ledger("early", "offered", "later"), cluster.ledger("taken"));
        assertThat(comparison.lost()).isZero();
        assertThat(comparison.duplicated()).isZero();
        assertThat(comparison.reordered()).isZero();
    }

    private static boolean hasAppliedEntries(PlainProcess node) {
        return Long.parseLong(node.query("hash").split(" ")[0]) > 1;
    }

    private long offered() {
        return cluster.ledger("offered").elements("ok").size();
    }

    private long writes() {
        return cluster.ledger("later", "puts").elements("ok").size();
    }

    /** The longest interval in milliseconds during which the leader acknowledged no write. */
    private long longestPause(long from, long to) {
        long longest = 0;
        long last = from;
        long[] answered = cluster.ledger("later", "puts").lines().stream()
                .filter(line -> line.event().equals("ok") && line.millis() >= from && line.millis() < to)
                .mapToLong(Ledger.Line::millis)
                .sorted()
                .toArray();
        for (long millis : answered) {
            longest = Math.max(longest, millis - last);
            last = millis;
        }
        return Math.max(longest, to - last);
    }

    private long installs() throws IOException {
        return cluster.logged(1, "state=installing_snapshot");
    }

    private boolean hashesAreEqual() {
        return cluster.nodes().stream()
                        .map(node -> node.query("hash"))
                        .distinct()
                        .count()
                == 1;
    }
}
