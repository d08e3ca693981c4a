package io.ngrid.node.loop;

import io.ngrid.api.NodeId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.LearnerNotice;
import io.ngrid.spi.message.LearnerNotice.Kind;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.PeerStatus;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/** Tells the peers what this node is doing as a learner, and tracks which other learners have closed normally [M12] [M13]. Event loop only. */
final class LearnerNotices {
    /** As many as a transport knows. */
    private static final int MAX_LEARNERS = 256;

    private final NodeContext node;

    /** The connected peers that can read a notice. */
    private final Set<Member> readers = new LinkedHashSet<>();

    /** The readers that have not repeated this node's notice of its close. */
    private final Set<Member> uninformed = new HashSet<>();

    /** The latest notice of each learner, oldest first. */
    private final SequencedMap<NodeId, LearnerNotice> latest = new LinkedHashMap<>();

    private boolean closing;

    LearnerNotices(NodeContext node) {
        this.node = node;
    }

    /** @param tooSmall whether this node has stopped for lack of memory */
    void connected(Peer peer, boolean tooSmall) {
        latest.remove(peer.info().id()); // it may vote by now, and would then send no notice
        if (Math.min(peer.knownLevel(), node.dependencies.knownLevel()) < FeatureLevel.LEARNER_NOTICES) {
            return;
        }
        Member member = peer.member();
        readers.add(member);
        latest.values().stream()
                .filter(notice -> notice.kind() == Kind.CLOSED)
                .forEach(notice -> node.send(member.node(), notice));
        if (!votes() && closing) {
            announceClose(member);
        } else if (!votes() && node.identity.get().cluster() != null) {
            send(member, tooSmall ? Kind.TOO_SMALL : Kind.RUNNING);
        } else if (!votes() && node.config.peers().size() == 1 && peer.cluster() != null) {
            send(member, Kind.JOINING);
        }
    }

    void disconnected(Member peer) {
        readers.remove(peer);
        uninformed.remove(peer);
    }

    void send(Member to, Kind kind) {
        Storage storage = node.storage();
        if (storage != null && readers.contains(to)) {
            node.send(
                    to.node(), new LearnerNotice(node.self(), storage.identity().start(), kind));
        }
    }

    /** Called when this node begins to close. */
    void close() {
        if (!closing && !votes()) {
            readers.forEach(this::announceClose);
        }
        closing = true;
    }

    private void announceClose(Member peer) {
        uninformed.add(peer);
        send(peer, Kind.CLOSED);
    }

    /** Whether the connections can close without losing a notice. */
    boolean arePeersInformed() {
        return uninformed.isEmpty();
    }

    void received(Member from, LearnerNotice notice) {
        NodeId learner = notice.learner().node();
        boolean direct = from.equals(notice.learner());
        if (learner.equals(node.config.nodeId())) {
            uninformed.remove(from);
        } else if (direct || isAboutLatestRun(notice)) {
            latest.putLast(learner, notice);
            if (latest.size() > MAX_LEARNERS) {
                latest.pollFirstEntry();
            }
            if (direct && notice.kind() == Kind.CLOSED) {
                readers.forEach(reader -> node.send(reader.node(), notice));
            }
        }
    }

    /** A repeated notice can arrive after the learner has returned, with the same storage or another. */
    private boolean isAboutLatestRun(LearnerNotice notice) {
        Member seen = node.peers.lastSeen(notice.learner().node());
        LearnerNotice known = latest.get(notice.learner().node());
        return seen == null || (seen.equals(notice.learner()) && (known == null || known.start() <= notice.start()));
    }

    /** Whether this is the latest notice of a connected learner. */
    boolean reports(Member learner, Kind kind) {
        return is(learner.node(), kind) && node.connections.isConnected(learner);
    }

    /** Omits the learners that have closed normally. One that stands for a voter's lost disk is still missed. */
    List<PeerStatus> withoutClosed(List<PeerStatus> peers) {
        return peers.stream()
                .filter(peer -> peer.connected()
                        || !is(peer.node().id(), Kind.CLOSED)
                        || isVoter(peer.node().id()))
                .toList();
    }

    private boolean is(NodeId learner, Kind kind) {
        LearnerNotice notice = latest.get(learner);
        return notice != null && notice.kind() == kind;
    }

    private boolean isVoter(NodeId id) {
        return node.identity.get().voters().stream()
                .anyMatch(voter -> voter.node().equals(id));
    }

    private boolean votes() {
        return node.identity.get().voters().contains(node.self());
    }
}
