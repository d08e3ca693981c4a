package io.ngrid.node.loop;

import io.ngrid.node.loop.group.MemoryBudget;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.message.StateSize;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides when a learner stops because the state exceeds its memory, and when it resumes [M12]. Event loop only. */
final class MemoryGate {
    private static final int STOP_PERCENT = 100;
    private static final int RESUME_PERCENT = 75;
    private static final long RESUME_NANOS = 10_000_000_000L;

    private final MemoryBudget.Options limits;

    /** From the last heartbeat of a leader; null unless that leader takes this node for a learner. */
    private @Nullable StateSize reported;

    private @Nullable String reason;
    private long exceededNanos;
    private boolean needsSnapshot;

    MemoryGate(MemoryBudget.Options limits) {
        this.limits = limits;
    }

    void onHeartbeat(Member from, Heartbeat heartbeat, long now) {
        if (!from.node().equals(heartbeat.leader())) {
            return;
        }
        reported = heartbeat.size();
        if (reported == null) {
            needsSnapshot = false; // this node votes, or its leader cannot be asked
        } else if (isClosed() && limits.shortfall(reported, RESUME_PERCENT).isPresent()) {
            exceededNanos = now;
        }
    }

    /** Why the group must close now, if it must. The log can lead through a state that is larger than the leader's. */
    Optional<String> shortfall(ReplicatedGroup group, Member self) {
        StateSize leaders = reported;
        if (leaders == null || group.configuration().isVoter(self)) {
            return Optional.empty();
        }
        StateSize own = group.memory().size(group.state());
        return limits.shortfall(leaders, STOP_PERCENT)
                .or(() -> needsSnapshot
                        ? Optional.empty()
                        : limits.shortfall(
                                new StateSize(own.queuesBytes(), own.mapsBytes(), leaders.budgetBytes()),
                                STOP_PERCENT));
    }

    void close(String shortfall, long now) {
        reason = "this learner has too little memory: " + shortfall
                + ". It resumes by itself when the data takes less than " + RESUME_PERCENT + " % of that limit";
        exceededNanos = now;
        needsSnapshot = true;
    }

    boolean isClosed() {
        return reason != null;
    }

    /** Why the gate is closed; null if it is open. */
    @Nullable
    String reason() {
        return reason;
    }

    /** Also true without a leader, because this node may have become a voter that an election needs. */
    boolean mayOpen(long now) {
        return isClosed() && now - exceededNanos >= RESUME_NANOS;
    }

    void open() {
        if (isClosed()) {
            reason = null;
            reported = null;
        }
    }

    /** Whether this node must ask for a snapshot instead of handling a request. */
    boolean declines(ReplicationRequest request, ReplicatedGroup group) {
        if (reported != null && request.commitIndex() == group.state().appliedIndex()) {
            needsSnapshot = false; // there is nothing to skip
        }
        return needsSnapshot;
    }

    /** Called when the node's files no longer hold the state at which it stopped. */
    void stateReplaced() {
        needsSnapshot = false;
    }
}
