package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.message.ClockReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Log time across restarts, [T1] to [T5]. */
class TimeTest extends ThreeNodeFixture {
    private static final Duration WEEKEND = Duration.ofHours(60);

    private String downtimeMax = "";
    private long initialLag;

    /** Starts the cluster with a deadline pending. */
    private void begin() {
        start();
        delay(Duration.ofHours(1));
        initialLag = lag();
        run(2);
    }

    private void delay(Duration delay) {
        write(new QueueAction.OfferDelayed("orders", List.of(new byte[1]), delay.toNanos()));
    }

    private void write(Action action) {
        cluster.await(cluster.awaitLeader().client().write(action, 20 * SECOND));
    }

    private GridState state() {
        return cluster.monitor().states.latest();
    }

    private NodeStatus status(int number) {
        return Objects.requireNonNull(cluster.node(number).status());
    }

    private long lag() {
        return cluster.time().now() + cluster.skippedNanos() - state().time();
    }

    private void assertUncounted(Duration expected) {
        write(new QueueAction.Offer("orders", List.of(new byte[1])));
        assertThat(Duration.ofNanos(lag() - initialLag)).isBetween(expected.minusMillis(100), expected.plusSeconds(3));
    }

    private void limit(String value) {
        downtimeMax = value;
        cluster.monitor().time.allowPauses();
    }

    private void run(int seconds) {
        cluster.time().runFor(seconds * SECOND);
    }

    private void down(Duration time) {
        cluster.nodes().forEach(node -> node.crash(Loss.ALL));
        cluster.skip(time);
    }

    private void up(int... numbers) {
        for (int number : numbers) {
            SimulatedNode node = cluster.node(number);
            node.start(
                    cluster.template(node).option("downtime.max", downtimeMax).build());
        }
    }

