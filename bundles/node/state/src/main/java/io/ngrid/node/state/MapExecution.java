package io.ngrid.node.state;

import io.ngrid.api.MapEvent;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedEntry;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.spi.ReplayLevels;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Executes the actions on map entries, and expires entries. */
final class MapExecution {
    private static final int EXPIRED = 7;
    private static final int SHOWN_KEY_BYTES = 100;

    private final Execution execution;
    private final long index;
    private final long now;

    MapExecution(Execution execution, long index, long now) {
        this.execution = execution;
        this.index = index;
        this.now = now;
    }

    Result run(MapAction action) {
        return switch (action) {
            case MapAction.Put put -> execute(put);
            case MapAction.PutWithExpiry put -> execute(put);
            case MapAction.PutWithTtl put -> execute(put);
            case MapAction.Remove remove -> execute(remove);
            case MapAction.Add add -> execute(add);
            case MapAction.PutAll put -> execute(put);
            case MapAction.Touch touch -> execute(touch);
            case MapAction.Hold hold -> execute(hold);
            case MapAction.ClearMap clear -> execute(clear);
            case OwnerAction owned -> execution.owners().run(owned);
        };
    }

    private Result execute(MapAction.Put action) {
        MapState map = execution.map(action.map());
        return map == null ? Execution.unknownMap(action.map()) : put(map, action, 0, keepsDeadline(map, action));
    }

    /** A conditional put updates an entry, whereas a plain one replaces it. The TTL of a map counts from any write [Q28]. */
    private boolean keepsDeadline(MapState map, MapAction.Put put) {
        return execution.level() >= ReplayLevels.KEPT_EXPIRY
                && put.condition() != MapAction.Condition.ALWAYS
                && map.settings().ttl() == null;
    }

    private Result execute(MapAction.PutWithTtl action) {
        long ttlNanos = action.ttlNanos();
        if (ttlNanos < 1 || ttlNanos > DeliveryAction.MAX_DELAY_NANOS) {
            return Execution.invalid("a time to live of " + ttlNanos + " ns");
        }
        MapState map = execution.map(action.put().map());
        return map == null ? Execution.unknownMap(action.put().map()) : put(map, action.put(), ttlNanos, false);
    }

    private Result execute(MapAction.PutWithExpiry action) {
        if (action.ttlNanos() < 0 || action.ttlNanos() > DeliveryAction.MAX_DELAY_NANOS) {
            return Execution.invalid("a time to live of " + action.ttlNanos() + " ns");
        }
        MapState map = execution.map(action.put().map());
        return map == null
                ? Execution.unknownMap(action.put().map())
                : put(map, action.put(), action.ttlNanos(), action.keep());
    }

    private Result execute(MapAction.PutAll action) {
        MapState map = execution.map(action.map());
        return map == null ? Execution.unknownMap(action.map()) : putAll(map, action);
    }

    private Result execute(MapAction.Remove action) {
        MapState map = execution.map(action.map());
        return map == null ? Execution.unknownMap(action.map()) : remove(map, action);
    }

    private Result execute(MapAction.ClearMap action) {
        MapState map = execution.map(action.map());
        return map == null ? Execution.unknownMap(action.map()) : clear(map);
    }

    Result execute(RestoreAction.PutEntries action) {
        MapState map = execution.map(action.map());
        return map == null ? Execution.unknownMap(action.map()) : restore(map, action.entries());
    }

    Result execute(MapAction.Hold action) {
        Result result = execute(new MapAction.PutWithTtl(action.put(), action.ttlNanos()));
        return result instanceof Result.Previous previous ? new Result.Count(previous.done() ? index : 0) : result;
    }

    private Result execute(MapAction.Touch action) {
        for (Lease lease : action.leases()) {
            if (lease.nanos() < 1 || lease.nanos() > DeliveryAction.MAX_DELAY_NANOS) {
                return Execution.invalid("a time to live of " + lease.nanos() + " ns");
            }
        }
        MapState map = execution.map(action.map());
        return map == null ? Execution.unknownMap(action.map()) : touch(map, action.leases());
    }

    private Result touch(MapState map, List<Lease> leases) {
        MapState after = map;
        List<Integer> missed = new ArrayList<>();
        for (int i = 0; i < leases.size(); i++) {
            Lease lease = leases.get(i);
            ByteKey key = new ByteKey(lease.key());
            StoredValue stored = execution.entry(after, key);
            if (stored != null && (lease.version() == EntryLeases.ANY_VERSION || lease.version() == stored.version())) {
                after = after.touch(key, stored, deadline(map, lease.nanos()));
            } else {
                missed.add(i);
            }
        }
        execution.store(map, after);
        return new Result.Touched(List.copyOf(missed));
    }

    private Result execute(MapAction.Add action) {
        MapState map = execution.map(action.map());
        StoredValue before = map == null ? null : execution.entry(map, new ByteKey(action.key()));
        Long current = before == null ? Long.valueOf(0) : before.asCounter();
        if (current == null) {
            return notAdded(
                    action,
                    "its value is not a whole number of 64 bits, such as 42 or -7. Correct or remove the entry");
        }
        long sum;
        try {
            sum = Math.addExact(current, action.delta());
        } catch (ArithmeticException e) {
            return notAdded(action, "its value is " + current + ", so the sum would overflow a long");
        }
        MapAction.Put put =
                new MapAction.Put(action.map(), action.key(), MapAction.Add.digits(sum), MapAction.Condition.ALWAYS, 0);
        Result result = execute(new MapAction.PutWithExpiry(put, action.ttlNanos(), action.keep()));
        return result instanceof Result.Failed ? result : new Result.Count(sum);
    }

