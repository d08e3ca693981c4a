package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Measures how sending a snapshot affects a saturated leader: writes per second while a voter is absent, while it
 * receives a snapshot, and when it follows. The leader and the other follower saturate one processor. The receiving
 * voter has another processor, and its files are in {@code -Dngrid.snapshot.receiver}, since in production it has a
 * separate machine and disk.
 *
 * <p>Run it manually on an idle machine, with {@code -Dngrid.snapshot.rate=true}.
 */
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "ngrid.snapshot.rate", matches = "true")
@Tag("proof")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class SnapshotRateIT {

    private static final int ELEMENT_BYTES = 100_000;
    private static final int THREADS = 8;
    private static final int ELEMENTS = 671; // per thread; 512 MiB in total
    private static final int MORE = ELEMENTS / 2; // enough to compact the log past an absent voter
    private static final int ENTRIES = 200_000;
    private static final int CALLERS = 16;
    private static final int SNAPSHOTS = 4;
    private static final Duration WARM_UP = Duration.ofSeconds(40);
    private static final Duration MEASURE = Duration.ofSeconds(20);
    private static final Duration LONGER = LONG.multipliedBy(3);

    private static final int RECEIVER = 1;
    private static final int FOLLOWER = 2;
    private static final int LEADER = 3; // the highest ID

    @RegisterExtension
    final PlainCluster cluster = new PlainCluster(List.of("-Xmx512m", "-XX:+UseSerialGC"))
            .pinned(LEADER, 0)
            .pinned(FOLLOWER, 0)
            .pinned(RECEIVER, 1)
            .placed(
                    RECEIVER,
                    Path.of(System.getProperty("ngrid.snapshot.receiver", System.getProperty("java.io.tmpdir"))));

    @Test
    void H16_leaderAcknowledgesWritesWhileSendingSnapshot() throws IOException {
        cluster.startAll();
        PlainProcess leader = cluster.awaitLeader(LONG);
        assertThat(leader).isSameAs(cluster.node(LEADER));
        cluster.node(FOLLOWER).send("fill " + ENTRIES);
        await().atMost(LONGER).until(() -> cluster.node(FOLLOWER).count("FILLED") == 1);
        leader.send("produce " + cluster.path("later") + " " + CALLERS + " 100000000 0 100");
        leader.send("put " + cluster.path("puts"));
        waitFor(WARM_UP);
        cluster.node(RECEIVER).kill();
        backlog("first", ELEMENTS);
        waitFor(MEASURE);

        List<Double> ratios = new ArrayList<>();
        System.out.println("snapshot rate: writes per second from " + (CALLERS + 1) + " callers");
        double before = rate(leader);
        for (int snapshot = 1; snapshot <= SNAPSHOTS; snapshot++) {
            long begun = installs();
            cluster.start(RECEIVER);
            await("a snapshot begun")
                    .atMost(LONG)
                    .until(() -> cluster.node(RECEIVER).isReceiving() || installs() > begun);
            Count from = Count.of(leader);
            await("a snapshot").atMost(LONGER).until(() -> installs() > begun);
            Count to = Count.of(leader);
            long committed = index(leader, 2);
            await("caught up").atMost(LONGER).until(() -> index(cluster.node(RECEIVER), 0) >= committed);
            double following = rate(leader);
            cluster.node(RECEIVER).kill();
            backlog("more-" + snapshot, MORE);
            waitFor(MEASURE); // lets the leader finish the resulting background work
            double after = rate(leader);
            double ratio = 2 * to.rate(from) / (before + after);
            System.out.printf(
                    Locale.ROOT,
                    "snapshot rate: %d: %.0f/s while the voter was away, %.0f/s for %.1f s while it got a snapshot,"
                            + " %.0f/s when it followed, %.0f/s when it was away again: %.0f %%%n",
                    snapshot,
                    before,
                    to.rate(from),
                    to.seconds(from),
                    following,
                    after,
                    100 * ratio);
            ratios.add(ratio);
            before = after;
        }

        System.out.printf(
                Locale.ROOT,
                "snapshot rate: mean %.0f %%%n",
                100 * ratios.stream().mapToDouble(ratio -> ratio).average().orElseThrow());
        assertThat(ratios).allMatch(ratio -> ratio > 0);
    }

    private record Count(long nanos, long answered) {
        static Count of(PlainProcess node) {
            return new Count(System.nanoTime(), Long.parseLong(node.query("answered")));
        }

        double seconds(Count since) {
            return (nanos - since.nanos) / 1e9;
        }

        double rate(Count since) {
            return (answered - since.answered) / seconds(since);
        }
    }

    private static double rate(PlainProcess leader) {
        Count from = Count.of(leader);
        waitFor(MEASURE);
        return Count.of(leader).rate(from);
    }

    private static void waitFor(Duration time) {
        await().pollDelay(time).atMost(time.plus(LONG)).until(() -> true);
    }

    private void backlog(String file, int each) {
        cluster.node(FOLLOWER)
                .send("produce " + cluster.path(file) + " " + THREADS + " " + each + " 0 " + ELEMENT_BYTES);
        await().atMost(LONGER).until(() -> cluster.ledger(file).elements("end").size() == THREADS);
    }

    /** Parses one number of "APPLIED commit COMMITTED". */
    private static long index(PlainProcess node, int word) {
        return Long.parseLong(node.query("applied").split(" ")[word]);
    }

    private long installs() throws IOException {
        return cluster.logged(RECEIVER, "state=installing_snapshot");
    }
}
