package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** An entry expires a limited number of elements, so an idle leader must append further entries for the rest [Q7]. */
class DeferredExpiryTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final int ELEMENTS = 3_500;

    @Test
    void idleLeaderEndsAllDelaysOfOneDeadline() {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, 1);
        cluster.startAll();
        cluster.time().runUntil(cluster.node(3)::isLeader, 20 * SECOND);
        GridClient client = cluster.node(3).client();
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of("later", "bytes")), 10 * SECOND));
        cluster.await(client.write(
                new QueueAction.OfferDelayed("later", Collections.nCopies(ELEMENTS, new byte[1]), 10 * SECOND),
                10 * SECOND));

        cluster.time().runFor(11 * SECOND);

        assertThat(cluster.monitor().states.latest().readyCount("later")).isEqualTo(ELEMENTS);
    }
}
