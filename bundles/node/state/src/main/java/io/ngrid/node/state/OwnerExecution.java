package io.ngrid.node.state;

import static java.util.Objects.requireNonNull;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.MapEvent;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.Owner;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Renewal;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Executes the actions on the owners of held entries, and ends their entries [Q55]. */
final class OwnerExecution {
    private final Execution execution;
    private final MapExecution entries;
    private final long now;

    OwnerExecution(Execution execution, MapExecution entries) {
        this.execution = execution;
        this.entries = entries;
        this.now = execution.now();
    }

    Result run(OwnerAction action) {
        return switch (action) {
            case OwnerAction.Renew renew -> execute(renew);
            case OwnerAction.Hold hold -> execute(hold);
            case OwnerAction.Release release -> execute(release);
        };
    }

    private Result execute(OwnerAction.Hold action) {
        EntryLeases.Owner owner = action.owner();
        if (!isValid(owner, owner.leaseNanos())) {
            return invalidLease();
        }
        Result result = entries.execute(new MapAction.Hold(action.put(), owner.leaseNanos()));
        if (result instanceof Result.Count version && version.value() != 0) {
            MapState map = current(action.map());
            ByteKey key = new ByteKey(action.put().key());
            StoredValue value = stored(map, key);
            MapState after =
                    map.with(map.owners().attach(key, value, owner.id(), create(owner, value.deadline()), false));
            Owner state = requireNonNull(after.owners().of(key));
            Owner extended = state.renewed(execution.caller(), Math.max(state.deadline(), value.deadline()));
            execution.store(map, after.with(after.owners().with(owner.id(), extended)));
        }
        return result;
    }

    private Result execute(OwnerAction.Renew action) {
        if (!action.renewals().stream().allMatch(renewal -> isValid(renewal.owner(), renewal.nanos()))) {
            return invalidLease();
        }
        MapState map = execution.map(action.map());
        if (map == null) {
            return Execution.unknownMap(action.map());
        }
        MapState after = map;
        List<Integer> missed = new ArrayList<>();
        int position = 0;
        for (Renewal renewal : action.renewals()) {
            UUID id = renewal.owner().id();
            long deadline = Deadlines.roundUp(now + renewal.nanos());
            Owner ifNew = create(renewal.owner(), deadline);
            for (Lease lease : renewal.entries()) {
                ByteKey key = new ByteKey(lease.key());
                StoredValue value = after.entries().get(key);
                if (value != null && value.version() == lease.version()) {
                    after = after.with(after.owners().attach(key, value, id, ifNew, true));
                } else {
                    missed.add(position);
                }
                position++;
            }
            Owner owner = after.owners().byId().get(id);
            if (owner != null) {
                after = renew(after, id, owner.renewed(execution.caller(), deadline));
            }
        }
        execution.store(map, after);
        return new Result.Touched(List.copyOf(missed));
    }

    /** A renewal also replaces the deadlines that were set by a touch. */
    private static MapState renew(MapState map, UUID id, Owner renewed) {
        MapState after = map.with(map.owners().with(id, renewed));
        for (var timed : renewed.timed()) {
            ByteKey key = timed.getKey();
            if (renewed.hasConfirmed(key)) {
                after = after.touch(key, stored(map, key), StoredValue.NO_DEADLINE);
            }
        }
        return after;
    }

    private Result execute(OwnerAction.Release action) {
        MapState map = execution.map(action.map());
        Owner owner = map == null ? null : map.owners().byId().get(action.owner());
        if (map != null && owner != null) {
            Owner released = owner.releasedAt(now);
            execution.store(map, map.with(map.owners().with(action.owner(), released)));
            var keys = released.keys().iterator();
            for (int i = 0; i < Execution.MAX_TRANSITIONS && keys.hasNext(); i++) {
                end(current(action.map()), released, keys.next().getKey());
            }
        }
        return new Result.Done();
    }

    /** Ends one entry of the owner with the earliest deadline. */
    void expireFirst(MapState map) {
        UUID id = requireNonNull(map.owners().byDeadline().firstKey()).owner();
        Owner owner = requireNonNull(map.owners().byId().get(id));
        end(map, owner, requireNonNull(owner.keys().firstKey()));
    }

    private void end(MapState map, Owner owner, ByteKey key) {
        if (!owner.released() && stored(map, key).deadline() > owner.deadline()) { // a touch has extended it
            execution.store(map, map.with(map.owners().detach(key)));
        } else {
            entries.end(map, key, owner.released() ? MapEvent.Kind.REMOVED : MapEvent.Kind.EXPIRED);
        }
    }

    /**
     * Gives each owner time to reach the leader that has just started to serve.
     *
     * That time is the owner's lease, within the given limits.
     */
    void resume(MapState map, long minNanos, long maxNanos) {
        MapState after = map;
        for (var entry : map.owners().byId()) {
            Owner owner = entry.getValue();
            if (owner.released()) {
                continue;
            }
            long end = Deadlines.roundUp(now + Math.clamp(owner.leaseNanos(), minNanos, maxNanos));
            Owner extended = owner.renewed(owner.node(), Math.max(owner.deadline(), end));
            after = after.with(after.owners().with(entry.getKey(), extended));
            for (var timed : owner.timed()) {
                StoredValue value = stored(map, timed.getKey());
                after = after.touch(timed.getKey(), value, Math.max(value.deadline(), end));
            }
        }
        execution.store(map, after);
    }

    /** Removes all held entries, whose holders belong to another cluster. */
    void removeAll(MapState map) {
        for (var held : map.owners().byKey()) {
            entries.end(current(map.settings().name()), held.getKey(), MapEvent.Kind.REMOVED);
        }
    }

    private Owner create(EntryLeases.Owner owner, long deadline) {
        return new Owner(execution.caller(), owner.application(), owner.leaseNanos(), deadline, false);
    }

    private MapState current(String map) {
        return requireNonNull(execution.map(map));
    }

    private static StoredValue stored(MapState map, ByteKey key) {
        return requireNonNull(map.entries().get(key));
    }

    private static boolean isValid(EntryLeases.Owner owner, long nanos) {
        return owner.leaseNanos() >= 1
                && owner.leaseNanos() <= DistributedLock.MAX_LEASE.toNanos()
                && nanos >= 1
                && nanos <= DeliveryAction.MAX_DELAY_NANOS;
    }

    private static Result invalidLease() {
        return Execution.invalid("the lease of an owner is out of range");
    }
}
