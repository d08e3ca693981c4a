package io.ngrid.management.content;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.ngrid.api.Codecs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Converts an operator's text to the bytes of a map key of codec json. The codec's bundle is optional and embeds a separate
 * Jackson, so this class repeats its canonical form, and a test compares the two.
 *
 * <p>Numbers stay as they are written, because only the key's class knows whether
 * 1.0 and 1.00 are the same.
 */
final class JsonKeys {
    private JsonKeys() {}

    /** The form of the codec: no whitespace, members sorted by name and not null, and only the escapes that JSON requires. */
    static byte[] canonical(String text) {
        return canonical(text, false);
    }

    /**
     * The form in which a key exists, or else the canonical one. An import, or the management of release 1.4, may have
     * stored the text as it is listed, and the codec keeps null as the value in a {@code Map}.
     */
    static byte[] find(String text, Predicate<byte[]> exists) {
        byte[] canonical = canonical(text, false);
        return Stream.of(Codecs.string().encode(text), canonical(text, true))
                .filter(form -> !Arrays.equals(form, canonical) && exists.test(form))
                .findFirst()
                .orElse(canonical);
    }

    private static byte[] canonical(String text, boolean keepNull) {
        JacksonJson.validate(text);
        try (JsonParser parser = JacksonJson.tokens(text)) {
            parser.nextToken();
            return Codecs.string().encode(value(parser, keepNull));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read a key that was found valid", e);
        }
    }

    private static String value(JsonParser parser, boolean keepNull) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser, keepNull);
            case START_ARRAY -> array(parser, keepNull);
            case VALUE_STRING -> quote(parser.getText());
            default -> parser.getText();
        };
    }

    private static String object(JsonParser parser, boolean keepNull) throws IOException {
        Map<String, String> members = new TreeMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            if (parser.nextToken() != JsonToken.VALUE_NULL || keepNull) {
                members.put(name, value(parser, keepNull));
            }
        }
        StringJoiner text = new StringJoiner(",", "{", "}");
        members.forEach((name, value) -> text.add(quote(name) + ":" + value));
        return text.toString();
    }

    private static String array(JsonParser parser, boolean keepNull) throws IOException {
        StringJoiner text = new StringJoiner(",", "[", "]");
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            text.add(value(parser, keepNull));
        }
        return text.toString();
    }

    private static String quote(String value) {
        StringBuilder text = new StringBuilder("\"");
        value.codePoints().forEach(c -> {
            if (c == '"' || c == '\\') {
                text.append('\\').append((char) c);
            } else if (c < ' ' || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
                text.append("\\u").append(HexFormat.of().toHexDigits((char) c));
            } else {
                text.appendCodePoint(c);
            }
        });
        return text.append('"').toString();
    }
}
