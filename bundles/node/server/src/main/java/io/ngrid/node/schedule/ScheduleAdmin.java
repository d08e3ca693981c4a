package io.ngrid.node.schedule;

import io.ngrid.api.NGridException;
import io.ngrid.api.Printable;
import io.ngrid.spi.view.ScheduleView;
import io.ngrid.spi.view.Schedules;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/** The operator's changes to schedules. They need no declaration on this node, because the cluster stores the definitions. */
record ScheduleAdmin(ScheduleStore store, MedianClock clock) implements Schedules {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    @Override
    public List<ScheduleView> list() {
        long now = clock.millis();
        return store.all().stream()
                .map(state -> state.view(now, hasSuitableTarget(state, now)))
                .toList();
    }

    private boolean hasSuitableTarget(ScheduleState state, long now) {
        try {
            var _ = store.offer(state.definition(), now);
            return true;
        } catch (NGridException e) { // the nodes that run the schedule report the cause
            return false;
        }
    }

    @Override
    public boolean setPaused(String name, boolean paused) {
        awaitAgreedTime();
        return change(name, state -> state.withPaused(paused, clock.millis()), ScheduleState.NEVER)
                        .paused()
                != paused;
    }

    @Override
    public Instant runNow(String name) {
        awaitAgreedTime();
        long now = clock.millis();
        change(name, state -> state.runAt(now), now);
        return Instant.ofEpochMilli(now);
    }

    @Override
    public void delete(String name) {
        awaitAgreedTime();
        change(name, state -> state.withoutNodes(state.nodes()), ScheduleState.NEVER);
    }

    /** A node that has just started knows only its own clock. The wait ends after {@link MedianClock#REPORT_NANOS}. */
    private void awaitAgreedTime() {
        store.catchUp();
        while (clock.agreedMillis(store.voters()).isEmpty()) {
            LockSupport.parkNanos(POLL_NANOS);
            store.catchUp(); // throws if the cluster has become unavailable
        }
    }

    private ScheduleState change(String name, UnaryOperator<ScheduleState> change, long due) {
        ScheduleState before =
                store.change(name, clock.millis(), state -> new ScheduleState.Step(change.apply(state), due));
        if (before == null) {
            throw new NoSuchElementException("there is no schedule named '" + Printable.value(name) + "'");
        }
        return before;
    }
}
