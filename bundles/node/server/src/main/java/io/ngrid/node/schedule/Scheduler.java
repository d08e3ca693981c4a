package io.ngrid.node.schedule;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.ProvisionalParts;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.Schedules;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the schedules that one node declares, once a second. Its thread exists only while there are any. Thread-safe. */
public final class Scheduler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
    private static final long TICK_MILLIS = 1_000;

    /** Implemented by the node. */
    public interface Host {
        Scheduler scheduler();
    }

    private final String node;
    private final ScheduleStore store;
    private final MedianClock clock;
    private final PeerSchedules peers = new PeerSchedules(System::nanoTime);
    private final TaskTimer timer;
    private final Map<String, Registration> registered = new ConcurrentSkipListMap<>();
    /** Held while schedules are advanced, which blocks on the cluster. */
    private final Object running = new Object();

    private TaskTimer.@Nullable Task tick; // guarded by this

    public Scheduler(NodeId node, ScheduleStore store, MedianClock clock) {
        this.node = node.value();
        this.store = store;
        this.clock = clock;
        this.timer = new TaskTimer("ngrid-" + node + "-schedules");
    }

    public MedianClock clock() {
        return clock;
    }

    public PeerSchedules peers() {
        return peers;
    }

    /** The schedules that this node runs, for its peers. It does not block. */
    public PeerSchedules.Report report() {
        long appliedIndex = store.appliedIndex();
        return new PeerSchedules.Report(
                appliedIndex,
                registered.values().stream()
                        .filter(each -> !each.deleted)
                        .map(each -> PeerSchedules.hash(each.name))
                        .collect(Collectors.toSet()));
    }

    public Schedules admin() {
        return new ScheduleAdmin(store, clock);
    }

    /** See {@link io.ngrid.api.NGridNode#schedule}. */
    public ScheduleRegistration schedule(Schedule schedule, AtomicPart offer, String bundle) {
        Definition definition = Definition.of(schedule, offer);
        store.checkStepsIfAvailable(definition);
        ProvisionalParts provisional = store.provisional(offer);
        return register(
                definition,
                provisional.isEmpty()
                        ? null
                        : () -> Definition.of(schedule, provisional.resolve().getFirst()),
                bundle,
                false);
    }

    /**
     * Starts a schedule without blocking.
     *
     * @param owner a bundle or a file; empty in plain Java
     * @param ambiguous whether the node has several definitions of this name, so that none may replace the stored one
     */
    public Registration register(Definition definition, String owner, boolean ambiguous) {
        return register(definition, null, owner, ambiguous);
    }

    private synchronized Registration register(
            Definition definition, @Nullable Supplier<Definition> resolver, String owner, boolean ambiguous) {
        if (timer.isClosed()) {
            throw new NodeClosedException("not executed: the node is closed");
        }
        Registration existing = registered.get(definition.name);
        if (existing != null && !existing.deleted) {
            throw new ConfigurationException("schedule " + definition.name + " is already declared on this node"
                    + (existing.owner.isEmpty()
                            ? "; close that registration first"
                            : " by " + existing.owner + "; remove that declaration")
                    + ", or choose another name");
        }
        Registration added = new Registration(
                definition.name, owner, new ScheduleRunner(node, definition, resolver, ambiguous, store, clock, peers));
        tickAfter(0);
        registered.put(definition.name, added);
        return added;
    }

    /**
     * Ends this node's earlier declaration of a schedule, unless the node runs it. It does not block.
     *
     * @return false if the node is closed
     */
    public synchronized boolean withdrawLater(String name) {
        if (timer.isClosed()) {
            return false;
        }
        if (!registered.containsKey(name)) {
            new Registration(name, "", null).deleteLater();
        }
        return true;
    }

    private synchronized void tickAfter(long millis) {
        TaskTimer.Task next = timer.schedule(TimeUnit.MILLISECONDS.toNanos(millis), this::tick);
        if (tick != null) {
            tick.cancel();
        }
        tick = next;
    }

    private void tick() {
        synchronized (this) {
            if (registered.isEmpty()) {
                return;
            }
            tickAfter(TICK_MILLIS - Math.floorMod(clock.millis(), TICK_MILLIS));
        }
        try {
            var _ = runDue();
        } catch (NGridException e) { // the node reports why it cannot serve
            LOG.debug("schedules wait for the cluster: {}", e.getMessage());
        }
    }

    /** Offers everything that is due. Returns the next due time in epoch milliseconds, or {@link Long#MAX_VALUE}. */
    public long runDue() {
        long next = Long.MAX_VALUE;
        synchronized (running) {
            if (!registered.isEmpty()) {
                store.catchUp();
                SharedCommits commits = new SharedCommits(store);
                for (Registration each : registered.values()) {
                    next = Math.min(next, each.run(commits));
                }
                commits.flush();
            }
        }
        return next;
    }

    public Stream<NodeCondition> conditions() {
        if (registered.isEmpty()) {
            return Stream.empty();
        }
        Stream<NodeCondition> clocks = clock.outliers().entrySet().stream()
                .map(each -> NodeCondition.of(
                        FindingType.SCHEDULE_CLOCK,
                        "node",
                        each.getKey().value(),
                        "the clock of " + each.getKey() + " is about "
                                + Printable.duration(
                                        Duration.ofMinutes(Math.round(Math.abs(each.getValue()) / 60_000.0)))
                                + (each.getValue() > 0 ? " ahead of" : " behind")
                                + " the median of the nodes' clocks, which schedules follow"));
        return Stream.concat(clocks, registered.values().stream().flatMap(Registration::conditions));
    }

    public void bundleStopped(String bundle) {
        registered.values().stream().filter(each -> each.owner.equals(bundle)).forEach(Registration::close);
    }

    /** Starts no further occurrences. One that is in flight ends with the node's other calls. */
    @Override
    public synchronized void close() {
        timer.shutdown();
        registered.clear();
    }

    /** One declaration on this node. */
    public final class Registration implements ScheduleRegistration {
        private final String name;
        private final String owner;
        /** Null if it only withdraws a declaration. */
        private final @Nullable ScheduleRunner runner;
        /** It stays registered until the cluster has recorded the deletion. */
        private volatile boolean deleted;

        private Registration(String name, String owner, @Nullable ScheduleRunner runner) {
            this.name = name;
            this.owner = owner;
            this.runner = runner;
        }

        private Stream<NodeCondition> conditions() {
            return runner == null ? Stream.empty() : runner.conditions();
        }

        private long run(SharedCommits commits) {
            if (deleted || runner == null) {
                try {
                    withdraw();
                } catch (ConfigurationException | StorageFullException e) { // must not stop the other schedules
                    LOG.debug("the deletion of schedule {} is retried: {}", name, e.getMessage());
                }
                return Long.MAX_VALUE;
            }
            ScheduleStore.Change due = runner.plan(() -> !deleted && registered.get(name) == this);
            if (due != null) {
                commits.add(runner, due);
            }
            return runner.nextDue();
        }

        private void withdraw() {
            var _ = store.change(
                    name,
                    clock.millis(),
                    state -> new ScheduleState.Step(state.withoutNodes(Set.of(node)), ScheduleState.NEVER));
            registered.remove(name, this);
        }

        /** Like {@link #delete}, without waiting. */
        public void deleteLater() {
            synchronized (Scheduler.this) {
                if (registered.computeIfAbsent(name, absent -> this) != this) {
                    throw new IllegalStateException(
                            "schedule " + name + " was registered again; delete it through that registration");
                }
                deleted = true;
                tickAfter(0);
            }
        }

        @Override
        public void delete() {
            deleteLater();
            store.catchUp(); // without a quorum, the holder of the lock would add its own timeout
            synchronized (running) {
                withdraw();
            }
        }

        @Override
        public void close() {
            if (!deleted) {
                registered.remove(name, this);
            }
        }
    }
}
