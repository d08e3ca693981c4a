package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Writes the fixtures of {@link Release#LEVEL_5} with the jars of that release. Not a test: their README has the command. */
@EnabledIfSystemProperty(named = "ngrid.fixtures", matches = "write")
class WriteLevel5 {
    private static final Path TARGET = Release.LEVEL_5.sources();

    @RegisterExtension
    final PlainCluster one = PlainCluster.of(1, "upgrade.settle=0");

    @Test
    void write() throws IOException {
        PlainProcess node = started();
        node.query("stock " + DeliveryFixture.CHECKPOINT);
        one.checkpoint(1);
        String first = hashOfWholeLog(node);
        node.query("stock " + DeliveryFixture.TAIL);
        String last = hashOfWholeLog(node);
        node.kill();

        Path killed = Files.createDirectories(TARGET.resolve("killed"));
        PackedDirectory.pack(one.directory().resolve("node-1"), killed.resolve("node-1.zip"));
        Files.write(killed.resolve("hashes.txt"), List.of(first, last));
        Path copy = one.directory().resolve("copy");
        PackedDirectory.unpack(killed.resolve("node-1.zip"), copy);
        assertThat(Replay.of(copy, "node-1").checkpoint().queues().keySet())
                .as("no periodic checkpoint has covered the tail")
                .isNotEmpty()
                .allMatch(name -> name.startsWith(DeliveryFixture.CHECKPOINT));

        node = started();
        node.content(killed.resolve("content.txt"));
        node.query("backup " + one.path("backup"));
        PackedDirectory.pack(one.directory().resolve("backup"), TARGET.resolve("backup.zip"));
        node.query("export " + one.path("backup") + " " + TARGET.resolve("export.jsonl"));
        node.query("probe " + killed.resolve("probe.txt"));
    }

    /** Reading the content waits until the published status covers the whole log. */
    private String hashOfWholeLog(PlainProcess node) throws IOException {
        node.content(one.directory().resolve("content"));
        return node.query("hash");
    }

    private PlainProcess started() {
        one.start(1, Release.LEVEL_5);
        one.awaitLevel(Release.LEVEL_5.level());
        return one.awaitLeader(LONG);
    }
}
