package io.ngrid.management.operations;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NotExecutedException;
import io.ngrid.spi.admin.NodeAdmin;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs the operators' creates and sets one at a time in the cluster, each on a replica that includes all earlier ones. They read settings
 * and then write, and no replicated command is conditional on settings: a creation adds its own to a queue or map that exists.
 *
 * <p>Applications do not take the lock. If one creates a queue between an operator's read and write, the settings are those that result
 * from the operator being first.
 *
 * @param timeout the longest wait for the lock, and for this node to catch up
 */
public record SettingsLock(NodeAdmin view, Duration timeout) {
    public static final String NAME = "io.ngrid.settings";

    private static final long POLL_MILLIS = 10;

    /** Outlasts the lease of a holder whose node has died. */
    SettingsLock(NodeAdmin view) {
        this(view, DistributedLock.DEFAULT_LEASE.multipliedBy(2));
    }

    public <T> T run(Supplier<T> change) {
        DistributedLock lock = view.managedNode().lock(NAME, DistributedLock.DEFAULT_LEASE);
        // Unlike a wait, this reports an unavailable cluster within operation.timeout.
        Optional<HeldLock> acquired = lock.tryAcquire();
        try (HeldLock held = acquired.isPresent() ? acquired.get() : await(lock)) {
            awaitApplied(held);
            return change.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NotExecutedException("not executed: interrupted", e);
        }
    }

    private HeldLock await(DistributedLock lock) throws InterruptedException {
        return lock.tryAcquire(timeout)
                .orElseThrow(() -> new NotExecutedException("not executed: another create or set holds the lock " + NAME
                        + "; retry, or see its holder with ngrid:lock-list"));
    }

    /** A replica that shows the acquisition has also applied every earlier change. */
    private void awaitApplied(HeldLock held) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        view.statusNow();
        while (view.locks().stream().noneMatch(lock -> lock.token() == held.token()) || !held.isHeld()) {
            if (!held.isHeld() || deadline - System.nanoTime() <= 0) {
                throw new NotExecutedException(
                        "not executed: this node lags behind the cluster; retry when it has caught up, or use another node");
            }
            Thread.sleep(POLL_MILLIS);
            view.statusNow();
        }
    }
}
