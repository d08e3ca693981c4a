package io.ngrid.json;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonPOJOBuilder;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Annotated classes, which {@link AnnotationsTest} also loads with another copy of Jackson. */
@SuppressWarnings("unused")
final class Samples {
    private Samples() {}

    record Renamed(
            @JsonProperty("id") @JsonAlias("no") long number,
            @JsonIgnore String secret) {}

    record Formatted(@JsonFormat(pattern = "dd.MM.uuuu") LocalDate day) {}

    enum Size {
        @JsonProperty("s")
        @JsonAlias("tiny")
        SMALL
    }

    record Sized(Size size) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    interface Payment {}

    record Card(String digits) implements Payment {}

    record Payments(List<Payment> all) {}

    static final class Code {
        private final String text;

        @JsonCreator
        Code(String text) {
            this.text = text.toUpperCase(Locale.ROOT);
        }

        @JsonValue
        String text() {
            return text;
        }
    }

    @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
    static class Fields {
        private int hidden;
    }

    static final class Inheriting extends Fields {
        private int more;
    }

    @Retention(RetentionPolicy.RUNTIME)
    @JacksonAnnotationsInside
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @interface Compact {}

    @Compact
    record Bundled(String present, String absent) {}

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record Snake(
            @JsonSerialize(using = ToStringSerializer.class) long orderId) {}

    @JsonDeserialize(builder = Built.Builder.class)
    record Built(int size) {
        @JsonPOJOBuilder(withPrefix = "set")
        static final class Builder {
            private int size;

            Builder setSize(int value) {
                size = Math.max(value, 2);
                return this;
            }

            Built build() {
                return new Built(size);
            }
        }
    }

    record Custom(@JsonDeserialize(using = Upper.class) String text) {}

    static final class Upper extends JsonDeserializer<String> {
        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return parser.getText().toUpperCase(Locale.ROOT);
        }
    }

    record Tree(JsonNode node) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    interface ByClass {}

    record ByMinimalClass(
            @JsonTypeInfo(use = JsonTypeInfo.Id.MINIMAL_CLASS)
            Object value) {}

    record Nested(List<ByClass> values) {}

    record ClassTyped(Class<?> type) {}

    record ClassKey(Map<Class<?>, String> names) {}
}
