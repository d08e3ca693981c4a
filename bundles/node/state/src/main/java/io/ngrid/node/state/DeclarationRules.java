package io.ngrid.node.state;

import static java.util.Collections.emptyMap;

import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeclarationRecord.Declarer;
import io.ngrid.node.command.DeclarationRecord.History;
import io.ngrid.node.command.Result;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.SettingsTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Decides for each key whether a declaration is an edit that applies [Q57]. The decisions are replicated results, so they must not change
 * within a feature level [U1].
 */
public final class DeclarationRules {
    /** The number of values that the record keeps for each key, and for each key of a program's run. */
    public static final int MAX_VALUES = 16;

    /** The record forgets the source that has declared least recently, because nodes and applications come and go. */
    static final int MAX_DECLARERS = 100;

    /** A longer value, such as a selector, is recorded as a digest. */
    private static final int MAX_TEXT = 40;

    private static final String DELETED = "";

    /**
     * The effect of a declaration.
     *
     * @param accepted the record if the cluster accepts the settings
     * @param refused the record otherwise
     */
    record Decision<S>(S settings, DeclarationRecord accepted, DeclarationRecord refused) {
        DeclarationRecord recordAfter(Result result) {
            return result instanceof Result.Failed ? refused : accepted;
        }
    }

    private DeclarationRules() {}

    static <S> Decision<S> decide(
            SettingsTable<S> table, DeclarationRecord record, S stored, Declaration declaration, S declared) {
        Declarer declarer = inRunOf(declaration, record);
        Map<String, String> edits = new HashMap<>();
        Map<String, String> others = new HashMap<>();
        S settings = stored;
        for (Setting<S, ?> setting : editable(table)) {
            String key = setting.key();
            History history = record.history(key);
            List<String> previous = declarer.previous().getOrDefault(key, List.of());
            String inEffect = value(setting, stored);
            if (declaration.keys().contains(key)) {
                String value = value(setting, declared);
                boolean applies = isProtected(record, setting) && declarer.isFirstRun()
                        ? record.unrecordedBelow() == 0 && value.equals(inEffect)
                        : isEdit(history, declarer, key, value);
                settings = applies ? setting.with(settings, setting.get(declared)) : settings;
                (applies ? edits : others).put(key, value);
            } else if (declaration.isComplete() && !previous.isEmpty()) {
                boolean applies = !previous.contains(DELETED)
                        && previous.contains(Objects.requireNonNullElse(history.applied(), inEffect));
                if (applies && previous.contains(inEffect) && !isOfDeletedSubscription(key, declaration, declarer)) {
                    settings = setting.with(settings, setting.get(table.defaults(table.name(stored))));
                }
                (applies ? edits : others).put(key, DELETED);
            }
        }
        DeclarationRecord recorded = withValues(withLatest(record, declarer), declarer.name(), others);
        return new Decision<>(settings, withEdits(recorded, declarer.name(), edits), withRefusal(recorded, edits));
    }

    private static DeclarationRecord withLatest(DeclarationRecord record, Declarer declarer) {
        List<Declarer> declarers = new ArrayList<>(record.declarers());
        declarers.removeIf(other -> other.name().equals(declarer.name()));
        declarers.add(declarer);
        return new DeclarationRecord(record.unrecordedBelow(), record.keys(), last(declarers, MAX_DECLARERS));
    }

    /** Records values of a source without applying them. */
    private static DeclarationRecord withValues(DeclarationRecord record, String source, Map<String, String> values) {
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

    private static DeclarationRecord withEdits(DeclarationRecord record, String source, Map<String, String> edits) {
        DeclarationRecord result = withValues(withoutRetries(record, edits.keySet()), source, edits);
        Map<String, History> histories = new HashMap<>(result.keys());
        edits.forEach((key, value) -> {
            History history = result.history(key);
            histories.put(key, new History(history.commanded(), value, history.known()));
        });
        return new DeclarationRecord(result.unrecordedBelow(), histories, result.declarers());
    }

    /** Leaves the source with its earlier values of the edited keys, so that a retry is the same edit. */
    private static DeclarationRecord withRefusal(DeclarationRecord record, Map<String, String> edits) {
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
                        declarer.name(), declarer.run(), declarer.isFirstRun(), current, declarer.previous(), refused));
    }

    /** Records the refused edits of some keys as declared, so that their retries cannot undo the later change of those keys. */
    private static DeclarationRecord withoutRetries(DeclarationRecord record, Set<String> keys) {
        DeclarationRecord result = record;
        for (Declarer declarer : record.declarers()) {
            Map<String, String> superseded = new HashMap<>(declarer.refused());
            superseded.keySet().retainAll(keys);
            result = superseded.isEmpty() ? result : withValues(result, declarer.name(), superseded);
        }
        return result;
    }

    /** Returns what the source has declared before. Each complete declaration begins a run. */
    private static Declarer inRunOf(Declaration declaration, DeclarationRecord record) {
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

    private static boolean isEdit(History history, Declarer declarer, String key, String value) {
        List<String> previous = declarer.previous().getOrDefault(key, List.of());
        List<String> current = declarer.current().getOrDefault(key, List.of());
        String applied = history.applied();
        if (previous.contains(value) || current.contains(value) || value.equals(applied)) {
            return false;
        }
        return applied == null
                || !history.known().contains(value)
                || (previous.contains(applied) && !current.contains(applied));
    }

    /** Whether an operator may have chosen the value, and no declaration has changed it yet. */
    private static boolean isProtected(DeclarationRecord record, Setting<?, ?> setting) {
        History history = record.history(setting.key());
        return history.applied() == null && (history.commanded() || setting.level() < record.unrecordedBelow());
    }

    /** A source that no longer names the topic neither ends the subscription nor widens its filter. */
    private static boolean isOfDeletedSubscription(String key, Declaration declaration, Declarer declarer) {
        return (key.equals("topic") || key.equals("filter"))
                && !declarer.previous().getOrDefault("topic", List.of(DELETED)).contains(DELETED)
                && !declaration.keys().contains("topic");
    }

    /** Returns the record after a command that has created or changed an object. */
    static <S> DeclarationRecord commanded(SettingsTable<S> table, DeclarationRecord record, S before, S after) {
        Set<String> changed = editable(table).stream()
                .filter(setting -> !Objects.equals(setting.get(before), setting.get(after)))
                .map(Setting::key)
                .collect(Collectors.toSet());
        DeclarationRecord result = withoutRetries(record, changed);
        Map<String, History> histories = new HashMap<>(result.keys());
        for (String key : changed) {
            History history = result.history(key);
            histories.put(key, new History(true, history.applied(), history.known()));
        }
        return new DeclarationRecord(result.unrecordedBelow(), histories, result.declarers());
    }

    /** Removes the values that a repeated creation must not give to an existing object, because they may have been removed on purpose. */
    static <S> S withoutRemoved(SettingsTable<S> table, DeclarationRecord record, S requested) {
        S result = requested;
        for (Setting<S, ?> setting : table.optional()) {
            if (isProtected(record, setting) || record.history(setting.key()).applied() != null) {
                result = setting.with(result, null);
            }
        }
        return result;
    }

    /** Codecs, class lists and the name of the dead-letter queue have their own rules. */
    static <S> List<Setting<S, ?>> editable(SettingsTable<S> table) {
        return table.values().stream()
                .filter(setting -> setting.role() != Role.DEAD_LETTERS)
                .toList();
    }

    private static <S> String value(Setting<S, ?> setting, S settings) {
        String text = setting.text(settings);
        return text.length() <= MAX_TEXT
                ? text
                : UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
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
