package io.ngrid.node.state;

import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeclarationRecord.Declarer;
import io.ngrid.node.command.DeclarationRecord.History;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.SettingsTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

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

    /** The settings and the record after a declaration. */
    record Decision<S>(S settings, DeclarationRecord record) {}

    private DeclarationRules() {}

    static <S> Decision<S> decide(
            SettingsTable<S> table, DeclarationRecord record, S stored, Declaration declaration, S declared) {
        Declarer declarer = inRunOf(declaration, record);
        Map<String, List<String>> current = new HashMap<>(declarer.current());
        Map<String, History> histories = new HashMap<>(record.keys());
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
                current.put(key, appended(current.getOrDefault(key, List.of()), value));
                histories.put(
                        key,
                        new History(
                                history.commanded(),
                                applies ? value : history.applied(),
                                appended(history.known(), value)));
            } else if (declaration.isComplete()
                    && previous.contains(Objects.requireNonNullElse(history.applied(), inEffect))) {
                if (previous.contains(inEffect) && !isOfDeletedSubscription(key, declaration, declarer)) {
                    settings = setting.with(settings, setting.get(table.defaults(table.name(stored))));
                }
                histories.put(key, new History(history.commanded(), DELETED, history.known()));
            }
        }
        List<Declarer> declarers = new ArrayList<>(record.declarers());
        declarers.removeIf(other -> other.name().equals(declarer.name()));
        declarers.add(
                new Declarer(declarer.name(), declarer.run(), declarer.isFirstRun(), current, declarer.previous()));
        return new Decision<>(
                settings, new DeclarationRecord(record.unrecordedBelow(), histories, last(declarers, MAX_DECLARERS)));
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
                        new HashMap<>(declaration.isComplete() ? Map.of() : known.previous());
                previous.putAll(known.current());
                return new Declarer(known.name(), declaration.run(), false, Map.of(), previous);
            }
        }
        return new Declarer(declaration.declarer(), declaration.run(), true, Map.of(), Map.of());
    }

    private static boolean isEdit(History history, Declarer declarer, String key, String value) {
        List<String> previous = declarer.previous().getOrDefault(key, List.of());
        List<String> current = declarer.current().getOrDefault(key, List.of());
        String applied = history.applied();
        if (previous.contains(value) || current.contains(value) || value.equals(applied)) {
            return false;
        }
        if (applied == null || !history.known().contains(value)) {
            return true;
        }
        boolean replacesApplied =
                previous.isEmpty() ? !declarer.isFirstRun() && applied.equals(DELETED) : previous.contains(applied);
        return replacesApplied && !current.contains(applied);
    }

    /** Whether an operator may have chosen the value, and no declaration has changed it yet. */
    private static boolean isProtected(DeclarationRecord record, Setting<?, ?> setting) {
        History history = record.history(setting.key());
        return history.applied() == null && (history.commanded() || setting.level() < record.unrecordedBelow());
    }

    /** A source that no longer names the topic neither ends the subscription nor widens its filter. */
    private static boolean isOfDeletedSubscription(String key, Declaration declaration, Declarer declarer) {
        return (key.equals("topic") || key.equals("filter"))
                && declarer.previous().containsKey("topic")
                && !declaration.keys().contains("topic");
    }

    /** Returns the record after a command that has created or changed an object. */
    static <S> DeclarationRecord commanded(SettingsTable<S> table, DeclarationRecord record, S before, S after) {
        Map<String, History> histories = new HashMap<>(record.keys());
        for (Setting<S, ?> setting : editable(table)) {
            if (!Objects.equals(setting.get(before), setting.get(after))) {
                History history = record.history(setting.key());
                histories.put(setting.key(), new History(true, history.applied(), history.known()));
            }
        }
        return new DeclarationRecord(record.unrecordedBelow(), histories, record.declarers());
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
