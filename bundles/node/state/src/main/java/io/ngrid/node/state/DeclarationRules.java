package io.ngrid.node.state;

import static io.ngrid.node.state.DeclarationHistory.DELETED;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeclarationRecord.Declarer;
import io.ngrid.node.command.DeclarationRecord.History;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.SettingsTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides for each key whether a declaration is an edit [Q57]. The decisions are replicated results, so they must not change within a feature
 * level [U1].
 */
final class DeclarationRules<S> {
    /** A longer value, such as a selector, is recorded as a digest. */
    private static final int MAX_TEXT = 40;

    /**
     * The decision on one key.
     *
     * @param value as it is recorded
     * @param isEdit false if the value is only recorded
     * @param target has the value that the setting gets; null if it keeps the stored one
     * @param awaited the source for which the edit waits, if any
     */
    record Decision<S>(
            Setting<S, ?> setting,
            String value,
            boolean isEdit,
            @Nullable S target,
            @Nullable String awaited) {
        String key() {
            return setting.key();
        }

        S applyTo(S settings) {
            return target == null ? settings : setting.with(settings, setting.get(target));
        }
    }

    private final SettingsTable<S> table;
    private final DeclarationRecord record;
    private final S stored;
    private final Declaration declaration;
    private final Declarer declarer;
    private final Set<String> voters;

    /** False at level 15, whose logs must replay with their original results. */
    private final boolean isCurrentLevel;

    DeclarationRules(
            SettingsTable<S> table,
            DeclarationRecord record,
            S stored,
            Declaration declaration,
            Set<String> voters,
            int level) {
        this.table = table;
        this.record = record;
        this.stored = stored;
        this.declaration = declaration;
        this.declarer = DeclarationHistory.inRunOf(declaration, record);
        this.voters = voters;
        this.isCurrentLevel = level >= FeatureLevel.SAFE_DECLARATIONS;
    }

    /** The record with this source as its latest one. It has none of the declaration's values yet. */
    DeclarationRecord recordWithSource() {
        return DeclarationHistory.withLatest(
                record, declarer, other -> isCurrentLevel && (isListed(other) || isOfVoter(other)));
    }

    /** Omits the keys about which the declaration states nothing. */
    List<Decision<S>> decide(S declared) {
        List<Decision<S>> decisions = new ArrayList<>();
        for (Setting<S, ?> setting : editable(table)) {
            if (declaration.keys().contains(setting.key())) {
                decisions.add(declared(setting, declared));
            } else if (!declarer.previous(setting.key()).isEmpty()
                    && (declaration.isComplete() || isOmittedLimit(setting))) {
                decisions.add(deleted(setting));
            }
        }
        return decisions;
    }

    private Decision<S> declared(Setting<S, ?> setting, S declared) {
        String key = setting.key();
        String value = value(setting, declared);
        History history = record.history(key);
        boolean isProtected = isProtected(record, key, isCurrentLevel ? setting.level(declared) : setting.level());
        boolean applies = isProtected && declarer.isFirstRun()
                ? record.unrecordedBelow() == 0 && value.equals(value(setting, stored))
                : isEdit(history, key, value);
        String applied = history.applied();
        if (applies || !isCurrentLevel) {
            return new Decision<>(setting, value, applies, applies ? declared : null, null);
        }
        List<String> own = declarer.current(key).isEmpty() ? declarer.previous(key) : declarer.current(key);
        String awaited = null;
        if (declaration.isOfSubscribe() && !own.isEmpty()) {
            String inEffect = value(setting, stored);
            boolean isOwn = declarer.current(key).contains(inEffect)
                    || declarer.previous(key).contains(inEffect);
            applies = !own.getLast().equals(value) && (isOwn || !history.commanded());
        } else if (value.equals(applied)) {
            applies = false;
        } else if (applied == null) { // level 15 has only recorded a value that an older level could not store
            applies = !isProtected;
        } else if (own.isEmpty()) { // a rollback that replaces its nodes
            applies = !history.commanded();
            awaited = applies ? otherSource(key, applied, other -> mayBeRunning(other) || isOfVoter(other)) : null;
        } else { // it was not running when another source has reset the key
            applies = applied.equals(DELETED) && !history.commanded();
        }
        return new Decision<>(setting, value, applies, applies ? declared : null, awaited);
    }

