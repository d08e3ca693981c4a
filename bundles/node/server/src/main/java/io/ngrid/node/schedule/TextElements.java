package io.ngrid.node.schedule;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.ngrid.api.AmqpMessage;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import java.io.IOException;

/** Converts the element of a schedule file for the codec of its target. */
final class TextElements {
    private static final JsonFactory JSON = new JsonFactory();

    private TextElements() {}

    static byte[] encode(String text, String codec, String target) {
        if (codec.equals("json") && !isJson(text)) {
            throw new ConfigurationException(
                    target
                            + " has codec json, so the element must be valid JSON, and not null. In the file, write a string as element = '\"text\"', and double each backslash");
        }
        return switch (codec) {
            case "string", "bytes", "json" -> Codecs.string().encode(text);
            case "ngrid.amqp" -> AmqpMessage.codec().encode(AmqpMessage.ofText(text));
            default ->
                throw new ConfigurationException(
                        target + " has codec " + codec
                                + ", but a file can provide elements only for string, bytes, json and ngrid.amqp. Use NGridNode.schedule for others");
        };
    }

    private static boolean isJson(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            JsonToken first = parser.nextToken();
            return first != null
                    && first != JsonToken.VALUE_NULL
                    && parser.skipChildren().nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }
}
