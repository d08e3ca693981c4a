package io.ngrid.node.client.session;

import io.ngrid.node.client.StateWatch;
import io.ngrid.node.state.GridState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An inbox that records its calls. */
final class RecordingInbox implements EventLoopClient.Inbox {
    final List<PendingCall<?>> calls = new ArrayList<>();
    final List<PendingCall<?>> cancelled = new ArrayList<>();
    boolean closed;
    final BacklogLimit backlogLimit = new BacklogLimit();

    @Nullable
    GridState state;

    @Override
    public synchronized boolean submit(PendingCall<?> call) {
        calls.add(call);
        return !closed;
    }

    @Override
    public synchronized void cancel(PendingCall<?> call) {
        cancelled.add(call);
    }

    @Override
    public @Nullable GridState state() {
        return state;
    }

    @Override
    public BacklogLimit backlogLimit() {
        return backlogLimit;
    }

    synchronized PendingWrite write(int index) {
        return (PendingWrite) calls.get(index);
    }

    synchronized int size() {
        return calls.size();
    }

    @Override
    public StateWatch stateWatch() {
        throw new UnsupportedOperationException("this inbox does not report changes of its state");
    }
}