    @ParameterizedTest
    @CsvSource({"125, 0", "0, 120", "60, 60"})
    void delayExpiresOnTimeAcrossRestart(int uptime, int downtime) {
        begin();
        delay(Duration.ofSeconds(135));
        long offered = cluster.time().now();
        run(uptime);
        down(Duration.ofSeconds(downtime));
        up(1, 2, 3);
        cluster.time().runUntil(() -> state().readyCount("orders") > 20, 200 * SECOND);
        assertThat(Duration.ofNanos(cluster.time().now() - offered).plusSeconds(downtime))
                .isBetween(Duration.ofMillis(134_900), Duration.ofSeconds(136));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void delayKeepsRunningAfterAnElection(boolean planned) {
        begin();
        run(5);
        if (planned) {
            cluster.node(3).retire();
        } else {
            cluster.node(3).crash(Loss.NONE);
        }
        cluster.time().runUntil(cluster.node(2)::isLeader, 20 * SECOND);
        long elected = cluster.time().now();
        delay(Duration.ofSeconds(1));
        cluster.time().runUntil(() -> state().readyCount("orders") > 20, 20 * SECOND);
        assertThat((cluster.time().now() - elected) / 1_000_000).isBetween(900L, 1_100L);
    }

    @ParameterizedTest
    @CsvSource({"0, 600, 600", "20s, 600, 600", "20s, 10, 0", "'', 2591990, 0", "'', 2592010, 2592010"})
    void idleUptimeCountsRegardlessOfDowntimeLimit(String max, long downtime, long uncounted) {
        limit(max);
        begin();
        long index = state().appliedIndex();
        run(60);
        assertThat(state().appliedIndex()).as("idle time appends no entries").isEqualTo(index);
        down(Duration.ofSeconds(downtime));
        up(1, 2, 3);
        assertUncounted(Duration.ofSeconds(uncounted));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void oneFastClockExpiresNothingEarly(int wrong) {
        begin();
        down(Duration.ofMinutes(10));
        cluster.node(wrong).jumpWallClock(WEEKEND);
        up(wrong, wrong % 3 + 1);
        assertUncounted(Duration.ZERO);
    }

    @Test
    void slowClockOnlyPostponesDeadlines() {
        begin();
        run(30);
        down(WEEKEND);
        cluster.node(2).jumpWallClock(Duration.ofDays(-400_000));
        up(2, 3);
        assertUncounted(WEEKEND);
    }

    @Test
    void clockChangesWhileRunningHaveNoEffect() {
        begin();
        cluster.nodes().forEach(node -> node.jumpWallClock(Duration.ofDays(9)));
        run(2);
        down(WEEKEND);
        up(1, 2, 3);
        assertUncounted(Duration.ZERO);
    }

    @Test
    void runningVoterMeasuresGapWithoutWallClocks() {
        limit("0");
        begin();
        cluster.node(2).crash();
        cluster.node(3).crash();
        cluster.nodes().forEach(node -> node.jumpWallClock(WEEKEND));
        run(60);
        up(2, 3);
        assertUncounted(Duration.ZERO);
    }

    @Test
    void rollingRestartLosesNoTime() {
        limit("0");
        begin();
        for (int number = 1; number <= 3; number++) {
            cluster.node(number).crash(Loss.NONE);
            run(20);
            up(number);
            run(10);
        }
        assertUncounted(Duration.ZERO);
    }

    @Test
    void startsWithoutQuorumNeitherLoseNorRepeatGap() {
        begin();
        for (int number : List.of(3, 2, 3, 1)) {
            down(WEEKEND);
            up(number);
            run(10);
        }
        up(3);
        assertUncounted(Duration.ZERO);
    }

    @Test
    void leadersThatCrashAroundTheirFirstEntryApplyEachGapOnce() {
        begin();
        for (int micros = 0; micros < 6_000; micros += 300) {
            down(WEEKEND);
            up(1, 2, 3);
            cluster.awaitLeader();
            cluster.time().runFor(micros * 1_000L);
        }
        assertUncounted(Duration.ZERO);
    }

    @Test
    void voterThatMissedBridgedGapDoesNotRepeatIt() {
        begin();
        down(WEEKEND);
        up(1, 2);
        assertUncounted(Duration.ZERO);
        run(2);
        down(WEEKEND);
        cluster.node(1).jumpWallClock(Duration.ofDays(9));
        up(1, 3);
        assertUncounted(Duration.ZERO);
    }

    @Test
    void voterThatMissedRejectedGapDoesNotReviveIt() {
        limit("1h");
        begin();
        down(WEEKEND);
        up(1, 2);
        assertUncounted(WEEKEND);
        initialLag = lag();
        run(2);
        down(Duration.ZERO);
        limit("30d");
        cluster.node(1).jumpWallClock(Duration.ofDays(9));
        up(1, 3);
        assertUncounted(Duration.ZERO);
    }

    @Test
    void voterHasEstimateAfterReceivingSnapshot() {
        begin();
        cluster.node(1).crash();
        for (int i = 0; i < 40; i++) {
            write(new QueueAction.Offer("orders", List.of(new byte[40_000])));
        }
        run(35);
        up(1);
        run(5);
        assertThat(cluster.node(1).disk().files()).anyMatch(path -> path.contains("gen-2"));
        down(WEEKEND);
        up(1, 2);
        assertUncounted(Duration.ZERO);
    }

    /** The followers know the timeline of the last epoch only from its first entry, which they could have compacted. */
    @Test
    void votersThatNeverSynchronizedInAnEpochCountTheDowntime() {
        begin();
        long epoch = status(3).epoch();
        cluster.network().dropped = message -> message instanceof ClockReport report && report.syncedEpoch() > epoch;
        cluster.node(3).crash(Loss.NONE);
        up(3);
        run(20);
        assertThat(cluster.node(3).isLeader()).isTrue();
        for (int i = 0; i < 40; i++) {
            write(new QueueAction.Offer("orders", List.of(new byte[40_000])));
        }
        run(35);
        down(WEEKEND);
        cluster.network().dropped = message -> false;
        up(1, 2);
        assertUncounted(Duration.ZERO);
    }

    @Test
    void corruptClockFileCountsNoDowntimeAndIsRepaired() {
        begin();
        down(WEEKEND);
        cluster.node(2).disk().flipBit("group-0/clock", 30, 1);
        cluster.node(2).disk().flipBit("group-0/clock", 4096 + 30, 1);
        up(2, 3);
        assertUncounted(WEEKEND);
        run(2);
        down(WEEKEND);
        up(2, 3);
        assertUncounted(WEEKEND);
    }

    @Test
    void idleUptimeCountsOnFullDisks() {
        limit("0");
        begin();
        run(45);
        cluster.nodes().forEach(node -> node.limitFreeSpace(0));
        run(60);
        down(Duration.ZERO);
        cluster.nodes().forEach(node -> node.limitFreeSpace(1L << 32));
        up(1, 2, 3);
        assertUncounted(Duration.ZERO);
    }

    @Test
    void retriesFailedClockWrite() {
        limit("0");
        begin();
        cluster.nodes().forEach(node -> node.disk().failWrite(path -> path.endsWith("/clock"), 1));
        run(30);
        down(Duration.ZERO);
        up(1, 2, 3);
        assertUncounted(Duration.ZERO);
    }

    @Test
    void stopsSavingClockAfterLastDeadline() {
        start();
        delay(Duration.ofSeconds(10));
        run(80);
        MemoryDisk.Counters before = cluster.node(1).disk().counters();
        run(60);
        assertThat(cluster.node(1).disk().counters()).isEqualTo(before);
    }

    @Test
    void upgradedClusterCountsDowntimeOnlyOnceLimitIsSet() throws IOException {
        RecordedCluster.read(ReplayLevels.DOWNTIME - 1).mountOn(cluster);
        begin();
        run(30);

        down(WEEKEND);
        limit("");
        up(1, 2, 3);
        assertUncounted(WEEKEND);
        assertThat(status(1).downtimeMax()).isZero();
        initialLag = lag();
        run(2);

        down(WEEKEND);
        limit("7d");
        up(1, 2, 3);
        assertUncounted(Duration.ZERO);
        assertThat(status(1).downtimeMax()).hasDays(7);
    }
}
