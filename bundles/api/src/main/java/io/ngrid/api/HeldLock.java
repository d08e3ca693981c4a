package io.ngrid.api;

import org.osgi.annotation.versioning.ProviderType;

/**
 * One acquisition of a {@link DistributedLock}. It is renewed until it is closed or lost, and is never held again after
 * that. This interface is thread-safe.
 *
 * @since 1.4
 */
@ProviderType
public interface HeldLock extends AutoCloseable {
    /**
     * Returns the name of the lock.
     *
     * @return the name
     */
    String name();

    /**
     * Returns the fencing token, which is higher than that of every earlier holder. An external system can reject a
     * former holder by rejecting tokens below the highest that it has seen.
     *
     * @return a positive number
     */
    long token();

    /**
     * Returns whether the lock is still held, without contacting the cluster. The result becomes {@code false} before
     * the cluster can grant the lock to another holder, but the process can be paused just after this method returns.
     *
     * @return {@code false} if the lock was closed or lost
     */
    boolean isHeld();

    /**
     * Returns a condition for {@link Grid#atomically}. The operation is applied only if the cluster still grants
     * the lock to this holder, and otherwise ends with {@link AtomicResult.Status#LOCK_LOST}.
     *
     * @return the condition
     */
    AtomicPart holding();

    /**
     * Adds a callback that runs once, on its own thread, when the lock is lost: its lease was not renewed in time, an
     * operator has broken it, the node is closing, or the bundle that acquired it has stopped. It runs immediately if
     * the lock is already lost, and never after {@link #close}. A lost lock is free once it is closed, or when its
     * lease expires. A callback that throws an {@link OutOfMemoryError} is called again once the heap has room, up to
     * three times in all.
     *
     * @param callback stops the work that the lock protects
     */
    void onLost(Runnable callback);

    /**
     * Releases the lock, and waits until the cluster confirms that, at most for the lease or {@code operation.timeout}.
     * If the cluster is unavailable or the thread is interrupted, the release continues in the background. A loss
     * callback that is running on another thread is interrupted. Closing a closed lock has no effect.
     */
    @Override
    void close();
}