    private static Result notAdded(MapAction.Add action, String cause) {
        // The message is stored, so it must not depend on the Unicode version of the JDK.
        String key = new String(
                        action.key(), 0, Math.min(action.key().length, SHOWN_KEY_BYTES), StandardCharsets.ISO_8859_1)
                .replaceAll("[^ -~]", "?");
        return Execution.rejected(
                Result.Reason.ARITHMETIC,
                "cannot add " + action.delta() + " to key '" + key + "' of map " + action.map() + ": " + cause);
    }

    /** A {@code ttlNanos} of 0 selects the map's default TTL. */
    private Result put(MapState stored, MapAction.Put put, long ttlNanos, boolean keep) {
        ByteKey key = new ByteKey(put.key());
        MapState map = withoutExpired(stored, key);
        StoredValue before = map.entries().get(key);
        boolean holds = MapState.conditionHolds(put, before);
        if (holds) {
            put(
                    map,
                    key,
                    before,
                    new StoredValue(
                            put.value(),
                            index,
                            keep && before != null ? map.deadline(key, before) : deadline(map, ttlNanos)));
        }
        return previous(holds, before);
    }

    /** Lets an entry expire before a put replaces it, if the limit per entry has left it [Q7]. */
    private MapState withoutExpired(MapState map, ByteKey key) {
        if (map.history().earliestDeadline() > now
                || map.entries().get(key) == null
                || execution.entry(map, key) != null) {
            return map;
        }
        end(map, key, MapEvent.Kind.EXPIRED);
        return Objects.requireNonNull(execution.map(map.settings().name()));
    }

    private Result restore(MapState map, List<SavedEntry> entries) {
        MapState after = execution.level() >= ReplayLevels.LOADED_MAPS ? map.asLoaded() : map;
        execution.store(map, after); // also without entries
        for (SavedEntry entry : entries) {
            ByteKey key = new ByteKey(entry.key());
            long end = entry.ttlNanos() == RestoreAction.NO_TTL
                    ? StoredValue.NO_DEADLINE
                    : deadline(map, entry.ttlNanos());
            after = put(after, key, after.entries().get(key), new StoredValue(entry.value(), index, end));
        }
        return new Result.Done();
    }

    private long deadline(MapState map, long ttlNanos) {
        Duration ttl = map.settings().ttl();
        if (ttlNanos != 0) {
            return Deadlines.roundUp(now + ttlNanos);
        }
        return ttl == null ? StoredValue.NO_DEADLINE : Deadlines.roundUp(now + ttl.toNanos());
    }

    private MapState put(MapState map, ByteKey key, @Nullable StoredValue before, StoredValue value) {
        MapState after = map.put(key, before, value);
        execution.markUsedBy(map);
        execution.store(map, after);
        execution.changed(new MapChange(map.settings().name(), index, key.bytes(), value.value())
                .replacing(before == null ? null : before.value()));
        return after;
    }

    private Result putAll(MapState map, MapAction.PutAll all) {
        if (all.keys().size() != all.values().size()) {
            return Execution.invalid(
                    all.keys().size() + " keys with " + all.values().size() + " values");
        }
        MapState after = map;
        for (int i = 0; i < all.keys().size(); i++) {
            ByteKey key = new ByteKey(all.keys().get(i));
            after = put(
                    after,
                    key,
                    after.entries().get(key),
                    new StoredValue(all.values().get(i), index, deadline(map, 0)));
        }
        return new Result.Done();
    }

    private Result remove(MapState map, MapAction.Remove remove) {
        ByteKey key = new ByteKey(remove.key());
        StoredValue before = execution.entry(map, key);
        Long version = remove.version();
        boolean holds = before != null && (version == null || before.version() == version);
        if (before != null && holds) {
            remove(map, key, before, MapEvent.Kind.REMOVED);
        }
        return previous(holds, before);
    }

    private void remove(MapState map, ByteKey key, StoredValue before, MapEvent.Kind cause) {
        execution.store(map, map.remove(key, before, index));
        execution.changed(new MapChange(map.settings().name(), index, key.bytes(), null, cause, before.value()));
    }

    private Result clear(MapState map) {
        execution.store(map, map.clear(index));
        execution.changed(new MapChange(map.settings().name(), index, null, null));
        return new Result.Done();
    }

    /** Removes the entry with the earliest deadline. */
    void expireFirst(MapState map) {
        end(map, map.history().firstToExpire(), MapEvent.Kind.EXPIRED);
    }

    /** Removes an entry that no call has named. */
    void end(MapState map, ByteKey key, MapEvent.Kind cause) {
        StoredValue before = map.entries().get(key);
        if (before == null) {
            throw new IllegalStateException(
                    "map " + map.settings().name() + " does not contain the expiring key " + key);
        }
        remove(map, key, before, cause);
        execution.transitions(map.created(), key.hashCode(), EXPIRED);
    }

    private static Result previous(boolean done, @Nullable StoredValue before) {
        return before == null
                ? new Result.Previous(done, null, 0)
                : new Result.Previous(done, before.value(), before.version());
    }
}
