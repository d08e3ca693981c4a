package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Names;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Writes the fixtures of the last release with its jars. Not a test: their README has the command. */
@EnabledIfSystemProperty(named = "ngrid.fixtures", matches = "write")
class WriteFixtures {
    @RegisterExtension
    final PlainCluster one = PlainCluster.of(1, "upgrade.settle=0");

    /** With a smaller heap, a checkpoint would copy the large bodies before there are enough to share a log segment. */
    @RegisterExtension
    final PlainCluster two = PlainCluster.of(2, "upgrade.settle=0").withHeap("512m");

    private final Release release = Release.LAST;

    /** A single node has no peer that could repair its elements. */
    @Test
    void damaged() throws IOException {
        Path data = one.directory().resolve("node-1");
        started(one).query("stock-damage released");
        one.node(1).stop();
        PlainProcess node = started(one);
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
        node = started(one);
        node.query("replay " + copy + " " + target.resolve("hashes.txt"));
        PackedDirectory.pack(one.checkpoint(1), target.resolve("backup.zip"));
        node.query("probe-damage " + target.resolve("probe.txt"));
    }

    /** A second node takes part until it has transferred the leadership, so that the log also has a planned transfer. */
    @Test
    void killed() throws IOException {
        two.startAll(release);
        two.awaitLevel(release.level());
        PlainProcess second = two.awaitLeader(2);
        PlainProcess node = two.node(1);
        node.query("stock-dropped " + DeliveryFixture.CHECKPOINT);
        stock(node, DeliveryFixture.CHECKPOINT);
        Path backup = two.checkpoint(1);
        node.query("stock-loaded " + DeliveryFixture.CHECKPOINT + " " + backup);
        node.query("stock-shared checkpoint-shared");
        two.checkpoint(1);
        try (Stream<Path> files = Files.walk(two.directory().resolve("node-1"))) {
            assertThat(files)
                    .as("shared bodies")
                    .anyMatch(file -> file.toString().endsWith(".body"));
        }
        stock(node, DeliveryFixture.TAIL);
        node.query("stock-loaded " + DeliveryFixture.TAIL + " " + backup);
        DeliveryFixture.PREFIXES.forEach(prefix -> node.query("repeat-declarations " + prefix));
        node.query("stock-changed changed");
        second.query("deadlines changed-transfer node-1");
        node.query("outlast changed-transfer");
        await().atMost(LONG).until(() -> node.change("remove node-2"), result -> result.startsWith("changed"));
        second.kill();
        two.forget(second);
        node.query("deadlines changed-restart");
        node.kill();
        two.withHeap("128m"); // so that the shared bodies are too large for one poll
        started(two).query("outlast changed-restart");
        two.node(1).query("return-poll checkpoint-shared");
        two.node(1).query("outlast-temporary " + DeliveryFixture.TAIL);
        String last = hashOfWholeLog(two);

        Path copy = killAndPack(two);
        Path export = two.directory().resolve("export");
        record(two, export);
        try (OutputStream out =
                new GZIPOutputStream(Files.newOutputStream(release.sources().resolve("export.jsonl.gz")))) {
            Files.copy(export, out);
        }
        Path hashes = release.sources().resolve("killed/hashes.txt");
        two.node(1).query("replay " + copy + " " + hashes);
        assertThat(Files.readAllLines(hashes))
                .as("the hash of the running node")
                .contains(last);
    }

    /** Takes up to a minute. */
    @Test
    void scheduledBackup() throws IOException {
        Path backups = Files.createDirectory(one.directory().resolve("backups"));
        one.set("backup.directory=" + backups);
        PlainProcess node = started(one);
        node.query("stock-decimals");
        String earlier = String.join(" ", backups.toFile().list());
        String name = await().atMost(LONG.plusMinutes(1))
                .until(
                        () -> Stream.of(backups.toFile().list())
                                .filter(each -> !each.endsWith(".partial") && !earlier.contains(each))
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();

        PackedDirectory.pack(backups.resolve(name), release.sources().resolve("scheduled-backup.zip"));
    }

    private static void stock(PlainProcess node, String prefix) {
        node.query("stock " + prefix);
        node.query("stock-later " + prefix);
        node.query("stock-temporary " + prefix);
    }

    /** Returns an unpacked copy of the directory. */
    private Path killAndPack(PlainCluster cluster) throws IOException {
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
    private void record(PlainCluster cluster, Path export) throws IOException {
        PlainProcess node = started(cluster);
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

    private PlainProcess started(PlainCluster cluster) {
        cluster.start(1, release);
        cluster.awaitLevel(release.level());
        return cluster.awaitLeader(LONG);
    }
}
