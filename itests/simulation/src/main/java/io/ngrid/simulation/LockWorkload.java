package io.ngrid.simulation;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.runtime.LeaseTimer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Callers on all nodes compete for one lock [Q29]. Holders renew, write and release; some freeze, and write after they
 * have lost the lock. An operator sometimes breaks it. Checks that no two believe at the same time that they hold it,
 * each by its own drifting clock.
 */
final class LockWorkload {
    private static final long MILLI = 1_000_000;
    private static final String LOCK = "report";
    private static final Action CREATE = new CatalogAction.CreateQueue(
            new QueueSettings(LockMonitor.LEDGER, "bytes", List.of(), 2, FullPolicy.DROP_OLDEST));

    /** Starts a write on a node. */
    @FunctionalInterface
    interface Writer {
        CompletableFuture<GridClient.WriteResult> write(SimulatedNode node, Action action);
    }

    /** It outlives a restart of its node, which is the worst case for the lease. */
    private static final class Holder {
        final SimulatedNode node;
        final long token;
        final long leaseNanos;
        final LeaseTimer timer;
        long frozenUntil;
        boolean released;

        Holder(SimulatedNode node, long token, long leaseNanos, long sentAt) {
            this.node = node;
            this.token = token;
            this.leaseNanos = leaseNanos;
            this.timer = new LeaseTimer(leaseNanos, sentAt);
        }
    }

    private final SimulatedCluster cluster;
    private final Recorder recorder;
    private final SplittableRandom random;
    private final Writer writer;
    private final List<Holder> holders = new ArrayList<>();

    /** A jump of the leader's monotonic clock shortens leases by any amount, and then only fencing protects. */
    private final boolean clocksJump;

    private final boolean queues;

    private long acquisitions;

    LockWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder, SplittableRandom random, Writer writer) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.random = random;
        this.writer = writer;
        this.queues = plan.seed() > Plan.LAST_SEED_WITHOUT_COORDINATION;
        this.clocksJump = plan.meanIntervals().containsKey(Fault.CLOCK_JUMP);
    }

    void act() {
        SimulatedNode node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        if (random.nextInt(3) == 0 && KeyWorkload.isReady(node)) {
            if (node.client().hasCreated(CREATE)) {
                acquire(node);
            } else {
                writer.write(node, CREATE);
            }
        }
        if (random.nextInt(40) == 0 && KeyWorkload.isReady(node)) {
            long token = holders.isEmpty() || random.nextBoolean()
                    ? LockAction.Break.ANY_HOLDER
                    : holders.get(random.nextInt(holders.size())).token;
            writer.write(node, new LockAction.Break(LOCK, token));
        }
        for (Holder holder : List.copyOf(holders)) {
            if (cluster.time().now() >= holder.frozenUntil && KeyWorkload.isReady(holder.node)) {
                act(holder);
            }
        }
    }

    private void acquire(SimulatedNode node) {
        // Only a lease that is longer than the grace period [Q8] depends on log time across a change of leader.
        long lease = (random.nextInt(8) == 0 ? 8_000 : 1_000 + random.nextInt(500)) * MILLI;
        long sentAt = clock(node);
        LockAction.Acquire acquire = new LockAction.Acquire(LOCK, new UUID(0, ++acquisitions), node.toString(), lease);
        boolean waits = queues && acquisitions % 7 != 0;
        writer.write(node, waits ? new LockAction.Await(acquire, acquisitions % 5 != 0) : acquire)
                .thenAccept(done -> {
                    if (done.result() instanceof Result.Locked locked && locked.token() != 0) {
                        granted(new Holder(node, locked.token(), lease, sentAt));
                    }
                });
    }

    /** A belief begins only here and never resumes, so any overlap is visible here. */
    private void granted(Holder next) {
        for (Holder other : holders) {
            cluster.monitor()
                    .require(
                            clocksJump || !believes(next) || !believes(other),
                            "[Q29]",
                            () -> next.node + " holds the lock with token " + next.token + ", and " + other.node
                                    + " with token " + other.token);
        }
        holders.add(next);
    }

    private boolean believes(Holder holder) {
        return !holder.released && holder.timer.isValid(clock(holder.node));
    }

    private void act(Holder holder) {
        long now = clock(holder.node);
        int kind = random.nextInt(24);
        if (!believes(holder) || kind == 0) {
            holder.released = true;
            holders.remove(holder);
            write(holder); // as if it had been frozen just after checking the lock
            writer.write(holder.node, new LockAction.Release(LOCK, holder.token));
        } else if (kind == 1) {
            holder.frozenUntil = cluster.time().now() + random.nextLong(holder.leaseNanos + 1_500 * MILLI);
        } else if (kind < 6) {
            write(holder);
        } else if (holder.timer.isDue(now)) {
            var _ = holder.timer.renew(now, () -> renew(holder, now));
        }
    }

    private CompletableFuture<?> renew(Holder holder, long now) {
        return holder.node
                .application()
                .renew(new LockAction.Renew(LOCK, holder.token, holder.leaseNanos), holder.leaseNanos)
                .thenAccept(done -> {
                    if (done.flag()) {
                        holder.timer.acknowledged(now, clock(holder.node));
                    }
                });
    }

    /** The condition comes last, because its position must not matter. */
    private void write(Holder holder) {
        Action offer = new QueueAction.Offer(LockMonitor.LEDGER, List.of(Values.encode(recorder.newValue(), 0)));
        writer.write(
                holder.node,
                new CompositeAction.Atomically(List.of(), List.of(offer, new LockAction.Check(LOCK, holder.token))));
    }

    private long clock(SimulatedNode node) {
        return node.clock().at(cluster.time().now());
    }
}
