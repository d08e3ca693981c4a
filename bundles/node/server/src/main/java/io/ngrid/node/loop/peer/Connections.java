package io.ngrid.node.loop.peer;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The connected members. A generation per node distinguishes a new connection from an earlier one. */
public final class Connections {
    private final Map<NodeId, Member> open = new HashMap<>();
    private final Map<NodeId, Long> generations = new HashMap<>();
    private final Set<NodeId> closing = new HashSet<>();

    public void connected(Member member) {
        closing.remove(member.node());
        open.put(member.node(), member);
        generations.merge(member.node(), 1L, Long::sum);
    }

    public void disconnected(Member member) {
        if (open.remove(member.node(), member)) {
            closing.remove(member.node());
        }
    }

    /** Records that this node has asked its transport to close a connection, which happens later. */
    public void closing(Member member) {
        if (isConnected(member)) {
            closing.add(member.node());
        }
    }

    public boolean isClosing(NodeId node) {
        return closing.contains(node);
    }

    public boolean isConnected(Member member) {
        return member.equals(open.get(member.node()));
    }

    public @Nullable Member member(NodeId node) {
        return open.get(node);
    }

    /** Increases with every new connection to the node. */
    public long generation(NodeId node) {
        return generations.getOrDefault(node, 0L);
    }

    public Collection<Member> members() {
        return List.copyOf(open.values());
    }
}
