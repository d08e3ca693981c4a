package io.ngrid.testing;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.NodeInternals;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.RecordedElement;
import io.ngrid.runtime.worker.Consumption;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.held.HeldEntries;
import io.ngrid.spi.settings.Settings;
import io.ngrid.storage.NqueueStorageFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A test's node from one start to the next stop. */
final class Incarnation {
    /** A renewal must cover a whole step, and the longest lease is an hour. */
    private static final long MAX_STEP_NANOS = LockAction.MAX_LEASE_NANOS / 2;

    /** Independent of {@code operation.timeout}, which a test may set very low. */
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Shorter than the shortest lease of the AMQP server. */
    private static final long SAFE_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final NodeInternals internals;
    private final GridClient client;
    private final ManualTime time;
    private final HeldEntries held;

    /** The number of proposals that the result of the latest {@link #sync} is known to include. */
    private volatile long synced;

    /** Starts the node, and waits until it serves. */
    Incarnation(NGridConfig config, HeapDisk disk, ManualTime time, HeldEntries held) {
        this.held = held;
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
            var _ = ((NodeAdmin) node()).statusNow(); // publishes the state that node().state() reports
        } catch (RuntimeException | Error e) {
            node().close();
            throw e;
        }
    }

    NGridNode node() {
        return internals.node();
    }

    Scheduler scheduler() {
        return ((Scheduler.Host) node()).scheduler();
    }

    /**
     * The last applied state, which may lack recent writes.
     *
     * @throws NodeClosedException if the node has stopped, which a handler or another thread can cause at any time
     */
    GridState state() {
        GridState state = client.state();
        if (state == null) {
            throw new NodeClosedException("the test node has stopped");
        }
        return state;
    }

    /** Returns a state that includes all submitted writes, and in which everything that is due has taken effect. */
    GridState sync() {
        GridState state;
        do { // one entry processes a limited number of deadlines
            synced = time.proposals() + 1;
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
     * @param timeout the real time that workers get at a stop
     * @param betweenSteps throws to end the advance early
     */
    void advance(long nanos, Duration timeout, Runnable betweenSteps) {
        boolean drains = !Consumption.isInListener(); // a handler would wait for itself
        try {
            if (drains) {
                internals.workers().drain();
            }
            long due = scheduler().runDue();
            GridState state = sync();
            for (long left = nanos; left > 0; ) {
                if (drains) {
                    state = handleUrgent(state, left, timeout, betweenSteps);
                }
                long untilStop = Math.min(nanosUntil(due), drains ? nanosToNextGrant(state, left) : left);
                left -= step(state, Math.min(left, untilStop), drains);
                due = scheduler().runDue();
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

    /**
     * The AMQP server resumes its temporary queues on its own threads, and an earlier advance would let them expire. A queue that has no owner
     * after a whole lease would have expired in production too.
     */
    void awaitOwnersOfTemporaries() {
        long start = System.nanoTime();
        while (hasUnownedTemporary(state()) && System.nanoTime() - start < TemporaryQueue.LEASE.toNanos()) {
            LockSupport.parkNanos(ListenerRun.CHECK_NANOS);
        }
    }

    private boolean hasUnownedTemporary(GridState state) {
        var owned = internals.temporaries().renewedNames();
        return state.queues()
                .values()
                .exists(queue ->
                        queue.isTemporary() && !owned.contains(queue.settings().name()));
    }

    /** Renews what has a living owner, and adds time. Returns how much. */
    private long step(GridState before, long left, boolean stops) {
        long covered = Math.min(left, MAX_STEP_NANOS);
        List<Action> renewals = renewals(before, covered);
        renewals.addAll(clientRenewals(before, covered));
        renewals.stream()
                .map(action -> ClusterCalls.writeInternal(client, action, TIMEOUT_NANOS, response -> true))
                .toList()
                .forEach(CompletableFuture::join);
        boolean renewed = held.renewAhead(covered) || !renewals.isEmpty();
        GridState state = renewed ? sync() : before;
        long step = !renewed && clientRenewals(state, left).isEmpty() ? left : covered;
        if (!stops) { // a running worker would receive at each stop, and lose the lease in the next step
            time.add(step);
            return step;
        }
        step = Math.min(step, nanosToNextDeadline());
        // The AMQP server is not paused. If it has just leased a message, that lease must outlast the step.
        if (!clientRenewals(state, covered).isEmpty() || !time.addIfAt(synced, step)) {
            step = Math.min(step, SAFE_STEP_NANOS);
            time.add(step);
        }
        return step;
    }

    /** Lets the workers receive what would be lost in the rest of the advance: the grants of a rate, and elements that could expire. */
    private GridState handleUrgent(GridState before, long left, Duration timeout, Runnable check) {
        Map<String, Long> receipts = new HashMap<>();
        for (String name : internals.workers().queues()) {
            ReadOnlyQueue queue = before.queue(name);
            if (queue != null
                    && DeliveryLimits.receivable(queue, before.time(), 1) > 0
                    && (DeliveryLimits.rate(queue) != null
                            || Settings.KEY_RATE.isSet(queue.settings().deliveries())
                            || expiresBy(queue, before.time() + left))) {
                receipts.put(name, queue.totals().receipts());
            }
        }
        if (receipts.isEmpty()) {
            return before;
        }
        internals.workers().resume();
        long start = System.nanoTime();
        while (!receipts.isEmpty()) {
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) > 0) {
                throw new AssertionError("elements of " + receipts.keySet()
                        + " would expire in this advance, or miss their turn in a delivery.rate, and the workers have not handled them in "
                        + timeout.toMillis() + " ms of real time; close the workers first, or call setRunTimeout");
            }
            check.run();
            LockSupport.parkNanos(ListenerRun.CHECK_NANOS);
            GridState state = state();
            receipts.keySet().retainAll(internals.workers().queues());
            receipts.entrySet().removeIf(entry -> isIdle(state, entry.getKey(), entry.getValue()));
        }
        internals.workers().drain();
        return sync();
    }

    /** The time until a rate lets a worker receive a ready element; at most the rest of the advance. */
    private long nanosToNextGrant(GridState state, long left) {
        long earliest = left;
        for (String name : internals.workers().queues()) {
            ReadOnlyQueue queue = state.queue(name);
            if (queue != null && queue.available() > 0) {
                long nanos = DeliveryLimits.nextDelivery(queue, state.time()) - state.time();
                earliest = nanos > 0 ? Math.min(earliest, nanos) : earliest;
            }
        }
        return earliest;
    }

    private static boolean expiresBy(ReadOnlyQueue queue, long logTime) {
        long next = QueueTimes.nextToExpire(queue);
        return QueueTimes.firstExpired(queue, logTime) != Long.MAX_VALUE
                || QueueTimes.firstExpiredPublication(queue, logTime) != Long.MAX_VALUE
                || (next != Long.MAX_VALUE && QueueTimes.expiry(queue, next) <= logTime);
    }

    /** Ignores the deliveries of clients, and those up to a receipt, which the test itself may hold. */
    static boolean isIdle(GridState state, String name, long earlierReceipts) {
        ReadOnlyQueue queue = state.queue(name);
        if (queue == null) {
            return true;
        }
        for (Iterator<RecordedElement> leases = queue.leasesFrom(0); leases.hasNext(); ) {
            DeliveryRecord lease = leases.next().record();
            if (lease.receipt() > earlierReceipts && !lease.lastError().forClient()) {
                return false;
            }
        }
        return DeliveryLimits.receivable(queue, state.time(), 1) == 0;
    }

    /** The renewals that the AMQP server would send for the messages of its clients during a step. */
    private static List<Action> clientRenewals(GridState state, long step) {
        List<Action> renewals = new ArrayList<>();
        for (ReadOnlyQueue queue : state.queues().values()) {
            queue.leasesFrom(0).forEachRemaining(lease -> {
                DeliveryRecord record = lease.record();
                if (record.lastError().forClient() && record.deadline() <= state.time() + step) {
                    DeliveryRef delivery = new DeliveryRef(
                            queue.settings().name(), queue.created(), lease.sequence(), record.receipt());
                    renewals.add(new DeliveryAction.Extend(delivery, DeliveryAction.MAX_LEASE_NANOS));
                }
            });
        }
        return renewals;
    }

    private long nanosUntil(long epochMillis) {
        return Math.max(
                1, TimeUnit.NANOSECONDS.convert(Duration.between(time.instant(), Instant.ofEpochMilli(epochMillis))));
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
        var _ = ClusterCalls.write(client, action, TIMEOUT_NANOS);
    }
}
