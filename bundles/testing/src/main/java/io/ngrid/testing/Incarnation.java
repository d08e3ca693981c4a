package io.ngrid.testing;

import io.ngrid.api.Delivery;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.NodeInternals;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.view.NodeView;
import io.ngrid.storage.NqueueStorageFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A test's node from one start to the next stop. */
final class Incarnation {
    /** A renewal must cover a whole step, and the longest lease is an hour. */
    private static final long MAX_STEP_NANOS = LockAction.MAX_LEASE_NANOS / 2;

    /** Independent of {@code operation.timeout}, which a test may set very low. */
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final NodeInternals internals;
    private final GridClient client;
    private final ManualTime time;

    /** Starts the node, and waits until it serves. */
    Incarnation(NGridConfig config, HeapDisk disk, ManualTime time) {
        this.time = time;
        internals = NodeInternals.start(
                config,
                new NodeDependencies(
                        (options, listener) -> new NoPeers(),
                        new CoreElectionFactory(),
                        time,
                        new NqueueStorageFactory(),
                        () -> disk,
                        new ThreadLanes(config.nodeId()),
                        new Random(),
                        FeatureLevel.LATEST,
                        time));
        client = internals.client();
        try {
            sync();
            var unused = ((NodeView) node()).statusNow(); // publishes the state that node().state() reports
        } catch (RuntimeException | Error e) {
            node().close();
            throw e;
        }
    }

    NGridNode node() {
        return internals.node();
    }

    /** The last applied state, which may lack recent writes. */
    GridState state() {
        return Objects.requireNonNull(client.state());
    }

    /** Returns a state that includes all submitted writes, and in which everything that is due has taken effect. */
    GridState sync() {
        GridState state;
        do { // one entry processes a limited number of deadlines
            write(new CatalogAction.RenewTemporary(List.of(), 1)); // changes nothing
            node().catchUp();
            state = state();
        } while (state.expiry().firstEffect() <= state.time());
        return state;
    }

    /**
     * Advances log time while the workers are paused, so that their leases do not expire by chance. It stops at each
     * deadline, so that an element is ready between the end of its delay and the end of its TTL, for example.
     *
     * @param betweenSteps throws to end the advance early
     */
    void advance(long nanos, Runnable betweenSteps) {
        boolean drains = Delivery.current().isEmpty(); // a handler would wait for itself
        try {
            if (drains) {
                internals.workers().drain();
            }
            GridState state = sync();
            for (long left = nanos; left > 0; ) {
                long covered = Math.min(left, MAX_STEP_NANOS);
                List<Action> renewals = renewals(state, covered);
                renewals.forEach(this::write);
                long step = renewals.isEmpty() ? left : covered;
                if (drains) { // a running worker would receive at each stop, and lose the lease in the next step
                    step = Math.min(step, nanosToNextDeadline());
                }
                time.add(step);
                left -= step;
                state = sync();
                if (left > 0) {
                    betweenSteps.run();
                }
            }
        } finally {
            if (drains) {
                internals.workers().resume();
            }
        }
    }

    private long nanosToNextDeadline() {
        GridState state = state();
        return Math.max(1, state.expiry().firstEffect() - state.time());
    }

    /** The renewals that the owners of locks and temporary queues would send during a step. */
    private List<Action> renewals(GridState state, long step) {
        List<Action> renewals = new ArrayList<>();
        Set<Long> tokens = internals.locks().renewedTokens();
        state.locks().byName().forEach((name, lock) -> {
            if (tokens.contains(lock.token()) && state.isHeld(lock) && !lock.broken()) {
                long lease = Math.min(step + lock.leaseNanos(), LockAction.MAX_LEASE_NANOS);
                renewals.add(new LockAction.Renew(name, lock.token(), lease));
            }
        });
        for (String name : internals.temporaries().renewedNames()) {
            renewals.add(new CatalogAction.RenewTemporary(List.of(name), step + TemporaryQueue.LEASE.toNanos()));
        }
        return renewals;
    }

    private void write(Action action) {
        var unused = ClusterCalls.write(client, action, TIMEOUT_NANOS);
    }
}
