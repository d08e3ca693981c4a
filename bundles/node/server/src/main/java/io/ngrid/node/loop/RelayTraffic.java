package io.ngrid.node.loop;

import io.ngrid.api.NodeId;
import io.ngrid.node.client.remote.ClientFrame;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.relay.Relay;
import io.ngrid.node.loop.status.StatusBuilder;
import io.ngrid.node.rpc.Outbox;
import io.ngrid.node.rpc.RelayCodec;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Relayed;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.NodeStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages between relays and the leader [K3]: over the network, or locally when this node has both roles. The messages of one turn
 * share a frame. Event loop only.
 */
final class RelayTraffic implements Relay.Host {
    /** The unsent messages for one relay. Those without elements or values overtake the others, so that renewals are answered [R8]. */
    private record Unsent(Outbox results, Outbox data) {}

    private final NodeContext node;
    private final SizeLimits limits;
    private final Outbox toLeader;
    private final Map<Member, Unsent> toRelays = new LinkedHashMap<>();
    private Deque<Runnable> local = new ArrayDeque<>();
    final Relay relay;

    /** Must not block. */
    volatile Audit.Sink audit = (_, _, _, _, _) -> {};

    /** Gets a user and a queue, and must not block. */
    volatile BiConsumer<String, String> consumers = (_, _) -> {};

    private @Nullable NodeId leader;
    private long proxyLink;
    private long link;

    RelayTraffic(NodeContext node, SizeLimits limits) {
        this.node = node;
        this.limits = limits;
        toLeader = new Outbox(limits, body -> node.send(Objects.requireNonNull(leader), new Relayed(body)));
        relay = new Relay(this, limits.clients());
    }

    /** The state from which views are made; null if this node's may be wrong or no longer advances. */
    private @Nullable GridState trustedState() {
        NodeStatus status = node.published.status();
        return status == null
                        || !StatusBuilder.isInService(status.state())
                        || node.published.distrustReason().isPresent()
                ? null
                : node.published.state();
    }

    /** Follows the link of this node's proxy, and handles the frames of clients. */
    void beginTurn(ProxyLink own) {
        GridState state = trustedState();
        int level = node.published.level();
        NodeId usable = state == null || level < FeatureLevel.CLIENTS ? null : own.leader();
        if (proxyLink != own.changes() || !Objects.equals(leader, usable)) {
            proxyLink = own.changes();
            leader = usable;
            link++;
            toLeader.clear();
        }
        NodeStatus status = Objects.requireNonNull(node.published.status());
        boolean canServe = state != null && own.leader() != null && StatusBuilder.canServe(status);
        LocalIdentity identity = node.identity.get();
        ClusterId cluster = identity.cluster();
        relay.update(new ClientFrame.Status(
                link,
                leader,
                canServe,
                canServe ? "" : reason(status),
                level,
                cluster == null ? null : cluster.value(),
                identity.provisional()));
        relay.forward(state);
    }

    private String reason(NodeStatus status) {
        String reason = node.published.distrustReason().orElse(status.reason());
        return "node " + node.config.nodeId() + " cannot serve: " + (reason.isEmpty() ? "it has no leader" : reason);
    }

    @Override
    public void send(RelayMessage.ToLeader message) {
        if (node.config.nodeId().equals(leader)) {
            local.add(() -> received(node.self(), message));
        } else if (leader != null) {
            toLeader.send(() -> RelayCodec.encode(message), true, () -> {});
        }
    }

    /** See {@link LeaderRequests.Out#relay}. */
    void send(Member to, RelayMessage.ToRelay message, boolean hasData, Runnable accepted) {
        if (to.equals(node.self())) {
            local.add(() -> relay.received(message));
            accepted.run();
        } else if (node.connections.isConnected(to)) {
            Unsent unsent = toRelays.computeIfAbsent(to, _ -> new Unsent(outbox(to), outbox(to)));
            (hasData ? unsent.data : unsent.results).send(() -> RelayCodec.encode(message), true, accepted);
        } else {
            accepted.run();
        }
    }

    private Outbox outbox(Member to) {
        return new Outbox(limits, body -> !node.connections.isConnected(to) || node.send(to.node(), new Relayed(body)));
    }

    void received(Member from, RelayMessage message) {
        switch (message) {
            case RelayMessage.ToRelay toRelay -> {
                if (from.node().equals(leader)) { // the numbers of routes begin again when this node restarts
                    relay.received(toRelay);
                }
            }
            case RelayMessage.ToLeader request -> {
                ReplicatedGroup group = node.group();
                if (group != null) {
                    group.relayed(from, request, node.now());
                }
            }
        }
    }

    void disconnected(Member member) {
        toRelays.remove(member);
    }

    boolean hasLocalWork() {
        return !local.isEmpty();
    }

    /** Delivers the local messages. */
    void drain() {
        for (int i = local.size(); i > 0; i--) {
            local.remove().run();
        }
    }

    /** Sends the messages of this turn, and returns when the next is due. */
    long endTurn(long now, long retryNanos) {
        long next = relay.endTurn(trustedState(), now);
        toLeader.retry();
        boolean isBackpressured = !toLeader.isEmpty();
        for (Unsent unsent : toRelays.values()) {
            unsent.results
                    .retry(); // first, because many of them together are large, and need the same room as the data
            unsent.data.retry();
            isBackpressured |= !unsent.data.isEmpty() || !unsent.results.isEmpty();
        }
        return hasLocalWork() ? now : isBackpressured ? Math.min(next, now + retryNanos) : next;
    }

    /** Closes all clients after the event loop has run out of memory, because any of their frames may be lost [D5]. May be repeated. */
    void recover() {
        leader = null;
        proxyLink = -1;
        local = new ArrayDeque<>(); // one that failed to grow cannot be cleared
        toLeader.clear();
        toRelays.clear();
        relay.recover();
    }

    @Override
    public boolean execute(Runnable task) {
        return node.loop.execute(task);
    }

    @Override
    public long now() {
        return node.now();
    }

    @Override
    public void audit(Actor actor, String action, String target, boolean succeeded, String result) {
        audit.audit(actor, action, target, succeeded, result);
    }

    @Override
    public void consumes(String user, String queue) {
        consumers.accept(user, queue);
    }
}
