package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
