package io.ngrid.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.util.NameTransformer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Skips an alias if the object also has the property's own name. A class that knows only one of the names stores both in an update.
 * Jackson would take the last one, or fail for a record.
 */
final class AliasedObjects extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    /** The name of the property for each alias. */
    private final transient Map<String, String> names;

    private AliasedObjects(JsonDeserializer<?> deserializer, Map<String, String> names) {
        super(deserializer);
        this.names = names;
    }

    /** Returns the deserializer itself if the bean has no aliases. */
    static JsonDeserializer<?> wrap(
            JsonDeserializer<?> deserializer, BeanDeserializerBase bean, DeserializationConfig config) {
        Map<String, String> names = new HashMap<>();
        bean.properties()
                .forEachRemaining(property -> property.findAliases(config)
                        .forEach(alias -> names.put(alias.getSimpleName(), property.getName())));
        bean.properties().forEachRemaining(property -> names.remove(property.getName()));
        return names.isEmpty() ? deserializer : new AliasedObjects(deserializer, names);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> deserializer) {
        return new AliasedObjects(deserializer, names);
    }

    @Override
    @SuppressWarnings("unchecked") // it creates the same objects
    public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer transformer) {
        return (JsonDeserializer<Object>) _delegatee.unwrappingDeserializer(transformer);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        // After a type ID, the parser is already inside the object.
        JsonToken token = parser.isExpectedStartObjectToken() ? parser.nextToken() : parser.currentToken();
        if (token != JsonToken.FIELD_NAME && token != JsonToken.END_OBJECT) {
            return super.deserialize(parser, context);
        }
        Map<String, TokenBuffer> members = new LinkedHashMap<>();
        for (; token == JsonToken.FIELD_NAME; token = parser.nextToken()) {
            String name = parser.currentName();
            parser.nextToken();
            members.put(name, context.bufferAsCopyOfValue(parser));
        }
        TokenBuffer object = context.bufferForInputBuffering(parser);
        object.writeStartObject();
        for (Map.Entry<String, TokenBuffer> member : members.entrySet()) {
            if (!members.containsKey(names.get(member.getKey()))) {
                object.writeFieldName(member.getKey());
                object.append(member.getValue());
            }
        }
        object.writeEndObject();
        try (JsonParser buffered = object.asParserOnFirstToken()) {
            return super.deserialize(buffered, context);
        }
    }
}
