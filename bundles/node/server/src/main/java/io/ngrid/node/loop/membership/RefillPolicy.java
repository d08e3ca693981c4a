package io.ngrid.node.loop.membership;

import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a node with corrupt files may move them aside and refill from its peers [D2]: once a cluster that admits
 * learners has a leader without this node. That does not prove that the others have all data, so the files are kept.
 * Allowed once per start, because a disk that corrupts files again needs an
 * operator's attention. Event loop only.
 */
public final class RefillPolicy {
    private static final long PROBE_INTERVAL_NANOS = 1_000_000_000L;

    private boolean requested;
    private boolean used;
    private long probedNanos;

    public RefillPolicy(long nowNanos) {
        probedNanos = nowNanos - PROBE_INTERVAL_NANOS;
    }

    /** Requests a refill because the storage is corrupt, or was rolled back [M8]. */
    public void request() {
        requested |= !used;
    }

    /**
     * The probe to send in reply to a leader's heartbeat, or null. Only the response shows whether the cluster admits
     * learners.
     */
    public @Nullable FormationNotice probe(Member from, Message message, long now) {
        boolean isLeader = message instanceof Heartbeat heartbeat && from.node().equals(heartbeat.leader());
        if (!requested || !isLeader || now - probedNanos < PROBE_INTERVAL_NANOS) {
            return null;
        }
        probedNanos = now;
        return new FormationNotice(from.storage(), List.of(), 0, null);
    }

    /** Whether the notice is the response that permits the refill. If so, the caller must start it. */
    public boolean tryStart(FormationNotice notice, StorageId own) {
        boolean isAllowed = requested && notice.to().equals(own) && notice.level() >= ReplayLevels.MEMBERS;
        if (isAllowed) {
            requested = false;
            used = true;
        }
        return isAllowed;
    }
}
