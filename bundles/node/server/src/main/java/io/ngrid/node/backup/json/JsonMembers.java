package io.ngrid.node.backup.json;

import io.ngrid.api.Codecs;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.spi.settings.DeliveryOrder;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.SettingsTable;
import io.ngrid.spi.settings.Value;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Typed access to the members of one imported line. It records the names that were requested, to detect misspelt ones. */
final class JsonMembers {
    /** The member that stands for the values {@code normal} and {@code strict} of a queue's order. */
    static final String STRICT = "strict";

    private static final Pattern UUID_FORMAT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final Map<String, @Nullable Object> members;
    private final Set<String> known = new LinkedHashSet<>();

    JsonMembers(String line) {
        members = JsonReader.object(line);
    }

    /** Tests for a member without accepting its name. */
    boolean contains(String name) {
        return members.containsKey(name);
    }

    /** Tests for an optional member. */
    boolean has(String name) {
        known.add(name);
        return contains(name);
    }

    private @Nullable Object get(String name) {
        known.add(name);
        return members.get(name);
    }

    String text(String name) {
        if (get(name) instanceof String text) {
            return text;
        }
        String found =
                members.containsKey(name) ? "it is not a string" : "the line has " + Printable.value(members.keySet());
        throw new IllegalArgumentException("expected a string member " + name + ", but " + found);
    }

    long number(String name) {
        if (get(name) instanceof Long number && number >= 0) {
            return number;
        }
        throw invalid(name, "a non-negative integer" + withoutQuotes(name));
    }

    long number(String name, long defaultValue) {
        return has(name) ? number(name) : defaultValue;
    }

    int integer(String name, int defaultValue) {
        return has(name) ? (int) atMost(name, Integer.MAX_VALUE) : defaultValue;
    }

    long atMost(String name, long max) {
        long number = number(name);
        if (number > max) {
            throw invalid(name, "at most " + max);
        }
        return number;
    }

    UUID uuid(String name) {
        // UUID.fromString also accepts groups of the wrong length.
        if (!UUID_FORMAT.matcher(text(name)).matches()) {
            throw invalid(name, "32 hexadecimal digits in the form of a UUID");
        }
        return UUID.fromString(text(name));
    }

    boolean bool(String name) {
        if (get(name) instanceof Boolean value) {
            return value;
        }
        throw invalid(name, "true or false" + withoutQuotes(name));
    }

    /** The settings of the queue or map that the line declares. */
    <S> S settings(SettingsTable<S> table) {
        return settings(table.defaults(Names.check(table.kind(), text(table.kind()))), table.all());
    }

    /** Replaces the defaults of those of the given settings that the line has. */
    <S> S settings(S defaults, List<Setting<S, ?>> allowed) {
        S settings = defaults;
        for (Setting<S, ?> setting : allowed) {
            if (setting.type() == DeliveryOrder.class && has(STRICT)) {
                settings = setting.with(settings, bool(STRICT) ? DeliveryOrder.STRICT : DeliveryOrder.NORMAL);
            }
            if (has(setting.member())) {
                settings = setting.with(settings, value(setting));
            }
        }
        return settings;
    }

    private @Nullable Object value(Setting<?, ?> setting) {
        String name = setting.member();
        Class<?> type = setting.type();
        if (type == Duration.class) {
            return Duration.ofNanos(nanos(name, RestoreAction.MAX_NANOS));
        } else if (type == Integer.class) {
            return integer(name, 0);
        } else if (type == Long.class) {
            return number(name);
        } else if (type == Boolean.class) {
            return bool(name);
        } else if (type == List.class) {
            return list(name);
        } else if (type == HeaderFilter.class) {
            return HeaderFilter.parse(text(name));
        } else if (type.isEnum()) {
            return choice(name, (Enum<?>[]) type.getEnumConstants(), Value::word);
        }
        return type == String.class ? text(name) : setting.parse(text(name));
    }

    /** An optional duration; 0 if it is absent. */
    long nanos(String name, long max) {
        if (!has(name)) {
            return 0;
        }
        String allowed = "an ISO 8601 duration such as \"PT90S\", from 0 to "
                + Duration.ofNanos(max).toDays() + " days";
        try {
            long nanos = Duration.parse(String.valueOf(get(name))).toNanos();
            if (nanos < 0 || nanos > max) {
                throw invalid(name, allowed);
            }
            return nanos;
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException(invalid(name, allowed).getMessage(), e);
        }
    }

    /** The remaining time to live of an element or entry. */
    long ttl(long max) {
        if (!has("ttl")) {
            return RestoreAction.DEFAULT_TTL;
        }
        return Objects.equals(get("ttl"), "none") ? RestoreAction.NO_TTL : Math.max(1, nanos("ttl", max));
    }

    <T> T choice(String name, T[] choices, Function<T, String> spelling) {
        return Stream.of(choices)
                .filter(choice -> spelling.apply(choice).equals(get(name)))
                .findAny()
                .orElseThrow(
                        () -> invalid(name, Stream.of(choices).map(spelling).collect(Collectors.joining(", "))));
    }

    private List<String> list(String name) {
        if (get(name) instanceof List<?> list && list.stream().allMatch(String.class::isInstance)) {
            return list.stream().map(String.class::cast).toList();
        }
        throw invalid(name, "a list of strings");
    }

    /** The stored bytes of an element, key or value. */
    byte[] bytes(String name, String codec) {
        known.add(name);
        if (has(name + JsonLinesWriter.BASE64)) {
            return Base64.getDecoder().decode(text(name + JsonLinesWriter.BASE64));
        }
        if (!isText(codec)) {
            throw new IllegalArgumentException("codec " + codec + " needs a member " + name + JsonLinesWriter.BASE64
                    + "; only the codecs string and json take text");
        }
        return Codecs.string().encode(text(name));
    }

    /** Fails if the line has a member that was never requested. */
    void rejectUnknown() {
        for (String name : members.keySet()) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("unknown member " + Printable.value(name)
                        + "; allowed in this line: " + String.join(", ", known));
            }
        }
    }

    /** A message shows a string without its quotes, so "5" would look like the number that is expected. */
    private String withoutQuotes(String name) {
        return get(name) instanceof String ? " without quotes" : "";
    }

    private IllegalArgumentException invalid(String name, String allowed) {
        return new IllegalArgumentException(
                contains(name)
                        ? name + " = " + Printable.value(String.valueOf(get(name))) + " is not allowed: " + allowed
                        : "member " + name + " is missing: " + allowed);
    }

    /** An object of strings; empty if the member is missing. */
    Map<String, String> texts(String name) {
        Map<String, String> texts = new LinkedHashMap<>();
        if (!has(name)) {
            return texts;
        }
        if (!(get(name) instanceof Map<?, ?> object)
                || !object.values().stream().allMatch(String.class::isInstance)) {
            throw invalid(name, "an object of strings");
        }
        object.forEach((key, value) -> texts.put(String.valueOf(key), String.valueOf(value)));
        return texts;
    }

    /** JSON elements are exported as text, which keeps their bytes exact. */
    static boolean isText(String codec) {
        return codec.equals(Codecs.string().name()) || codec.equals("json");
    }
}
