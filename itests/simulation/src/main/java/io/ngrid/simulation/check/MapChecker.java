package io.ngrid.simulation.check;

import io.ngrid.simulation.check.Call.ClearMap;
import io.ngrid.simulation.check.Call.Count;
import io.ngrid.simulation.check.Call.Entries;
import io.ngrid.simulation.check.Call.Entry;
import io.ngrid.simulation.check.Call.Get;
import io.ngrid.simulation.check.Call.Operation;
import io.ngrid.simulation.check.Call.Page;
import io.ngrid.simulation.check.Call.Previous;
import io.ngrid.simulation.check.Call.Put;
import io.ngrid.simulation.check.Call.PutAll;
import io.ngrid.simulation.check.Call.Remove;
import io.ngrid.simulation.check.Call.Value;
import io.ngrid.simulation.check.Finding.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the calls on one map. Each key must be linearizable, which {@link LinearizationSearch} decides; there a multi-key call
 * counts as one call per key. Atomicity across keys is checked on pairs of calls: values that were put together have
 * the same version, and a page that contains one of them has no older value for the other keys.
 */
final class MapChecker {
    private static final int MAX_STATES = 400_000;

    private final String name;
    private final List<TimedCall> calls;
    private final Map<String, List<TimedCall>> keys = new HashMap<>();
    private final Map<Long, Long> versions = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, TimedCall> puts = new HashMap<>();
    private final Map<String, TimedCall> removals = new HashMap<>();
    private final Map<String, TimedCall> presences = new HashMap<>();
    private final Map<String, TimedCall> absences = new HashMap<>();

    /**
     * @param calls the calls on the map, in invocation order
     */
    MapChecker(String name, List<TimedCall> calls) {
        this.name = name;
        this.calls = calls;
        Set<String> all = new TreeSet<>();
        calls.forEach(call -> all.addAll(keysOf(call)));
        for (String key : all) {
            keys.put(
                    key,
                    calls.stream()
                            .map(call -> project(call, key))
                            .flatMap(Optional::stream)
                            .sorted(Comparator.comparingLong((TimedCall call) -> call.earliest)
                                    .thenComparingLong(call -> call.call.number()))
                            .toList());
        }
    }

    List<Finding> check() {
        versions();
        for (TimedCall call : calls) {
            if (call.call.operation() instanceof PutAll all && call.certain) {
                checkSameVersion(call, all);
            } else if (call.call.outcome() instanceof Entries page) {
                checkPage(call, page);
            } else if (call.call.outcome() instanceof Count count) {
                size(call, count.count());
            }
        }
        if (findings.isEmpty()) {
            new TreeSet<>(keys.keySet()).forEach(key -> search(key, keys.getOrDefault(key, List.of())));
        }
        return findings;
    }

    /** The keys that a call names or returns. */
    private static List<String> keysOf(TimedCall call) {
        Operation operation = call.call.operation();
        if (operation instanceof PutAll all) {
            return all.keys();
        }
        if (call.call.outcome() instanceof Entries page) {
            return page.entries().stream().map(Entry::key).toList();
        }
        return operation instanceof Put put
                ? List.of(put.key())
                : operation instanceof Get get
                        ? List.of(get.key())
                        : operation instanceof Remove remove ? List.of(remove.key()) : List.of();
    }

    /** Projects a call onto one key. */
    private static Optional<TimedCall> project(TimedCall call, String key) {
        Operation operation = call.call.operation();
        if (operation instanceof ClearMap clear) {
            return Optional.of(call.as(new Remove(clear.name(), key, -1), call.call.outcome()));
        }
        if (operation instanceof PutAll all) {
            int at = all.keys().indexOf(key);
            Put put = new Put(all.name(), key, at < 0 ? 0 : all.values().get(at), Call.Condition.ALWAYS, 0);
            return at < 0 ? Optional.empty() : Optional.of(call.as(put, call.call.outcome()));
        }
        if (operation instanceof Page page && call.call.outcome() instanceof Entries entries) {
            return covers(page, entries, key)
                    ? Optional.of(call.as(new Get(page.name(), key), value(entries, key)))
                    : Optional.empty();
        }
        return keysOf(call).contains(key) ? Optional.of(call) : Optional.empty();
    }

