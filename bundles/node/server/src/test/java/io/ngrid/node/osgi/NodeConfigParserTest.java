package io.ngrid.node.osgi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Durability;
import io.ngrid.api.Handback;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.PeerAddress;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.ConfigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigParserTest {
    private static final String FILE = "/opt/karaf/etc/io.ngrid.node.cfg";

    private static NGridConfig parse(String... keysAndValues) {
        Map<String, Object> properties = new HashMap<>();
        properties.put("felix.fileinstall.filename", "file:" + FILE);
        properties.put("service.pid", "io.ngrid.node");
        properties.put("component.id", 7L);
        properties.put("osgi.ds.satisfying.condition.target", "(osgi.condition.id=true)");
        properties.put("component.name", "io.ngrid.node");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            properties.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return NodeConfigParser.parse(new ConfigFile(properties));
    }

    @Test
    void unlimitedLagKeepsTheLimitOnUnflushedEntries() {
        NGridConfig.Builder config = NGridConfig.builder();

        assertThat(NodeSettings.maxUnflushedBytes(
                        config.replicationLagMax(1 << 30).build()))
                .isEqualTo(1 << 30);
        assertThat(NodeSettings.maxUnflushedBytes(
                        config.replicationLagMax(NodeSettings.UNLIMITED_LAG).build()))
                .isEqualTo(64 << 20);
    }

    @Test
    void readsEveryKey() {
        NGridConfig config = parse(
                "cluster", "prod",
                "node.id", "node-7",
                "host", "localhost",
                "port", "7500",
                "peers", "node-8@10.0.0.8:7400, 10.0.0.9:7400 ,",
                "data.directory", "/var/lib/ngrid",
                "replication.quorum", "2",
                "durability", "os",
                "heartbeat", "50ms",
                "election.timeout", "2 s",
                "election.catchup.max", "1000",
                "replication.lag.max", "100000",
                "snapshot.rate", "unlimited",
                "maps.memory.max", "1000000",
                "handback", "off",
                "handback.delay", "7s",
                "operation.timeout", "1m",
                "session.timeout", "2h",
                "upgrade.settle", "0s",
                "insecure", "true");

        assertThat(config)
                .isEqualTo(NGridConfig.builder()
                        .cluster("prod")
                        .nodeId("node-7")
                        .host("localhost")
                        .port(7500)
                        .peers(List.of(PeerAddress.parse("node-8@10.0.0.8:7400"), PeerAddress.parse("10.0.0.9:7400")))
                        .dataDirectory(Path.of("/var/lib/ngrid"))
                        .replicationQuorum(2)
                        .durability(Durability.OS)
                        .heartbeat(Duration.ofMillis(50))
                        .electionTimeout(Duration.ofSeconds(2))
                        .electionCatchupMax(1000)
                        .replicationLagMax(100_000)
                        .snapshotRate(0)
                        .mapsMemoryMax(1_000_000)
                        .handback(Handback.OFF)
                        .handbackDelay(Duration.ofSeconds(7))
                        .operationTimeout(Duration.ofMinutes(1))
                        .sessionTimeout(Duration.ofHours(2))
                        .upgradeSettle(Duration.ZERO)
                        .insecure(true)
                        .build());
    }

    @Test
    void missingAndEmptyKeysUseDefaults() {
        NGridConfig plain = parse();
        assertThat(parse("peers", "", "heartbeat", "")).isEqualTo(plain);
        assertThat(plain)
                .isEqualTo(NGridConfig.builder()
                        .dataDirectory(Path.of(System.getProperty("karaf.data", "data"), "ngrid"))
                        .build());
    }

    /** An option that is in no section could not be set in a file. */
    @Test
    void everyOptionIsInASection() {
        assertThat(NodeSettings.keys().map(ConfigKey::name))
                .doesNotHaveDuplicates()
                .containsAll(NodeSettings.optionKeys());
    }

    @Test
    void documentedDefaultsChangeNothing() {
        String[] defaults = NodeSettings.keys()
                .filter(key -> !key.name().equals(NodeSettings.DATA_DIRECTORY))
                .flatMap(key -> Stream.of(key.name(), key.defaultValue()))
                .toArray(String[]::new);

        assertThat(parse(defaults)).isEqualTo(parse());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hearbeat | 50ms | the keys cluster, node.id, host",
                "cluster | a/b | 1 to 128 characters",
                "node.id | node 1 | 1 to 64 characters",
                "port | 74oo | a whole number from 0 to 65535",
                "port | 70000 | a whole number from 0 to 65535",
                "peers | 10.0.0.8 | host:port or id@host:port, separated by commas (peer '10.0.0.8' has no port",
                "peers | node-8@a:1,node-8@b:2 | host:port or id@host:port, separated by commas (node ID node-8 occurs twice",
                "replication.quorum | most | majority, or a whole number from 1",
                "replication.quorum | 0 | majority, or a whole number from 1",
                "durability | sometimes | fsync, os",
                "heartbeat | 100 | a whole number with the unit ms, s, m, h or d",
                "operation.timeout | 10 sek | a whole number with the unit",
                "replication.lag.max | 63k | unlimited, or a whole number of bytes from 65536 to 1099511627776",
                "maps.memory.max | unlimited | a whole number of bytes from 65536 to 1099511627776",
                "snapshot.rate | 64Mio | unlimited, or a whole number of bytes per second from 65536",
                "snapshot.rate | -1 | unlimited, or a whole number of bytes per second from 65536",
                "session.timeout | 1 year | a whole number with the unit",
                "insecure | yes | true, false",
            })
    void reportsInvalidSetting(String key, String value, String allowed) {
        assertThatThrownBy(() -> parse(key, value))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith(FILE + ": " + key + " = " + value + " is not allowed; allowed: " + allowed);
    }

    /** An operator who only corrected the line would start the node without its data. */
    @Test
    void reportsDataInMisreadDirectory(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("a.cfg"), "data.directory = " + directory + "/a\\data\n");
        Path misread = Files.createDirectories(directory.resolve("adata"));
        Map<String, String> delivered =
                Map.of("felix.fileinstall.filename", file.toUri().toString(), "data.directory", misread.toString());
        String error =
                file + ": data.directory = " + directory + "/a\\data is not allowed: Karaf strips single backslashes";

        assertThatThrownBy(() -> NodeConfigParser.parse(new ConfigFile(delivered)))
                .hasMessageStartingWith(error)
                .hasMessageNotContaining(misread.toString());
        Files.writeString(misread.resolve("identity"), "");
        assertThatThrownBy(() -> NodeConfigParser.parse(new ConfigFile(delivered)))
                .hasMessageStartingWith(error)
                .hasMessageEndingWith(". An earlier version read " + misread
                        + " here, which holds the data of this node: configure that directory, or move it");
    }

    @Test
    void rejectsInconsistentSettings() {
        assertThatThrownBy(() -> parse("heartbeat", "1s", "election.timeout", "2s"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith(FILE + ": election.timeout = ")
                .hasMessageContaining("at least 5 heartbeats");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "192.0.2.1"})
    void rejectsPlaintextOnNonLoopbackAddress(String host) {
        assertThatThrownBy(() -> parse("host", host))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith(FILE + ": host = " + host + " is not allowed: a loopback address")
                .hasMessageContaining("insecure = true");
    }

    @Test
    void allowsNonLoopbackAddressWhenInsecure() {
        assertThat(parse("host", "0.0.0.0", "insecure", "true").host()).isEqualTo("0.0.0.0");
    }

    @Test
    void karafsOverridesApplyToKeysWithoutALine() {
        ConfigFile file = new ConfigFile(
                Map.of("service.pid", NodeComponent.PID, "felix.fileinstall.filename", "file:" + FILE, "port", "7401"));
        Map<String, String> overrides = Map.of("io.ngrid.node.node.id", "node-${ngrid.test.id}", "ngrid.test.id", "7");
        overrides.forEach(System::setProperty);
        try {
            assertThat(NodeConfigParser.parse(file).nodeId().value()).isEqualTo("node-7");
        } finally {
            overrides.keySet().forEach(System::clearProperty);
        }
    }
}
