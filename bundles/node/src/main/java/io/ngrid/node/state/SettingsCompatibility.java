package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether settings asked for agree with those that the log has: equal, but one list of classes may be longer than the other. */
final class SettingsCompatibility {
    private SettingsCompatibility() {}

    /** The first difference as a sentence, or null. */
    static @Nullable String difference(QueueSettings there, QueueSettings asked) {
        String what = "queue " + there.name();
        String difference = difference(what, "codec", there.codec(), asked.codec());
        if (difference == null) {
            difference = classes(what, "classes", there.classes(), asked.classes());
        }
        if (difference == null) {
            difference = difference(what, "capacity", there.capacity(), asked.capacity());
        }
        if (difference == null) {
            difference = difference(what, "full.policy", policy(there.fullPolicy()), policy(asked.fullPolicy()));
        }
        return difference == null ? difference(what, there.deliveries(), asked.deliveries()) : difference;
    }

    /** Only what both name can differ. */
    private static @Nullable String difference(String what, DeliverySettings there, DeliverySettings asked) {
        String difference = named(what, "max.deliveries", there.maxDeliveries(), asked.maxDeliveries());
        if (difference == null) {
            difference = named(what, "element.ttl", there.elementTtl(), asked.elementTtl());
        }
        if (difference == null) {
            difference = named(what, "capacity.bytes", there.capacityBytes(), asked.capacityBytes());
        }
        return difference == null ? named(what, "strict order", there.strict(), asked.strict()) : difference;
    }

    private static @Nullable String named(String what, String setting, @Nullable Object there, @Nullable Object asked) {
        return there == null || asked == null ? null : difference(what, setting, there, asked);
    }

    /** Whoever names a setting first sets it [Q21]. */
    private static DeliverySettings merge(DeliverySettings there, DeliverySettings asked) {
        return new DeliverySettings(
                there.maxDeliveries() == null ? asked.maxDeliveries() : there.maxDeliveries(),
                there.elementTtl() == null ? asked.elementTtl() : there.elementTtl(),
                there.capacityBytes() == null ? asked.capacityBytes() : there.capacityBytes(),
                there.strict() == null ? asked.strict() : there.strict(),
                there.deadLetters() == null ? asked.deadLetters() : there.deadLetters());
    }

    /** The first difference as a sentence, or null. Whoever names a time to live first sets it: another one is no difference. */
    static @Nullable String difference(MapSettings there, MapSettings asked) {
        String what = "map " + there.name();
        String difference = difference(what, "key.codec", there.keyCodec(), asked.keyCodec());
        if (difference == null) {
            difference = classes(what, "key.classes", there.keyClasses(), asked.keyClasses());
        }
        if (difference == null) {
            difference = difference(what, "value.codec", there.valueCodec(), asked.valueCodec());
        }
        if (difference == null) {
            difference = classes(what, "value.classes", there.valueClasses(), asked.valueClasses());
        }
        return difference;
    }

    /** What keeps a queue from other settings, as a sentence; empty if nothing does. */
    static @Nullable String obstacle(QueueSettings there, QueueSettings asked, long size) {
        boolean readable = there.codec().equals(asked.codec())
                && classes("", "classes", there.classes(), asked.classes()) == null
                && asked.classes().size() >= there.classes().size();
        if (size > 0 && !readable) {
            return "queue " + there.name() + " has " + size
                    + " elements: its codec and its classes can change only while it is empty";
        }
        return asked.capacity() < size
                ? "queue " + there.name() + " has " + size + " elements, more than capacity = " + asked.capacity()
                : null;
    }

    /** What keeps a map from other settings, as a sentence; empty if nothing does. */
    static @Nullable String obstacle(MapSettings there, MapSettings asked, long size) {
        boolean readable = difference(there, asked) == null
                && merge(there, asked).withTtl(asked.ttl()).equals(asked);
        return size > 0 && !readable
                ? "map " + there.name() + " has " + size
                        + " entries: its codecs and their classes can change only while it is empty"
                : null;
    }

    /** Whether asking would change nothing. */
    static boolean holds(QueueSettings there, QueueSettings asked) {
        return difference(there, asked) == null && merge(there, asked).equals(there);
    }

    /** Whether asking would change nothing. */
    static boolean holds(MapSettings there, MapSettings asked) {
        return difference(there, asked) == null && merge(there, asked).equals(there);
    }

    /** What the log has from now on, when they agree. */
    static QueueSettings merge(QueueSettings there, QueueSettings asked) {
        return new QueueSettings(
                there.name(),
                there.codec(),
                longer(there.classes(), asked.classes()),
                there.capacity(),
                there.fullPolicy(),
                merge(there.deliveries(), asked.deliveries()));
    }

    /** What the log has from now on, when they agree. */
    static MapSettings merge(MapSettings there, MapSettings asked) {
        return new MapSettings(
                there.name(),
                there.keyCodec(),
                longer(there.keyClasses(), asked.keyClasses()),
                there.valueCodec(),
                longer(there.valueClasses(), asked.valueClasses()),
                there.ttl() == null ? asked.ttl() : there.ttl());
    }

    private static @Nullable String classes(String what, String setting, List<String> there, List<String> asked) {
        for (int i = 0; i < Math.min(there.size(), asked.size()); i++) {
            if (!there.get(i).equals(asked.get(i))) {
                return difference(what, setting + "[" + i + "]", there.get(i), asked.get(i));
            }
        }
        return null;
    }

    private static @Nullable String difference(String what, String setting, Object there, Object asked) {
        return there.equals(asked)
                ? null
                : what + " exists with " + setting + " = " + RejectionMessages.shortened(there.toString())
                        + ", asked for was " + RejectionMessages.shortened(asked.toString());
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
