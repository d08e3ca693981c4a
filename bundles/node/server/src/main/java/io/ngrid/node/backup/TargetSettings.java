package io.ngrid.node.backup;

import static io.ngrid.node.state.SettingsCompatibility.longer;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.DeliveryOrder;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.Value;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Determines the settings of a queue or map that is being restored. A new one gets the saved settings. An existing one
 * keeps its own, and each difference is reported. It adopts settings that it lacks only while it is empty, because a
 * TTL would also apply to its content.
 */
final class TargetSettings {
    private static final List<Setting<QueueSettings, ?>> QUEUE_ORDER = Settings.QUEUE.startingWith(
            "capacity", "full.policy", "max.deliveries", "element.ttl", "dedup.window", "capacity.bytes", "order");

    private final int clusterLevel;
    private final Consumer<String> notes;

    TargetSettings(int clusterLevel, Consumer<String> notes) {
        this.clusterLevel = clusterLevel;
        this.notes = notes;
    }

    /** Such as "queue orders" or "topic orders". */
    static String subject(QueueSettings saved) {
        return (Names.isTopic(saved.name()) ? "topic " : "queue ") + Names.unqualified(saved.name());
    }

    /**
     * The action that creates or completes the target queue.
     *
     * @param deadLetters the number that the target has
     */
    Action define(
            QueueSettings saved,
            int level,
            @Nullable Provenance provenance,
            @Nullable ReadOnlyQueue target,
            long deadLetters) {
        String subject = subject(saved);
        checkLevel(subject, saved.codec(), level);
        if (target == null && saved.deliveries().topic() != null) {
            return new CatalogAction.CreateSubscription(saved, provenance);
        }
        if (target == null) {
            return new CatalogAction.DefineQueue(saved, false);
        }
        QueueSettings current = target.settings();
        requireCompatible(subject, "codec", current.codec(), saved.codec());
        requireCompatible(subject, current.classes(), saved.classes());
        DeliverySettings wanted = saved.deliveries();
        DeliverySettings adopted = wanted.withDeadLetters(null);
        if (current.deliveries().topic() != null) { // a filter would withhold publications that it gets today
            adopted = adopted.withFilter(null);
        }
        if (deadLetters > 0) { // a limit would drop them
            adopted = Settings.DEAD_LETTERS_MAX.with(adopted, null);
        }
        DeliveryOrder order = Settings.order(current.deliveries());
        if (order != null && order != DeliveryOrder.FAIR) { // it keeps that order, which has no limits per key
            adopted = Settings.KEY_RATE.with(Settings.KEY_IN_FLIGHT_MAX.with(adopted, null), null);
            adopted = Settings.KEY_CAPACITY.with(adopted, null);
        }
        QueueSettings result = target.totalSize() > 0 ? current : Settings.QUEUE.orElse(current, saved.with(adopted));
        compare(subject, QUEUE_ORDER, result, saved);
        if (wanted.deadLetters() != null) {
            compare(subject, "dead-letter queue", target.deadLetters(), wanted.deadLetters());
        }
        return isChange(current, result)
                ? new CatalogAction.DefineQueue(result.withClasses(longer(current.classes(), saved.classes())), true)
                : new CatalogAction.CreateQueue(result.withClasses(saved.classes()));
    }

    /** The action that creates or completes the target map. */
    Action define(ContentSink.Map map, @Nullable MapState target) {
        MapSettings saved = map.settings();
        String subject = "map " + saved.name();
        checkLevel(subject, saved.valueCodec(), map.level());
        checkLevel(subject, saved.keyCodec(), map.level());
        int keyLevel = target == null ? FeatureLevel.KEYS : target.keyLevel();
        if (!hasSameFormat(saved.keyCodec(), keyLevel, map.keyLevel())) {
            throw new IllegalArgumentException(
                    subject + " would not find its entries: its keys are encoded for feature level "
                            + map.keyLevel() + ", but the target map uses level " + keyLevel
                            + ". Create a new cluster from the backup with bin/ngrid-restore, or copy the entries in a program");
        }
        if (target == null) {
            return new CatalogAction.DefineMap(saved, false);
        }
        MapSettings current = target.settings();
        requireCompatible(subject, "codec of its keys", current.keyCodec(), saved.keyCodec());
        requireCompatible(subject, "codec of its values", current.valueCodec(), saved.valueCodec());
        requireCompatible(subject, current.keyClasses(), saved.keyClasses());
        requireCompatible(subject, current.valueClasses(), saved.valueClasses());
        MapSettings result = target.size() > 0 ? current : Settings.MAP.orElse(current, saved);
        compare(subject, Settings.MAP.all(), result, saved);
        if (isChange(current, result)) {
            return new CatalogAction.DefineMap(
                    result.withClasses(
                            longer(current.keyClasses(), saved.keyClasses()),
                            longer(current.valueClasses(), saved.valueClasses())),
                    true);
        }
        return new CatalogAction.CreateMap(result.withClasses(saved.keyClasses(), saved.valueClasses()));
    }

    /** A creation does not add a value that may have been removed, whereas a restore is a command [Q57]. */
    private static boolean isChange(Object current, Object result) {
        return !result.equals(current);
    }

    private <S> void compare(String subject, List<Setting<S, ?>> settings, S current, S saved) {
        for (Setting<S, ?> setting : settings) {
            if (setting.role() == Role.ALWAYS_SET || setting.role() == Role.OPTIONAL) {
                compare(subject, setting.label(), shown(setting.effective(current)), shown(setting.effective(saved)));
            }
        }
    }

    private static @Nullable Object shown(@Nullable Object value) {
        return value instanceof Enum<?> constant ? Value.word(constant) : value;
    }

    private void compare(String subject, String setting, @Nullable Object current, @Nullable Object saved) {
        if (!Objects.equals(current, saved)) {
            notes.accept(subject + " keeps its " + setting + " = " + Objects.toString(current, "none") + " (source: "
                    + Objects.toString(saved, "none") + ")");
        }
    }

    private static void requireCompatible(String subject, String setting, String existing, String saved) {
        if (!existing.equals(saved)) {
            throw new IllegalArgumentException(subject + " has a different " + setting + " in this cluster, " + existing
                    + " instead of " + saved + ": choose another name, or delete it first");
        }
    }

    /** Encoded objects refer to a class by its position, so one list must be a prefix of the other. */
    private static void requireCompatible(String subject, List<String> existing, List<String> saved) {
        int both = Math.min(existing.size(), saved.size());
        if (!existing.subList(0, both).equals(saved.subList(0, both))) {
            throw new IllegalArgumentException(subject + " has different classes in this cluster, " + existing
                    + " instead of " + saved + ": choose another name, or delete it first");
        }
    }

    private void checkLevel(String subject, String codec, int level) {
        if (!isPlain(codec) && level > clusterLevel) {
            throw new IllegalArgumentException(subject + " needs feature level " + level + ", and the cluster is at "
                    + clusterLevel + ": see ngrid:level-raise");
        }
    }

    /** Whether a codec is known to write the same bytes for two levels. Kryo's format has changed once, at level 1. */
    private static boolean hasSameFormat(String codec, int level, int other) {
        return level == other || isPlain(codec) || (codec.equals("kryo") && Math.min(level, other) > 0);
    }

    /** Whether a codec has one format for all levels. */
    private static boolean isPlain(String codec) {
        return codec.equals(Codecs.string().name())
                || codec.equals(Codecs.bytes().name());
    }
}
