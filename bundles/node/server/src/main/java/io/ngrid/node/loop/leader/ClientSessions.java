package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the sessions of clients end [K2]. A session lives while the latest connection of its client names it, and for a timeout after that.
 * Each new leader restarts the timeout. Event loop only.
 */
final class ClientSessions {
    private final long timeoutNanos;

    /** The session of each client that has a route. */
    private final Map<Member, UUID> current = new HashMap<>();

    private Map<UUID, Long> unusedSince = new HashMap<>();

    /** The open sessions at the last check, and those that were proposed since. */
    private int count;

    ClientSessions(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    boolean tryAdd() {
        boolean fits = count < ClientLimits.MAX_SESSIONS;
        count += fits ? 1 : 0;
        return fits;
    }

    /** Records the session of a client, and returns the one that it replaces, if any. */
    @Nullable
    UUID use(Member client, UUID session) {
        UUID earlier = current.put(client, session);
        unusedSince.remove(session);
        return session.equals(earlier) ? null : earlier;
    }

    void disconnected(Member client) {
        current.remove(client);
    }

    /** Returns the open sessions that have expired. Must be called periodically. */
    List<UUID> expired(GridState state, long now) {
        Map<UUID, Long> unused = new HashMap<>();
        List<UUID> expired = new ArrayList<>();
        count = 0;
        state.sessions().forEach((id, session) -> {
            count += session.owner().isClient() ? 1 : 0;
            if (session.owner().isClient() && !id.equals(current.get(session.owner()))) {
                long since = unusedSince.getOrDefault(id, now);
                unused.put(id, since);
                if (now - since >= timeoutNanos) {
                    expired.add(id);
                }
            }
        });
        unusedSince = unused;
        return expired;
    }
}
