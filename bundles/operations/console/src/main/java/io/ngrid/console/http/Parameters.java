package io.ngrid.console.http;

import io.ngrid.api.Printable;
import io.ngrid.spi.admin.Json;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parameters of a request. Malformed input is rejected, because guessing could change the wrong data. */
public final class Parameters {
    private static final String FORM = "application/x-www-form-urlencoded";

    private final Map<String, String> values;

    private Parameters(Map<String, String> values) {
        this.values = values;
    }

    /**
     * Reads the query of a GET, or the body of a POST.
     *
     * @param json asked only for a JSON body
     */
    public static Parameters of(Request request, int maxBodyBytes, Supplier<Json> json) {
        if (!request.method().equals("POST")) {
            return form(request.query().getBytes(StandardCharsets.UTF_8));
        }
        if (!request.query().isEmpty()) {
            throw Failure.INVALID.exception("the parameters of a POST belong in its body, not in the query");
        }
        byte[] body = request.read(maxBodyBytes);
        String type = request.header("Content-Type").split(";", 2)[0].strip();
        if (body.length == 0 || type.equalsIgnoreCase(FORM)) {
            return form(body);
        }
        if (!type.equalsIgnoreCase("application/json")) {
            throw Failure.UNSUPPORTED_TYPE.exception("the Content-Type must be application/json or " + FORM);
        }
        try {
            return new Parameters(json.get().readFields(body));
        } catch (IllegalArgumentException e) {
            throw Failure.INVALID.exception(e.getMessage());
        }
    }

    /** Wraps parameters that a web framework has already decoded. */
    public static Parameters of(Map<String, String> values) {
        return new Parameters(values);
    }

    private static Parameters form(byte[] encoded) {
        String text = new String(encoded, StandardCharsets.ISO_8859_1);
        if (text.startsWith("{")) {
            throw Failure.INVALID.exception("send JSON in the body of a POST, with Content-Type: application/json");
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (String pair : text.split("&", -1)) {
            if (pair.isEmpty()) {
                continue;
            }
            String[] parts = pair.split("=", 2);
            if (parts.length < 2) {
                // The text is not repeated, because it could be part of a password.
                throw Failure.INVALID.exception("a parameter has no '='; write a & within a value as %26");
            }
            String name = decode(parts[0]);
            if (values.put(name, decode(parts[1])) != null) {
                throw Failure.INVALID.exception("the parameter " + Printable.value(name) + " is repeated");
            }
        }
        return new Parameters(values);
    }

    /** Decodes in two steps, because {@link URLDecoder} would silently replace malformed UTF-8. */
    private static String decode(String text) {
        try {
            byte[] bytes = URLDecoder.decode(text, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw Failure.INVALID.exception("the parameters are not percent-encoded UTF-8");
        }
    }

    /** Rejects all parameters but the given ones. */
    public void allowOnly(List<String> names) {
        for (String name : values.keySet()) {
            if (!names.contains(name)) {
                throw Failure.INVALID.exception("there is no parameter " + Printable.value(name) + "; allowed: "
                        + (names.isEmpty() ? "none" : String.join(", ", names)));
            }
        }
    }

    /** Returns a required parameter. */
    public String text(String name) {
        String value = values.get(name);
        if (value == null) {
            throw Failure.INVALID.exception("the parameter " + name + " is missing");
        }
        return value;
    }

    /** Returns an optional parameter. */
    public String text(String name, String fallback) {
        return values.getOrDefault(name, fallback);
    }

    /** Returns a required number that is not negative. */
    public long number(String name) {
        return parse(name, 0, Long.MAX_VALUE);
    }

    /** Returns an optional number within inclusive bounds. */
    public long number(String name, long min, long max, long fallback) {
        return values.containsKey(name) ? parse(name, min, max) : fallback;
    }

    private long parse(String name, long min, long max) {
        String allowed = "a whole number from " + min + (max == Long.MAX_VALUE ? "" : " to " + max);
        long number;
        try {
            number = Long.parseLong(text(name));
        } catch (NumberFormatException e) {
            throw notAllowed(name, allowed);
        }
        if (number < min || number > max) {
            throw notAllowed(name, allowed);
        }
        return number;
    }

    /** Returns an optional boolean, which is false by default. */
    public boolean flag(String name) {
        return choice(name, Map.of("true", true, "false", false), "false");
    }

    /** Returns the choice that an optional parameter names. */
    public <T> T choice(String name, Map<String, T> choices, String fallback) {
        T chosen = choices.get(text(name, fallback));
        if (chosen == null) {
            throw notAllowed(name, String.join(", ", new TreeSet<>(choices.keySet())));
        }
        return chosen;
    }

    /** Returns the constant that a required parameter names, in either case and with hyphens or underscores. */
    public <E extends Enum<E>> E constant(String name, Class<E> type) {
        return constant(name, text(name), type);
    }

    /** As {@link #constant(String, Class)}, for an optional parameter. */
    public <E extends Enum<E>> E constant(String name, E fallback) {
        return constant(name, text(name, fallback.name()), fallback.getDeclaringClass());
    }

    /** As {@link #constant(String, Class)}, for an optional comma-separated list. */
    public <E extends Enum<E>> Set<E> constants(String name, Class<E> type) {
        Set<E> constants = EnumSet.noneOf(type);
        String list = text(name, "");
        if (!list.isEmpty()) {
            Stream.of(list.split(",", -1)).forEach(item -> constants.add(constant(name, item.strip(), type)));
        }
        return constants;
    }

    private <E extends Enum<E>> E constant(String name, String text, Class<E> type) {
        List<E> all = List.of(type.getEnumConstants());
        return all.stream()
                .filter(each -> each.name().equalsIgnoreCase(text.replace('-', '_')))
                .findAny()
                .orElseThrow(() -> notAllowed(name, all.stream().map(Enum::name).collect(Collectors.joining(", "))));
    }

    /** Returns all parameters but the given ones. */
    public Map<String, String> except(String... names) {
        Map<String, String> others = new LinkedHashMap<>(values);
        List.of(names).forEach(others::remove);
        return others;
    }

    private HttpException notAllowed(String name, String allowed) {
        return Failure.INVALID.exception(
                name + " '" + Printable.value(values.get(name)) + "' is not allowed; allowed: " + allowed);
    }
}
