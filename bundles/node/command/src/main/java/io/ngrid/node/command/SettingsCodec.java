package io.ngrid.node.command;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.DeliveryOrder;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Binary encoding of settings and members. */
public final class SettingsCodec {
    private static final List<Setting<QueueSettings, ?>> QUEUE_FLAGS = flagged(Settings.QUEUE);
    private static final List<Setting<MapSettings, ?>> MAP_FLAGS = flagged(Settings.MAP);

    /** Marks the kind of a provenance that has a client ID and a name. */
    private static final int NAMED = 0x40;

    private SettingsCodec() {}

    /** Whether the settings need the extended format, which older releases cannot read [U1]. */
    static boolean isExtended(QueueSettings settings) {
        return !settings.deliveries().equals(DeliverySettings.UNSET);
    }

    static boolean isExtended(MapSettings settings) {
        return Settings.MAP.level(settings) > ReplayLevels.FIRST;
    }

    /** Omits the settings that a release with this feature level cannot read. */
    public static <S> S knownAt(int level, SettingsTable<S> table, S settings) {
        if (level >= FeatureLevel.LATEST) {
            return settings;
        }
        S known = settings;
        for (Setting<S, ?> setting : table.optional()) {
            known = setting.level(settings) > level ? setting.with(known, null) : known;
        }
        return known;
    }

    /** Writes the extended format only if {@link #isExtended(QueueSettings)}. */
    static void writeCompact(ByteWriter out, QueueSettings settings) {
        if (isExtended(settings)) {
            writeExtended(out, settings);
        } else {
            write(out, settings);
        }
    }

    static void writeCompact(ByteWriter out, MapSettings settings) {
        if (isExtended(settings)) {
            writeExtended(out, settings);
        } else {
            write(out, settings);
        }
    }

    public static void write(ByteWriter out, QueueSettings settings) {
        out.string(settings.name());
        out.string(settings.codec());
        out.strings(settings.classes());
        out.varint(settings.capacity());
        out.u8(policyCode(settings.fullPolicy()));
    }

    public static QueueSettings readQueue(ByteReader in) {
        return validated(() -> new QueueSettings(in.string(), in.string(), in.strings(), in.varint(), policy(in.u8())));
    }

    /** Writes the extended format, which adds the delivery settings [U1]. */
    public static void writeExtended(ByteWriter out, QueueSettings settings) {
        write(out, settings);
        DeliverySettings deliveries = settings.deliveries();
        optional(out, number(deliveries.maxDeliveries()));
        optional(out, nanos(deliveries.elementTtl()));
        optional(out, deliveries.capacityBytes());
        DeliveryOrder order = Settings.order(deliveries);
        optional(out, order == null ? null : (Long) orderCode(order));
        writeFlagged(out, QUEUE_FLAGS, settings);
    }

    public static QueueSettings readExtendedQueue(ByteReader in) {
        QueueSettings settings = readQueue(in);
        Long maxDeliveries = optional(in);
        Long ttl = optional(in);
        Long bytes = optional(in);
        DeliveryOrder order = order(optional(in));
        QueueSettings fixed = validated(() -> settings.with(Settings.withOrder(DeliverySettings.UNSET, order)
                .withMaxDeliveries(maxDeliveries == null ? null : (Integer) Math.toIntExact(maxDeliveries))
                .withElementTtl(ttl == null ? null : Duration.ofNanos(ttl))
                .withCapacityBytes(bytes)));
        return validated(() -> readFlagged(in, QUEUE_FLAGS, fixed, "queue"));
    }

    private static <S> List<Setting<S, ?>> flagged(SettingsTable<S> table) {
        return table.optional().stream()
                .filter(setting -> setting.flag() != 0)
                .sorted(Comparator.comparingInt(Setting::flag))
                .toList();
    }

    /**
     * Writes the flags of the settings that are present, and then their values: a duration in nanoseconds, and anything
     * else as its text. An unset setting adds nothing, so older releases can read settings that do not use it [U1].
     */
    private static <S> void writeFlagged(ByteWriter out, List<Setting<S, ?>> flagged, S settings) {
        List<Setting<S, ?>> present = flagged.stream()
                .filter(setting -> setting.get(settings) != null)
                .toList();
        out.varint(present.stream().mapToInt(Setting::flag).sum());
        for (Setting<S, ?> setting : present) {
            if (setting.get(settings) instanceof Duration time) {
                out.varint(time.toNanos());
            } else {
                out.string(setting.text(settings));
            }
        }
    }