    /** Whether a key is within the range of a page. A full page ends at its last entry. */
    private static boolean covers(Page page, Entries entries, String key) {
        int count = entries.entries().size();
        return key.compareTo(page.after()) > 0
                && (count < page.max()
                        || key.compareTo(entries.entries().get(count - 1).key()) <= 0);
    }

    private static Value value(Entries entries, String key) {
        return entries.entries().stream()
                .filter(entry -> entry.key().equals(key))
                .map(entry -> new Value(entry.value(), entry.version()))
                .findFirst()
                .orElse(new Value(0, 0));
    }

    private void versions() {
        for (TimedCall call : calls) {
            for (TimedCall.Observation observation : call.observations()) {
                Long other = versions.put(observation.value(), observation.version());
                if (other != null && other != observation.version()) {
                    report(
                            Kind.VERSION,
                            observation.place(),
                            "value " + observation.value() + " has version " + other + ", but a different one in "
                                    + call);
                }
            }
        }
    }

    private void checkSameVersion(TimedCall call, PutAll all) {
        List<Long> known = all.values().stream()
                .map(versions::get)
                .filter(v -> v != null)
                .distinct()
                .toList();
        if (known.size() > 1) {
            report(Kind.VERSION, name, call + ": values that were put together have versions " + known);
        } else if (known.size() == 1) {
            all.values().forEach(value -> versions.put(value, known.get(0)));
        }
    }

    /** A page must reflect a single state, and its keys must be sorted. */
    private void checkPage(TimedCall read, Entries page) {
        Page request = (Page) read.call.operation();
        String last = request.after();
        for (Entry entry : page.entries()) {
            if (entry.key().compareTo(last) <= 0) {
                report(Kind.OUT_OF_ORDER, name, read + ": " + entry.key() + " is listed after " + last);
            }
            last = entry.key();
        }
        if (page.entries().size() > request.max()) {
            report(Kind.WRONG_SIZE, name, read + ": more than " + request.max() + " entries");
        }
        for (TimedCall call : calls) {
            if (call.call.operation() instanceof PutAll all
                    && page.entries().stream().anyMatch(entry -> all.values().contains(entry.value()))) {
                all.keys().stream()
                        .filter(key -> covers(request, page, key))
                        .filter(key -> isOlder(call, read, all, page, key))
                        .forEach(key ->
                                report(Kind.TORN, name, read + ": shows a part of " + call + ", but not " + key));
            }
        }
    }

    /** Whether a page that contains part of a {@link PutAll} shows another of its keys in an earlier state. */
    private boolean isOlder(TimedCall put, TimedCall read, PutAll all, Entries page, String key) {
        Value value = value(page, key);
        if (value.value() == 0) {
            return !mayBeRemoved(key, put, read);
        }
        return page.entries().stream()
                .anyMatch(entry -> all.values().contains(entry.value()) && value.version() < entry.version());
    }

    // ---- size checks

    private void size(TimedCall read, long count) {
        long min = keys.keySet().stream()
                .filter(key -> isCertainlyPresent(key, read))
                .count();
        long max = keys.keySet().stream()
                .filter(key -> !isCertainlyAbsent(key, read))
                .count();
        if (count < min || count > max) {
            report(
                    Kind.WRONG_SIZE,
                    name,
                    read + ": there were at least " + min + " and at most " + max + " keys throughout the call");
        }
    }

    private boolean isCertainlyPresent(String key, TimedCall read) {
        return any(
                presences,
                key,
                put -> put.certain && mayPut(put) && put.isBefore(read) && !mayBeRemoved(key, put, read));
    }

