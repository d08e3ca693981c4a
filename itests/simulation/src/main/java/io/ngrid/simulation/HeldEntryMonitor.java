package io.ngrid.simulation;

import static io.ngrid.simulation.Text.bytes;
import static io.ngrid.simulation.Text.text;

import io.ngrid.api.MapEvent;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.Owners;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Renewal;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A model of the map of held entries [Q52] and their owners [Q55]. It predicts the results, the content and the events of every committed entry. */
final class HeldEntryMonitor {
    static final String MAP = "members";

    private static final String RULE = "[Q52]";

    /** @param deadline its own, which a confirmed entry has only after a touch */
    private record Value(
            String content,
            long version,
            long deadline,
            @Nullable UUID owner,
            boolean confirmed) {
        Value until(long end) {
            return new Value(content, version, end, owner, confirmed);
        }

        Value ownedBy(@Nullable UUID next) {
            return new Value(content, version, deadline, next, next != null);
        }
    }

    private record Term(long leaseNanos, long deadline) {}

    /** A change of one key. Missing values are {@link Text#ABSENT}. */
    record Event(String key, MapEvent.Kind kind, String previous, String value) {
        static Event of(MapChange change) {
            return new Event(text(change.key()), change.kind(), text(change.previous()), text(change.value()));
        }
    }

    private final InvariantMonitor monitor;
    private final Map<String, Value> values = new TreeMap<>();
    private final Map<UUID, Term> owners = new HashMap<>();
    private final Map<Long, List<Event>> events = new HashMap<>();
    private long index;
    private long time;

    HeldEntryMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    static boolean concerns(Action action) {
        return action instanceof MapAction write && write.map().equals(MAP);
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    List<Event> eventsAt(long entry) {
        return events.getOrDefault(entry, List.of());
    }

    /** Adopts the entry's expiries unless they are early. Grace periods and other deadlines may delay them [Q7] [Q8]. */
    void beforeActions(LogEntry entry, ApplyResult applied) {
        index = entry.index();
        time = entry.time();
        if (entry.kind() == EntryKind.NO_OP) {
            boolean postponesTimers = monitor.levels.committed() < FeatureLevel.PROMPT_TIMERS;
            resumeOwners(postponesTimers || EpochStart.isPlanned(entry) ? 0 : Grace.NANOS);
        }
        for (Event event : eventsOf(applied)) {
            if (event.kind == MapEvent.Kind.EXPIRED) {
                Value value = values.get(event.key);
                monitor.require(
                        value != null && deadline(value) <= time, RULE, () -> value + " expires early, at " + time);
                change(event.key, MapEvent.Kind.EXPIRED, null);
            }
        }
        if (values.values().stream().anyMatch(this::outlivesItsOwner)) {
            adoptDetachments(entry);
        }
    }

    private long deadline(Value value) {
        return value.deadline != StoredValue.NO_DEADLINE
                ? value.deadline
                : Objects.requireNonNull(owners.get(value.owner)).deadline;
    }

    private boolean outlivesItsOwner(Value value) {
        Term term = owners.get(value.owner);
        return term != null && term.deadline <= time && value.deadline > term.deadline;
    }

    /** A detachment has no event, so an empty entry at the same time shows whether it precedes the actions. */
    private void adoptDetachments(LogEntry entry) {
        LogEntry tick = new LogEntry(index, entry.epoch(), time, EntryKind.TICK, new byte[0]);
        Owners left = Objects.requireNonNull(
                        monitor.states.at(index - 1).apply(tick).state().map(MAP))
                .owners();
        values.replaceAll((key, value) ->
                outlivesItsOwner(value) && left.of(new ByteKey(bytes(key))) == null ? value.ownedBy(null) : value);
        dropEmptyOwners();
    }

    /** The workload's leases are shorter than the grace period, so a planned transfer gives a full lease too. */
    private void resumeOwners(long minNanos) {
        if (owners.values().stream().anyMatch(term -> term.deadline <= time)) {
            monitor.reached(CoordinationCase.OWNER_SURVIVED_OUTAGE);
        }
        owners.replaceAll((id, term) ->
                new Term(term.leaseNanos, Math.max(term.deadline, after(Math.max(minNanos, term.leaseNanos)))));
        values.replaceAll((key, value) -> {
            Term term = owners.get(value.owner);
            return term == null || value.deadline == StoredValue.NO_DEADLINE
                    ? value
                    : value.until(Math.max(value.deadline, after(Math.max(minNanos, term.leaseNanos))));
        });
    }

    private long after(long nanos) {
        return Deadlines.roundUp(time + nanos);
    }

    private void dropEmptyOwners() {
        owners.keySet().removeIf(id -> keysOf(id).isEmpty());
    }

    private List<String> keysOf(UUID owner) {
        return values.entrySet().stream()
                .filter(entry -> owner.equals(entry.getValue().owner))
                .map(Map.Entry::getKey)
                .toList();
    }

    void executed(Action action, Result result) {
        if (action instanceof MapAction.Hold hold) {
            requireEqual(result, hold(hold.put(), hold.ttlNanos(), null));
        } else if (action instanceof OwnerAction.Hold hold) {
            requireEqual(
                    result,
                    hold(hold.put(), hold.owner().leaseNanos(), hold.owner().id()));
        } else if (action instanceof OwnerAction.Renew renew) {
            requireEqual(result, renew(renew.renewals()));
        } else if (action instanceof OwnerAction.Release release) {
            keysOf(release.owner()).forEach(key -> change(key, MapEvent.Kind.REMOVED, null));
        } else if (action instanceof MapAction.Touch touch) {
            requireEqual(result, touch(touch.leases()));
        } else if (action instanceof MapAction.Remove remove) {
            String key = text(remove.key());
            boolean owned =
                    owned(key, Objects.requireNonNull(remove.version()), CoordinationCase.STALE_REMOVAL) != null;
            requireEqual(((Result.Previous) result).done(), owned);
            if (owned) {
                change(key, MapEvent.Kind.REMOVED, null);
            }
        } else if (action instanceof MapAction.ClearMap) {
            values.clear();
            owners.clear();
        }
    }

    private Result hold(MapAction.Put put, long nanos, @Nullable UUID owner) {
        String key = text(put.key());
        if (put.condition() == MapAction.Condition.VERSION
                && owned(key, put.version(), CoordinationCase.STALE_UPDATE) == null) {
            return new Result.Count(0);
        }
        if (put.condition() == MapAction.Condition.ABSENT && values.containsKey(key)) {
            return new Result.Count(0);
        }
        change(
                key,
                values.containsKey(key) ? MapEvent.Kind.UPDATED : MapEvent.Kind.ADDED,
                new Value(text(put.value()), index, after(nanos), owner, false));
        if (owner != null) {
            // The put has detached the previous value first, which can have ended its owner.
            Term term = keysOf(owner).size() == 1 ? null : owners.get(owner);
            owners.put(owner, new Term(nanos, Math.max(after(nanos), term == null ? 0 : term.deadline)));
        }
        return new Result.Count(index);
    }

    private Result renew(List<Renewal> renewals) {
        List<Integer> missed = new ArrayList<>();
        int position = 0;
        for (Renewal renewal : renewals) {
            UUID id = renewal.owner().id();
            for (Lease lease : renewal.entries()) {
                String key = text(lease.key());
                Value value = owned(key, lease.version(), CoordinationCase.STALE_RENEWAL);
                if (value == null) {
                    missed.add(position);
                } else {
                    if (!id.equals(value.owner)) {
                        monitor.reached(CoordinationCase.ADOPTED_BY_OWNER);
                    }
                    values.put(key, value.ownedBy(id));
                }
                position++;
            }
            owners.put(id, new Term(renewal.owner().leaseNanos(), after(renewal.nanos())));
            values.replaceAll((key, value) ->
                    id.equals(value.owner) && value.confirmed ? value.until(StoredValue.NO_DEADLINE) : value);
            dropEmptyOwners();
        }
        return new Result.Touched(missed);
    }

    private Result touch(List<Lease> leases) {
        List<Integer> missed = new ArrayList<>();
        for (int i = 0; i < leases.size(); i++) {
            Lease lease = leases.get(i);
            String key = text(lease.key());
            Value value = owned(key, lease.version(), CoordinationCase.STALE_RENEWAL);
            if (value == null) {
                missed.add(i);
                continue;
            }
            values.put(key, value.until(after(lease.nanos())));
            if (monitor.states.at(value.version).appliedEpoch()
                    < monitor.states.latest().appliedEpoch()) {
                monitor.reached(CoordinationCase.RENEWED_BY_NEXT_LEADER);
            }
        }
        return new Result.Touched(missed);
    }

    private @Nullable Value owned(String key, long version, CoordinationCase ifStale) {
        Value value = values.get(key);
        if (value != null && version != EntryLeases.ANY_VERSION && version != value.version) {
            monitor.reached(ifStale);
            return null;
        }
        return value;
    }

    private void change(String key, MapEvent.Kind kind, @Nullable Value next) {
        Value previous = next == null ? values.remove(key) : values.put(key, next);
        dropEmptyOwners();
        events.computeIfAbsent(index, absent -> new ArrayList<>())
                .add(new Event(
                        key,
                        kind,
                        previous == null ? Text.ABSENT : previous.content,
                        next == null ? Text.ABSENT : next.content));
    }

    void afterApply(ApplyResult applied) {
        requireEqual(eventsOf(applied), eventsAt(index));
        MapState map = applied.state().map(MAP);
        monitor.require(
                (map == null ? 0 : map.size()) == values.size(), RULE, () -> "expected only " + values + " in " + map);
        values.forEach((key, value) -> {
            StoredValue stored = applied.state().value(MAP, bytes(key));
            monitor.require(
                    stored != null
                            && text(stored.value()).equals(value.content)
                            && stored.version() == value.version
                            && map != null
                            && Objects.equals(map.owners().byKey().get(new ByteKey(bytes(key))), value.owner)
                            && map.deadline(new ByteKey(bytes(key)), stored) == deadline(value),
                    RULE,
                    () -> "after entry " + index + ", " + key + " is " + stored + ", expected " + value);
        });
    }

    private static List<Event> eventsOf(ApplyResult applied) {
        return applied.changes().stream()
                .filter(change -> change.map().equals(MAP) && change.key() != null)
                .map(Event::of)
                .toList();
    }

    private void requireEqual(Object actual, Object expected) {
        monitor.require(
                actual.equals(expected), RULE, () -> "entry " + index + " yields " + actual + ", expected " + expected);
    }
}
