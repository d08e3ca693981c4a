package io.ngrid.node.client.session;

import io.ngrid.api.NGridException;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.rpc.Rejection;
import java.util.Objects;

/** Builds the exception for a call that has timed out, from what is known about its fate and the leader [S4]. */
final class TimeoutErrors {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final LeaderConnection connection;
    private final SessionHandshake handshake;

    TimeoutErrors(LeaderConnection connection, SessionHandshake handshake) {
        this.connection = connection;
        this.handshake = handshake;
    }

    /** For a write that was never sent. */
    NGridException neverSent(SequenceWindow window) {
        if (connection.leader() == null) {
            return noLeader();
        }
        if (!handshake.isOpen()) {
            Rejection rejection = handshake.lastRejection();
            return rejection != null
                    ? rejection.toException()
                    : new NoQuorumException(
                            "not executed: " + connection.leader() + " has not opened this node's session");
        }
        PendingWrite oldest = window.get(window.floor());
        return oldest != null && oldest.rejection != null
                ? oldest.rejection.toException()
                : new OverloadedException(
                        "not executed: " + window.size()
                                + " operations of this node are waiting for the leader's response. Make fewer or smaller calls, or raise operation.timeout");
    }

    /** For a call that has waited in a backlog for most of its timeout. */
    NGridException tooLate(PendingCall<?> call, long now) {
        return new OverloadedException(
                "not executed: the call waited " + (now - call.deadline + call.timeoutNanos) / NANOS_PER_MILLI
                        + " ms behind other calls of this node, and too little of its timeout remains. Keep fewer calls pending, or raise operation.timeout");
    }

    /** For a write whose attempts were all rejected. */
    NGridException rejected(PendingWrite write) {
        return connection.leader() == null
                ? noLeader()
                : Objects.requireNonNull(write.rejection).toException();
    }

    /** For a write that may have been executed. */
    NGridException unanswered(PendingWrite write) {
        return new OperationTimeoutException(
                connection.leader() == null
                        ? "outcome unknown: sent, but the leader was lost before it answered; "
                                + connection.noLeaderReason()
                        : "outcome unknown: " + connection.leader() + " did not answer within "
                                + timeLeft(write.timeoutNanos)
                                + (write.parts.hasBegun()
                                        ? "; its elements were still arriving, so ask for fewer at a time"
                                        : ""));
    }

    /** A read has no effect, so only the cause matters. */
    NGridException unanswered(PendingRead read) {
        if (connection.leader() == null) {
            return noLeader();
        }
        return read.rejection != null
                ? read.rejection.toException()
                : new OperationTimeoutException("the read was not answered by " + connection.leader() + " within "
                        + timeLeft(read.timeoutNanos));
    }

    /** A call may have spent most of its timeout before it was sent, such as on the creation of its queue. */
    private static String timeLeft(long nanos) {
        return "the " + nanos / NANOS_PER_MILLI + " ms that remained of the call's timeout";
    }

    private NoQuorumException noLeader() {
        return new NoQuorumException("not executed: " + connection.noLeaderReason());
    }
}
