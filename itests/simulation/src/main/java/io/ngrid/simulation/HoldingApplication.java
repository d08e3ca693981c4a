package io.ngrid.simulation;

import static io.ngrid.simulation.Text.bytes;
import static io.ngrid.simulation.Text.text;

import io.ngrid.api.LossPolicy;
import io.ngrid.api.NotExecutedException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.map.ClusterLeases;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Owner;
import io.ngrid.runtime.EntryLeases.Renewal;
import io.ngrid.runtime.EntryLeases.Stored;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.spi.held.EntryState;
import io.ngrid.spi.held.EntryState.Phase;
import io.ngrid.spi.held.EntryState.Put;
import io.ngrid.spi.held.EntryState.Removal;
import io.ngrid.spi.held.EntryState.Write;
import io.ngrid.spi.held.SharedLease;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An application that holds, updates and closes entries with the real {@link EntryState} and {@link SharedLease} [Q52]
 * [Q55]. It takes the place of their threads, and checks the invariants of each phase and the promises of a handle
 * after every event. It outlives its node, as in a container.
 *
 * <p>A handle is not held a lease after its last acknowledgement, nor once its replica shows another value. It reports
 * each loss once, never replaces or removes the value of another writer, and puts nothing after it is closed.
 */
final class HoldingApplication {
    private static final String MAP = HeldEntryMonitor.MAP;
    private static final String RULE = "[Q52]";
    private static final long LEASE_NANOS = SimulatedCluster.SECOND;
    private static final long TIMEOUT_NANOS = SimulatedCluster.SECOND;
    private static final int MAX_OPEN = 3;
    private static final int KEYS = 8;

    /** A state machine, with a separate record of what its application has seen. */
    private static final class Handle {
        final String name;
        final LossPolicy policy;
        final EntryState<SharedLease> state;
        Phase phase = Phase.HELD;
        String wanted;
        long acknowledgedAt;
        boolean updating;
        boolean closed;

        Handle(String name, LossPolicy policy, EntryState<SharedLease> state, String wanted, long now) {
            this.name = name;
            this.policy = policy;
            this.state = state;
            this.wanted = wanted;
            this.acknowledgedAt = now;
        }
    }

    /** An owner, and when the cluster last acknowledged its renewal. */
    private static final class Term {
        final Owner owner;

        @Nullable
        Long acknowledgedAt;

        Term(Owner owner) {
            this.owner = owner;
        }
    }

    private final SimulatedCluster cluster;
    private final InvariantMonitor monitor;
    private final SimulatedNode node;
    private final SplittableRandom random;
    private final long prefix;
    private final List<Handle> handles = new ArrayList<>();
    private final Map<LossPolicy, SharedLease> owners = new EnumMap<>(LossPolicy.class);
    private final Map<SharedLease, Term> terms = new IdentityHashMap<>();
    private final List<CompletableFuture<?>> pending = new ArrayList<>();
    private long renewedAt;
    private int holding;
    private long numbers;

    HoldingApplication(SimulatedCluster cluster, SimulatedNode node, SplittableRandom random) {
        this.cluster = cluster;
        this.monitor = cluster.monitor();
        this.node = node;
        this.random = random;
        this.prefix = random.nextLong(1, Long.MAX_VALUE);
        this.renewedAt = now();
        cluster.onCrash(crashed -> {
            if (crashed.equals(node)) { // its calls would never complete
                List.copyOf(pending).forEach(call -> call.completeExceptionally(new IllegalStateException("crashed")));
            }
        });
    }

    int pending() {
        return pending.size();
    }

    private long now() {
        return node.clock().at(cluster.time().now());
    }

    /** Only the methods that never block are used. */
    private @Nullable EntryLeases replica() {
        return node.isUp() ? new ClusterLeases(node.client(), TIMEOUT_NANOS, () -> "", () -> true) : null;
    }

    private String clusterId() {
        EntryLeases replica = replica();
        return replica == null ? "" : replica.clusterId();
    }

    private @Nullable Stored find(Lease lease) {
        EntryLeases replica = replica();
        return replica == null ? null : replica.find(MAP, lease);
    }

    private boolean isOurs(@Nullable Stored stored) {
        UUID owner = stored == null ? null : stored.owner();
        return owner != null && owner.getMostSignificantBits() == prefix;
    }

