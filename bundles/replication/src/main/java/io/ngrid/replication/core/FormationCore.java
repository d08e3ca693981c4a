package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.replication.Formation;
import io.ngrid.spi.replication.FormationEffect;
import io.ngrid.spi.replication.FormationEvent;
import io.ngrid.spi.replication.FormationOptions;
import io.ngrid.spi.transport.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bootstraps a cluster exactly once and distributes its formation entry [M1].
 *
 * <pre>
 * fresh    -> member    it forms the cluster, or receives an entry that lists its storage ID
 * fresh    -> learner   it receives an entry without its storage ID from a cluster that admits learners [M2]
 * fresh    -> excluded  it receives such an entry from a cluster that was formed before learners existed
 * fresh    -> fresh     it receives such an entry from a cluster that does not admit learners yet, and waits
 * excluded -> fresh     the sender disconnects; it may return without a cluster, as a single node does when given peers
 * excluded -> learner   the cluster has started to admit learners
 * restored -> member    all listed peers are fresh; it founds the cluster from its backup [M10]
 * restored -> fresh     all listed peers are fresh or hold the same backup, and one of the latter has a higher ID
 * </pre>
 */
public final class FormationCore implements Formation {
    private static final Logger LOG = LoggerFactory.getLogger(FormationCore.class);

    /** @param waits whether the cluster only has to finish its start, or cease to be provisional */
    private record Exclusion(Member by, String reason, boolean waits) {}

    private final FormationOptions options;
    private final Member self;
    private final RandomGenerator random;
    private final PeerList list;
    private final FormationPeers peers = new FormationPeers();
    private @Nullable LogEntry entry;
    private @Nullable Exclusion exclusion;
    private int admissionLevel;
    private long nextNanos;

    /**
     * Creates the state machine.
     *
     * @param options the initial state and settings
     * @param random generates the cluster ID
     * @param nowNanos the current monotonic time
     */
    public FormationCore(FormationOptions options, RandomGenerator random, long nowNanos) {
        this.options = options;
        this.self = options.self();
        this.random = random;
        this.list = new PeerList(self, options.peers());
        this.nextNanos = nowNanos;
        this.entry = options.entry();
    }

    @Override
    public List<FormationEffect> handle(FormationEvent event, long nowNanos) {
        List<FormationEffect> out = new ArrayList<>();
        switch (event) {
            case FormationEvent.Connected connected -> {
                clearExclusionBy(connected.peer().info().id(), nowNanos);
                peers.connected(connected.peer());
                greet(connected.peer(), out);
            }
            case FormationEvent.Disconnected disconnected -> {
                peers.disconnected(disconnected.peer());
                if (exclusion != null && disconnected.peer().equals(exclusion.by)) {
                    clearExclusionBy(disconnected.peer().node(), nowNanos);
                }
            }
            case FormationEvent.Resolved resolved -> {
                if (list.resolved(resolved.address(), resolved.member(), resolved.kind())) {
                    nextNanos = nowNanos;
                }
            }
            case FormationEvent.Received received -> received(received.from(), received.notice(), out);
            case FormationEvent.Admits now -> admissionLevel = now.level();
            case FormationEvent.Tick _ -> {}
        }
        if (options.restore() != null) {
            FormationEffect decision = decideRestore();
            if (decision != null) {
                return List.of(decision);
            }
        } else if (entry == null && exclusion == null && mayForm()) {
            form(out);
        }
        if (nowNanos >= nextNanos) {
            requestEntry(out);
            nextNanos = nowNanos + options.retryNanos();
        }
        return List.copyOf(out);
    }

    /** Lifts an exclusion by the given node, because it applies only to the connection on which it was received. */
    private void clearExclusionBy(NodeId node, long nowNanos) {
        if (exclusion != null && exclusion.by.node().equals(node)) {
            exclusion = null;
            nextNanos = nowNanos;
        }
    }

    @Override
    public boolean isExcluded() {
        return exclusion != null && !exclusion.waits;
    }

    @Override
    public boolean hasAmbiguousAddress() {
        return list.ambiguous() != null;
    }

    @Override
    public long nextTickNanos() {
        boolean polling = entry == null
                && (options.peers().isEmpty() || !peers.connected().isEmpty());
        return polling ? nextNanos : Long.MAX_VALUE;
    }

    @Override
    public String reason() {
        if (exclusion != null) {
            return exclusion.reason;
        }
        return entry != null
                ? ""
                : new FormationReason(self, options.replicationQuorum(), options.restore() != null, list, peers).text();
    }

    private void received(Member from, FormationNotice notice, List<FormationEffect> out) {
        if (!notice.to().equals(self.storage())) {
            return;
        }
        LogEntry peerEntry = notice.entry();
        if (peerEntry != null && entry == null && options.restore() == null) { // a restore never joins other data
            adoptOrExclude(from, notice, FormationEntry.read(peerEntry), out);
        } else if (peerEntry == null) {
            peers.onNotice(from, notice);
            if (entry != null) {
                send(from, out); // the sender is still forming and needs the entry
            }
        }
    }

