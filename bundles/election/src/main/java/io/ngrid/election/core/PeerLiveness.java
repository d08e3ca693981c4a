package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Heartbeat;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tracks which peers are connected, each one's last heartbeat, and the time of its last contact. */
final class PeerLiveness {
    /** A voter that has made contact within an election timeout. */
    record Voter(Member member, Heartbeat heartbeat) {
        NodeId node() {
            return member.node();
        }

        boolean reaches(NodeId other) {
            return heartbeat.reachable().contains(other);
        }
    }

    /** The highest (epoch, round) received from a peer, which is echoed back to it. */
    record Echo(long round, long epoch) {
        static final Echo NONE = new Echo(0, 0);
    }

    private static final class Peer {
        final Member member;
        boolean connected;

        @Nullable
        Heartbeat heartbeat;

        long lastContactNanos;
        Echo echo = Echo.NONE;

        Peer(Member member) {
            this.member = member;
        }
    }

    private final long timeoutNanos;
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();

    PeerLiveness(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** Discards the state of any earlier connection, because the peer may have restarted. */
    void connected(Member member) {
        Peer peer = new Peer(member);
        peer.connected = true;
        peers.put(member.node(), peer);
    }

    void disconnected(Member member) {
        Peer peer = peers.get(member.node());
        if (peer != null && peer.member.equals(member)) {
            peers.remove(member.node());
        }
    }

    void onHeartbeat(Member from, Heartbeat heartbeat, long nowNanos) {
        Peer peer = peers.get(from.node());
        if (peer == null || !peer.member.equals(from)) {
            peer = new Peer(from);
            peers.put(from.node(), peer);
        }
        peer.heartbeat = heartbeat;
        peer.lastContactNanos = nowNanos;
        Echo last = peer.echo;
        if (heartbeat.epoch() > last.epoch() || heartbeat.epoch() == last.epoch() && heartbeat.round() > last.round()) {
            peer.echo = new Echo(heartbeat.round(), heartbeat.epoch());
        }
    }

    /** [E8] Keeps the last heartbeat of a peer valid. Returns false if it has sent none on this connection. */
    boolean onContact(Member from, long nowNanos) {
        Peer peer = peers.get(from.node());
        if (peer == null || peer.heartbeat == null || !peer.member.equals(from)) {
            return false;
        }
        peer.lastContactNanos = nowNanos;
        return true;
    }

    /** The last heartbeat of a member that has made contact within an election timeout, or null. */
    @Nullable
    Heartbeat current(Member member, long nowNanos) {
        Peer peer = peers.get(member.node());
        return peer != null && peer.member.equals(member) && nowNanos - peer.lastContactNanos < timeoutNanos
                ? peer.heartbeat
                : null;
    }

    Echo echoFor(NodeId node) {
        Peer peer = peers.get(node);
        return peer == null ? Echo.NONE : peer.echo;
    }

    /** The connected peers, including non-voters. */
    List<Member> connected() {
        List<Member> connected = new ArrayList<>();
        for (Peer peer : peers.values()) {
            if (peer.connected) {
                connected.add(peer.member);
            }
        }
        return connected;
    }

    /**
     * The voters heard from within an election timeout. A voter's node ID with a different storage ID does not count
     * [M4].
     */
    List<Voter> voters(Configuration configuration, long nowNanos) {
        List<Voter> voters = new ArrayList<>();
        for (Peer peer : peers.values()) {
            Heartbeat last = peer.heartbeat;
            if (last != null && nowNanos - peer.lastContactNanos < timeoutNanos && configuration.isVoter(peer.member)) {
                voters.add(new Voter(peer.member, last));
            }
        }
        return voters;
    }

    /** When the next peer times out unless it sends a heartbeat, or the given time if that is earlier. */
    long nextTimeout(long nowNanos, long limitNanos) {
        long next = limitNanos;
        for (Peer peer : peers.values()) {
            long until = peer.lastContactNanos + timeoutNanos;
            if (peer.heartbeat != null && nowNanos - until < 0) {
                next = Deadlines.earlier(next, until);
            }
        }
        return next;
    }
}