    /** Makes a call of the application, on a node that has the map. */
    void act() {
        List<Handle> open = handles.stream().filter(handle -> !handle.closed).toList();
        int kind = random.nextInt(40);
        if (kind < 15 && open.size() + holding < MAX_OPEN) {
            hold();
        } else if (kind == 15) {
            owners.values().forEach(SharedLease::release);
            owners.clear();
            closeAll();
        } else if (!open.isEmpty()) {
            Handle handle = open.get(random.nextInt(open.size()));
            if (kind < 20 || (kind < 30 && handle.phase == Phase.LOST)) {
                close(handle);
            } else if (!handle.updating) {
                update(handle, handle.name + "/" + ++numbers);
            }
        }
    }

    /** Does the periodic work, unless the process is paused. */
    void tick() {
        if (node.isPaused()) {
            return;
        }
        handles.forEach(this::check);
        handles.removeIf(handle -> handle.phase == Phase.CLOSED);
        if (clusterId().isEmpty()) {
            return;
        }
        if (now() - renewedAt >= LEASE_NANOS / LeaseTimer.RENEWALS_PER_LEASE) {
            renewedAt = now();
            renew();
        }
        for (Handle handle : List.copyOf(handles)) {
            recover(handle);
            remove(handle);
        }
    }

    private SharedLease nextOwner(LossPolicy policy) {
        SharedLease owner = owners.get(policy);
        if (owner == null || owner.hasTimedOut(now())) {
            Owner id = new Owner(new UUID(prefix, ++numbers), "application", LEASE_NANOS);
            owner = new SharedLease(id, policy == LossPolicy.HOLD_AGAIN, now(), dropped -> {});
            owners.put(policy, owner);
            terms.put(owner, new Term(id));
        }
        return owner;
    }

    private Term term(SharedLease owner) {
        return Objects.requireNonNull(terms.get(owner));
    }

    private void hold() {
        LossPolicy policy = random.nextBoolean() ? LossPolicy.HOLD_AGAIN : LossPolicy.GIVE_UP;
        String name = node + "-" + ++numbers;
        Lease lease = new Lease(bytes("member-" + random.nextInt(KEYS)), EntryLeases.ANY_VERSION, LEASE_NANOS);
        Put put = new Put(clusterId(), lease, bytes(name + "/0"));
        SharedLease by = nextOwner(policy);
        holding++;
        write(action(put, by), (result, error) -> {
            holding--;
            if (result instanceof Result.Count version) {
                EntryState<SharedLease> state = new EntryState<>(policy, null, put, version.value(), by, now());
                Handle handle = new Handle(name, policy, state, text(put.value()), now());
                handles.add(handle);
                if (by.isReleased()) {
                    close(handle);
                }
            }
        });
    }

    private Action action(Put put, SharedLease by) {
        long version = put.expected().version();
        MapAction.Condition condition = version == EntryLeases.ANY_VERSION
                ? MapAction.Condition.ALWAYS
                : version == EntryLeases.ABSENT ? MapAction.Condition.ABSENT : MapAction.Condition.VERSION;
        MapAction.Put action =
                new MapAction.Put(MAP, put.expected().key(), put.value(), condition, Math.max(0, version));
        return new OwnerAction.Hold(action, term(by).owner);
    }

    private void update(Handle handle, String value) {
        check(handle);
        Put put = handle.state.admitUpdate(bytes(value)) ? handle.state.startUpdate(bytes(value)) : null;
        if (put == null) {
            handle.wanted = value;
            return;
        }
        handle.updating = true;
        send(handle, put, executed -> {
            handle.updating = false;
            if (executed) {
                handle.wanted = value;
            }
        });
    }

    private void recover(Handle handle) {
        if (handle.updating || !handle.state.needsRecovery()) {
            return;
        }
        byte[] unwritten = handle.state.unwrittenValue();
        if (unwritten != null) {
            monitor.reached(CoordinationCase.HANDLE_REPEATED_UPDATE);
            require(handle, text(unwritten).equals(handle.wanted), "repeats an old update");
            update(handle, text(unwritten));
            return;
        }
        Stored stored = find(handle.state.lookup(clusterId()));
        Put put = handle.state.planRewrite(clusterId(), stored, isOurs(stored));
        if (put != null && handle.state.startRewrite()) {
            if (put.expected().version() != EntryLeases.ABSENT) {
                monitor.reached(CoordinationCase.HANDLE_REPLACED_UNCERTAIN_WRITE);
            }
            send(handle, put, executed -> {});
        }
    }

