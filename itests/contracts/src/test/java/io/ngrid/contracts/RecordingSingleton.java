package io.ngrid.contracts;

import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.HeldLock;
import java.util.concurrent.CompletableFuture;

/** A singleton that reports its starts and stops. */
final class RecordingSingleton implements ClusterSingleton {
    final CompletableFuture<HeldLock> started = new CompletableFuture<>();
    final CompletableFuture<Boolean> heldAtStop = new CompletableFuture<>();

    @Override
    public void start(HeldLock lock) {
        started.complete(lock);
    }

    @Override
    public void stop() {
        heldAtStop.complete(started.join().isHeld());
    }
}
