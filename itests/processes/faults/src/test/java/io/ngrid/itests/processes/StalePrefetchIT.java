package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A worker has prefetched the old element of every ordering key when it loses its leases. Another worker then handles
 * those elements and their successors, so any later start would overwrite a new value with an old one.
 */
@Tag("faults")
class StalePrefetchIT {
    private static final String WITHHELD = "the lease ended before the element could start";

    @RegisterExtension
    final PlainCluster cluster = new PlainCluster();

    private PlainProcess leader;
    private PlainProcess stale;

    @BeforeEach
    void prefetch() {
        cluster.startAll();
        leader = cluster.awaitLeader(3);
        stale = cluster.node(1);
        cluster.awaitEqualHashes();
        stale.query("keyed-work offer");
        stale.query("keyed-work start PT2S");
        await().atMost(LONG)
                .until(() -> stale.count("began ") == 1
                        && stale.query("keyed-work ready").equals("0"));
    }

    private void handleAllOnTheLeader() {
        leader.send("keyed-work open");
        leader.query("keyed-work start PT1H");
        await().atMost(LONG).until(() -> Set.copyOf(leader.all("began ")).size() == 2 * GatedWorker.KEYS);
    }

    @Test
    void frozenWorkerStartsNothingUnderAnEndedLease() {
        String first = stale.all("began ").get(0);
        stale.send("keyed-work freeze");
        handleAllOnTheLeader();
        leader.query("keyed-work last");
        Signal.CONT.send(stale.pid());
        await().atMost(LONG).until(() -> stale.count("began last") > 0);
        assertThat(stale.all("began ")).containsOnly(first, "last").containsOnlyOnce(first);
    }

    @Test
    void cutOffWorkerStartsNothingUnderAnEndedLease() throws IOException {
        long withheld = cluster.logged(1, WITHHELD);
        await().atMost(LONG).until(() -> leader.change("remove node-1").startsWith("changed"));
        handleAllOnTheLeader();
        stale.send("keyed-work open");
        await().atMost(LONG).until(() -> stale.count("began ") > 1 || cluster.logged(1, WITHHELD) > withheld);
        assertThat(stale.all("began ")).hasSize(1);
    }
}
