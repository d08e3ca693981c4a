package io.ngrid.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.BuilderBasedDeserializer;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Collects the members that Jackson skips while it decodes one value, if it is the reader's attribute under its own class. Jackson does
 * not report aliases, ignored properties, or members that a {@code @JsonAnySetter} takes, so these are never collected.
 */
final class UnknownMembers {
    private record Member(Object owner, String name, String json) {}

    private final List<Member> members = new ArrayList<>();

    static SimpleModule module() {
        return new SimpleModule("unknown members") {
            private static final long serialVersionUID = 1L;

            @Override
            public void setupModule(SetupContext context) {
                context.addDeserializationProblemHandler(new Collector());
                context.addBeanDeserializerModifier(new Beans());
            }
        };
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /** The JSON of each member by its name, for each decoded object that has any. */
    IdentityHashMap<Object, Map<String, String>> byOwner() {
        IdentityHashMap<Object, Map<String, String>> owners = new IdentityHashMap<>();
        for (Member member : members) {
            owners.computeIfAbsent(member.owner(), _ -> new LinkedHashMap<>()).put(member.name(), member.json());
        }
        return owners;
    }

    /** Keeps the order of members and the digits of numbers. */
    private static String json(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.FIELD_NAME) {
            String name = CanonicalJson.quote(parser.currentName());
            parser.nextToken();
            return name + ":" + json(parser);
        } else if (!token.isStructStart()) {
            return token == JsonToken.VALUE_STRING ? CanonicalJson.quote(parser.getText()) : parser.getText();
        }
        StringJoiner text = new StringJoiner(",", token.asString(), token == JsonToken.START_ARRAY ? "]" : "}");
        while (!parser.nextToken().isStructEnd()) {
            text.add(json(parser));
        }
        return text.toString();
    }

    private static final class Collector extends DeserializationProblemHandler {
        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                JsonDeserializer<?> deserializer,
                Object owner,
                String name)
                throws IOException {
            if (context.getAttribute(UnknownMembers.class) instanceof UnknownMembers unknown) {
                unknown.members.add(new Member(owner, name, json(parser)));
                return true;
            }
            return false;
        }
    }

    private static final class Beans extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public JsonDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> deserializer) {
            JsonDeserializer<?> owning = deserializer instanceof BuilderBasedDeserializer
                    ? new Built(deserializer, bean.getBeanClass())
                    : deserializer;
            return deserializer instanceof BeanDeserializerBase base
                    ? AliasedObjects.wrap(owning, base, config)
                    : owning;
        }
    }

    /** Jackson reports the builder as the owner of a member. This replaces it with the object that it has built. */
    private static final class Built extends DelegatingDeserializer {
        private static final long serialVersionUID = 1L;

        private final Class<?> builder;

        Built(JsonDeserializer<?> deserializer, Class<?> builder) {
            super(deserializer);
            this.builder = builder;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> deserializer) {
            return new Built(deserializer, builder);
        }

        @Override
        @SuppressWarnings("unchecked") // it creates the same objects
        public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
            return (JsonDeserializer<Object>) _delegatee.unwrappingDeserializer(names);
        }

        @Override
        public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            if (!(context.getAttribute(UnknownMembers.class) instanceof UnknownMembers unknown)) {
                return super.deserialize(parser, context);
            }
            int first = unknown.members.size();
            Object built = super.deserialize(parser, context);
            if (built != null) {
                unknown.members
                        .subList(first, unknown.members.size())
                        .replaceAll(member -> builder.isInstance(member.owner())
                                ? new Member(built, member.name(), member.json())
                                : member);
            }
            return built;
        }
    }
}
