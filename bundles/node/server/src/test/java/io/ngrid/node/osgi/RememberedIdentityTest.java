package io.ngrid.node.osgi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RememberedIdentityTest {
    @TempDir
    Path base;

    private final int[] ports = Ports.free(2);
    private final String peers = "127.0.0.1:" + ports[0] + ", 127.0.0.1:" + ports[1];
    private final StorageFactory storage =
            ServiceLoader.load(StorageFactory.class).findFirst().orElseThrow();

    private RememberedIdentity identity() {
        KarafPaths karaf = KarafPaths.from(Map.of("karaf.base", base.toString(), "karaf.data", base + "/data")::get);
        return new RememberedIdentity(
                base.resolve(RememberedIdentity.NAME), base.resolve("ngrid"), karaf::isTemporary, storage);
    }

    private static Map<String, String> keys(String text) throws IOException {
        Properties lines = new Properties();
        lines.load(new StringReader(text));
        return lines.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, lines::getProperty));
    }

    /** Parses a file as a container would whose default directory and port are those of this test. */
    private NGridConfig config(String text) throws IOException {
        Map<String, String> keys = new HashMap<>(keys(text));
        keys.values().removeIf(String::isEmpty);
        keys.putIfAbsent("data.directory", base.resolve("ngrid").toString());
        keys.putIfAbsent("port", "" + ports[0]);
        return NodeConfigParser.parse(new ConfigFile(keys));
    }

    private void check(String text) throws IOException {
        identity().check(new ConfigFile(keys("port = " + ports[0] + "\n" + text)), config(text));
    }

    private void run(String text, boolean forms) throws IOException {
        check(text);
        try (NGridNode node = NGridNodes.start(config(text))) {
            await().until(() -> !forms || node.canServe());
            identity().follow(config(text), node);
        }
    }

    private void runAsMember(String text) throws IOException {
        try (NGridNode other = NGridNodes.start(config("node.id = node-9\nport = " + ports[1] + "\npeers = " + peers
                + "\ndata.directory = " + base + "/other"))) {
            run(text, true);
        }
    }

    @ParameterizedTest
    @CsvSource({"false,volume", "true,volume", "false,ngrid", "true,ngrid-2", "true,ngrid/../volume"})
    void noTruncationSelectsOtherData(boolean startedWithDefaults, String directory) throws IOException {
        if (startedWithDefaults) {
            run("", true);
        }
        String text = "cluster = shop\nnode.id = node-2\ndata.directory = " + base + "/" + directory;
        run(text, true);

        for (int length = 0; length < text.length(); length++) {
            String cut = text.substring(0, length);
            if (catchThrowable(() -> check(cut)) == null) {
                assertThat(config(cut).dataDirectory())
                        .as("%s", cut)
                        .isEqualTo(config(text).dataDirectory());
            }
        }
        for (String cut : List.of("$", "${karaf.ba", "\"/vol")) {
            assertThatThrownBy(() -> check(text + "\ndata.directory = " + cut))
                    .isInstanceOf(ConfigurationException.class);
        }
        assertThatThrownBy(() -> check("")).hasMessageContainingAll("cluster = shop", "node.id = node-2");
        check(text);
    }

    @Test
    void theShippedFileFoundsNoClusterButMovedDataAndANewDirectoryAreAccepted() throws IOException {
        run("data.directory = " + base + "/volume", true);

        assertThatThrownBy(() -> check("data.directory = " + base + "/ngrid"))
                .hasMessageContaining("lost data.directory");
        check("data.directory = " + base + "/new");
        Files.move(base.resolve("volume"), base.resolve("ngrid"));
        run("", true);
    }

    @Test
    void aMemberNeedsItsPeersOnlyWithANewDisk() throws IOException {
        runAsMember("peers = " + peers);
        run("", false);
        assertThatThrownBy(() -> check("port =")).hasMessageContaining("lost port = " + ports[0]);
        Files.move(base.resolve("ngrid"), base.resolve("failed"));

        assertThatThrownBy(() -> check("peers =")).hasMessageContaining("lost peers = " + peers);
        run("peers = 127.0.0.1:" + ports[1], false); // it waits to join
        assertThatThrownBy(() -> check("peers = localhost:" + ports[0])).hasMessageContaining("lost peers");

        Files.delete(base.resolve(RememberedIdentity.NAME));
        run("", true);
    }

    @Test
    void aRestoredNodeStartsWithoutPeers() throws IOException {
        run("data.directory = " + base + "/restored", true);
        runAsMember("peers = " + peers + "\ndata.directory = " + base + "/volume");
        Files.move(base.resolve("volume"), base.resolve("old"));
        Files.move(base.resolve("restored"), base.resolve("volume"));

        run("data.directory = " + base + "/volume", true);

        assertThat(base.resolve(RememberedIdentity.NAME)).content().doesNotContain("peers");
    }

    @Test
    void aNewNodeRefusesADirectoryThatCleanDeletes() {
        for (String more : List.of("", "\npeers = " + peers)) {
            assertThatThrownBy(() -> check("data.directory = " + base + "/data/ngrid" + more))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll(base + "/data/ngrid", "bin/karaf clean", "${karaf.base}/ngrid");
        }
        assertThat(base.resolve("data")).doesNotExist();
    }

    @Test
    void existingDataBelowKarafsDataDirectoryOpensUntilItIsCleaned() throws IOException {
        String text = "data.directory = " + base + "/data/ngrid";
        try (NGridNode earlierRelease = NGridNodes.start(config(text))) {
            await().until(earlierRelease::canServe);
        }
        run(text, true);

        Files.move(base.resolve("data"), base.resolve("cleaned"));

        assertThatThrownBy(() -> check(text)).hasMessageContaining("bin/karaf clean");
        run("data.directory = " + base + "/volume", true);
    }

    @Test
    void aNodeThatNeverJoinedMayStartAlone() throws IOException {
        run("peers = " + peers, false);
        run("peers =", true);

        assertThat(base.resolve(RememberedIdentity.NAME)).content().contains("cluster.id");
    }
}
