package io.ngrid.node.osgi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NGridNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastGoodFileTest {
    private static final String TUNING = "maps.memory.max = 77MB\nforget.after = 2h\nbackup.keep = 3\n";

    private TestContainer karaf;
    private Path copy;
    private String minimal;

    @BeforeEach
    void start(@TempDir Path base) throws IOException {
        karaf = new TestContainer(base);
        copy = LastGoodFile.copyOf(karaf.file);
        minimal = Files.readString(karaf.file);
        save(minimal + TUNING);
        await().until(() -> Files.exists(base.resolve(RememberedIdentity.NAME)));
    }

    @AfterEach
    void stop() {
        karaf.close();
    }

    private void save(String text) throws IOException {
        Files.writeString(karaf.file, text);
        karaf.configure();
    }

    @Test
    void theCopyIsPrivateAndHasOnlyATextThatTheNodeHasApplied() throws IOException {
        save(minimal + TUNING + "heartbeat = fast\n");
        assertThat(copy).hasContent(minimal + TUNING);

        save(minimal + TUNING + "heartbeat = 100ms\n");
        assertThat(copy).hasSameTextualContentAs(karaf.file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)))
                .isEqualTo("rw-------");
    }

    @Test
    void aFileThatHasLostItsKeysNeitherRestartsNorStartsTheNode() throws IOException {
        NGridNode before = karaf.node();
        save(minimal + "backup.zone = CET\n");

        assertThat(karaf.node()).isSameAs(before);
        assertThat(karaf.refusals)
                .singleElement()
                .asString()
                .contains("has lost 3 of its 6 keys", "maps.memory.max = 77MB", "Restore them from " + copy);

        karaf.stopNode();
        karaf.configure();
        assertThat(karaf.node()).isNull();

        save(Files.readString(copy));
        assertThat(karaf.node()).isNotNull();
        assertThat(karaf.refusals).isEmpty();
        assertThat(karaf.file).hasContent(minimal + TUNING);
    }

    @Test
    void theRefusalOfAnEmptyFileNamesTheCopy() throws IOException {
        save("# nothing\n");

        assertThat(karaf.refusals).singleElement().asString().contains("it has no keys", copy.toString());
        assertThat(copy).hasContent(minimal + TUNING);
    }

    @Test
    void deletingTheCopyAppliesTheDefaults() throws IOException {
        NGridNode before = karaf.node();
        save(minimal);
        Files.delete(copy);

        await().until(karaf.refusals::isEmpty);
        assertThat(karaf.node()).isNotNull().isNotSameAs(before);
        assertThat(copy).hasContent(minimal);
    }

    @Test
    void someSettingsAndAnyNumberOfDefaultsMayBeRemoved() throws IOException {
        save(
                minimal
                        + "heartbeat = 100ms\nhandback = auto\npeers =\nreplace = auto\nbackup.keep = 3\nmaps.memory.max = 77MB\n");
        assertThat(karaf.refusals).isEmpty();
        save(minimal + "heartbeat = 100ms\nhandback = auto\npeers =\nreplace = auto\n");
        assertThat(karaf.refusals).isEmpty();
        save(minimal);

        assertThat(karaf.refusals).isEmpty();
        assertThat(copy).hasContent(minimal);
    }
}
