package io.ngrid.node.state;

import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.settings.DeliveryOrder;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.Value;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares requested settings with those in the state. They are compatible if they are equal, except that one class
 * list may extend the other.
 */
public final class SettingsCompatibility {
    /** Rejections are replicated results, so the order and the wording of the comparisons must not change [U1]. */
    private static final List<Setting<QueueSettings, ?>> OPTIONAL =
            Settings.QUEUE
                    .startingWith("max.deliveries", "element.ttl", "capacity.bytes", "dedup.window", "order")
                    .stream()
                    .filter(setting -> setting.role() == Role.OPTIONAL)
                    .toList();

    private SettingsCompatibility() {}

    /** Describes the first difference, or returns null. */
    static @Nullable String difference(QueueSettings existing, QueueSettings requested, int level) {
        String subject = RejectionMessages.subject(existing.name());
        String difference = firstNonNull(
                codecDifference(existing, requested),
                difference(
                        subject,
                        "capacity",
                        RejectionMessages.capacity(existing.capacity(), level),
                        RejectionMessages.capacity(requested.capacity(), level)),
                difference(
                        subject, "full.policy", Value.word(existing.fullPolicy()), Value.word(requested.fullPolicy())));
        for (Setting<QueueSettings, ?> setting : OPTIONAL) {
            if (difference == null) {
                difference = difference(
                        subject,
                        setting.type() == DeliveryOrder.class && level < ReplayLevels.FAIR_QUEUES
                                ? "strict order"
                                : setting.label(),
                        shown(setting.get(existing), level),
                        shown(setting.get(requested), level));
            }
        }
        return difference;
    }

    private static @Nullable Object shown(@Nullable Object value, int level) {
        if (value instanceof DeliveryOrder order) {
            return level < ReplayLevels.FAIR_QUEUES ? (Object) (order == DeliveryOrder.STRICT) : Value.word(order);
        }
        return value instanceof Duration time ? RejectionMessages.duration(time, level) : value;
    }

    /** Describes why elements with the requested codec and classes cannot be mixed with the existing ones, or returns null. */
    static @Nullable String codecDifference(QueueSettings existing, QueueSettings requested) {
        String subject = RejectionMessages.subject(existing.name());
        return firstNonNull(
                difference(subject, "codec", existing.codec(), requested.codec()),
                classes(subject, "classes", existing.classes(), requested.classes()));
    }

    /**
     * Describes the first difference, or returns null. The first value of an optional setting wins, and a different
     * one is not a conflict.
     */
    static @Nullable String difference(MapSettings existing, MapSettings requested) {
        String subject = "map " + existing.name();
        return firstNonNull(
                difference(subject, "key.codec", existing.keyCodec(), requested.keyCodec()),
                classes(subject, "key.classes", existing.keyClasses(), requested.keyClasses()),
                difference(subject, "value.codec", existing.valueCodec(), requested.valueCodec()),
                classes(subject, "value.classes", existing.valueClasses(), requested.valueClasses()));
    }

    private static @Nullable String firstNonNull(@Nullable String... differences) {
        for (String difference : differences) {
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    /** Returns the reason why a queue cannot change to the requested settings, or null if it can. */
    static @Nullable String changeConflict(QueueSettings existing, QueueSettings requested, long size, int level) {
        boolean readable = existing.codec().equals(requested.codec())
                && classes("", "classes", existing.classes(), requested.classes()) == null
                && requested.classes().size() >= existing.classes().size();
        if (size > 0 && !readable) {
            return "queue " + existing.name() + " has " + RejectionMessages.elements(size, level)
                    + ": its codec and its classes can change only while it is empty";
        }
        return requested.capacity() < size
                ? "queue " + existing.name() + " has " + RejectionMessages.elements(size, level)
                        + ", more than capacity = " + requested.capacity()
                : null;
    }

    /** Returns the reason why a map cannot change to the requested settings, or null if it can. */
    static @Nullable String changeConflict(MapSettings existing, MapSettings requested, long size, int level) {
        boolean readable = difference(existing, requested) == null
                && requested.keyClasses().size() >= existing.keyClasses().size()
                && requested.valueClasses().size() >= existing.valueClasses().size();
        return size > 0 && !readable
                ? "map " + existing.name() + " has " + RejectionMessages.entries(size, level)
                        + ": its codecs and their classes can change only while it is empty"
                : null;
    }

    /** Whether the request would be a no-op. */
    static boolean isSatisfied(QueueSettings existing, QueueSettings requested) {
        if (Names.isTemporary(existing.name())) { // only its owner determines the other settings [Q37]
            return codecDifference(existing, requested) == null
                    && existing.classes().size() >= requested.classes().size();
        }
        return difference(existing, requested, FeatureLevel.LATEST) == null
                && merge(existing, requested).equals(existing);
    }

    static boolean isSatisfied(MapSettings existing, MapSettings requested) {
        return difference(existing, requested) == null
                && merge(existing, requested).equals(existing);
    }

    /** Merges compatible settings. The first request that specifies a setting determines it [Q21]. */
    static QueueSettings merge(QueueSettings existing, QueueSettings requested) {
        return Settings.QUEUE.orElse(existing, requested).withClasses(longer(existing.classes(), requested.classes()));
    }

    static MapSettings merge(MapSettings existing, MapSettings requested) {
        return Settings.MAP
                .orElse(existing, requested)
                .withClasses(
                        longer(existing.keyClasses(), requested.keyClasses()),
                        longer(existing.valueClasses(), requested.valueClasses()));
    }

    private static @Nullable String classes(
            String subject, String setting, List<String> existing, List<String> requested) {
        for (int i = 0; i < Math.min(existing.size(), requested.size()); i++) {
            if (!existing.get(i).equals(requested.get(i))) {
                return difference(subject, setting + "[" + i + "]", existing.get(i), requested.get(i));
            }
        }
        return null;
    }

    /** Only a setting that both sides specify can differ. */
    private static @Nullable String difference(
            String subject, String setting, @Nullable Object existing, @Nullable Object requested) {
        return existing == null || requested == null || existing.equals(requested)
                ? null
                : subject + " exists with " + setting + " = " + RejectionMessages.truncate(existing.toString())
                        + ", but the request has " + RejectionMessages.truncate(requested.toString());
    }

    /** Returns the longer of two class lists, of which one is a prefix of the other. */
    public static List<String> longer(List<String> a, List<String> b) {
        return b.size() > a.size() ? b : a;
    }
}
