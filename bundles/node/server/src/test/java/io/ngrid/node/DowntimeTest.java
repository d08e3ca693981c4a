package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.backup.Recovery;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogPosition;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Timeouts;
import io.ngrid.testlog.LogCapture;
import io.ngrid.transport.NettyTransportFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Log time across restarts, backups and restores, on real disks and threads. Only the wall clock is injected. */
class DowntimeTest {
    private static final Duration TIMEOUT = Timeouts.HANG;
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration WEEKEND = Duration.ofHours(60);

    @TempDir
    Path directory;

    private final NqueueStorageFactory storage = new NqueueStorageFactory();

    private NGridConfig config(String data) {
        return Timeouts.config()
                .port(0)
                .dataDirectory(directory.resolve(data))
                .upgradeSettle(Duration.ZERO)
                .build();
    }

    private RunningNode start(String data, Duration later) {
        NGridConfig config = config(data);
        NodeDependencies dependencies = new NodeDependencies(
                new NettyTransportFactory(),
                new CoreElectionFactory(),
                new CoreReplicationFactory(),
                storage,
                () -> Recovery.openDisk(storage, config.dataDirectory(), new Random()),
                new ThreadLanes(config.nodeId()),
                new Random(),
                FeatureLevel.LATEST,
                () -> Instant.now().plus(later));
        RunningNode node = new RunningNode(config, dependencies);
        node.start();
        return node;
    }

    private static DistributedQueue<String> jobs(RunningNode node) {
        return node.queue("jobs", Codecs.string());
    }

    private static DistributedMap<String, String> tokens(RunningNode node) {
        return node.map("tokens", Codecs.string(), Codecs.string());
    }

    /** The age of the oldest job, once the node leads. */
    private static Duration age(RunningNode node) {
        assertThat(jobs(node).size()).isPositive();
        return Duration.ofMillis(node.status().queues().stream()
                .mapToLong(queue -> queue.deliveries().oldestMillis())
                .max()
                .orElse(0));
    }

    private void restore(String from, String to) {
        NGridBackups.restore(directory.resolve(from), new NodeId("node-1"), directory.resolve(to), line -> {});
    }

    @Test
    @Tag("slow")
    void downtimeExpiresDelaysAndTtlsButNotLeases() throws Exception {
        try (RunningNode node = start("data", Duration.ZERO)) {
            assertThat(jobs(node).offer("leased")).isTrue();
            assertThat(jobs(node).receive(1, TIMEOUT, HOUR)).hasSize(1);
            jobs(node).offerDelayed("tomorrow", Duration.ofDays(1));
            jobs(node).offerDelayed("next week", Duration.ofDays(7));
            tokens(node).put("short", "x", HOUR);
            tokens(node).put("long", "x", Duration.ofDays(7));
        }
        try (RunningNode node = start("data", WEEKEND)) {
            assertThat(jobs(node).poll(TIMEOUT)).isEqualTo("tomorrow");
            assertThat(jobs(node).poll()).isNull();
            assertThat(tokens(node).get("short")).isNull();
            assertThat(tokens(node).get("long")).isEqualTo("x");
        }
    }

    @Test
    void aGapAboveTheLimitIsLoggedAndNotCounted() {
        try (RunningNode node = start("data", Duration.ZERO)) {
            assertThat(jobs(node).offer("a")).isTrue();
        }
        LogCapture log = LogCapture.start();
        try (log;
                RunningNode node = start("data", Duration.ofDays(31))) {
            assertThat(await().atMost(TIMEOUT).until(() -> age(node), age -> !age.isZero()))
                    .isLessThan(HOUR);
        }
        assertThat(log.text()).containsPattern("WARN .*event=downtime_not_counted .*downtime.max");
    }

    @Test
    @Tag("slow")
    void restoreAndForceRecoverKeepIdleUptimeAndCountNoDowntime() {
        Duration quiet = Duration.ofSeconds(3);
        try (RunningNode node = start("data", Duration.ZERO)) {
            assertThat(jobs(node).offer("a")).isTrue();
            await().atMost(TIMEOUT).until(() -> age(node).compareTo(quiet) > 0);
            node.backup(directory.resolve("backup"), line -> {});
        }
        restore("backup", "from-backup");
        restore("data", "from-directory");
        Recovery.request(storage, directory.resolve("data"), new LogPosition(99, 99), 99);
        for (String data : new String[] {"from-backup", "from-directory", "data"}) {
            try (RunningNode node = start(data, WEEKEND)) {
                assertThat(await().until(() -> age(node), age -> !age.isZero()))
                        .as(data)
                        .isBetween(quiet, HOUR);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "6, 30"})
    void theDefaultLimitDependsOnTheLevelAtFormationAndSurvivesARestore(int formedAt, int days) {
        OldData.create(config("data"), formedAt, new CatalogAction.CreateQueue(QueueSettings.of("jobs", "string")));
        try (RunningNode node = start("data", Duration.ZERO)) {
            await().atMost(TIMEOUT).until(() -> node.status().featureLevel() == FeatureLevel.LATEST);
            assertThat(node.status().downtimeMax()).hasDays(days);
        }
        restore("data", "restored");
        try (RunningNode node = start("restored", Duration.ZERO)) {
            assertThat(node.status().featureLevel()).isEqualTo(FeatureLevel.LATEST);
            assertThat(node.status().downtimeMax()).hasDays(days);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "downtime.max, 3651d, 0 to 3650d",
        "downtime.max, -1s, 0 to 3650d",
        "downtime, 1d, 'downtime.max, forget.after'"
    })
    void rejectsInvalidOption(String key, String value, String advice) {
        NGridConfig config = Timeouts.config().option(key, value).build();
        assertThatThrownBy(() -> NGridNodes.check(config))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(advice);
    }
}
