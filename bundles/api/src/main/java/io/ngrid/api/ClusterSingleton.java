package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Work that runs on one node of the cluster at a time. Each registered instance waits for the {@link DistributedLock}
 * with the singleton's name, and runs while it holds that lock.
 *
 * <p>In OSGi, register a service of this type with the property {@code ngrid.singleton}. Otherwise, use
 * {@link NGridNode#singleton}. Calls of {@link #start} and {@link #stop} alternate on one dedicated thread, whose
 * context class loader is that of the instance.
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
     * Unless the lock is lost, no other instance starts before this method returns.
     *
     * @throws Exception which is logged; the instance counts as stopped
     */
    void stop() throws Exception;
}