    private void adoptOrExclude(Member from, FormationNotice notice, Configuration formed, List<FormationEffect> out) {
        if (exclusion == null && formed.isVoter(self) || notice.level() >= ReplayLevels.MEMBERS) {
            exclusion = null;
            adopt(Objects.requireNonNull(notice.entry()), out);
            return;
        }
        if (exclusion != null) {
            return;
        }
        if (formed.level() >= ReplayLevels.MEMBERS) {
            exclusion = new Exclusion(
                    from,
                    "waiting for " + from.node() + " to admit this node. To form a cluster with it, give it the"
                            + " same peers. To join it as a learner, list only its address",
                    true);
            return;
        }
        Member named = formed.voter(self.node());
        String reason = named == null
                ? "cluster " + formed.cluster() + " was formed without " + self.node() + ", by " + formed.voters()
                : "cluster " + formed.cluster() + " was formed with storage " + named.storage() + " of " + self.node()
                        + ", this one is " + self.storage();
        exclusion = new Exclusion(from, reason, false);
        out.add(new FormationEffect.Excluded(reason));
    }

    /**
     * Only the highest ID in the peer list forms the cluster, and only when all other listed nodes are connected, are
     * fresh, and have reported the same list and W on their current connections. Any peer that already belongs to a
     * cluster prevents formation [M1].
     */
    private boolean mayForm() {
        List<NodeId> nodes = list.nodes();
        return allAgree() && nodes.getLast().equals(self.node()) && peers.anyInCluster() == null;
    }

    /**
     * [M10] Fresh peers take a restored node for a member of a cluster, so they never form one. The founder in turn needs
     * all its peers fresh, so that no other copy of the backup remains that could found a second cluster.
     */
    private @Nullable FormationEffect decideRestore() {
        if (!allAgree()) {
            return null;
        }
        List<Peer> holders = list.nodes().stream()
                .filter(node -> !node.equals(self.node()))
                .map(peers::peer)
                .filter(peer -> peer.cluster() != null) // the handshake admits only the same restore
                .toList();
        if (holders.isEmpty()) {
            return new FormationEffect.Found();
        }
        return holders.stream().anyMatch(peer -> peer.info().id().compareTo(self.node()) > 0)
                ? new FormationEffect.Discard()
                : null;
    }

    /** Whether all other listed nodes have reported this node's list and W on their current connections. */
    private boolean allAgree() {
        List<NodeId> nodes = list.nodes();
        if (nodes.isEmpty() || list.conflict() != null || options.replicationQuorum() > nodes.size()) {
            return false;
        }
        return nodes.stream().filter(node -> !node.equals(self.node())).allMatch(node -> {
            FormationNotice seen = peers.notice(node);
            return seen != null && seen.list().equals(nodes) && seen.replicationQuorum() == options.replicationQuorum();
        });
    }

    private void form(List<FormationEffect> out) {
        List<Member> voters = new ArrayList<>();
        int level = options.knownLevel(); // the highest level that all voters support [U1]
        for (NodeId node : list.nodes()) {
            if (node.equals(self.node())) {
                voters.add(self);
            } else {
                voters.add(peers.peer(node).member());
                level = Math.min(level, peers.peer(node).knownLevel());
            }
        }
        ClusterId id = new ClusterId(randomUuid());
        Configuration formed = new Configuration(id, voters, options.replicationQuorum(), level);
        LOG.info(
                "node={} forms cluster={} voters={} replicationQuorum={} level={}",
                self,
                id,
                voters,
                options.replicationQuorum(),
                level);
        adopt(FormationEntry.write(formed), out);
    }

    /** Emits Adopt first, so that the entry is durable here before any peer sees it [M1]. */
    private void adopt(LogEntry formationEntry, List<FormationEffect> out) {
        out.add(new FormationEffect.Adopt(formationEntry));
        entry = formationEntry;
        for (Peer peer : peers.connected()) {
            greet(peer, out);
        }
    }

    private void greet(Peer peer, List<FormationEffect> out) {
        if (peer.cluster() == null) {
            send(peer.member(), out);
        }
    }

    /** A node without the entry polls all peers and members respond, so members need not track who has it. */
    private void requestEntry(List<FormationEffect> out) {
        if (entry == null) {
            peers.connected().forEach(peer -> send(peer.member(), out));
        }
    }

    private void send(Member to, List<FormationEffect> out) {
        out.add(new FormationEffect.Send(
                to.node(),
                new FormationNotice(to.storage(), list.nodes(), options.replicationQuorum(), entry, admissionLevel)));
    }

    private UUID randomUuid() {
        long high = (random.nextLong() & ~0xF000L) | 0x4000L; // version 4
        long low = (random.nextLong() & 0x3FFFFFFFFFFFFFFFL) | 0x8000000000000000L; // variant of RFC 9562
        return new UUID(high, low);
    }
}
