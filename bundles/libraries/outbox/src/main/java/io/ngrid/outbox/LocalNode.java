package io.ngrid.outbox;

import io.ngrid.api.Grid;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.runtime.Outboxes;
import java.util.List;
import java.util.stream.Stream;

/** What the outbox uses in addition if its grid is a node. Each method also has a result for a client, so the outbox requires only a {@link Grid}. */
final class LocalNode {
    private LocalNode() {}

    static boolean isIn(Grid grid, NodeState state) {
        return grid instanceof NGridNode node && node.state() == state;
    }

    static boolean isOnlyVoter(Grid grid) {
        return grid instanceof NGridNode node && node.members().equals(List.of(node.id()));
    }

    /** Whether the map certainly does not exist. On a node, this needs a quorum. */
    static boolean lacksMap(Grid grid, String name) {
        if (grid instanceof NGridNode node) {
            node.catchUp();
            return node.mapSettings(name).isEmpty();
        }
        return false;
    }

    /** A handle creates a new map, but not one that has been deleted. */
    static void createIfMissing(Grid grid, MapSettings map) {
        if (grid instanceof NGridNode node && node.mapSettings(map.name()).isEmpty()) {
            node.createMap(map);
        }
    }

    /** The settings of a queue, or of the subscriptions of a topic. */
    static Stream<QueueSettings> receiversOf(Grid grid, String destination) {
        if (grid instanceof Outboxes.Destinations client) {
            return client.receiversOf(destination).stream();
        }
        return Names.isTopic(destination) && grid instanceof NGridNode node
                ? node.queues().stream()
                        .filter(queue -> Names.unqualified(destination)
                                .equals(queue.deliveries().topic()))
                : grid.queueSettings(destination).stream();
    }

    static String describe(Grid grid) {
        return grid instanceof NGridNode node ? "node " + node.id() : "this client";
    }

    /** Also explains how to move the process to another cluster. */
    static String describeWithRemedy(Grid grid) {
        return describe(grid)
                + (grid instanceof NGridNode node
                        ? ", whose voters are " + node.members()
                                + ". If the node should have joined that cluster, correct its peers"
                        : ". If the client should have connected to that cluster, correct its addresses");
    }
}
