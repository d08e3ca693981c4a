package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Names;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Writes the fixtures of a release with the jars of that release. Not a test: their README has the command. */
@EnabledIfSystemProperty(named = "ngrid.fixtures", matches = "write")
class WriteFixtures {
    @RegisterExtension
    final PlainCluster one = PlainCluster.of(1, "upgrade.settle=0");

    /** With a smaller heap, a checkpoint would copy the large bodies before there are enough to share a log segment. */
    @RegisterExtension
    final PlainCluster two = PlainCluster.of(2, "upgrade.settle=0").withHeap("512m");

    @Test
    void level5() throws IOException {
        Release release = Release.LEVEL_5;
        PlainProcess node = started(one, release);
        node.query("stock " + DeliveryFixture.CHECKPOINT);
        one.checkpoint(1);
        String first = hashOfWholeLog(one);
        node.query("stock " + DeliveryFixture.TAIL);
        String last = hashOfWholeLog(one);

        killAndPack(one, release);
        Files.write(release.sources().resolve("killed/hashes.txt"), List.of(first, last));
        record(one, release, release.sources().resolve("export.jsonl"));
    }

    @Test
    void level6() throws IOException {
        writeWithRestore(Release.LEVEL_6);
    }

    @Test
    void level7() throws IOException {
        writeWithRestore(Release.LEVEL_7);
    }

    /** The log tail also has an online restore, and the downtime of a restart. */
    private void writeWithRestore(Release release) throws IOException {
        started(one, release).query("stock loaded");
        Path loaded = one.checkpoint(1);
        one.node(1).stop();
        Cleanup.delete(one.directory().resolve("node-1"));

        PlainProcess node = started(one, release);
        for (String prefix : DeliveryFixture.PREFIXES) {
            node.query("stock " + prefix);
            if (release.level() >= 7) {
                node.query("stock-elements " + prefix);
            }
            if (prefix.equals(DeliveryFixture.CHECKPOINT)) {
                one.checkpoint(1);
            }
        }
        node.query("restore " + loaded);
        node.kill();
        started(one, release);
        finish(one, release);
    }

    @Test
    void level8() throws IOException {
        writeWithTransfer(Release.LEVEL_8);
    }

    @Test
    void level9() throws IOException {
        writeWithTransfer(Release.LEVEL_9);
    }

    @Test
    void level10() throws IOException {
        writeWithTransfer(Release.LEVEL_10);
    }

    @Test
    void level11() throws IOException {
        writeWithTransfer(Release.LEVEL_11);
    }

    @Test
    void level12() throws IOException {
        writeWithTransfer(Release.LEVEL_12);
    }

    @Test
    void level13() throws IOException {
        writeWithTransfer(Release.LEVEL_13);
    }

    @Test
    void level13Damaged() throws IOException {
        writeDamaged(Release.LEVEL_13);
    }

    @Test
    void level14() throws IOException {
        writeWithTransfer(Release.LEVEL_14);
    }

    @Test
    void level14Damaged() throws IOException {
        writeDamaged(Release.LEVEL_14);
    }

    /** A single node has no peer that could repair its elements. */
    private void writeDamaged(Release release) throws IOException {
        Path data = one.directory().resolve("node-1");
        started(one, release).query("stock-damage released");
        one.node(1).stop();
        PlainProcess node = started(one, release);
        node.query("stock-damage offer");
        one.checkpoint(1);
        for (String queue : DamageFixture.QUEUES) {
            DamageFixture.flip(data, queue, 1);
        }
        DamageFixture.flip(data, "polled", 5);
        node.query("stock-damage consume");
        one.checkpoint(1); // completes the repairs, which create and delete files
        DamageFixture.flip(data, "repaired", 1);
        node.query("stock-damage repaired");
        node.query("stock-damage renewed");
        one.checkpoint(1);
        node.query("stock-damage tail");
        node.kill();

        Path target = Files.createDirectories(release.sources().resolve("damaged"));
        PackedDirectory.pack(data, target.resolve("node-1.zip"));
        Path copy = one.directory().resolve("copy");
        PackedDirectory.unpack(target.resolve("node-1.zip"), copy);
        node = started(one, release);
        node.query("replay " + copy + " " + target.resolve("hashes.txt"));
        PackedDirectory.pack(one.checkpoint(1), target.resolve("backup.zip"));
        node.query("probe-damage " + target.resolve("probe.txt"));
    }

