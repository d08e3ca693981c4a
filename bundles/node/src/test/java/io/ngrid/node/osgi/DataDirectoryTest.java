package io.ngrid.node.osgi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node never starts empty beside the data that it has. */
class DataDirectoryTest {
    @TempDir
    Path base;

    private KarafPaths karaf;
    private Path kept;
    private Path cleaned;

    @BeforeEach
    void karaf() {
        karaf = KarafPaths.from(Map.of(
                "karaf.base", base.toString(),
                "karaf.data", base.resolve("data").toString())::get);
        kept = base.resolve("ngrid");
        cleaned = base.resolve("data/ngrid");
    }

    private static void fill(Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("identity"), "");
    }

    @Test
    void anEmptyKarafGetsTheDirectoryThatCleanLeavesAlone() {
        assertThat(DataDirectory.choose(null, null, karaf)).isEqualTo(kept);
        assertThat(DataDirectory.choose(kept, null, karaf)).isEqualTo(kept);
        assertThat(DataDirectory.choose(cleaned, null, karaf)).isEqualTo(cleaned);
    }

    @Test
    void dataThatAnEarlierVersionPutElsewhereIsFound() throws IOException {
        Path named = base.resolve("m\u00FCller");
        Path misread = base.resolve("m\u00C3\u00BCller");
        assertThat(DataDirectory.choose(named, misread, karaf)).isEqualTo(named);
        fill(misread);
        assertThat(DataDirectory.choose(named, misread, karaf)).isEqualTo(misread);
        fill(named);
        assertThat(DataDirectory.choose(named, misread, karaf)).isEqualTo(named);
    }

    @Test
    void theDataCountsWhereverTheFileLooks() throws IOException {
        for (Path place : new Path[] {cleaned, kept}) {
            fill(place);
            assertThat(DataDirectory.choose(null, null, karaf)).isEqualTo(place);
            assertThat(DataDirectory.choose(kept, null, karaf)).isEqualTo(place);
            assertThat(DataDirectory.choose(cleaned, null, karaf)).isEqualTo(place);
            Files.delete(place.resolve("identity"));
        }
    }

    @Test
    void aVolumeWithoutANodesDataIsEmpty() throws IOException {
        fill(cleaned);
        Files.createDirectories(kept.resolve("lost+found"));

        assertThat(DataDirectory.choose(kept, null, karaf)).isEqualTo(cleaned);
    }

    @Test
    void ofTwoThatHoldDataTheFileHasToNameOne() throws IOException {
        fill(kept);
        fill(cleaned);

        assertThat(DataDirectory.choose(kept, null, karaf)).isEqualTo(kept);
        assertThat(DataDirectory.choose(cleaned, null, karaf)).isEqualTo(cleaned);
        assertThatThrownBy(() -> DataDirectory.choose(null, null, karaf))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("both " + kept + " and " + cleaned + " hold data");
    }

    @Test
    void anyOtherDirectoryIsTakenAsItIs() throws IOException {
        fill(cleaned);

        assertThat(DataDirectory.choose(base.resolve("mine"), null, karaf)).isEqualTo(base.resolve("mine"));
    }

    @Test
    void theDataOfARealNodeIsRecognised() {
        NGridConfig config = Timeouts.config().port(0).dataDirectory(cleaned).build();
        try (NGridNode node = NGridNodes.start(config)) {
            node.queue("q", Codecs.string()).offer("a");
        }

        assertThat(DataDirectory.choose(kept, null, karaf)).isEqualTo(cleaned);
    }
}
