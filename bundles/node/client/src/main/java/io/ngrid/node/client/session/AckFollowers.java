package io.ngrid.node.client.session;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.ExpectedElements;
import io.ngrid.node.state.GridState;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the waiting receive to send behind an acknowledgement that frees its element, so that both share a commit [S5]. The state machine
 * still decides what that receive gets. Event loop only.
 */
final class AckFollowers {
    private final Supplier<@Nullable GridState> replica;
    private final WaitingCalls waiting;

    /** The latest such acknowledgement that had no waiting receive. It matters only for as long as it is unsent. */
    private @Nullable PendingWrite ack;

    /** The latest receive that has returned elements, which the replica may not show yet. */
    private String receivedQueue = "";

    private long receipt;

    AckFollowers(Supplier<@Nullable GridState> replica, WaitingCalls waiting) {
        this.replica = replica;
        this.waiting = waiting;
    }

    void onExecuted(PendingWrite write, Result result) {
        if (write.action instanceof DeliveryAction.Receive receive
                && result instanceof Result.Received received
                && !received.sequences().isEmpty()) {
            receivedQueue = receive.queue();
            receipt = received.receipt();
        }
    }

    /** Whether a new call should wait without a first attempt. That attempt would be a read, which would delay the acknowledgement. */
    boolean waitsForAck(PendingWrite call) {
        if (!(call.action instanceof DeliveryAction.Receive receive) || !call.waits()) {
            return false;
        }
        GridState state = replica.get();
        String queue = receive.queue();
        long known = queue.equals(receivedQueue) ? receipt : 0;
        return state != null
                && (ExpectedElements.needsAck(state, queue, known)
                        || ExpectedElements.isLeftToRotation(state, queue, known));
    }

    /** Returns the receive that should follow a write which has just been queued, if one waits. */
    @Nullable
    PendingWrite followerOf(PendingWrite write) {
        GridState state = mayAcknowledge(write.action) ? replica.get() : null;
        String queue = state == null ? null : ExpectedElements.freedBy(state, write.action);
        if (queue == null) {
            return null;
        }
        PendingWrite first = waiting.first(queue, false);
        if (first != null && first.action instanceof DeliveryAction.Receive && !first.isDone()) {
            return first;
        }
        if (write.action instanceof DeliveryAction.Ack) { // a step would keep its bodies on the heap
            ack = write;
        }
        return null;
    }

    private static boolean mayAcknowledge(Action action) {
        return action instanceof DeliveryAction.Ack
                || action instanceof CompositeAction.Atomically
                || action instanceof CompositeAction.Idempotent;
    }

    /** Whether a call that has just begun to wait should follow an acknowledgement that is still unsent. It holds once for each. */
    boolean followsUnsentAck(PendingWrite call) {
        PendingWrite latest = ack;
        if (latest == null
                || !(call.action instanceof DeliveryAction.Receive receive)
                || !receive.queue()
                        .equals(((DeliveryAction.Ack) latest.action).delivery().queue())) {
            return false;
        }
        ack = null;
        return !latest.finished && latest.phase == PendingWrite.Phase.QUEUED;
    }
}
