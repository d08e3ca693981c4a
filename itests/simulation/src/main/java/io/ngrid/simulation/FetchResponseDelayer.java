package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationAck;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delays a fetch response for as long as possible. Just before the response arrives, its sender is isolated with the
 * response in flight. It is released once the requester has acknowledged entries from a third node, the new leader, at
 * the same indexes.
 */
final class FetchResponseDelayer {
    private record Held(NodeId sender, NodeId requester, long previousIndex, List<Link> links) {}

    private final VirtualNetwork network;
    private final long maxDelayNanos;
    private boolean armed;
    private @Nullable Held held;

    FetchResponseDelayer(VirtualNetwork network, long maxDelayNanos) {
        this.network = network;
        this.maxDelayNanos = maxDelayNanos;
    }

    /** Delays the next non-empty response. */
    void arm() {
        armed = true;
    }

    /** Called just before a response arrives. Returns true if it is held back. */
    boolean intercept(NodeId sender, NodeId requester, LogEntries response) {
        if (!armed || held != null || response.entries().isEmpty()) {
            return false;
        }
        armed = false;
        List<Link> links = new ArrayList<>();
        for (NodeId other : network.nodes()) {
            if (!other.equals(sender)) {
                links.add(network.link(sender, other));
                links.add(network.link(other, sender));
            }
        }
        Held current = new Held(sender, requester, response.previous().index(), links);
        held = current;
        links.forEach(Link::cut);
        network.trace.note("delaying fetch response of " + sender + " to " + requester);
        network.time.at(network.time.now() + maxDelayNanos, () -> {
            if (held == current) {
                release(current);
            }
        });
        return true;
    }

    void sent(NodeId from, NodeId to, Message message) {
        Held current = held;
        if (current != null
                && from.equals(current.requester)
                && !to.equals(current.sender)
                && message instanceof ReplicationAck ack
                && ack.accepted()
                && ack.index() > current.previousIndex) {
            release(current);
        }
    }

    /** Resets the state after all links have been healed. */
    void reset() {
        armed = false;
        held = null;
    }

    private void release(Held current) {
        held = null;
        network.trace.note("fetch response of " + current.sender + " to " + current.requester + " released");
        current.links.forEach(Link::heal);
        for (NodeId other : network.nodes()) {
            network.healed(current.sender, other);
            network.healed(other, current.sender);
        }
    }
}
