package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Work that runs on one node of the cluster at a time. Each registered instance waits for the {@link DistributedLock}
 * with the singleton's name, and runs while it holds that lock.
 *
 * <p>In OSGi, register a service of this type with the property {@code ngrid.singleton}. Otherwise, use
 * {@link Grid#singleton}. Calls of {@link #start} and {@link #stop} alternate on one dedicated thread, whose
 * context class loader is that of the instance.
 *
 * <p>An instance that has stopped waits for another turn. It lets the other waiting instances go first if, in its latest
 * run, it closed its lock, exceeded its grace period, or threw from {@code start} or {@code stop}.
 *
 * @since 1.4
 */
@ConsumerType
public interface ClusterSingleton {
    /**
     * Starts the work and returns. The thread is interrupted if the singleton has to stop before that.
     *
     * @param lock the lock under which the work runs, for fencing. Closing it stops this instance and lets another one
     *     take over
     * @throws Exception to let another instance try; this one tries again after 1 to 30 seconds
     */
    void start(HeldLock lock) throws Exception;

    /**
     * Stops the work, and returns when it has ended. Called once after every call of {@link #start}, even a failed one.
     * The lock is renewed while this method runs, and released when it returns. Until then no other instance starts,
     * unless the lock is lost or the node closes.
     *
     * <p>The thread is interrupted after the grace period, which is the service property {@code ngrid.shutdown.grace}
     * or an argument of {@link Grid#singleton}. Do not return normally while the work is still running. If this
     * method throws an {@link OutOfMemoryError}, it is called again once the heap has room, up to three times in all.
     *
     * @throws Exception if the work may still be running; the lock is then not released, and another instance starts
     *     when its lease expires
     */
    void stop() throws Exception;
}
