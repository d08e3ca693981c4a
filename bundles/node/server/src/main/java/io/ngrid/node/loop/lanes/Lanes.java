package io.ngrid.node.loop.lanes;

import java.util.function.Consumer;

/** The source of a node's lanes and monotonic time. */
public interface Lanes {
    /**
     * Starts a lane.
     *
     * @param role the suffix of its thread's name
     * @param tick run after its tasks
     * @param failed receives anything thrown by a task or tick; the lane keeps running. If the handler itself throws,
     *     it is called again later with that exception. If it runs out of memory, it is first called again with the
     *     original one, before anything else runs on the lane [D5]
     * @throws io.ngrid.spi.storage.UnfinishedException if no thread is available [D3]
     */
    Lane start(String role, Lane.Tick tick, Consumer<Throwable> failed);

    /** Monotonic time in nanoseconds. */
    long nanoTime();
}
