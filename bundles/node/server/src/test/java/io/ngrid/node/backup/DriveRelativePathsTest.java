package io.ngrid.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.settings.Value;
import io.ngrid.spi.view.Selection;
import io.ngrid.storage.NQueue;
import io.ngrid.storage.NQueueOptions;
import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing accepts what Karaf makes of a Windows path with single backslashes. */
class DriveRelativePathsTest {
    private static final String TEXT = "C:backups";
    private static final Path PATH = Path.of(TEXT);
    private static final String ADVICE = "write it with forward slashes";

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageContainingAll(TEXT, ADVICE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:/backups", "c:\\backups", "backups", "./C:backups", "monday:1"})
    void otherPathsAreAccepted(String text) {
        assertThat(UserPaths.of(text)).isEqualTo(Path.of(text));
    }

    @Test
    void settingsRefuseIt() {
        assertRefused(() -> new ConfigFile(Map.of("data.directory", TEXT)).read("data.directory", Value.PATH));
        assertRefused(() -> NGridNodes.start(
                        Timeouts.config().port(0).dataDirectory(PATH).build())
                .close());
        assertRefused(() -> NQueue.open(PATH, NQueueOptions.defaults()).close());
    }

    @Test
    void operationsRefuseIt(@TempDir Path data) {
        try (NGridNode node =
                NGridNodes.start(Timeouts.config().port(0).dataDirectory(data).build())) {
            NodeAdmin view = (NodeAdmin) node;
            assertRefused(() -> view.backup(PATH, line -> {}));
            assertRefused(() -> view.restore(PATH, new Selection(null, null, null), false, line -> {}));
            assertRefused(() -> view.importLines(PATH, false, line -> {}));
        }
        assertRefused(() -> NGridBackups.restore(data, new NodeId("node-1"), PATH, line -> {}));
    }

    @Test
    void toolsRefuseIt() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        assertThat(ExportCommand.run(new String[] {TEXT}, out, out)).isFalse();
        assertThat(RestoreCommand.run(new String[] {"--node", "node-1", "backup", TEXT}, out))
                .isFalse();
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .containsSubsequence("export: FAILED", ADVICE, "restore: FAILED", ADVICE);
    }
}
