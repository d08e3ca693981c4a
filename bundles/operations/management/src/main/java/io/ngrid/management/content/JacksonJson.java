package io.ngrid.management.content;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Implements {@link Json} with Jackson. */
public final class JacksonJson implements Json {
    /** Loading Jackson takes a noticeable part of a node's start, so it is deferred until the first use. */
    private static final class Holder {
        static final ObjectMapper MAPPER = JsonMapper.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                        DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                .addModule(new SimpleModule()
                        .addSerializer(NodeId.class, ToStringSerializer.instance)
                        .addSerializer(HeaderFilter.class, ToStringSerializer.instance)
                        .addSerializer(Path.class, ToStringSerializer.instance)
                        .addSerializer(Duration.class, new JsonSerializer<>() {
                            @Override
                            public void serialize(Duration value, JsonGenerator out, SerializerProvider provider)
                                    throws IOException {
                                out.writeNumber(value.toMillis());
                            }
                        }))
                .build();
    }

    @Override
    public String write(Object value) {
        try {
            return Holder.MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write " + value.getClass().getName() + " as JSON", e);
        }
    }

    @Override
    public Map<String, String> readFields(byte[] json) {
        JsonNode root = parse(json);
        if (!root.isObject()) {
            throw new IllegalArgumentException("expected a JSON object");
        }
        Map<String, String> fields = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> member : root.properties()) {
            if (member.getValue().isContainerNode()) {
                throw new IllegalArgumentException(
                        Printable.value(member.getKey()) + " must be a string, a number or a boolean");
            }
            if (!member.getValue().isNull()) {
                fields.put(member.getKey(), member.getValue().asText());
            }
        }
        return fields;
    }

    /** Throws {@link IllegalArgumentException} unless the text is one JSON value other than null. */
    static void validate(String text) {
        JsonNode value = parse(text.getBytes(StandardCharsets.UTF_8));
        if (value.isMissingNode() || value.isNull()) {
            throw new IllegalArgumentException("expected a JSON value other than null");
        }
    }

    /** Reads a record that a peer has written. It ignores the members that a later release has added. */
    public static <T> T read(String json, Class<T> type) {
        try {
            return Holder.MAPPER
                    .readerFor(type)
                    .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a peer has sent an invalid " + type.getSimpleName(), e);
        }
    }

    /** A parser of the text of a value, which keeps the spelling of its numbers. */
    static JsonParser tokens(String text) throws IOException {
        return Holder.MAPPER.createParser(text);
    }

    private static JsonNode parse(byte[] json) {
        try {
            return Holder.MAPPER.readTree(json);
        } catch (IOException e) {
            // Jackson's message can quote the input, which must not reach the audit trail.
            JsonLocation at = e instanceof JsonProcessingException parse ? parse.getLocation() : null;
            throw new IllegalArgumentException(
                    "invalid JSON" + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr()),
                    e);
        }
    }
}
