package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Member;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The leader's side of opening and expiring sessions. A session expires when its node has been silent for the session
 * timeout, measured on the leader's monotonic clock [S2]. Only the leader decides this, and each new leader restarts
 * the timeout. Event loop only.
 */
public final class LeaderSessions {

    /** A session that is open in the state. Its node is answered once that index is on W disks. */
    private record Opening(Member from, long index) {}

    /** With many clients, a search of all sessions is too slow for each turn. */
    private static final long CHECK_NANOS = 500_000_000L;

    final ClientSessions clients;

    private final Member self;
    private final long timeoutNanos;
    private final long startNanos;
    private final Map<UUID, Opening> openings = new LinkedHashMap<>();
    private final Map<Member, Long> lastContactNanos = new HashMap<>();

    /** Who last opened each session. After a refill [D2], a node continues its session with another storage than the owner's. */
    private final Map<UUID, Member> users = new HashMap<>();

    private final Set<UUID> closing = new HashSet<>();

    private long nextCheckNanos;

    public LeaderSessions(Member self, long timeoutNanos, long nowNanos) {
        this.self = self;
        this.timeoutNanos = timeoutNanos;
        this.startNanos = nowNanos;
        this.nextCheckNanos = nowNanos;
        this.clients = new ClientSessions(Math.min(timeoutNanos, ClientLimits.SESSION_TIMEOUT_NANOS));
    }

    void addOpening(Member from, UUID session, long appliedIndex) {
        openings.put(session, new Opening(from, appliedIndex));
    }

    void recordUser(Member from, UUID session) {
        users.put(session, from);
    }

    void answerOpenings(long answerableIndex, LeaderRequests.Out out) {
        if (!openings.isEmpty()) {
            openings.entrySet().removeIf(entry -> {
                boolean answerable = entry.getValue().index <= answerableIndex;
                if (answerable) {
                    out.respond(entry.getValue().from, new Response.Opened(entry.getKey()));
                }
                return answerable;
            });
        }
    }

    void disconnected(Member member) {
        openings.values().removeIf(opening -> opening.from.equals(member));
        clients.disconnected(member);
    }

    void recordContact(Member from, long nowNanos) {
        lastContactNanos.put(from, nowNanos);
    }

    /** Whether a session may have expired since the last {@link #pollExpired}. */
    boolean isCheckDue(long nowNanos) {
        return nowNanos - nextCheckNanos >= 0;
    }

    /** Returns the open sessions that have expired. Each is returned only once. */
    List<UUID> pollExpired(GridState state, long nowNanos) {
        closing.removeIf(session -> state.sessionOwner(session) == null);
        users.keySet()
                .removeIf(session -> state.sessionOwner(session) == null && nowNanos - startNanos >= timeoutNanos);
        List<UUID> expired = clients.expired(state, nowNanos);
        long waitNanos = CHECK_NANOS;
        for (var session : state.sessions()) {
            Member owner = users.getOrDefault(session._1, session._2.owner());
            if (!owner.isClient() && !owner.equals(self)) {
                long leftNanos = timeoutNanos - (nowNanos - lastContactNanos.getOrDefault(owner, startNanos));
                if (leftNanos > 0) {
                    waitNanos = Math.min(waitNanos, leftNanos);
                } else {
                    expired.add(session._1);
                }
            }
        }
        nextCheckNanos = nowNanos + waitNanos;
        return expired.stream().sorted().filter(this::beginClosing).toList();
    }

    /** Returns false if the end of a session has already been proposed. */
    boolean beginClosing(UUID session) {
        return closing.add(session);
    }
}
