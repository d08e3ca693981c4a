package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Base class for tests of a three-node cluster with one queue. A lost storage is replaced after two seconds. */
abstract class ThreeNodeFixture {
    static final long SECOND = SimulatedCluster.SECOND;

    private static final boolean LINES = Boolean.getBoolean("lines");

    final SimulatedCluster cluster = cluster();

    private static SimulatedCluster cluster() {
        SimulatedCluster cluster = new SimulatedCluster(
                3, 0, 7, Duration.ofSeconds(1), 32 << 20, Components.real(), LINES ? System.out::println : null);
        cluster.template().replaceAfter(Duration.ofSeconds(2)).upgradeSettle(Duration.ofSeconds(1));
        for (int i = 0; i < 3; i++) {
            cluster.add(new SimulatedNode.Machine(), 50_000, SECOND / 1_000);
        }
        return cluster;
    }

    SimulatedNode start() {
        cluster.startAll();
        cluster.time().runUntil(cluster.node(3)::isLeader, 20 * SECOND);
        SimulatedNode leader = cluster.node(3);
        cluster.await(
                leader.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        offer(leader, 20);
        return leader;
    }

    void offer(SimulatedNode node, int count) {
        for (int i = 0; i < count; i++) {
            cluster.await(node.client().write(new QueueAction.Offer("orders", List.of(new byte[100])), 20 * SECOND));
        }
    }

    Configuration configuration() {
        return Objects.requireNonNull(cluster.monitor().members.latest());
    }

    Member voter(int number) {
        return Objects.requireNonNull(configuration().voter(new NodeId("node-" + number)));
    }
}