    /** @param onEnd receives whether the put may have been executed */
    private void send(Handle handle, Put put, Consumer<Boolean> onEnd) {
        require(handle, !handle.closed, "writes after it was closed");
        require(handle, handle.phase != Phase.LOST, "writes after it has given up");
        SharedLease by = nextOwner(handle.policy);
        write(action(put, by), (result, error) -> {
            boolean executed = !(error instanceof NotExecutedException);
            onEnd.accept(executed);
            if (error != null) {
                handle.state.writeFailed(put, executed);
            } else {
                long version = result instanceof Result.Count count ? count.value() : 0;
                if (version != 0) {
                    StoredValue replaced = monitor.states
                            .at(version - 1)
                            .value(MAP, put.expected().key());
                    // A put that requires an absent key can share its log entry with the expiry of the previous value.
                    require(
                            handle,
                            put.expected().version() == EntryLeases.ABSENT || isValueOf(handle, replaced),
                            "has replaced the value of another writer");
                    handle.acknowledgedAt = now();
                }
                handle.state.written(put, version, by, now());
            }
            if (handle.closed) {
                monitor.reached(CoordinationCase.HANDLE_CLOSED_DURING_PUT);
            }
            observe(handle);
        });
    }

    private static boolean isValueOf(Handle handle, @Nullable StoredValue stored) {
        return stored != null && text(stored.value()).startsWith(handle.name + "/");
    }

    private void renew() {
        List<SharedLease> renewed = new ArrayList<>();
        for (Handle handle : List.copyOf(handles)) {
            EntryState<SharedLease> state = handle.state;
            if (state.needsListing()) {
                state.joinOwner(nextOwner(handle.policy));
            }
            SharedLease owner = state.owner();
            if (owner != null && !owner.isReleased() && !owner.hasTimedOut(now()) && !renewed.contains(owner)) {
                renewed.add(owner);
            }
        }
        for (SharedLease owner : renewed) {
            renew(
                    owner,
                    handles.stream()
                            .filter(handle -> owner.equals(handle.state.owner())
                                    && handle.state.needsListing()
                                    && handle.state.startListing(owner))
                            .toList());
        }
    }

    private void renew(SharedLease owner, List<Handle> listed) {
        List<Lease> leases = listed.stream().map(handle -> handle.state.lease()).toList();
        Action action = new OwnerAction.Renew(MAP, List.of(new Renewal(term(owner).owner, LEASE_NANOS, leases)));
        track(node.client().renew(action, TIMEOUT_NANOS), (result, error) -> {
            SharedLease by = null;
            if (result instanceof Result.Touched) {
                term(owner).acknowledgedAt = now();
                by = owner.renewed(now()) ? owner : null;
            }
            for (int i = 0; i < listed.size(); i++) {
                Handle handle = listed.get(i);
                long version = leases.get(i).version();
                if (result instanceof Result.Touched touched) {
                    boolean found = !touched.missed().contains(i);
                    if (found) {
                        handle.acknowledgedAt = now();
                    }
                    handle.state.renewed(version, found, by, now());
                }
                handle.state.endListing(owner, version);
                observe(handle);
            }
        });
    }

    void closeAll() {
        handles.stream().filter(handle -> !handle.closed).toList().forEach(this::close);
    }

    private void close(Handle handle) {
        Stored stored = find(handle.state.lease());
        var _ = handle.state.close(now(), clusterId(), stored, isOurs(stored));
        handle.closed = true;
        observe(handle);
    }

    private void remove(Handle handle) {
        Removal<SharedLease> removal = handle.state.startRemoval(clusterId());
        if (removal == null) {
            return;
        }
        Lease lease = removal.lease();
        require(handle, handle.closed && !handle.updating, "is removed too early");
        require(
                handle,
                isValueOf(handle, monitor.states.at(lease.version()).value(MAP, lease.key())),
                "removes the value of another writer");
        SharedLease released = removal.released();
        write(
                released == null
                        ? new MapAction.Remove(MAP, lease.key(), lease.version())
                        : new OwnerAction.Release(MAP, term(released).owner.id()),
                (result, error) -> {
                    handle.state.removalEnded(error == null);
                    observe(handle);
                });
    }

    private void write(Action action, BiConsumer<@Nullable Result, @Nullable Throwable> onEnd) {
        track(node.client().write(action, TIMEOUT_NANOS), onEnd);
    }

