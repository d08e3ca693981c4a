package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Footprint;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Response.RejectReason;
import io.ngrid.node.state.GridState;
import java.util.HashMap;
import java.util.Map;

/**
 * The writes in flight that grow some entries of the full maps with the memory that they free in others [Q16]. Admission sees only the applied
 * state, so concurrent writes could spend the memory of one entry many times. Those that share a key must therefore wait. Event loop only.
 */
final class MapExchanges {
    static final Rejection CONFLICT = new Rejection(
            RejectReason.OVERLOADED, "maps are full, so this write waits for another one with the same key");

    private final Map<Footprint.Entry, Proposal> unapplied = new HashMap<>();

    boolean conflicts(GridState state, Action action) {
        if (unapplied.isEmpty()) {
            return false;
        }
        Footprint footprint = action.footprint(state);
        return footprint.disk() && footprint.entries().exists(entry -> unapplied.containsKey(entry._1));
    }

    void proposed(GridState state, Action action, Proposal proposal) {
        var entries = action.footprint(state).entries();
        if (entries.exists(entry -> entry._2 < 0) && entries.exists(entry -> entry._2 > 0)) {
            entries.forEach((key, growth) -> unapplied.put(key, proposal));
        }
    }

    void applied(GridState state) {
        if (!unapplied.isEmpty()) {
            unapplied.values().removeIf(proposal -> proposal.isApplied(state.appliedIndex()));
        }
    }
}
