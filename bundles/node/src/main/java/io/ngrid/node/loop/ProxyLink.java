package io.ngrid.node.loop;

import io.ngrid.api.NodeId;
import io.ngrid.node.client.ClientCodec;
import io.ngrid.node.client.ClientProxy;
import io.ngrid.node.client.Request;
import io.ngrid.node.client.Response;
import io.ngrid.node.client.WriteBatches;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.leader.Leadership;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.transport.Transport;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Carries requests and responses between proxies and leader: over the network, or within this node when it leads itself.
 * What goes within the node waits for its turn, so that neither side is called from within the other. Event loop only.
 */
final class ProxyLink implements ClientProxy.Out, Leadership.Out {
    private final NodeContext node;
    private final Completions completions;
    private final ClientProxy proxy;
    private final WriteBatches batches;
    private final Deque<Runnable> local = new ArrayDeque<>();
    private final Map<Member, Outbox> responses = new LinkedHashMap<>();
    private final Outbox requests = new Outbox(this::sendToLeader);
    private @Nullable NodeId leader;
    private long epoch = -1;
    private long generation;
    private String why = "";
    private boolean outOfService;

    ProxyLink(NodeContext node, Lane callback, long start) {
        this.node = node;
        this.completions = new Completions(callback);
        this.batches = new WriteBatches(() -> hasLevel(FeatureLevel.BATCHES), this::sendNow);
        this.proxy = new ClientProxy(node.newUuid(), start, this, node.now());
    }

    ClientProxy proxy() {
        return proxy;
    }

    /** Tells the proxy whom to ask, when that changed: another leader, or another connection to it. */
    void follow(@Nullable NodeId present, long presentEpoch, String whyNone, boolean inService, long now) {
        NodeId reachable = present;
        long presentGeneration = 0;
        String reason = whyNone;
        if (present != null && !present.equals(node.self().node())) {
            presentGeneration = node.connections().generation(present);
            if (node.connections().member(present) == null) {
                reachable = null;
                reason = "the leader " + present + " is not connected";
            }
        }
        boolean same = Objects.equals(leader, reachable)
                && epoch == presentEpoch
                && generation == presentGeneration
                && (reachable != null || why.equals(reason))
                && !(inService && outOfService);
        if (!same) {
            leader = reachable;
            epoch = presentEpoch;
            generation = presentGeneration;
            why = reason;
            batches.forget();
            requests.clear();
            proxy.leader(reachable, presentEpoch, reason, now);
            outOfService = false;
        }
        if (reachable == null && !inService && !outOfService) {
            outOfService = true;
            proxy.outOfService(node.self().node() + " is out of service: " + reason, now);
        }
    }

    private boolean hasLevel(int level) {
        ReplicatedGroup group = node.group();
        return group != null && group.state().level() >= level;
    }

    @Override
    public void send(Request request) {
        batches.send(request);
    }

    private void sendNow(Request request) {
        if (leader == null) {
            return;
        }
        if (leader.equals(node.self().node())) {
            local.add(() -> fromProxy(node.self(), request));
        } else {
            boolean joins = request instanceof Request.Read && hasLevel(FeatureLevel.JOINED_READS);
            requests.send(() -> ClientCodec.encode(request), joins, () -> {});
        }
    }

    /** Whether there was room. Without a connection there is none, and {@link #follow} begins anew with the next one. */
    private boolean sendToLeader(byte[] body) {
        Transport transport = node.transport();
        return transport != null && transport.send(Objects.requireNonNull(leader), new ClientRequest(body));
    }

    @Override
    public void complete(Runnable completion) {
        completions.add(completion);
    }

    @Override
    public void wake(Runnable completion) {
        completions.addWake(completion);
    }

    /** Ends the calls of this turn. */
    void endCalls() {
        completions.endTurn();
    }

    @Override
    public UUID newSession() {
        return node.newUuid();
    }

    /** A proxy asks this node as the leader. */
    void fromProxy(Member from, Request request) {
        ReplicatedGroup group = node.group();
        if (group != null) {
            group.request(from, request, node.now());
        }
    }

    /** The leader answers this node's proxy. */
    void fromLeader(Response response) {
        proxy.received(response, node.now());
    }

    /** This node as the leader answers a proxy. What a full buffer refuses is sent later, in order. */
    @Override
    public void respond(Member to, Response response, Runnable accepted) {
        if (to.equals(node.self())) {
            local.add(() -> fromLeader(response));
            accepted.run();
        } else if (reaches(to)) {
            boolean joins = response instanceof Response.Answered && hasLevel(FeatureLevel.JOINED_READS);
            responses
                    .computeIfAbsent(to, member -> new Outbox(body -> sendTo(member, body)))
                    .send(() -> ClientCodec.encode(response), joins, accepted);
        } else {
            accepted.run(); // it asks again, here or elsewhere
        }
    }

    /** Whether a response may arrive there. */
    @Override
    public boolean reaches(Member to) {
        return to.equals(node.self()) || node.connections().isConnected(to);
    }

    private boolean sendTo(Member to, byte[] body) {
        Transport transport = node.transport();
        if (transport == null || !node.connections().isConnected(to)) {
            return true; // gone: it asks again, here or elsewhere
        }
        return transport.send(to.node(), new ClientResponse(body));
    }

    void disconnected(Member member) {
        responses.remove(member);
    }

    /** Carries what waits now. */
    void drain() {
        requests.retry();
        batches.flush();
        List.copyOf(responses.values()).forEach(Outbox::retry);
        for (int i = local.size(); i > 0; i--) {
            local.remove().run();
        }
        batches.flush(); // what followed the answers must not wait for the next turn
    }

    /** The turn ends: nothing waits any longer for others to share its message. */
    void flush() {
        requests.flush();
        List.copyOf(responses.values()).forEach(Outbox::flush);
    }

    /** Whether something waits within the node. */
    boolean hasLocalWork() {
        return !local.isEmpty();
    }

    /** Whether something waits for room in a buffer. */
    boolean waitsForRoom() {
        for (Outbox outbox : responses.values()) {
            if (!outbox.isEmpty()) {
                return true;
            }
        }
        return !requests.isEmpty();
    }
}
