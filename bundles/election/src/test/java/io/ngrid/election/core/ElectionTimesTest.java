package io.ngrid.election.core;

import static io.ngrid.election.core.TestCluster.HEARTBEAT;
import static io.ngrid.election.core.TestCluster.MS;
import static io.ngrid.election.core.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.function.ToLongFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the time from a failure until all running nodes follow one leader. Uses virtual time: links take 0.1 to 1
 * ms, an fsync 5 ms, the heartbeat interval is 100 ms and the election timeout 1 s. Results are logged at INFO.
 */
class ElectionTimesTest {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionTimesTest.class);
    /** The number of seeds. {@link ExtendedElectionTimesTest} has more. */
    int runs() {
        return 20;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 7})
    void H29_allStartedTogether(int size) {
        assertThat(slowest("all started together", size, cluster -> {
                    cluster.startAll();
                    return settle(cluster);
                }))
                .isLessThan(50 * MS);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void H29_allKilledAndRestartedOneByOne(int size) {
        assertThat(slowest("all killed, restarted within 500 ms, from the last start", size, cluster -> {
                    startAndSettle(cluster);
                    cluster.nodes.keySet().forEach(cluster::crash);
                    cluster.run(HEARTBEAT);
                    for (int number : cluster.nodes.keySet()) {
                        cluster.start(number);
                        cluster.run(number == size ? 0 : cluster.random.nextLong(500 * MS / size));
                    }
                    return settle(cluster);
                }))
                .isLessThan(50 * MS);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void H29_allKilledAndOneStaysDown(int size) {
        assertThat(slowest("all killed, all but the leader restarted", size, cluster -> {
                    startAndSettle(cluster);
                    cluster.nodes.keySet().forEach(cluster::crash);
                    cluster.run(HEARTBEAT);
                    cluster.nodes.keySet().stream().filter(n -> n != size).forEach(cluster::start);
                    return settle(cluster);
                }))
                .isLessThan(TIMEOUT + 2 * HEARTBEAT);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void leaderIsKilled(int size) {
        assertThat(slowest("leader killed", size, cluster -> {
                    startAndSettle(cluster);
                    cluster.crash(size);
                    return settle(cluster);
                }))
                .isLessThan(2 * HEARTBEAT);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void leaderVanishes(int size) {
        assertThat(slowest("leader vanishes", size, cluster -> {
                    startAndSettle(cluster);
                    cluster.vanish(size);
                    return settle(cluster);
                }))
                .isLessThan(TIMEOUT + 2 * HEARTBEAT);
    }

    private static void startAndSettle(TestCluster cluster) {
        cluster.startAll();
        settle(cluster);
        cluster.run(2 * TIMEOUT + cluster.random.nextLong(HEARTBEAT));
    }

    private static long settle(TestCluster cluster) {
        long since = cluster.now();
        assertThat(cluster.runUntil(cluster::isSettled, 4 * TIMEOUT))
                .as("%s", cluster)
                .isTrue();
        return cluster.now() - since;
    }

    private long slowest(String scenario, int size, ToLongFunction<TestCluster> run) {
        int runs = runs();
        long[] times = new long[runs];
        for (int seed = 0; seed < runs; seed++) {
            TestCluster cluster = new TestCluster(size, 0, seed);
            cluster.forceNanos = 5 * MS;
            times[seed] = run.applyAsLong(cluster);
        }
        Arrays.sort(times);
        LOG.info(
                "{}, nodes={}: ms min={} p50={} p90={} p99={} max={}",
                scenario,
                size,
                times[0] / MS,
                times[runs / 2] / MS,
                times[runs * 9 / 10] / MS,
                times[runs * 99 / 100] / MS,
                times[runs - 1] / MS);
        return times[runs - 1];
    }
}
