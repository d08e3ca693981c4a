package io.ngrid.management.content;

import io.ngrid.api.AmqpMessage;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.MapSettings;
import io.ngrid.spi.admin.Content;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Converts between an operator's text and encoded elements, keys and values. */
public final class Contents {
    public static final String HEX = "0x";
    static final String JSON = "json";
    public static final String AMQP = "ngrid.amqp";

    private Contents() {}

    /**
     * Encodes a text.
     *
     * @param owner the queue or map, for the error message
     */
    public static byte[] encode(String owner, String codec, String text) {
        requireText(owner, codec);
        if (codec.equals(AMQP)) {
            return AmqpMessage.codec().encode(AmqpMessage.ofText(text));
        }
        if (codec.equals(JSON)) {
            JacksonJson.validate(text);
        }
        return Codecs.string().encode(text);
    }

    /** Like {@link #key(MapSettings, String)}, but prefers the form in which the map already has a JSON key. */
    public static byte[] key(MapSettings map, String key, Predicate<byte[]> exists) {
        return map.keyCodec().equals(JSON) ? JsonKeys.find(key, exists) : key(map, key);
    }

    /** Encodes a key as {@link #text} shows it. */
    public static byte[] key(MapSettings map, String key) {
        if (map.keyCodec().equals(JSON)) {
            return JsonKeys.canonical(key);
        }
        if (isText(map.keyCodec())) {
            return encode("map " + map.name(), map.keyCodec(), key);
        }
        try {
            return HexFormat.of().parseHex(key.startsWith(HEX) ? key.substring(HEX.length()) : key);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(
                    "map " + map.name() + " has key codec " + map.keyCodec()
                            + "; give its keys as hexadecimal digits, as in 0x0142",
                    e);
        }
    }

    public static @Nullable String textOrNull(String codec, byte @Nullable [] body) {
        return body == null ? null : text(codec, body);
    }

    /** The complete content, as text or hexadecimal. */
    public static String text(String codec, byte[] body) {
        if (codec.equals(AMQP)) {
            return AmqpBodies.show(body).text();
        }
        return decode(codec, body).orElseGet(() -> HEX + HexFormat.of().formatHex(body));
    }

    /**
     * The content in its most readable form.
     *
     * @param fields decodes the body with an application's codec
     * @param maxLength the maximum number of characters
     */
    public static Content show(String codec, byte[] body, Supplier<Optional<String>> fields, int maxLength) {
        if (codec.equals(AMQP)) {
            Content whole = AmqpBodies.show(body);
            Content shown = truncated(whole.format(), whole.text(), body.length, maxLength);
            return new Content(shown.format(), shown.text(), body.length, shown.truncated(), whole.note());
        }
        Optional<String> text = decode(codec, body);
        if (text.isPresent()) {
            return truncated(
                    codec.equals(JSON) ? Content.Format.JSON : Content.Format.TEXT, text.get(), body.length, maxLength);
        }
        Optional<String> json = isText(codec) ? Optional.empty() : fields.get();
        if (json.isPresent()) {
            return truncated(Content.Format.JSON, json.get(), body.length, maxLength);
        }
        int shown = Math.min(body.length, (maxLength - HEX.length()) / 2);
        String note = isText(codec)
                ? "The bytes are not UTF-8 text."
                : "No application on this node has opened it with a " + codec
                        + " codec that decodes it. To see its fields, use a node where one has.";
        return new Content(
                Content.Format.HEX,
                HEX + HexFormat.of().formatHex(body, 0, shown),
                body.length,
                shown < body.length,
                note);
    }

    private static Content truncated(Content.Format format, String text, int size, int maxLength) {
        if (text.length() <= maxLength) {
            return new Content(format, text, size, false, "");
        }
        int end = Character.isHighSurrogate(text.charAt(maxLength - 1)) ? maxLength - 1 : maxLength;
        return new Content(format, text.substring(0, end), size, true, "");
    }

    /** The {@code bytes} codec may hold binary data, so only valid UTF-8 is text. */
    private static Optional<String> decode(String codec, byte[] body) {
        try {
            return isText(codec) ? Optional.of(Codecs.string().decode(body)) : Optional.empty();
        } catch (CodecException e) {
            return Optional.empty();
        }
    }

    public static boolean isText(String codec) {
        return codec.equals("string") || codec.equals("bytes") || codec.equals(JSON) || codec.equals(AMQP);
    }

    public static void requireText(String owner, String codec) {
        if (!isText(codec)) {
            throw new ConfigurationException(owner + " has codec " + codec
                    + "; text can be written with the codecs string, bytes, json and ngrid.amqp only");
        }
    }
}
