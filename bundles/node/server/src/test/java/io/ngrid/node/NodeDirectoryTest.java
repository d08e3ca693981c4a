package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.view.NodeView;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.node.DirectoryCheck;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node on a real directory that other programs also change. */
@Isolated("changes the default locale")
class NodeDirectoryTest {
    @TempDir
    Path directory;

    private Path data() {
        return directory.resolve("data");
    }

    private NGridConfig.Builder config() {
        return Timeouts.config().port(0).dataDirectory(data());
    }

    /** The backup forces a checkpoint, which writes a queue segment. */
    private void storeElement() {
        try (NGridNode node = NGridNodes.start(config().build())) {
            node.queue("q", Codecs.string()).offer("x");
            ((NodeView) node).backup(directory.resolve("backup"), progress -> {});
        }
    }

    private void assertElementSurvivesRestart() {
        try (NGridNode node = NGridNodes.start(config().build())) {
            assertThat(node.queue("q", Codecs.string()).poll()).contains("x");
        }
    }

    private List<Path> tree() throws IOException {
        try (Stream<Path> paths = Files.walk(data())) {
            return paths.toList();
        }
    }

    @Test
    void theDataDirectoryMayBeASymbolicLink() throws IOException {
        Files.createSymbolicLink(data(), Files.createDirectory(directory.resolve("real")));
        storeElement();
        assertElementSurvivesRestart();
        assertThat(directory.resolve("real/identity")).exists();
    }

    @Test
    void obsoleteDirectoriesAreDeletedWithoutFollowingLinks() throws IOException {
        storeElement();
        Path outside = Files.createDirectory(directory.resolve("outside"));
        Path kept = Files.writeString(outside.resolve("kept"), "x");
        Path queue = Files.createSymbolicLink(data().resolve("group-0/gen-1/queues/999"), outside);
        Path generation = Files.createDirectory(data().resolve("group-0/gen-7"));
        Files.createSymbolicLink(generation.resolve("link"), outside);
        Files.createSymbolicLink(generation.resolve("link~"), outside);
        Files.createSymbolicLink(
                Files.createDirectory(generation.resolve("a copy")).resolve("link"), outside);

        assertElementSurvivesRestart();

        assertThat(kept).exists();
        assertThat(queue).doesNotExist();
        assertThat(generation).doesNotExist();
    }

    @Test
    void strayFilesAreReportedAndKept() throws IOException {
        storeElement();
        List<Path> strays = new ArrayList<>();
        for (Path path : tree()) {
            if (Files.isDirectory(path)) {
                strays.add(Files.createFile(path.resolve("a copy.new")));
                strays.add(Files.createFile(
                        Files.createDirectory(path.resolve("saved")).resolve("notes")));
                strays.add(Files.createSymbolicLink(path.resolve("loop"), path));
            }
            if (!path.equals(data())) {
                strays.add(Files.createFile(Path.of(path + "~")));
            }
        }

        assertThat(new DirectoryCheck(NioDisk.readOnly(data()), file -> {})
                        .verifyOffline()
                        .report()
                        .files())
                .filteredOn(file -> file.note().equals("ignored by the node"))
                .extracting(FileCheck::file)
                .containsExactlyInAnyOrderElementsOf(strays.stream()
                        .map(path -> data().relativize(path).toString())
                        .toList());
        assertElementSurvivesRestart();
        assertThat(tree()).containsAll(strays);
    }

    @Test
    void fileNamesDoNotDependOnTheLocale() {
        Locale original = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-SA-u-nu-arab"));
        try {
            storeElement();
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, original);
        }
        assertElementSurvivesRestart();
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void aNodeThatLostItsDirectoryAcknowledgesNothing(Durability durability) throws IOException {
        NGridConfig config = config().durability(durability).build();
        SkippingLanes lanes = new SkippingLanes(config.nodeId());
        try (NGridNode node = NGridNodes.start(config, lanes)) {
            var queue = node.queue("q", Codecs.string());
            queue.offer("stored");
            Files.move(data(), directory.resolve("trash")); // atomic, so it cannot race with files being created

            CompletableFuture<Boolean> lost = queue.offerAsync("lost");
            await().atMost(Timeouts.HANG).until(() -> node.state() == NodeState.DEGRADED);
            lanes.expireCalls();
            assertThatThrownBy(lost::get).hasCauseInstanceOf(NGridException.class);
            assertThat(node.reason())
                    .contains(data().toString())
                    .endsWith("If it is lost, restore a backup")
                    .doesNotContain("restart the node");
            assertThat(data()).doesNotExist();
        }
    }
}
