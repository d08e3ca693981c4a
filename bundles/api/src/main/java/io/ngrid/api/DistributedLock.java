package io.ngrid.api;

import java.time.Duration;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A named lock that has at most one holder in the cluster. Holding it is a lease, which the holder's node renews until
 * the lock is closed. If that node dies or is cut off, the lease expires and the lock becomes free.
 *
 * <p>A holder whose process is paused can continue to run after its lease has expired. Only fencing protects against
 * that: see {@link HeldLock#holding} and {@link HeldLock#token}.
 *
 * <p>The lock belongs to the returned {@link HeldLock}, not to a thread. It is not reentrant. The waiting threads of one node
 * get it in arrival order, and nodes take turns. An attempt that does not wait can take a free lock ahead of them. If an
 * acquisition throws, the caller does not hold the lock, and NGrid releases anything that the attempt may have
 * acquired. This interface is thread-safe.
 *
 * @since 1.4
 */
@ProviderType
public interface DistributedLock {
    /** The lease of a lock or singleton that specifies none. */
    Duration DEFAULT_LEASE = Duration.ofSeconds(15);

    /** The shortest lease. */
    Duration MIN_LEASE = Duration.ofSeconds(1);

    /** The longest lease. */
    Duration MAX_LEASE = Duration.ofHours(1);

    /**
     * Returns the name of this lock.
     *
     * @return the name
     */
    String name();

    /**
     * Acquires the lock if it is free. Ignores interrupts, and preserves the interrupt flag.
     *
     * @return the held lock, or an empty optional if it has another holder
     * @throws NGridException if the cluster refuses the call or does not respond within {@code operation.timeout}
     */
    Optional<HeldLock> tryAcquire();

    /**
     * Acquires the lock, waiting for it up to the given time. If the cluster is slow to respond, the call
     * may exceed that time by twice {@code operation.timeout}.
     *
     * @param wait how long to wait; with zero or less, one attempt is made
     * @return the held lock, or an empty optional if it still has another holder
     * @throws InterruptedException if the thread is interrupted
     * @throws NGridException if the cluster refuses the call, or is unavailable at the end of the wait
     */
    Optional<HeldLock> tryAcquire(Duration wait) throws InterruptedException;

    /**
     * Acquires the lock, waiting as long as it has another holder or the cluster is unavailable.
     *
     * @return the held lock
     * @throws InterruptedException if the thread is interrupted
     * @throws NotExecutedException if the node closes or the cluster refuses the call, for example because too many
     *     locks are held
     */
    HeldLock acquire() throws InterruptedException;
}
