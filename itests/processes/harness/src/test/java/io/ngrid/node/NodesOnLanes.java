package io.ngrid.node;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.loop.lanes.Lanes;

/** Gives tests access to the package-private way of starting a node on custom lanes. */
public final class NodesOnLanes {
    private NodesOnLanes() {}

    /**
     * As {@link NGridNodes#start(NGridConfig)}.
     *
     * @param config the node's settings
     * @param lanes its lanes
     * @return the node
     */
    public static NGridNode start(NGridConfig config, Lanes lanes) {
        return NGridNodes.start(config, lanes);
    }
}