    /** A second node takes part until it has transferred the leadership, so that the log also has a planned transfer. */
    private void writeWithTransfer(Release release) throws IOException {
        boolean messaging = release.level() >= Release.LEVEL_10.level();
        boolean limits = release.level() >= Release.LEVEL_14.level();
        two.startAll(release);
        two.awaitLevel(release.level());
        PlainProcess second = two.awaitLeader(2);
        PlainProcess node = two.node(1);
        if (release.level() >= Release.LEVEL_13.level()) {
            node.query("stock-dropped " + DeliveryFixture.CHECKPOINT);
        } else if (release.level() >= Release.LEVEL_12.level()) {
            node.query("stock-occurrence " + DeliveryFixture.CHECKPOINT);
        }
        stock(node, release, DeliveryFixture.CHECKPOINT);
        if (release.level() >= 9) {
            node.query("stock-shared checkpoint-shared");
        }
        two.checkpoint(1);
        try (Stream<Path> files = Files.walk(two.directory().resolve("node-1"))) {
            assertThat(files.anyMatch(file -> file.toString().endsWith(".body")))
                    .as("shared bodies")
                    .isEqualTo(release.level() >= 9);
        }
        stock(node, release, DeliveryFixture.TAIL);
        if (limits) {
            DeliveryFixture.PREFIXES.forEach(prefix -> node.query("repeat-declarations " + prefix));
        }
        node.query("stock-changed changed");
        second.query("deadlines changed-transfer node-1");
        node.query("outlast changed-transfer");
        await().atMost(LONG).until(() -> node.change("remove node-2"), result -> result.startsWith("changed"));
        second.kill();
        two.forget(second);
        node.query("deadlines changed-restart");
        node.kill();
        if (limits) {
            two.withHeap("128m"); // so that the shared bodies are too large for one poll
        }
        started(two, release).query("outlast changed-restart");
        if (limits) {
            two.node(1).query("return-poll checkpoint-shared");
        }
        if (messaging) {
            two.node(1).query("outlast-temporary " + DeliveryFixture.TAIL);
        }
        finish(two, release);
    }

    private static void finish(PlainCluster cluster, Release release) throws IOException {
        String last = hashOfWholeLog(cluster);

        Path copy = killAndPack(cluster, release);
        Path export = cluster.directory().resolve("export");
        record(cluster, release, export);
        try (OutputStream out =
                new GZIPOutputStream(Files.newOutputStream(release.sources().resolve("export.jsonl.gz")))) {
            Files.copy(export, out);
        }
        Path hashes = release.sources().resolve("killed/hashes.txt");
        cluster.node(1).query("replay " + copy + " " + hashes);
        assertThat(Files.readAllLines(hashes))
                .as("the hash of the running node")
                .contains(last);
    }

    private static void stock(PlainProcess node, Release release, String prefix) {
        node.query("stock " + prefix);
        node.query("stock-options " + prefix);
        if (release.level() >= Release.LEVEL_14.level()) {
            node.query("stock-limits " + prefix);
            node.query("stock-declarations " + prefix);
        }
        if (release.level() >= Release.LEVEL_13.level()) {
            node.query("stock-dialects " + prefix);
        }
        if (release.level() >= Release.LEVEL_12.level()) {
            node.query("stock-coordination " + prefix);
        }
        if (release.level() >= Release.LEVEL_11.level()) {
            node.query("stock-gateway " + prefix);
        }
        if (release.level() >= Release.LEVEL_10.level()) {
            node.query("stock-messaging " + prefix);
            node.query("stock-temporary " + prefix);
        }
    }

    /** Returns an unpacked copy of the directory. */
    private static Path killAndPack(PlainCluster cluster, Release release) throws IOException {
        cluster.node(1).kill();
        Path zip = Files.createDirectories(release.sources().resolve("killed")).resolve("node-1.zip");
        PackedDirectory.pack(cluster.directory().resolve("node-1"), zip);
        Path copy = cluster.directory().resolve("copy");
        PackedDirectory.unpack(zip, copy);
        assertThat(Replay.of(copy, "node-1").checkpoint().queues().keySet())
                .as("no periodic checkpoint has covered the tail")
                .isNotEmpty()
                .allMatch(name ->
                        Names.isTemporary(name) || Names.unqualified(name).startsWith(DeliveryFixture.CHECKPOINT));
        Cleanup.delete(copy); // this build has opened it
        PackedDirectory.unpack(zip, copy);
        return copy;
    }

    /** Restarts the node, and records what the release reads, backs up and exports. */
    private static void record(PlainCluster cluster, Release release, Path export) throws IOException {
        PlainProcess node = started(cluster, release);
        node.content(release.sources().resolve("killed/content.txt"));
        node.query("backup " + cluster.path("backup"));
        PackedDirectory.pack(
                cluster.directory().resolve("backup"), release.sources().resolve("backup.zip"));
        node.query("export " + cluster.path("backup") + " " + export);
        node.probe(release, release.sources().resolve("killed/probe.txt"));
    }

    /** Reading the content waits until the published status covers the whole log. */
    private static String hashOfWholeLog(PlainCluster cluster) throws IOException {
        cluster.node(1).content(cluster.directory().resolve("content"));
        return cluster.node(1).query("hash");
    }

    private static PlainProcess started(PlainCluster cluster, Release release) {
        cluster.start(1, release);
        cluster.awaitLevel(release.level());
        return cluster.awaitLeader(LONG);
    }
}
