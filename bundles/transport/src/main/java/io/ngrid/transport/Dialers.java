package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import io.ngrid.spi.transport.AddressKind;
import io.ngrid.spi.transport.LocalIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.transport.netty.channel.EventLoop;

/** The dialers of all configured addresses, which are permanent, and one for each discovered node. I/O thread only. */
final class Dialers {
    private final LocalEndpoint local;
    private final RandomGenerator random;
    private final Function<NodeId, @Nullable Member> connected;
    private final Consumer<Dialer> attempt;
    private final List<Dialer> configured = new ArrayList<>();
    private final Map<NodeId, Dialer> learned = new HashMap<>();
    private boolean closed;

    /**
     * @param connected returns the connected member with a node ID, or null
     * @param attempt starts one attempt, which must end with {@link Dialer#ended}
     */
    Dialers(
            LocalEndpoint local,
            RandomGenerator random,
            Function<NodeId, @Nullable Member> connected,
            Consumer<Dialer> attempt) {
        this.local = local;
        this.random = random;
        this.connected = connected;
        this.attempt = attempt;
        for (PeerAddress address : local.options().peers()) {
            configured.add(Dialer.configured(this, address));
        }
    }

    EventLoop loop() {
        return local.loop();
    }

    RandomGenerator random() {
        return random;
    }

    void start() {
        configured.forEach(dialer -> dialer.schedule(0));
    }

    /** Records a node's address, as reported by that node or one of its peers. The latest report wins [M6]. */
    void learn(NodeInfo info) {
        Dialer known = learned.get(info.id());
        if (known != null && known.leadsTo(info.host(), info.port())) {
            return;
        }
        if (known != null) {
            known.cancel();
        }
        Dialer dialer = Dialer.learned(this, info.id(), info.host(), info.port());
        learned.put(info.id(), dialer);
        dialer.schedule(); // with a delay, because its inbound handshake may be about to complete
    }

    /** Whether a node is a voter or a configured peer, which is never forgotten. */
    boolean isPermanent(NodeId node) {
        return isVoter(local.identity(), node) || configured.stream().anyMatch(dialer -> node.equals(dialer.node()));
    }

    void forget(NodeId node) {
        Dialer known = learned.remove(node);
        if (known != null) {
            known.cancel();
        }
    }

    /** Resets the backoff for a node that has connected. */
    void opened(NodeId node) {
        forEach(dialer -> {
            if (node.equals(dialer.node())) {
                dialer.resetBackoff();
            }
        });
        scheduleAll();
    }

    void lost(NodeId node) {
        forEach(dialer -> {
            if (node.equals(dialer.node())) {
                dialer.invalidate();
            }
        });
        scheduleAll();
    }

    void scheduleAll() {
        forEach(Dialer::schedule);
    }

    void restart() {
        forEach(Dialer::restart);
    }

    void close() {
        closed = true;
        forEach(Dialer::cancel);
    }

    /** Whether a configured address may be another node's. */
    boolean listsAnotherNode() {
        return configured.stream()
                .anyMatch(dialer -> dialer.node() == null || dialer.isOneOfSeveral()
                        ? dialer.leadsBeyond(local.listening(), local.port())
                        : !local.node().equals(dialer.node()));
    }

    /** Whether every configured address has responded. */
    boolean allVerified() {
        return configured.stream().allMatch(Dialer::isVerified);
    }

    boolean shouldDial(Dialer dialer) {
        NodeId node = dialer.node();
        Member reached = node == null ? null : connected.apply(node);
        if (closed) {
            return false;
        }
        if (dialer.configured() != null) {
            if (mayLeadToCluster(dialer)) {
                return true;
            }
            // Two nodes can have one ID until an operator renames one, so the ID alone does not identify the node here.
            return !dialer.isSelf() && !(reached != null && dialer.isVerifiedAs(reached));
        }
        return reached == null
                && !dialer.isAbandoned()
                && learned.get(node) == dialer
                && configured.stream()
                        .noneMatch(other -> !other.isSelf() && other.leadsTo(dialer.host(), dialer.port()));
    }

    /** Whether the next attempt may reach another node than the last one, and this node still has to find its cluster. */
    private boolean mayLeadToCluster(Dialer dialer) {
        return dialer.isVerified()
                && !dialer.kind().isCertain()
                && ((dialer.isSelf() && dialer.kind() == AddressKind.SHARED)
                        || local.identity().cluster() == null);
    }

    /** The maximum backoff. It is short for voters, and for addresses that may belong to one. */
    long maxBackoffNanos(Dialer dialer) {
        LocalIdentity identity = local.identity();
        NodeId node = dialer.node();
        boolean maybeVoter = dialer.configured() != null && (identity.cluster() == null || node == null);
        return maybeVoter || isVoter(identity, node)
                ? local.timing().voterBackoffNanos()
                : local.timing().otherBackoffNanos();
    }

    private static boolean isVoter(LocalIdentity identity, @Nullable NodeId node) {
        return identity.voters().stream().anyMatch(voter -> voter.node().equals(node));
    }

    void dial(Dialer dialer) {
        attempt.accept(dialer);
    }

    private void forEach(Consumer<Dialer> action) {
        configured.forEach(action);
        List.copyOf(learned.values()).forEach(action);
    }
}