    private static <S> S readFlagged(ByteReader in, List<Setting<S, ?>> flagged, S settings, String kind) {
        long flags = in.varint();
        if ((flags & ~flagged.stream().mapToLong(Setting::flag).sum()) != 0) {
            throw new IllegalArgumentException("unknown flags " + flags + " in the settings of a " + kind);
        }
        S result = settings;
        for (Setting<S, ?> setting : flagged) {
            if ((flags & setting.flag()) != 0) {
                Object value =
                        setting.type() == Duration.class ? Duration.ofNanos(in.varint()) : setting.parse(in.string());
                result = setting.with(result, value);
            }
        }
        return result;
    }

    private static @Nullable Long number(@Nullable Integer value) {
        return value == null ? null : (Long) value.longValue();
    }

    private static @Nullable Long nanos(@Nullable Duration value) {
        return value == null ? null : (Long) value.toNanos();
    }

    private static void optional(ByteWriter out, @Nullable Long value) {
        out.bool(value != null);
        if (value != null) {
            out.varint(value);
        }
    }

    private static @Nullable Long optional(ByteReader in) {
        return in.bool() ? (Long) in.varint() : null;
    }

    public static void write(ByteWriter out, MapSettings settings) {
        out.string(settings.name());
        out.string(settings.keyCodec());
        out.strings(settings.keyClasses());
        out.string(settings.valueCodec());
        out.strings(settings.valueClasses());
    }

    public static MapSettings readMap(ByteReader in) {
        return validated(() -> new MapSettings(in.string(), in.string(), in.strings(), in.string(), in.strings()));
    }

    /** Writes the extended format, which adds the optional settings [U1]. */
    public static void writeExtended(ByteWriter out, MapSettings settings) {
        write(out, settings);
        writeFlagged(out, MAP_FLAGS, settings);
    }

    public static MapSettings readExtendedMap(ByteReader in) {
        MapSettings settings = readMap(in);
        return validated(() -> readFlagged(in, MAP_FLAGS, settings, "map"));
    }

    public static void write(ByteWriter out, Provenance provenance) {
        boolean named = !provenance.name().isEmpty();
        out.u8(kindCode(provenance.kind()) | (named ? NAMED : 0));
        out.string(provenance.user());
        if (named) {
            out.string(provenance.clientId());
            out.string(provenance.name());
        }
    }

    public static Provenance readProvenance(ByteReader in) {
        int code = in.u8();
        for (Provenance.Kind kind : Provenance.Kind.values()) {
            if (code == kindCode(kind)) {
                return new Provenance(kind, in.string());
            } else if (code == (kindCode(kind) | NAMED)) {
                return new Provenance(kind, in.string(), in.string(), in.string());
            }
        }
        throw new IllegalArgumentException("unknown kind of subscription code " + code);
    }

    public static void write(ByteWriter out, Member member) {
        out.string(member.node().value());
        out.uuid(member.storage().value());
    }

    public static Member readMember(ByteReader in) {
        return validated(() -> new Member(new NodeId(in.string()), new StorageId(in.uuid())));
    }

    /** Reports invalid values like any other malformed input. */
    private static <T> T validated(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (ConfigurationException | ArithmeticException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static int kindCode(Provenance.Kind kind) {
        return switch (kind) {
            case DECLARED -> 1;
            case UNSHARED -> 2;
            case SHARED -> 3;
            case COPY -> 4;
        };
    }

    private static long orderCode(DeliveryOrder order) {
        return switch (order) {
            case NORMAL -> 0;
            case STRICT -> 1;
            case FAIR -> 2;
        };
    }

    private static @Nullable DeliveryOrder order(@Nullable Long code) {
        if (code == null) {
            return null;
        }
        return Arrays.stream(DeliveryOrder.values())
                .filter(order -> orderCode(order) == code)
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("unknown order code " + code));
    }

    private static int policyCode(FullPolicy policy) {
        return switch (policy) {
            case REJECT -> 1;
            case DROP_OLDEST -> 2;
        };
    }

    private static FullPolicy policy(int code) {
        return switch (code) {
            case 1 -> FullPolicy.REJECT;
            case 2 -> FullPolicy.DROP_OLDEST;
            default -> throw new IllegalArgumentException("unknown full policy code " + code);
        };
    }
}
