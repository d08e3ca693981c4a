package io.ngrid.node.loop;

import io.ngrid.api.NodeId;
import io.ngrid.node.client.session.ClientProxy;
import io.ngrid.node.client.session.CompletionQueue;
import io.ngrid.node.client.session.FlowLimits;
import io.ngrid.node.client.session.ReplicaBodies;
import io.ngrid.node.command.Action;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.leader.ElementReader;
import io.ngrid.node.loop.leader.LeaderRequests;
import io.ngrid.node.loop.leader.ResponseEncoder;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.metrics.NodeMeters;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Outbox;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.rpc.WriteBatcher;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries requests and responses between client proxies and the leader: over the network, or locally when this node
 * leads. Local messages are queued, so that neither side is called reentrantly by the other. Event loop only.
 */
final class ProxyLink implements ClientProxy.Out, LeaderRequests.Out {
    /** The node that the link belongs to. */
    interface Host {
        NodeMeters meters();

        /** This node, with its current storage ID. */
        Member self();

        /** The replicated group, or null if none is open. */
        @Nullable
        ReplicatedGroup group();

        /** Returns false if the buffer is full or there is no connection. */
        boolean send(NodeId to, Message message);

        UUID newUuid();

        /** See {@link LeaderRequests.Out#relay}. */
        void relay(Member relay, RelayMessage.ToRelay message, boolean hasData, Runnable accepted);

        /** The feature level that this node has applied. */
        int level();

        /** See {@link ClientProxy.Out#olderNodes}. */
        String olderNodes();

        /** Monotonic time in nanoseconds. */
        long now();
    }

    /** The unsent responses for one node. Those without elements or values overtake the others, so that renewals are answered [R8]. */
    private record Responses(Outbox results, Outbox data) {}

    private final Host node;
    private final SizeLimits limits;
    private final Connections connections;
    private final CompletionQueue completions;
    private final ClientProxy proxy;
    private final ReplicaBodies replicaBodies;
    private final WriteBatcher batches;
    private Deque<Runnable> local = new ArrayDeque<>();
    private final Map<Member, Responses> responses = new LinkedHashMap<>();
    private final Outbox requests;
    private @Nullable NodeId leader;
    private long epoch = -1;
    private long generation;
    private String unavailableReason = "";
    private boolean outOfService;
    private long changes;

    ProxyLink(Host node, SizeLimits limits, FlowLimits flow, Connections connections, Lane callback, long start) {
        this.limits = limits;
        this.requests = new Outbox(limits, this::sendToLeader);
        this.connections = connections;
        this.node = node;
        this.completions = new CompletionQueue(callback::execute);
        this.batches = new WriteBatcher(limits, this::sendNow);
        this.proxy = new ClientProxy(node.newUuid(), start, limits, flow, this, node.now());
        this.replicaBodies = new ReplicaBodies(new ReplicaHost());
    }

    ClientProxy proxy() {
        return proxy;
    }

    /** The leader if it is this node or is connected. */
    @Nullable
    NodeId leader() {
        return leader;
    }

    /** Increases whenever the leader, its epoch or the connection to it changes. */
    long changes() {
        return changes;
    }

    /** Notifies the proxy when the leader, or the connection to the leader, has changed. */
    void updateLeader(@Nullable NodeId newLeader, long newEpoch, String noLeaderReason, boolean inService, long now) {
        NodeId reachable = newLeader;
        long newGeneration = 0;
        String reason = noLeaderReason;
        if (newLeader != null && !newLeader.equals(node.self().node())) {
            newGeneration = connections.generation(newLeader);
            if (connections.member(newLeader) == null) {
                reachable = null;
                reason = "the leader " + newLeader + " is not connected";
            }
        }
        boolean unchanged = Objects.equals(leader, reachable)
                && epoch == newEpoch
                && generation == newGeneration
                && (reachable != null || unavailableReason.equals(reason))
                && !(inService && outOfService);
        if (!unchanged) {
            if (node.self().node().equals(leader) && !node.self().node().equals(reachable)) {
                proxy.onLeadershipLost();
            }
            changes++;
            leader = reachable;
            epoch = newEpoch;
            generation = newGeneration;
            unavailableReason = reason;
            batches.discard();
            requests.clear();
            proxy.onLeaderChange(reachable, newEpoch, reason, now);
            outOfService = false;
        }
        if (reachable == null && !inService && !outOfService) {
            outOfService = true;
            proxy.outOfService(node.self().node() + " is out of service: " + reason, now);
        }
    }

    /** Discards all queued messages after the event loop has run out of memory, and repairs the proxy [D5]. */
    void recover() {
        local = new ArrayDeque<>(); // one that failed to grow cannot be cleared
        responses.clear();
        batches.discard();
        requests.clear();
        replicaBodies.clear();
        leader = null;
        epoch = -1; // the next update notifies the proxy
        proxy.recover(node.now());
    }

    @Override
    public int level() {
        return node.level();
    }

    @Override
    public String olderNodes() {
        return node.olderNodes();
    }

    @Override
    public void send(Request request) {
        batches.send(request, proxy.batchBytes());
    }

    private void sendNow(Request request) {
        if (leader == null) {
            return;
        }
        if (leader.equals(node.self().node())) {
            local.add(() -> handleRequest(node.self(), request));
        } else {
            ReplicatedGroup group = node.group();
            Request sent =
                    request instanceof Request.Read read && group != null ? read.inEpoch(group.readEpoch()) : request;
            requests.send(() -> ClientCodec.encode(sent), request instanceof Request.Read, () -> {});
        }
    }

