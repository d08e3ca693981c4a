package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.state.session.SessionState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Bounds the results that the state remembers for all clients together [K4]. Event loop only. */
final class ClientResults {
    /** A working client settles its results well within this time, even if it makes no further call. */
    private static final long PATIENCE_NANOS = 2_000_000_000L;

    private record Unsettled(long sequence, long sinceNanos) {}

    private final ClientLimits limits;
    private final Map<UUID, RememberedResults> sessions = new LinkedHashMap<>();
    private final Map<UUID, Unsettled> unsettled = new HashMap<>();
    private long bytes;

    ClientResults(ClientLimits limits) {
        this.limits = limits;
    }

    RememberedResults add(UUID session, @Nullable SessionState stored) {
        RememberedResults results =
                new RememberedResults(true, this::limitOfEach, 1, change -> bytes += change, stored);
        sessions.put(session, results);
        return results;
    }

    private boolean isFull() {
        return bytes >= limits.totalRememberedBytes();
    }

    private long limitOfEach() {
        return isFull() ? limits.scarceRememberedBytes() : limits.rememberedBytes();
    }

    void remove(UUID session) {
        RememberedResults results = sessions.remove(session);
        bytes -= results == null ? 0 : results.bytes();
        unsettled.remove(session);
    }

    /** The sessions to close, because they keep large results unsettled while the limit is reached. Must be called periodically. */
    List<UUID> overdue(long now) {
        if (!isFull()) {
            unsettled.clear();
            return List.of();
        }
        List<UUID> overdue = new ArrayList<>();
        sessions.forEach((session, results) -> {
            Unsettled known = unsettled.get(session);
            if (known == null || known.sequence != results.lowest()) {
                unsettled.put(session, new Unsettled(results.lowest(), now));
            } else if (results.bytes() >= limits.idleResultBytes() && now - known.sinceNanos >= PATIENCE_NANOS) {
                overdue.add(session);
            }
        });
        return overdue;
    }
}
