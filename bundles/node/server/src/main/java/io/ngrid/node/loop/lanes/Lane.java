package io.ngrid.node.loop.lanes;

import io.ngrid.spi.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * A single-threaded executor that runs tasks in order, followed by a tick. In production each lane has its own thread;
 * in the simulator one thread drives all lanes of all nodes on virtual time.
 */
public interface Lane {
    /**
     * Submits a task. Any thread.
     *
     * @return false if the lane has been stopped and the task will never run
     */
    boolean execute(Runnable task);

    /** Requests a tick as soon as possible. Any thread. */
    void wake();

    /** Whether this lane supports {@link #serve}. */
    default boolean canServe() {
        return false;
    }

    /**
     * Makes this lane's thread perform socket I/O instead of parking when idle. Must be called on the lane.
     *
     * @param sockets the sockets, or null to stop serving them
     */
    default void serve(Transport.@Nullable IoLoop sockets) {
        throw new UnsupportedOperationException("this lane serves no sockets");
    }

    /**
     * Runs the tasks already submitted, then stops the lane. Blocks until it has stopped, unless called on the lane
     * itself.
     */
    void stop();

    /**
     * Like {@link #stop}, but blocks for a limited time. A lane without a thread of its own cannot hang, so it ignores the limit.
     *
     * @return false if a task is still running; the lane then stops after its tasks
     */
    default boolean stopWithin(long nanos) {
        stop();
        return true;
    }

    /** Periodic work, run after a lane's tasks and when its deadline passes. */
    @FunctionalInterface
    interface Tick {
        /**
         * Performs the work that is due.
         *
         * @param nowNanos monotonic time
         * @return the deadline for the next tick in monotonic time, or {@link Long#MAX_VALUE} for none
         */
        long run(long nowNanos);
    }
}
