package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Initial cluster formation, with a process per node. */
@Tag("faults")
class FormationIT {

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.withFastElections();

    /** [M1] Formation requires all voters. Afterwards a majority is enough. */
    @Test
    void formsOnlyWithAllThreeVoters() {
        cluster.start(2);
        cluster.start(3).send("produce " + cluster.path("offered") + " 1 100 0 0");
        await().atMost(LONG)
                .until(() -> cluster.nodes().stream()
                        .allMatch(node -> node.last("state ").contains("FORMING")
                                && node.last("state ").contains("127.0.0.1")));
        await().during(Duration.ofSeconds(3))
                .atMost(LONG)
                .until(() -> cluster.nodes().stream()
                        .allMatch(node -> node.state().name().equals("FORMING")));
        assertThat(cluster.ledger("offered").lines()).isEmpty();

        cluster.start(1);
        cluster.awaitLeader(3);
        await().atMost(LONG)
                .until(() -> cluster.ledger("offered").elements("end").size() == 1);

        cluster.node(1).kill();
        cluster.node(2).send("produce " + cluster.path("more") + " 1 100 0 0");
        await().atMost(LONG).until(() -> cluster.ledger("more").elements("ok").size() == 100);
    }

    private void awaitAmbiguous(PlainProcess node) {
        await().atMost(LONG).until(() -> node.last("state FORMING").contains("no cluster forms through grid:"));
    }

    /** [M1] Like a headless Service, the name has the first node's address, and later those of all nodes. */
    @Test
    void serviceNameFormsNoClusterButLetsFreshNodesJoinOne() throws IOException {
        String grid = "grid:" + cluster.sharedPort();
        Files.writeString(Path.of(cluster.path("hosts")), "127.0.0.11 grid\n");
        awaitAmbiguous(cluster.startOnOwnAddress(1, grid));
        Files.writeString(Path.of(cluster.path("hosts")), "127.0.0.11 grid\n127.0.0.12 grid\n127.0.0.13 grid\n");
        cluster.startOnOwnAddress(2, grid);
        cluster.startOnOwnAddress(3, grid);
        cluster.nodes().forEach(this::awaitAmbiguous);

        cluster.node(3).kill();
        cluster.startOnOwnAddress(3, "").send("produce " + cluster.path("offered") + " 1 10 0 0");
        await().atMost(LONG)
                .until(() -> cluster.ledger("offered").elements("ok").size() == 10);
        await().atMost(LONG)
                .until(() -> cluster.logged(
                                1, "node-3@127.0.0.13:" + cluster.sharedPort() + " has no TLS and lists no other node")
                        > 0);
        assertThat(cluster.node(1).state().name()).isEqualTo("FORMING");

        cluster.node(3).kill();
        cluster.startOnOwnAddress(3, grid);
        cluster.awaitLeader(3);
        cluster.awaitEqualHashes();
    }

    /** [M1] The names differ from the nodes' {@code host}, and each has an IPv6 address too. */
    @Test
    void otherNamesOfSingleNodesFormOneCluster() throws IOException {
        Files.writeString(
                Path.of(cluster.path("hosts")), "127.0.0.11 a\n::1 a\n127.0.0.12 b\n::1 b\n127.0.0.13 c\n::1 c\n");
        for (int number = 1; number <= 3; number++) {
            cluster.startOnOwnAddress(number, "a:%1$d,b:%1$d,c:%1$d".formatted(cluster.sharedPort()));
        }

        cluster.awaitLeader(3);
    }

    /** The voter gets SIGKILL as soon as it reports membership. The cluster stays idle until it has rejoined. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void H22_voterKilledRightAfterFormationRejoinsIdleCluster(int number) {
        cluster.startAll();
        PlainProcess killed = cluster.node(number);
        await().atMost(LONG)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> !killed.state().equals(PlainProcess.State.NONE)
                        && !killed.state().name().equals("FORMING"));
        killed.kill();

        PlainProcess restarted = cluster.start(number);
        PlainProcess leader = cluster.awaitLeader(LONG);
        await().atMost(LONG).until(() -> restarted.query("applied").equals(leader.query("applied")));

        restarted.send("produce " + cluster.path("offered") + " 1 100 0 0");
        await().atMost(LONG)
                .until(() -> cluster.ledger("offered").elements("ok").size() == 100);
    }
}
