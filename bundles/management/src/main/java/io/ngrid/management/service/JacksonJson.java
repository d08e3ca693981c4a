package io.ngrid.management.service;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Implements {@link Json} with Jackson. */
final class JacksonJson implements Json {
    /** Loading Jackson takes a noticeable part of a node's start, so it is deferred until the first use. */
    private static final class Holder {
        static final ObjectMapper MAPPER = JsonMapper.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                .addModule(new SimpleModule()
                        .addSerializer(NodeId.class, ToStringSerializer.instance)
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
        JsonNode root;
        try {
            root = Holder.MAPPER.readTree(json);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "invalid JSON: "
                            + Printable.value(
                                    e instanceof JsonProcessingException parse
                                            ? parse.getOriginalMessage()
                                            : e.getMessage()),
                    e);
        }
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
}
