package io.ngrid.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Looks for an equal key with other bytes, by changing one value of a key's JSON at a time. This finds an {@code equals}
 * that ignores a property, letter case, padding, a decimal's scale or the order of a list. Each change is tried once per
 * property and set of classes. Thread-safe.
 */
final class KeyVariants {
    /** The names in a key that contains a map are unbounded. Changes beyond this number are tried for every key. */
    private static final int MAX_REMEMBERED = 10_000;

    /** What a changed copy of a key's JSON stands for. */
    enum Outcome {
        /** An unequal key, or none. */
        DISTINCT,
        /** An equal key with other bytes. */
        SECOND_ENTRY,
        /** An equal key that has the same bytes or would be rejected. The change is tried again with the next key. */
        INCONCLUSIVE
    }

    private record Attempt(List<Class<?>> classes, String path, String token, String change) {}

    /** An array or object that is being parsed, and the offsets of its values. */
    private record Open(int start, Deque<Integer> bounds) {}

    private final JsonFactory factory;
    private final Set<Attempt> harmless = ConcurrentHashMap.newKeySet();

    KeyVariants(JsonFactory factory) {
        this.factory = factory;
    }

    /**
     * Returns the first property that can change without making the key unequal, or null.
     *
     * @param key canonical JSON
     */
    @Nullable
    Difference find(byte[] key, List<Class<?>> classes, Function<byte[], Outcome> test) throws IOException {
        String json = new String(key, UTF_8);
        Deque<Open> open = new ArrayDeque<>();
        try (JsonParser parser = factory.createParser(json.toCharArray())) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                int start = (int) parser.currentTokenLocation().getCharOffset();
                if (token.isStructStart()) {
                    open.push(new Open(start, new ArrayDeque<>()));
                }
                if (token.isStructStart() || token == JsonToken.FIELD_NAME) {
                    continue;
                }
                Open closed = token.isStructEnd() ? open.pop() : null;
                int end = start
                        + (token == JsonToken.VALUE_STRING ? CanonicalJson.quote(parser.getText()) : parser.getText())
                                .length();
                start = closed == null ? start : closed.start();
                if (!open.isEmpty()) {
                    open.element().bounds().add(end);
                }
                String path = path(parser.getParsingContext());
                for (Map.Entry<String, String> change :
                        changes(parser, json, closed).entrySet()) {
                    Attempt attempt = new Attempt(classes, path, token.name(), change.getKey());
                    if (harmless.contains(attempt)) {
                        continue;
                    }
                    String variant = json.substring(0, start) + change.getValue() + json.substring(end);
                    Outcome outcome = variant.equals(json) ? Outcome.INCONCLUSIVE : test.apply(variant.getBytes(UTF_8));
                    if (outcome == Outcome.SECOND_ENTRY) {
                        return ignored(path, change.getKey());
                    } else if (outcome == Outcome.DISTINCT && harmless.size() < MAX_REMEMBERED) {
                        harmless.add(attempt);
                    }
                }
            }
        }
        return null;
    }

    private static Difference ignored(String path, String change) {
        return new Difference(
                path,
                "equals ignores " + change + ", so equal keys could get two entries; compare the whole value in equals,"
                        + " normalize it in the constructor, or exclude it with @JsonIgnore");
    }

    private static String path(JsonStreamContext context) {
        return context.inRoot()
                ? ""
                : path(context.getParent()) + (context.inObject() ? "/" + context.getCurrentName() : "");
    }

    /** The replacements for the value that ends at the current token, by what they change. */
    private static Map<String, String> changes(JsonParser parser, String json, @Nullable Open closed)
            throws IOException {
        Map<String, String> changes = new LinkedHashMap<>();
        String text = parser.getText();
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_STRING) {
            changes.put("the value", CanonicalJson.quote(text + "x"));
            changes.put("a digit of the value", CanonicalJson.quote(withOtherDigit(text)));
            changes.put("upper case", CanonicalJson.quote(text.toUpperCase(Locale.ROOT)));
            changes.put("lower case", CanonicalJson.quote(text.toLowerCase(Locale.ROOT)));
            changes.put("trailing spaces", CanonicalJson.quote(text + " "));
        } else if (token.isNumeric()) {
            BigDecimal number = new BigDecimal(text);
            changes.put("the value", withOtherDigit(text));
            changes.put("the scale", number.setScale(number.scale() + 1).toString());
        } else if (token.isBoolean()) {
            changes.put("the value", String.valueOf(token != JsonToken.VALUE_TRUE));
        } else if (token == JsonToken.END_ARRAY
                && closed != null
                && !closed.bounds().isEmpty()) {
            int first = closed.bounds().getFirst();
            int last = closed.bounds().getLast();
            changes.put("the elements", "[]");
            if (first < last) {
                changes.put(
                        "the order",
                        "[" + json.substring(first + 1, last) + "," + json.substring(closed.start() + 1, first) + "]");
            }
        }
        changes.put("whether the value is null", "null");
        return changes;
    }

    /** Changes the last digit, which leaves most numbers, times and identifiers valid. */
    private static String withOtherDigit(String text) {
        for (int i = text.length() - 1; i >= 0; i--) {
            if (Character.isDigit(text.charAt(i))) {
                return text.substring(0, i) + (text.charAt(i) == '1' ? '2' : '1') + text.substring(i + 1);
            }
        }
        return text;
    }
}
