package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static io.ngrid.itests.processes.Release.CURRENT;
import static io.ngrid.itests.processes.Release.LAST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.spi.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster runs the last release at the feature level of its predecessor. This build is refused if it does not serve at that level, and
 * otherwise joins without raising it.
 */
@Tag("upgrade")
class HeldLevelIT {
    private static final Release HELD = Release.BEFORE_LAST;

    /** The newest fixture with three nodes. The last release raises its level to that of {@link #HELD}. */
    private static final Release STORED = Release.LEVEL_13;

    private static final int LEADER = 3;

    /** {@code upgrade.settle} is an hour, which holds the level. Without the last setting, the age of the fixture would end its TTLs. */
    @RegisterExtension
    final PlainCluster cluster = PlainCluster.of(3, "election.timeout=3000", "handback.delay=300", "downtime.max=0");

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final ClientLoad load = new ClientLoad(cluster);
    private List<String> stored;

    @BeforeEach
    void startTwoNodesUnderLoad() throws IOException {
        cluster.unpack(STORED, "cluster");
        cluster.start(2, LAST);
        cluster.start(LEADER, LAST);
        cluster.awaitLevel(HELD.level());
        stored = cluster.awaitLeader(LEADER).content(cluster.directory().resolve("stored"));
        load.addOffered(Files.readAllLines(STORED.fixture("cluster/acknowledged.txt")));
        cluster.nodes().forEach(load::start);
        load.awaitProgress();
    }

    @Test
    void theNewNodeServesOnceTheLastReleaseHasRaisedTheLevel() throws IOException {
        startNewNode();
        load.awaitProgress();

        cluster.node(1).stop();
        cluster.start(1, LAST);
        cluster.awaitLeader(LEADER);
        cluster.awaitLevel(HELD.level());
        await().atMost(LONG).until(() -> cluster.node(LEADER).change("raise"), result -> result.startsWith("changed"));
        cluster.awaitLevel(LAST.level());

        cluster.node(1).stop();
        load.start(cluster.start(1, CURRENT));
        cluster.awaitLeader(LEADER);
        load.awaitProgress();
        load.assertNoFailedCall();
        assertNothingIsLost();
    }

    /** An operator may continue a rolling upgrade despite the refusal. The old leader then loses its quorum, and follows later. */
    @Test
    void aQuorumOfNewNodesReachesTheOldestServedLevel() throws IOException {
        startNewNode();

        cluster.node(2).stop();
        load.start(cluster.start(2, CURRENT));
        load.start(cluster.node(1));

        cluster.awaitLevel(FeatureLevel.OLDEST_SERVED);
        cluster.awaitLeader(LONG);
        load.awaitProgress();
        assertNothingIsLost();
    }

    @Test
    void theInstallerReturnsToTheLastReleaseUntilTheLevelIsRaised() throws IOException {
        Kar built = Kar.built();
        Kar last = ReleasedKar.assemble(LAST, built, karafs.directory());
        ShopContainer node = startFirstNodeInKaraf(last);

        String output = node.shell("ngrid:release-install " + built.file());
        if (HELD.hasServedLevel()) {
            assertThat(output).contains("OK: the node runs " + built.version());
            assertFollows(node, built, HELD);
            assertThat(node.run("ngrid:release-install " + last.file()))
                    .contains("OK: the node runs " + last.version());
        } else {
            assertThat(output.replaceFirst("(?s).*Error executing", ""))
                    .contains("the node runs " + last.version() + " again", "ngrid:level-raise");
        }
        assertFollows(node, last, HELD);

        ShopContainer.eventually().untilAsserted(() -> node.run("ngrid:level-raise"));
        cluster.awaitLevel(LAST.level());
        assertThat(node.run("ngrid:release-install " + built.file())).contains("OK: the node runs " + built.version());
        assertFollows(node, built, LAST);
        load.awaitProgress();
        assertNothingIsLost();
        node.karaf().kill();
    }

    private void startNewNode() {
        PlainProcess node = cluster.start(1, CURRENT);
        if (HELD.hasServedLevel()) {
            cluster.awaitLeader(LEADER);
        } else {
            await().atMost(LONG).until(() -> node.state().name().equals("REFUSED"));
            assertThat(node.last("state ")).contains(FeatureLevel.OLDEST_SERVED_RELEASE, "ngrid:level-raise");
        }
        // A node that is refused receives no entry, so it keeps the level of its data.
        assertThat(cluster.node(LEADER).level()).isEqualTo(HELD.level());
    }

    private ShopContainer startFirstNodeInKaraf(Kar release) throws IOException {
        ShopContainer node = new ShopContainer(karafs.stock("node-1"));
        node.karaf()
                .edit(
                        "io.ngrid.node.cfg",
                        Map.of(
                                "cluster",
                                "processes",
                                "node.id",
                                node.id(),
                                "port",
                                "" + cluster.port(1),
                                "peers",
                                cluster.peers(1),
                                "data.directory",
                                cluster.path("node-1"),
                                "election.timeout",
                                "3s",
                                "downtime.max",
                                "0"));
        node.karaf().start();
        KarafNodes.awaitBoot(node.karaf());
        node.run("kar:install file:" + release.file() + "; feature:install ngrid");
        assertFollows(node, release, HELD);
        return node;
    }

    private static void assertFollows(ShopContainer node, Kar release, Release level) {
        ShopContainer.eventually().until(() -> node.shell("ngrid:check --ready").contains("catchup complete"));
        assertThat(node.status("Version")).isEqualTo(release.version());
        assertThat(node.status("Level")).isEqualTo("" + level.level());
    }

    private void assertNothingIsLost() throws IOException {
        load.stopAll();
        cluster.awaitEqualHashes();
        List<String> left = cluster.node(LEADER).content(cluster.directory().resolve("left"));
        load.assertConsistent(left);
        assertThat(left)
                .as("the data that the load does not use")
                .containsSubsequence(stored.stream()
                        .filter(line -> !line.matches("(queue orders|map numbers) .*| {2}String \\w+-p1-\\d+"))
                        .toList());
        assertThat(cluster.logged("state=degraded")).as("degraded nodes").isZero();
    }
}
