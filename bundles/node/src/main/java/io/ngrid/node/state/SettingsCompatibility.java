package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares requested settings with those in the state. They are compatible if they are equal, except that one class
 * list may extend the other.
 */
final class SettingsCompatibility {
    private SettingsCompatibility() {}

    /** Describes the first difference, or returns null. */
    static @Nullable String difference(QueueSettings existing, QueueSettings requested) {
        String what = "queue " + existing.name();
        String difference = difference(what, "codec", existing.codec(), requested.codec());
        if (difference == null) {
            difference = classes(what, "classes", existing.classes(), requested.classes());
        }
        if (difference == null) {
            difference = difference(what, "capacity", existing.capacity(), requested.capacity());
        }
        if (difference == null) {
            difference = difference(what, "full.policy", policy(existing.fullPolicy()), policy(requested.fullPolicy()));
        }
        return difference == null ? difference(what, existing.deliveries(), requested.deliveries()) : difference;
    }

    /** Only settings that both sides specify can differ. */
    private static @Nullable String difference(String what, DeliverySettings existing, DeliverySettings requested) {
        String difference = ifBothSet(what, "max.deliveries", existing.maxDeliveries(), requested.maxDeliveries());
        if (difference == null) {
            difference = ifBothSet(what, "element.ttl", existing.elementTtl(), requested.elementTtl());
        }
        if (difference == null) {
            difference = ifBothSet(what, "capacity.bytes", existing.capacityBytes(), requested.capacityBytes());
        }
        return difference == null ? ifBothSet(what, "strict order", existing.strict(), requested.strict()) : difference;
    }

    private static @Nullable String ifBothSet(
            String what, String setting, @Nullable Object existing, @Nullable Object requested) {
        return existing == null || requested == null ? null : difference(what, setting, existing, requested);
    }

    /** The first request that specifies a setting determines it [Q21]. */
    private static DeliverySettings merge(DeliverySettings existing, DeliverySettings requested) {
        return new DeliverySettings(
                existing.maxDeliveries() == null ? requested.maxDeliveries() : existing.maxDeliveries(),
                existing.elementTtl() == null ? requested.elementTtl() : existing.elementTtl(),
                existing.capacityBytes() == null ? requested.capacityBytes() : existing.capacityBytes(),
                existing.strict() == null ? requested.strict() : existing.strict(),
                existing.deadLetters() == null ? requested.deadLetters() : existing.deadLetters());
    }

    /**
     * Describes the first difference, or returns null. The first TTL specified wins, and a different one is not a
     * conflict.
     */
    static @Nullable String difference(MapSettings existing, MapSettings requested) {
        String what = "map " + existing.name();
        String difference = difference(what, "key.codec", existing.keyCodec(), requested.keyCodec());
        if (difference == null) {
            difference = classes(what, "key.classes", existing.keyClasses(), requested.keyClasses());
        }
        if (difference == null) {
            difference = difference(what, "value.codec", existing.valueCodec(), requested.valueCodec());
        }
        if (difference == null) {
            difference = classes(what, "value.classes", existing.valueClasses(), requested.valueClasses());
        }
        return difference;
    }

    /** Returns the reason why a queue cannot change to the requested settings, or null if it can. */
    static @Nullable String changeConflict(QueueSettings existing, QueueSettings requested, long size) {
        boolean readable = existing.codec().equals(requested.codec())
                && classes("", "classes", existing.classes(), requested.classes()) == null
                && requested.classes().size() >= existing.classes().size();
        if (size > 0 && !readable) {
            return "queue " + existing.name() + " has " + size
                    + " elements: its codec and its classes can change only while it is empty";
        }
        return requested.capacity() < size
                ? "queue " + existing.name() + " has " + size + " elements, more than capacity = "
                        + requested.capacity()
                : null;
    }

    /** Returns the reason why a map cannot change to the requested settings, or null if it can. */
    static @Nullable String changeConflict(MapSettings existing, MapSettings requested, long size) {
        boolean readable = difference(existing, requested) == null
                && merge(existing, requested).withTtl(requested.ttl()).equals(requested);
        return size > 0 && !readable
                ? "map " + existing.name() + " has " + size
                        + " entries: its codecs and their classes can change only while it is empty"
                : null;
    }

    /** Whether the request would be a no-op. */
    static boolean isSatisfied(QueueSettings existing, QueueSettings requested) {
        return difference(existing, requested) == null
                && merge(existing, requested).equals(existing);
    }

    static boolean isSatisfied(MapSettings existing, MapSettings requested) {
        return difference(existing, requested) == null
                && merge(existing, requested).equals(existing);
    }

    /** Merges compatible settings. */
    static QueueSettings merge(QueueSettings existing, QueueSettings requested) {
        return new QueueSettings(
                existing.name(),
                existing.codec(),
                longer(existing.classes(), requested.classes()),
                existing.capacity(),
                existing.fullPolicy(),
                merge(existing.deliveries(), requested.deliveries()));
    }

    static MapSettings merge(MapSettings existing, MapSettings requested) {
        return new MapSettings(
                existing.name(),
                existing.keyCodec(),
                longer(existing.keyClasses(), requested.keyClasses()),
                existing.valueCodec(),
                longer(existing.valueClasses(), requested.valueClasses()),
                existing.ttl() == null ? requested.ttl() : existing.ttl());
    }

    private static @Nullable String classes(
            String what, String setting, List<String> existing, List<String> requested) {
        for (int i = 0; i < Math.min(existing.size(), requested.size()); i++) {
            if (!existing.get(i).equals(requested.get(i))) {
                return difference(what, setting + "[" + i + "]", existing.get(i), requested.get(i));
            }
        }
        return null;
    }

    private static @Nullable String difference(String what, String setting, Object existing, Object requested) {
        return existing.equals(requested)
                ? null
                : what + " exists with " + setting + " = " + RejectionMessages.truncate(existing.toString())
                        + ", but the request has " + RejectionMessages.truncate(requested.toString());
    }

    private static String policy(FullPolicy policy) {
        return switch (policy) {
            case REJECT -> "reject";
            case DROP_OLDEST -> "drop-oldest";
        };
    }

    private static List<String> longer(List<String> a, List<String> b) {
        return b.size() > a.size() ? b : a;
    }
}