    private boolean isEdit(History history, String key, String value) {
        List<String> previous = declarer.previous(key);
        List<String> current = declarer.current(key);
        String applied = history.applied();
        if (previous.contains(value) || current.contains(value) || value.equals(applied)) {
            return false;
        }
        return applied == null
                || !history.known().contains(value)
                || (previous.contains(applied) && !current.contains(applied));
    }

    private Decision<S> deleted(Setting<S, ?> setting) {
        String key = setting.key();
        History history = record.history(key);
        List<String> previous = declarer.previous(key);
        String inEffect = value(setting, stored);
        String applied = Objects.requireNonNullElse(history.applied(), inEffect);
        boolean applies = !applied.equals(DELETED) && previous.contains(applied);
        boolean keepsValue = declaration.isComplete() ? isOfDeletedSubscription(key) : history.commanded();
        if (!applies || keepsValue || !previous.contains(inEffect)) {
            return new Decision<>(setting, DELETED, applies, null, null);
        }
        S defaults = table.defaults(table.name(stored));
        boolean changes = isCurrentLevel && !inEffect.equals(value(setting, defaults));
        return new Decision<>(
                setting, DELETED, true, defaults, changes ? otherSource(key, inEffect, this::mayBeRunning) : null);
    }

    /** Whether a program has passed its settings without a limit that drops data, and has not declared that limit in this run. */
    private boolean isOmittedLimit(Setting<S, ?> setting) {
        return isCurrentLevel
                && !declaration.isOfSubscribe()
                && dropsData(setting)
                && declarer.current(setting.key()).isEmpty();
    }

    private boolean dropsData(Setting<S, ?> setting) {
        return switch (setting.key()) {
            case "ttl", "element.ttl", "dead.letters.max" -> setting.get(stored) != null;
            case "capacity", "capacity.bytes", "key.capacity", "full.policy" ->
                stored instanceof QueueSettings queue && queue.fullPolicy() == FullPolicy.DROP_OLDEST;
            default -> false;
        };
    }

    /** The name of one of the selected sources that declares a value, or null. */
    private @Nullable String otherSource(String key, String value, Predicate<Declarer> selected) {
        return record.declarers().stream()
                .filter(other -> !other.name().equals(declarer.name())
                        && other.latest(key).contains(value))
                .filter(selected)
                .map(Declarer::name)
                .findFirst()
                .orElse(null);
    }

    /** A declaration that was sent before the level rose names no nodes, so any source may be running. */
    private boolean mayBeRunning(Declarer source) {
        return isListed(source)
                || declaration.running().isEmpty()
                || declaration.running().contains(Declaration.OTHER_NODES);
    }

    private boolean isListed(Declarer source) {
        return declaration.running().contains(Declaration.nodeOf(source.name()));
    }

    /** A voter is expected to return, whereas a learner that has stopped may never do so. */
    private boolean isOfVoter(Declarer source) {
        return voters.contains(Declaration.nodeOf(source.name()));
    }

    /**
     * Whether an operator may have chosen the stored value, and no declaration has changed it yet.
     *
     * @param level the feature level that the declared value needs
     */
    private static boolean isProtected(DeclarationRecord record, String key, int level) {
        History history = record.history(key);
        return history.applied() == null && (history.commanded() || level < record.unrecordedBelow());
    }

    /** A source that no longer names the topic neither ends the subscription nor widens its filter. */
    private boolean isOfDeletedSubscription(String key) {
        return (key.equals("topic") || key.equals("filter"))
                && !declarer.previous().getOrDefault("topic", List.of(DELETED)).contains(DELETED)
                && !declaration.keys().contains("topic");
    }

    /** Returns the record after a command that has created or changed an object. */
    static <S> DeclarationRecord commanded(SettingsTable<S> table, DeclarationRecord record, S before, S after) {
        return DeclarationHistory.withCommand(record, changedKeys(table, before, after));
    }

    static <S> List<String> changedKeys(SettingsTable<S> table, S before, S after) {
        return editable(table).stream()
                .filter(setting -> !Objects.equals(setting.get(before), setting.get(after)))
                .map(Setting::key)
                .toList();
    }

    /** Removes the values that a repeated creation must not give to an existing object, because they may have been removed on purpose. */
    static <S> S withoutRemoved(SettingsTable<S> table, DeclarationRecord record, S requested) {
        S result = requested;
        for (Setting<S, ?> setting : table.optional()) {
            if (isProtected(record, setting.key(), setting.level())
                    || record.history(setting.key()).applied() != null) {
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
}
