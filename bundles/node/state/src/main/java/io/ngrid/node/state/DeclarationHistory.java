package io.ngrid.node.state;

import static java.util.Collections.emptyMap;

import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeclarationRecord.Declarer;
import io.ngrid.node.command.DeclarationRecord.History;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** Updates the record of an object's declarations [Q57]. */
public final class DeclarationHistory {
    /** The number of values that the record keeps for each key, and for each key of a program's run. */
    public static final int MAX_VALUES = 16;

    /** Beyond this number, the record forgets the sources that have declared least recently, because nodes and applications come and go. */
    static final int MAX_DECLARERS = 100;

    /** The limit for the sources that must outlast those, because their nodes are voters or running. */
    static final int MAX_KEPT_DECLARERS = 1_000;

    static final String DELETED = "";

    private DeclarationHistory() {}

    static DeclarationRecord withLatest(DeclarationRecord record, Declarer declarer, Predicate<Declarer> isKept) {
        List<Declarer> declarers = new ArrayList<>(record.declarers());
        declarers.removeIf(other -> other.name().equals(declarer.name()));
        for (var oldestFirst = declarers.iterator(); declarers.size() >= MAX_DECLARERS && oldestFirst.hasNext(); ) {
            if (!isKept.test(oldestFirst.next())) {
                oldestFirst.remove();
            }
        }
        declarers.add(declarer);
        return new DeclarationRecord(record.unrecordedBelow(), record.keys(), last(declarers, MAX_KEPT_DECLARERS));
    }

    /** Records values of a source without applying them. */
    static DeclarationRecord withValues(DeclarationRecord record, String source, Map<String, String> values) {
        Map<String, History> histories = new HashMap<>(record.keys());
        values.forEach((key, value) -> {
            History history = record.history(key);
            histories.put(key, new History(history.commanded(), history.applied(), appended(history.known(), value)));
        });
        List<Declarer> declarers = record.declarers().stream()
                .map(each -> each.name().equals(source) ? withValues(each, values) : each)
                .toList();
        return new DeclarationRecord(record.unrecordedBelow(), histories, declarers);
    }

    private static Declarer withValues(Declarer declarer, Map<String, String> values) {
        Map<String, List<String>> current = new HashMap<>(declarer.current());
        Map<String, String> refused = new HashMap<>(declarer.refused());
        values.forEach((key, value) -> {
            List<String> earlier = declarer.run() == null ? List.of() : current.getOrDefault(key, List.of());
            current.put(key, appended(earlier, value));
            refused.remove(key, value);
        });
        return new Declarer(
                declarer.name(), declarer.run(), declarer.isFirstRun(), current, declarer.previous(), refused);
    }

    /** @param overridden the keys that no longer have the value of a command */
    static DeclarationRecord withEdits(
            DeclarationRecord record, String source, Map<String, String> edits, Collection<String> overridden) {
        DeclarationRecord result = withValues(withoutRetries(record, edits.keySet()), source, edits);
        Map<String, History> histories = new HashMap<>(result.keys());
        edits.forEach((key, value) -> {
            History history = result.history(key);
            histories.put(key, new History(history.commanded() && !overridden.contains(key), value, history.known()));
        });
        return new DeclarationRecord(result.unrecordedBelow(), histories, result.declarers());
    }

    /** Leaves the latest source with its earlier values of the edited keys, so that a retry is the same edit. */
    static DeclarationRecord withRefusal(DeclarationRecord record, Map<String, String> edits) {
        Declarer declarer = record.declarers().getLast();
        Map<String, List<String>> current = new HashMap<>(declarer.current());
        Map<String, String> refused = new HashMap<>(declarer.refused());
        refused.putAll(edits);
        if (declarer.run() == null) {
            edits.keySet()
                    .forEach(key -> current.compute(
                            key, (same, none) -> declarer.previous().get(key)));
        }
        return withLatest(
                record,
                new Declarer(
                        declarer.name(), declarer.run(), declarer.isFirstRun(), current, declarer.previous(), refused),
                other -> true);
    }

    /** Records the refused edits of some keys as declared, so that their retries cannot undo the later change of those keys. */
    private static DeclarationRecord withoutRetries(DeclarationRecord record, Collection<String> keys) {
        DeclarationRecord result = record;
        for (Declarer declarer : record.declarers()) {
            Map<String, String> superseded = new HashMap<>(declarer.refused());
            superseded.keySet().retainAll(keys);
            result = superseded.isEmpty() ? result : withValues(result, declarer.name(), superseded);
        }
        return result;
    }

    /** Returns what the source has declared before. Each complete declaration begins a run. */
    static Declarer inRunOf(Declaration declaration, DeclarationRecord record) {
        for (Declarer known : record.declarers()) {
            if (known.name().equals(declaration.declarer())) {
                if (!declaration.isComplete() && Objects.equals(declaration.run(), known.run())) {
                    return known;
                }
                // A run of a program may end before it has opened all its handles.
                Map<String, List<String>> previous =
                        new HashMap<>(declaration.isComplete() ? emptyMap() : known.previous());
                previous.putAll(known.current());
                Map<String, String> refused = declaration.isComplete() ? emptyMap() : known.refused();
                return new Declarer(known.name(), declaration.run(), false, emptyMap(), previous, refused);
            }
        }
        return new Declarer(declaration.declarer(), declaration.run(), true, emptyMap(), emptyMap(), emptyMap());
    }

    /** Records that a command has changed some keys. */
    static DeclarationRecord withCommand(DeclarationRecord record, List<String> changed) {
        DeclarationRecord result = withoutRetries(record, changed);
        Map<String, History> histories = new HashMap<>(result.keys());
        for (String key : changed) {
            History history = result.history(key);
            histories.put(key, new History(true, history.applied(), history.known()));
        }
        return new DeclarationRecord(result.unrecordedBelow(), histories, result.declarers());
    }

    private static List<String> appended(List<String> values, String value) {
        List<String> all = new ArrayList<>(values);
        all.remove(value);
        all.add(value);
        return last(all, MAX_VALUES);
    }

    private static <T> List<T> last(List<T> all, int max) {
        return List.copyOf(all.subList(Math.max(0, all.size() - max), all.size()));
    }
}
