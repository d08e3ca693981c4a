package io.ngrid.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class NGridConfigTest {
    /** Any change to the api bundle restarts every application bundle, so new settings must not touch it. */
    @Test
    void componentsAreFrozen() {
        assertThat(NGridConfig.class.getRecordComponents())
                .extracting(RecordComponent::getName)
                .as("NGridConfig is frozen; define a new setting in NodeSettings in the node bundle")
                .containsExactly(
                        "cluster",
                        "nodeId",
                        "host",
                        "port",
                        "peers",
                        "dataDirectory",
                        "replicationQuorum",
                        "durability",
                        "heartbeat",
                        "electionTimeout",
                        "electionCatchupMax",
                        "replicationLagMax",
                        "snapshotRate",
                        "mapsMemoryMax",
                        "handback",
                        "handbackDelay",
                        "operationTimeout",
                        "sessionTimeout",
                        "upgradeSettle",
                        "membership",
                        "tls",
                        "insecure",
                        "options");
        assertThat(Membership.class.getRecordComponents())
                .extracting(RecordComponent::getName)
                .containsExactly("promote", "replace", "replaceAfter");
        assertThat(Tls.class.getRecordComponents())
                .extracting(RecordComponent::getName)
                .containsExactly("certificate", "key", "trusted", "passwordFile", "verify", "protocols", "ciphers");
    }

    @Test
    void everySettingHasADefault() {
        NGridConfig config = NGridConfig.builder().build();

        assertThat(config)
                .isEqualTo(new NGridConfig(
                        "ngrid",
                        new NodeId("node-1"),
                        "127.0.0.1",
                        7400,
                        List.of(),
                        Path.of("ngrid-data"),
                        0,
                        Durability.FSYNC,
                        Duration.ofMillis(100),
                        Duration.ofSeconds(1),
                        4 << 20,
                        64 << 20,
                        32 << 20,
                        128 << 20,
                        Handback.AUTO,
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(10),
                        Duration.ofHours(1),
                        Duration.ofHours(1),
                        Membership.DEFAULT,
                        Tls.NONE,
                        false,
                        Map.of()));
    }

    @Test
    void theDefaultLimitOfMapsFollowsASmallHeap() {
        assertThat(LongStream.of(64, 128, 256, 384, 4096, Long.MAX_VALUE >> 20)
                        .map(mebibytes -> NGridConfig.Builder.defaultMapsMemory(mebibytes << 20) >> 20))
                .containsExactly(11L, 26L, 77L, 128L, 128L, 128L);
    }

    @Test
    void builderAppliesEverySetting() {
        NGridConfig config = NGridConfig.builder()
                .cluster("c")
                .nodeId("n-7")
                .host("::1")
                .port(0)
                .peers("h:1", "n-8@h:2")
                .dataDirectory(Path.of("d"))
                .replicationQuorum(2)
                .durability(Durability.OS)
                .heartbeat(Duration.ofMillis(10))
                .electionTimeout(Duration.ofMillis(50))
                .electionCatchupMax(1)
                .replicationLagMax(65_536)
                .snapshotRate(65_536)
                .mapsMemoryMax(65_537)
                .handback(Handback.OFF)
                .handbackDelay(Duration.ofMillis(2))
                .operationTimeout(Duration.ofMillis(1))
                .sessionTimeout(Duration.ofMillis(500))
                .insecure(true)
                .build();

        assertThat(config)
                .isEqualTo(new NGridConfig(
                        "c",
                        new NodeId("n-7"),
                        "::1",
                        0,
                        List.of(new PeerAddress(null, "h", 1), new PeerAddress(new NodeId("n-8"), "h", 2)),
                        Path.of("d"),
                        2,
                        Durability.OS,
                        Duration.ofMillis(10),
                        Duration.ofMillis(50),
                        1,
                        65_536,
                        65_536,
                        65_537,
                        Handback.OFF,
                        Duration.ofMillis(2),
                        Duration.ofMillis(1),
                        Duration.ofMillis(500),
                        Duration.ofHours(1),
                        Membership.DEFAULT,
                        Tls.NONE,
                        true,
                        Map.of()));
    }

    @Test
    void reportsInvalidSettingWithItsValue() {
        assertRejected(b -> b.cluster(""), "cluster name ''");
        assertRejected(b -> b.cluster("a/b"), "cluster name 'a/b'");
        assertRejected(b -> b.nodeId("node 1"), "node name 'node 1'");
        assertRejected(b -> b.snapshotRate(65_535), "snapshot.rate = 65535");
        assertRejected(b -> b.snapshotRate(-1), "snapshot.rate = -1");
        assertRejected(b -> b.mapsMemoryMax(65_535), "maps.memory.max = 65535");
        assertRejected(b -> b.mapsMemoryMax((1L << 40) + 1), "maps.memory.max = 1099511627777");
        assertRejected(b -> b.replicationLagMax(65_535), "replication.lag.max = 65535");
        assertRejected(b -> b.replicationLagMax((1L << 40) + 1), "replication.lag.max = 1099511627777");
        assertRejected(b -> b.electionCatchupMax(-1), "election.catchup.max = -1");
        assertRejected(b -> b.electionCatchupMax((8 << 20) + 1), "election.catchup.max = 8388609");
        assertRejected(b -> b.handbackDelay(Duration.ZERO), "handback.delay = 0s");
        assertRejected(b -> b.handbackDelay(Duration.ofHours(2)), "handback.delay = 2h");
        assertRejected(b -> b.host(" "), "host = ");
        assertRejected(b -> b.port(-1), "port = -1");
        assertRejected(b -> b.port(65_536), "port = 65536");
        assertRejected(b -> b.peers("nowhere"), "peer 'nowhere' has no port");
        assertRejected(b -> b.replicationQuorum(-1), "replication.quorum = -1");
        assertRejected(b -> b.heartbeat(Duration.ofMillis(9)), "heartbeat = 9ms");
        assertRejected(b -> b.heartbeat(Duration.ZERO), "heartbeat = 0s");
        assertRejected(b -> b.operationTimeout(Duration.ZERO), "operation.timeout = 0s");
    }

    @Test
    void electionTimeoutMustBeAtLeastFiveHeartbeats() {
        assertRejected(b -> b.electionTimeout(Duration.ofMillis(499)), "election.timeout = 499ms");
        assertRejected(b -> b.heartbeat(Duration.ofMillis(201)), "at least 5 heartbeats (1005ms)");
        assertThat(NGridConfig.builder()
                        .electionTimeout(Duration.ofMillis(500))
                        .build()
                        .electionTimeout())
                .hasMillis(500);
    }

    @Test
    void sessionTimeoutMustBeAtLeastTenElectionTimeouts() {
        assertRejected(b -> b.sessionTimeout(Duration.ofMillis(9_999)), "session.timeout = 9999ms");
        assertRejected(b -> b.electionTimeout(Duration.ofHours(1)), "at least 10 election timeouts (10h)");
    }

    /** Longer durations would overflow when multiplied. */
    @Test
    void durationsAreLimitedToThirtyDays() {
        Duration over = Duration.ofDays(30).plusNanos(1);
        assertRejected(
                b -> b.operationTimeout(over), "operation.timeout = PT720H0.000000001S is not allowed: 1 ms to 30 d");
        assertRejected(b -> b.sessionTimeout(over), "session.timeout = PT720H0.000000001S");
        assertRejected(b -> b.electionTimeout(over), "election.timeout = PT720H0.000000001S");
        assertRejected(b -> b.heartbeat(over), "heartbeat = PT720H0.000000001S");
        assertRejected(b -> b.heartbeat(Duration.ofSeconds(Long.MAX_VALUE)), "heartbeat = ");
        assertRejected(b -> b.electionTimeout(Duration.ofSeconds(Long.MAX_VALUE)), "election.timeout = ");
        assertRejected(b -> b.operationTimeout(Duration.ofSeconds(Long.MAX_VALUE)), "operation.timeout = ");
        assertThat(NGridConfig.builder()
                        .operationTimeout(Duration.ofDays(30))
                        .sessionTimeout(Duration.ofDays(30))
                        .build()
                        .sessionTimeout())
                .hasDays(30);
    }

    @Test
    void copiesPeerList() {
        List<PeerAddress> peers = new ArrayList<>(List.of(PeerAddress.parse("h:1")));
        NGridConfig config = NGridConfig.builder().peers(peers).build();

        peers.clear();

        assertThat(config.peers()).hasSize(1);
    }

    private static void assertRejected(UnaryOperator<NGridConfig.Builder> setting, String message) {
        assertThatThrownBy(() -> setting.apply(NGridConfig.builder()).build())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(message);
    }
}