    /**
     * Returns false if the buffer is full or there is no connection; {@link #updateLeader} resends on the next
     * connection.
     */
    private boolean sendToLeader(byte[] body) {
        return node.send(Objects.requireNonNull(leader), new ClientRequest(body));
    }

    @Override
    public void complete(Runnable completion) {
        completions.add(completion);
    }

    @Override
    public void wake(Runnable completion) {
        completions.addWake(completion);
    }

    /** Completes the calls that finished in this turn. */
    void completeCalls() {
        completions.endTurn();
    }

    @Override
    public @Nullable GridState replica() {
        ReplicatedGroup group = node.group();
        return group == null ? null : group.state();
    }

    @Override
    public long previousBytes(Action action) {
        ReplicatedGroup group = node.group();
        return group == null ? 0 : group.state().previousBytes(action);
    }

    @Override
    public UUID newSession() {
        return node.newUuid();
    }

    /** Handles a request that a proxy sent to this node as the leader. */
    void handleRequest(Member from, Request request) {
        ReplicatedGroup group = node.group();
        if (group != null) {
            group.request(from, request, node.now());
        }
    }

    /** Delivers the leader's response to the local proxy. */
    void handleResponse(Response response) {
        replicaBodies.onResponse(response);
    }

    /** Continues the responses that wait for this node's replica, and returns the time of the next tick. */
    long tick() {
        return replicaBodies.tick();
    }

    private final class ReplicaHost implements ReplicaBodies.Host {
        @Override
        public long now() {
            return node.now();
        }

        @Override
        public long appliedIndex() {
            ReplicatedGroup group = node.group();
            return group == null ? 0 : group.state().appliedIndex();
        }

        @Override
        public void read(long queue, List<Long> elements, Consumer<List<byte[]>> done, Runnable failed) {
            ReplicatedGroup group = node.group();
            ElementReader reader = group == null ? null : group.trustedReader();
            if (reader == null) {
                failed.run();
            } else {
                // The store has marked a damaged file by then, so that it is repaired [D6].
                reader.read(queue, elements, Long.MAX_VALUE, done, error -> failed.run());
            }
        }

        @Override
        public boolean awaits(UUID session, long sequence) {
            return proxy.awaits(session, sequence);
        }

        @Override
        public void deliver(Response response) {
            proxy.onResponse(response, node.now());
        }

        @Override
        public void resend(Response.Executed response) {
            proxy.onBodiesMissing(response, node.now());
        }
    }

    /** Sends the leader's response to a proxy. If the buffer is full, responses are sent later, in order. */
    @Override
    public void respond(Member to, Response response, Runnable accepted) {
        if (to.equals(node.self())) {
            local.add(() -> handleResponse(response));
            accepted.run();
        } else if (isReachable(to)) {
            boolean batchable = response instanceof Response.Answered;
            Responses unsent = responses.computeIfAbsent(to, member -> new Responses(outbox(member), outbox(member)));
            boolean hasData = ResponseEncoder.hasData(response);
            if (!hasData) {
                unsent.data.flush(); // it overtakes only those that wait for the send buffer
            }
            (hasData ? unsent.data : unsent.results)
                    .send(() -> ResponseEncoder.encode(response, limits), batchable, accepted);
        } else {
            accepted.run(); // the proxy will retry, here or at another leader
        }
    }

    @Override
    public void relay(Member relay, RelayMessage.ToRelay message, boolean hasData, Runnable accepted) {
        node.relay(relay, message, hasData, accepted);
    }

    @Override
    public boolean isReachable(Member to) {
        return to.equals(node.self()) || connections.isConnected(to);
    }

    private Outbox outbox(Member to) {
        return new Outbox(limits, body -> sendTo(to, body));
    }

    private boolean sendTo(Member to, byte[] body) {
        // After a disconnect the response is dropped: the proxy will retry, here or at another leader.
        return !connections.isConnected(to) || node.send(to.node(), new ClientResponse(body));
    }

    void disconnected(Member member) {
        responses.remove(member);
    }

    /** Delivers all queued messages. */
    void drain() {
        requests.retry();
        batches.flush();
        forEachResponseOutbox(Outbox::retry);
        for (int i = local.size(); i > 0; i--) {
            local.remove().run();
        }
        batches.flush(); // requests triggered by the responses must not wait for the next turn
    }

    /** Sends incomplete batches at the end of a turn. */
    void flush() {
        requests.flush();
        forEachResponseOutbox(Outbox::flush);
    }

    /** Iterates over a copy, because a response's callback may add an outbox. */
    private void forEachResponseOutbox(Consumer<Outbox> action) {
        for (Responses unsent : responses.values().toArray(new Responses[responses.size()])) {
            action.accept(unsent.results);
            action.accept(unsent.data);
        }
    }

    boolean hasLocalWork() {
        return !local.isEmpty();
    }

    /** Whether any message is waiting for buffer space. */
    boolean isBackpressured() {
        for (Responses unsent : responses.values()) {
            if (!unsent.results.isEmpty() || !unsent.data.isEmpty()) {
                return true;
            }
        }
        return !requests.isEmpty();
    }

    @Override
    public void measured(boolean write, long nanos, long now) {
        (write ? node.meters().writes : node.meters().reads).record(nanos, now);
    }
}
