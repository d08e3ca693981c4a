package io.ngrid.management.content;

import io.ngrid.api.AmqpMessage;
import io.ngrid.api.CodecException;
import io.ngrid.spi.admin.Content;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows the body of an element with the codec {@code ngrid.amqp}. Its properties are shown as the headers of the element. */
public final class AmqpBodies {
    private static final String JAVA_OBJECT = "application/x-java-serialized-object";

    private AmqpBodies() {}

    /** The complete body. */
    public static Content show(byte[] element) {
        try {
            AmqpMessage message = AmqpMessage.codec().decode(element);
            Object body = message.body();
            if (body instanceof byte[] bytes) {
                if (message.contentType().equals(Optional.of(JAVA_OBJECT))) {
                    return content(
                            element,
                            Content.Format.HEX,
                            hex(bytes),
                            "The body is a Java object, which is never deserialized.");
                }
                return message.text()
                        .map(text -> content(element, Content.Format.TEXT, text, ""))
                        .orElseGet(() -> content(element, Content.Format.HEX, hex(bytes), "The body is not text."));
            }
            if (body instanceof Map || body instanceof List) {
                String json = new JacksonJson().write(Objects.requireNonNull(plain(body)));
                return content(element, Content.Format.JSON, json, "");
            }
            return body == null
                    ? content(element, Content.Format.TEXT, "", "The message has no body.")
                    : content(element, Content.Format.TEXT, body.toString(), "");
        } catch (CodecException e) {
            return content(element, Content.Format.HEX, hex(element), "The bytes are not an AMQP message.");
        }
    }

    private static Content content(byte[] element, Content.Format format, String text, String note) {
        return new Content(format, text, element.length, false, note);
    }

    /** Replaces what JSON lacks with text. */
    private static @Nullable Object plain(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            map.forEach((key, member) -> members.put(String.valueOf(plain(key)), plain(member)));
            return members;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(AmqpBodies::plain).toList();
        }
        if (value instanceof byte[] bytes) {
            return hex(bytes);
        }
        return value == null || value instanceof Number || value instanceof Boolean ? value : value.toString();
    }

    private static String hex(byte[] bytes) {
        return "0x" + HexFormat.of().formatHex(bytes);
    }
}