    private boolean isCertainlyAbsent(String key, TimedCall read) {
        return !mayBeAdded(key, null, read)
                || any(absences, key, call -> removes(call) && call.isBefore(read) && !mayBeAdded(key, call, read));
    }

    private boolean mayBeRemoved(String key, TimedCall since, TimedCall read) {
        return any(removals, key, call -> mayRemove(call) && mayBeBetween(call, since, read));
    }

    private boolean mayBeAdded(String key, @Nullable TimedCall since, TimedCall read) {
        return any(puts, key, call -> mayPut(call) && mayBeBetween(call, since, read));
    }

    private static boolean mayBeBetween(TimedCall call, @Nullable TimedCall since, TimedCall read) {
        return (since == null || call.call.number() != since.call.number() && !call.isBefore(since))
                && !read.isBefore(call);
    }

    private static boolean mayPut(TimedCall call) {
        return call.call.operation() instanceof Put && !conditionFailed(call);
    }

    private static boolean mayRemove(TimedCall call) {
        return call.call.operation() instanceof Remove && !conditionFailed(call);
    }

    /** Whether the key is certainly absent after this call. */
    private static boolean removes(TimedCall call) {
        return call.call.operation() instanceof Remove remove
                && call.certain
                && (remove.version() < 0 || !conditionFailed(call));
    }

    private static boolean conditionFailed(TimedCall call) {
        return call.call.outcome() instanceof Previous previous && !previous.done();
    }

    /** Whether any call on a key matches. Tries the previous match first, because it usually matches again. */
    private boolean any(Map<String, TimedCall> last, String key, Predicate<TimedCall> condition) {
        TimedCall cached = last.get(key);
        if (cached != null && condition.test(cached)) {
            return true;
        }
        for (TimedCall call : keys.getOrDefault(key, List.of())) {
            if (condition.test(call)) {
                last.put(key, call);
                return true;
            }
        }
        return false;
    }

    /** The values of a key that have known versions, by version. */
    private SortedMap<Long, Long> written(String key, List<TimedCall> calls) {
        SortedMap<Long, Long> written = new TreeMap<>();
        for (TimedCall call : calls) {
            for (TimedCall.Observation observation : TimedCall.attemptedWrites(call.call)) {
                Long version = versions.get(observation.value());
                Long duplicate = version == null ? null : written.put(version, observation.value());
                if (duplicate != null) {
                    report(
                            Kind.VERSION,
                            TimedCall.place(name, key),
                            "in " + call + " value " + observation.value() + " has the version of value " + duplicate);
                }
            }
        }
        return written;
    }

    private void search(String key, List<TimedCall> sorted) {
        SortedMap<Long, Long> written = written(key, sorted);
        if (!findings.isEmpty()) {
            return;
        }
        // The values of uncertain puts were never observed. An ordering without them usually exists, and is found
        // quickly.
        List<TimedCall> needed = sorted.stream()
                .filter(call -> call.certain || !(call.call.operation() instanceof Put))
                .toList();
        if (new LinearizationSearch(needed, new KeyModel(needed, written), MAX_STATES).run()
                == LinearizationSearch.Verdict.FOUND) {
            return;
        }
        LinearizationSearch search = new LinearizationSearch(sorted, new KeyModel(sorted, written), MAX_STATES);
        LinearizationSearch.Verdict verdict = search.run();
        if (verdict != LinearizationSearch.Verdict.FOUND) {
            StringBuilder text = new StringBuilder(
                    "no ordering of the calls explains their results; the longest prefix cannot be extended by any of");
            search.stuck()
                    .forEach(call ->
                            text.append(System.lineSeparator()).append("  ").append(call));
            report(
                    verdict == LinearizationSearch.Verdict.NONE ? Kind.NOT_LINEARIZABLE : Kind.UNDECIDED,
                    TimedCall.place(name, key),
                    text.toString());
        }
    }

    private void report(Kind kind, String object, String text) {
        findings.add(new Finding(kind, object, text));
    }
}
