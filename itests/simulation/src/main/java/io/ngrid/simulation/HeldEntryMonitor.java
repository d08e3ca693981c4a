package io.ngrid.simulation;

import static io.ngrid.simulation.Text.bytes;
import static io.ngrid.simulation.Text.text;

import io.ngrid.api.MapEvent;
import io.ngrid.api.consumer.EntryLeases;
import io.ngrid.api.consumer.EntryLeases.Lease;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.spi.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A model of the map of held entries [Q52]. It predicts the results, the content and the events of every committed entry. */
final class HeldEntryMonitor {
    static final String MAP = "members";

    private static final String RULE = "[Q52]";
    private static final long RESOLUTION_NANOS = 10_000_000;

    private record Value(String content, long version, long deadline) {}

    /** A change of one key. Missing values are {@link Text#ABSENT}. */
    record Event(String key, MapEvent.Kind kind, String previous, String value) {
        static Event of(MapChange change) {
            return new Event(text(change.key()), change.kind(), text(change.previous()), text(change.value()));
        }
    }

    private final InvariantMonitor monitor;
    private final Map<String, Value> values = new HashMap<>();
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
        for (Event event : eventsOf(applied)) {
            if (event.kind == MapEvent.Kind.EXPIRED) {
                Value value = values.get(event.key);
                monitor.require(
                        value != null && value.deadline <= time, RULE, () -> value + " expires early, at " + time);
                change(event.key, MapEvent.Kind.EXPIRED, null);
            }
        }
    }

    void executed(Action action, Result result) {
        if (action instanceof MapAction.Hold hold) {
            requireEqual(result, hold(hold.put(), hold.ttlNanos()));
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
        }
    }

    private Result hold(MapAction.Put put, long nanos) {
        String key = text(put.key());
        if (put.condition() == MapAction.Condition.VERSION
                && owned(key, put.version(), CoordinationCase.STALE_UPDATE) == null) {
            return new Result.Count(0);
        }
        change(
                key,
                values.containsKey(key) ? MapEvent.Kind.UPDATED : MapEvent.Kind.ADDED,
                new Value(text(put.value()), index, time + nanos));
        return new Result.Count(index);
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
            values.put(key, new Value(value.content, value.version, time + lease.nanos()));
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
                            && stored.deadline() >= value.deadline
                            && stored.deadline() <= value.deadline + RESOLUTION_NANOS,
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
