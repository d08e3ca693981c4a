package io.ngrid.simulation;

import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import io.ngrid.runtime.LeaseTimer;
import java.util.UUID;

/** A lock that a node holds and renews during a {@link LoadSimulation}. */
final class LoadLock {
    final SimulatedNode node;
    private final SimulatedCluster cluster;
    private final LockAction.Renew renewal;
    private final LeaseTimer timer;

    LoadLock(SimulatedCluster cluster, SimulatedNode node, long leaseNanos) {
        this.cluster = cluster;
        this.node = node;
        String name = node + "-" + leaseNanos;
        timer = new LeaseTimer(leaseNanos, cluster.time().now());
        LockAction.Acquire acquire = new LockAction.Acquire(name, new UUID(0, 1), node.toString(), leaseNanos);
        Result.Locked locked = (Result.Locked)
                cluster.await(node.client().write(acquire, leaseNanos)).result();
        renewal = new LockAction.Renew(name, locked.token(), leaseNanos);
        step();
    }

    boolean isHeld() {
        return timer.isValid(cluster.time().now());
    }

    private void step() {
        long now = cluster.time().now();
        if (node.isUp() && !node.isPaused() && isHeld() && timer.isDue(now)) {
            var _ = timer.renew(
                    now,
                    () -> node.client().renew(renewal, renewal.leaseNanos()).thenAccept(done -> {
                        if (done.flag()) {
                            timer.acknowledged(now, cluster.time().now());
                        }
                    }));
        }
        cluster.time().at(now + LeaseTimer.RETRY_NANOS / 10, this::step);
    }
}
