package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.node.state.GridState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Writes the format 1 fixtures with the jars of that release. Not a test: their README has the command. It takes three
 * minutes, because checkpoints are taken every 30 seconds.
 */
@EnabledIfSystemProperty(named = "ngrid.fixtures", matches = "write")
class WriteFormat1 {
    private static final Path TARGET = Release.FORMAT_1.sources();

    @RegisterExtension
    final PlainCluster one = PlainCluster.of(1);

    /** A short session timeout, so that the fixture contains ended sessions. */
    @RegisterExtension
    final PlainCluster three = PlainCluster.of(3, "election.timeout=2000", "session.timeout=20000");

    /** The release that {@link #killed} and {@link #cluster} run. */
    private final Release release = Release.valueOf(System.getProperty("ngrid.fixtures.release", "FORMAT_1"));

    /** One node, killed under load, so that its log continues after the checkpoint. */
    @Test
    void killed() throws IOException {
        one.set("upgrade.settle=0");
        started(one).write("first");
        awaitCheckpoint(one);
        one.node(1).kill();
        started(one).write("second");
        awaitCheckpoint(one);
        one.node(1).stop();

        PlainProcess node = started(one);
        node.write("third");
        if (release.level() == 4) {
            node.query("stock " + DeliveryFixture.TAIL);
        }
        List<String> hashes = new ArrayList<>(List.of(node.query("hash")));
        node.send("produce " + one.path("offered") + " 4 1000000 0 0");
        node.send("put " + one.path("put"));
        await().atMost(LONG).until(() -> one.ledger("offered").lines().size() > 500);
        hashes.add(node.query("hash"));
        node.kill();

        Path target = Files.createDirectories(release.sources().resolve("killed"));
        PackedDirectory.pack(one.directory().resolve("node-1"), target.resolve("node-1.zip"));
        Files.write(target.resolve("hashes.txt"), hashes);
        List<String> content = started(one).content(target.resolve("content.txt"));
        assertHas(content, one.ledger("offered").elements("ok"));
        assertHas(content, Wares.first());
        assertHas(content, Wares.later());
        if (release.level() >= 2) {
            Path backup = one.checkpoint(1);
            PackedDirectory.pack(backup, release.sources().resolve("backup.zip"));
            one.node(1).query("export " + backup + " " + one.path("export"));
            try (var out = new java.util.zip.GZIPOutputStream(
                    Files.newOutputStream(release.sources().resolve("export.jsonl.gz")))) {
                Files.copy(one.directory().resolve("export"), out);
            }
        }
    }

    /** Three killed nodes. The first lacks acknowledged writes, and only the third has the last entry, which is not committed. */
    @Test
    void cluster() throws IOException {
        three.set("election.timeout=20000");
        three.set("session.timeout=3600000");
        three.set("upgrade.settle=0");
        three.startAll(release);
        if (release != Release.FORMAT_1) {
            three.awaitLevel(release.level());
        }
        PlainProcess leader = three.awaitLeader(3);
        PlainProcess follower = three.node(2);
        offer(three.node(1), "first");
        if (release != Release.FORMAT_1) {
            follower.query("stock " + DeliveryFixture.CHECKPOINT);
        }
        awaitCheckpoint(three);
        offer(leader, "second");
        three.awaitEqualHashes();
        three.node(1).kill();
        three.forget(three.node(1));

        follower.write("third");
        if (release != Release.FORMAT_1) {
            follower.query("stock-options " + DeliveryFixture.TAIL);
        }
        offer(follower, "third");
        follower.send("put " + three.path("put"));
        await().atMost(LONG).until(() -> three.ledger("put").elements("ok").size() > 10);
        follower.query("finish");
        Path target = Files.createDirectories(release.sources().resolve("cluster"));
        List<String> acknowledged = three.ledger("first", "second", "third").elements("ok");
        Files.write(target.resolve("acknowledged.txt"), acknowledged);
        assertHas(leader.content(target.resolve("content.txt")), acknowledged);
        Files.write(target.resolve("hashes.txt"), List.of(three.awaitEqualHashes()));

        Signal.STOP.send(follower.pid());
        leader.send("put " + three.path("unacknowledged"));
        // The status does not show when the entry is on the disk. The tests check that it is.
        await().pollDelay(Duration.ofSeconds(3)).atMost(LONG).until(() -> true);
        leader.kill();
        follower.kill();
        assertThat(three.ledger("unacknowledged").lines()).isEmpty();
        for (int number = 1; number <= 3; number++) {
            String node = "node-" + number;
            PackedDirectory.pack(three.directory().resolve(node), target.resolve(node + ".zip"));
            Replay replay = Replay.of(three.directory().resolve(node), node);
            System.out.println(node + " checkpoint=" + replay.checkpoint().appliedIndex() + " last="
                    + replay.last().appliedIndex());
        }
    }

    private void offer(PlainProcess node, String ledger) {
        node.send("produce " + three.path(ledger) + " 1 30 0 0");
        await().atMost(LONG).until(() -> three.ledger(ledger).elements("ok").size() == 30);
    }

    /** Three nodes, closed one after another. One session has ended, and another retains old results. */
    @Test
    void closed() throws IOException {
        three.startAll(Release.FORMAT_1);
        three.awaitLeader(LONG);
        three.node(1).write("first");
        awaitCheckpoint(three);
        three.node(3).write("take-large");
        three.node(2).write("second");
        Signal.STOP.send(three.node(2).pid());
        await().pollDelay(Duration.ofSeconds(30))
                .atMost(LONG)
                .until(() -> true); // the old release does not report the end of a session
        Signal.CONT.send(three.node(2).pid());
        three.awaitLeader(LONG);
        awaitCheckpoint(three);
        three.node(1).write("third");

        Path target = Files.createDirectories(TARGET.resolve("closed"));
        List<String> content = three.agreedLeader().content(target.resolve("content.txt"));
        assertHas(content, Wares.first());
        assertHas(content, Wares.later());
        Files.write(target.resolve("hashes.txt"), List.of(three.awaitEqualHashes()));
        for (int number = 3; number > 0; number--) {
            three.node(number).stop();
        }
        for (int number = 1; number <= 3; number++) {
            String node = "node-" + number;
            PackedDirectory.pack(three.directory().resolve(node), target.resolve(node + ".zip"));
        }
        GridState last =
                Replay.of(three.directory().resolve("node-1"), "node-1").last();
        assertThat(last.ended()).as("ended sessions").isNotEmpty();
    }

    private PlainProcess started(PlainCluster cluster) {
        cluster.start(1, release);
        if (release != Release.FORMAT_1) {
            cluster.awaitLevel(release.level());
        }
        return cluster.awaitLeader(LONG);
    }

    /** Waits until every node has a checkpoint that covers all applied entries. */
    private void awaitCheckpoint(PlainCluster cluster) throws IOException {
        for (PlainProcess node : cluster.nodes()) {
            if (release.level() >= 2) {
                cluster.checkpoint(cluster.number(node));
                continue;
            }
            long applied = appliedBy(node);
            await().atMost(LONG).until(() -> Long.parseLong(node.query("checkpoint")) >= applied);
        }
    }

    private static long appliedBy(PlainProcess node) {
        return Long.parseLong(node.query("applied").split(" ", 2)[0]);
    }

    /** Asserts that the old release returns the objects that were written. */
    private static void assertHas(List<String> content, List<?> objects) {
        Set<String> lines = new HashSet<>(content);
        assertThat(objects.stream()
                        .map(object -> "  " + ClusterDump.text(object))
                        .filter(line -> !lines.contains(line)))
                .isEmpty();
    }
}
