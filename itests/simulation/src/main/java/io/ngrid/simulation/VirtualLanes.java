package io.ngrid.simulation;

import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.spi.callback.OutOfMemory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The lanes of one incarnation of a node, on virtual time and the node's clock. A turn executes at a single instant,
 * but is charged the duration of its disk operations: its messages leave, its tasks reach other lanes, and its next
 * turn starts only after that time.
 */
final class VirtualLanes implements Lanes {
    private static final long MIN_WAKE = 1_000;

    private final VirtualTime time;
    private final NodeClock clock;
    private final long maxWakeNanos;
    private final BiConsumer<String, Throwable> failures;
    private final List<VirtualLane> lanes = new ArrayList<>();
    private long busyNanos;
    private boolean crashed;
    private boolean paused;

    /** The lane whose turn is running. */
    private @Nullable VirtualLane current;

    private int allocationsUntilFailure;
    private int failingAllocations;
    private int failedAllocations;

    /**
     * @param maxWakeNanos maximum wake-up latency of a lane
     * @param failures notified of anything that a lane throws, before the node is
     */
    VirtualLanes(VirtualTime time, NodeClock clock, long maxWakeNanos, BiConsumer<String, Throwable> failures) {
        this.time = time;
        this.clock = clock;
        this.maxWakeNanos = Math.max(maxWakeNanos, MIN_WAKE);
        this.failures = failures;
    }

    /** Stops all lanes immediately, including one in the middle of a turn. */
    void crash() {
        crashed = true;
    }

    boolean hasCrashed() {
        return crashed;
    }

    /** Like SIGSTOP: time passes, but nothing runs until {@link #resume}. */
    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        lanes.forEach(VirtualLane::wake);
    }

    boolean isPaused() {
        return paused;
    }

    /** Whether any lane is still in a turn. */
    boolean isBusy() {
        return lanes.stream().anyMatch(lane -> lane.readyAt > time.now());
    }

    /**
     * Plans {@link OutOfMemoryError}s [D5]. Disk operations, sends and tasks for other lanes stand for all allocations.
     *
     * @param nth the first allocation that fails, counted from 1
     * @param count how many consecutive ones fail
     */
    void planOutOfMemory(int nth, int count) {
        allocationsUntilFailure = nth - 1;
        failingAllocations = count;
    }

    int failedAllocations() {
        return failedAllocations;
    }

    /** Only a lane's turn fails, and never the callers' code, which runs on the completion lane. */
    void allocate() {
        if (failingAllocations == 0 || current == null || current.role.equals("completion")) {
            return;
        }
        if (allocationsUntilFailure > 0) {
            allocationsUntilFailure--;
        } else {
            failingAllocations--;
            failedAllocations++;
            throw new OutOfMemoryError("planned");
        }
    }

    /** Extends the current turn. */
    void busy(long nanos) {
        busyNanos += nanos;
    }

    /** Virtual time, including the time charged to the current turn so far. */
    long now() {
        return time.now() + busyNanos;
    }

    @Override
    public Lane start(String role, Lane.Tick tick, Consumer<Throwable> failed) {
        VirtualLane lane = new VirtualLane(role, tick, failed);
        lanes.add(lane);
        lane.wake();
        return lane;
    }

    @Override
    public long nanoTime() {
        return clock.at(now());
    }

    private final class VirtualLane implements Lane {
        private final String role;
        private final Tick tick;
        private final Consumer<Throwable> failed;
        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private boolean stopped;
        private boolean woken;
        private long generation;
        private long readyAt;

        VirtualLane(String role, Tick tick, Consumer<Throwable> failed) {
            this.role = role;
            this.tick = tick;
            this.failed = failed;
        }

        @Override
        public boolean execute(Runnable task) {
            if (stopped || crashed) {
                return false;
            }
            if (current != this) { // callers may also run on the event loop
                allocate();
            }
            if (busyNanos == 0) {
                tasks.add(task);
                wake();
            } else {
                time.at(now(), () -> {
                    tasks.add(task);
                    wake();
                });
            }
            return true;
        }

        @Override
        public void wake() {
            if (!woken) {
                woken = true;
                long scheduled = ++generation;
                long at = now() + time.random().nextLong(MIN_WAKE, maxWakeNanos + 1);
                time.at(Math.max(at, readyAt), () -> run(scheduled));
            }
        }

        @Override
        public void stop() {
            if (!stopped && !crashed) {
                turn();
            }
            stopped = true;
        }

        private void run(long scheduled) {
            if (scheduled != generation || stopped || crashed || paused) {
                woken &= !paused; // resume() wakes the lane again
                return;
            }
            if (time.now() < readyAt) {
                time.at(readyAt, () -> run(scheduled));
                return;
            }
            woken = false;
            long next = turn();
            readyAt = time.now() + busyNanos;
            busyNanos = 0;
            if (!woken && next != Long.MAX_VALUE && !crashed) {
                long nextGeneration = ++generation;
                time.at(Math.max(clock.toVirtual(next), readyAt + MIN_WAKE), () -> run(nextGeneration));
            }
        }

        private long turn() {
            VirtualLane outer = current;
            current = this;
            try {
                return runTasksAndTick();
            } finally {
                current = outer;
            }
        }

        private long runTasksAndTick() {
            int count = tasks.size();
            for (int i = 0; i < count && !crashed; i++) {
                try {
                    tasks.remove().run();
                } catch (Throwable e) { // real lane threads catch Throwable too
                    fail(e);
                }
            }
            try {
                return crashed ? Long.MAX_VALUE : tick.run(nanoTime());
            } catch (Throwable e) {
                fail(e);
                return nanoTime() + 100_000_000L;
            }
        }

        private void fail(Throwable e) {
            if (!crashed) {
                failures.accept(role, e);
                try {
                    failed.accept(e);
                } catch (OutOfMemoryError again) { // as on a real lane: first the original failure, then this one
                    fail(e);
                    if (!OutOfMemory.caused(e)) {
                        fail(again);
                    }
                } catch (SimulatedDisk.PowerCut cut) {
                    // The handler of a shortage closes files, so a planned power cut can hit it. The node has crashed
                    // by now.
                }
            }
        }
    }
}