    private void track(
            CompletableFuture<GridClient.WriteResult> call, BiConsumer<@Nullable Result, @Nullable Throwable> onEnd) {
        CompletableFuture<Result> outcome = new CompletableFuture<>();
        pending.add(outcome);
        var _ = outcome.whenComplete((result, error) -> {
            pending.remove(outcome);
            try {
                onEnd.accept(result, error);
            } catch (RuntimeException e) { // the future would hide it
                monitor.fail("[S4]", "an application on " + node + " cannot handle " + result + ": " + e);
            }
        });
        var _ = call.whenComplete((done, error) -> {
            if (error == null) {
                outcome.complete(done.result());
            } else {
                outcome.completeExceptionally(error);
            }
        });
    }

    /** Does what {@code isHeld} does, and compares the answer with the acknowledgements and the replica. */
    private void check(Handle handle) {
        EntryLeases replica = replica();
        Lease lease = handle.state.lease();
        handle.state.check(now(), clusterId(), replica != null && replica.isGone(MAP, lease));
        observe(handle);
        if (!handle.state.isHeld()) {
            return;
        }
        SharedLease owner = handle.state.owner();
        Long shared = owner == null ? null : term(owner).acknowledgedAt;
        require(
                handle,
                now() - handle.acknowledgedAt < LEASE_NANOS || (shared != null && now() - shared < LEASE_NANOS),
                "is held a whole lease after the last acknowledgement");
        GridState applied = node.isUp() ? node.client().state() : null;
        if (applied != null && applied.appliedIndex() >= lease.version() && !handle.updating) {
            require(
                    handle,
                    isValueOf(handle, applied.value(MAP, lease.key())),
                    "is held although its node knows better");
        }
    }

    /** Checks the last transition and the invariant of the resulting phase. */
    private void observe(Handle handle) {
        EntryState<SharedLease> state = handle.state;
        Phase before = handle.phase;
        Phase phase = state.phase();
        Write write = state.write();
        boolean resumes = handle.policy == LossPolicy.HOLD_AGAIN;
        boolean idleOrUpdating = write == Write.NONE || write == Write.UPDATE;
        boolean unowned = state.owner() == null && !state.needsListing();
        boolean valid = switch (phase) {
            case HELD -> idleOrUpdating && before != Phase.LOST;
            case LAPSED -> resumes && idleOrUpdating && before != Phase.RECOVERING;
            case RECOVERING -> resumes && unowned && write != Write.REMOVAL;
            case LOST -> !resumes && unowned && idleOrUpdating;
            case CLOSING -> !state.needsListing() && before != Phase.CLOSED;
            case CLOSED -> unowned && (write == Write.NONE || write == Write.REMOVAL);
        };
        require(handle, valid && state.isClosed() == handle.closed, "breaks its invariant after " + before);
        require(handle, phase == Phase.HELD || !state.isHeld(), "is held");
        require(handle, (write == Write.UPDATE) == handle.updating, "is wrong about its update");
        require(
                handle,
                (state.unreportedLoss() != null) == (before == Phase.HELD && state.isLost()),
                "does not report exactly one loss after " + before);
        state.lossReported();
        if (phase == Phase.HELD && before != Phase.HELD) {
            monitor.reached(
                    before == Phase.LAPSED ? CoordinationCase.HANDLE_RESUMED : CoordinationCase.HANDLE_REWRITTEN);
        } else if (phase == Phase.LOST) {
            monitor.reached(CoordinationCase.HANDLE_GAVE_UP);
        }
        handle.phase = phase;
    }

    private void require(Handle handle, boolean condition, String violation) {
        monitor.require(
                condition,
                RULE,
                () -> "a handle " + violation + ": " + handle.name + ", " + handle.policy + ", " + handle.state);
    }

    /** Whether each open entry with {@code HOLD_AGAIN} is held with its latest value, or waits for a key that another handle holds. */
    boolean hasRecovered(List<HoldingApplication> all) {
        return handles.stream()
                .filter(handle -> !handle.closed && handle.policy == LossPolicy.HOLD_AGAIN)
                .allMatch(handle -> {
                    StoredValue stored = monitor.states
                            .latest()
                            .value(MAP, handle.state.lease().key());
                    return handle.state.isHeld()
                            ? stored != null && text(stored.value()).equals(handle.wanted)
                            : all.stream()
                                    .flatMap(other -> other.handles.stream())
                                    .anyMatch(other -> other.state.isHeld() && isValueOf(other, stored));
                });
    }

    boolean hasHandles() {
        return !handles.isEmpty();
    }

    @Override
    public String toString() {
        return handles.stream()
                .map(handle -> handle.name + " " + handle.state)
                .toList()
                .toString();
    }
}
