package io.ngrid.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.EnumDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.ReferenceType;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.EnumResolver;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Stops Jackson from reading a value that the JSON does not contain, such as 2 from 2.9 or 0 from null. Its own switches
 * would also reject 2.0, and a record component that was added later.
 */
final class ExactValues extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    /** The type whose rules apply to each class that is not a primitive or its wrapper. */
    private static final Map<Class<?>, Class<?>> OTHER_SCALARS = Map.of(
            AtomicBoolean.class, boolean.class,
            AtomicInteger.class, int.class,
            AtomicLong.class, long.class,
            OptionalInt.class, int.class,
            OptionalLong.class, long.class,
            OptionalDouble.class, double.class,
            BigInteger.class, BigInteger.class,
            LocalDate.class, LocalDate.class,
            Number.class, Number.class); // Jackson also reads the numbers in a field of type Object with this one

    static SimpleModule module() {
        return new SimpleModule().setDeserializerModifier(new ExactValues());
    }

    @Override
    public JsonDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> deserializer) {
        // Jackson describes a wrapper class as its primitive.
        Class<?> type = bean.getBeanClass().isPrimitive() ? deserializer.handledType() : bean.getBeanClass();
        Class<?> scalar = OTHER_SCALARS.getOrDefault(type, ClassUtil.primitiveType(type));
        return scalar == null ? deserializer : new Checked(deserializer, type, scalar);
    }

    @Override
    public JsonDeserializer<?> modifyReferenceDeserializer(
            DeserializationConfig config, ReferenceType type, BeanDescription bean, JsonDeserializer<?> deserializer) {
        return modifyDeserializer(config, bean, deserializer);
    }

    @Override
    public JsonDeserializer<?> modifyArrayDeserializer(
            DeserializationConfig config, ArrayType type, BeanDescription bean, JsonDeserializer<?> deserializer) {
        Class<?> element = type.getContentType().getRawClass();
        return element.isPrimitive() ? new Checked(deserializer, type.getRawClass(), element) : deserializer;
    }

    @Override
    public JsonDeserializer<?> modifyEnumDeserializer(
            DeserializationConfig config, JavaType type, BeanDescription bean, JsonDeserializer<?> deserializer) {
        boolean byName = deserializer instanceof EnumDeserializer
                && bean.findJsonValueAccessor() == null
                && !isIndexed(bean.findExpectedFormat());
        return byName ? new Checked(deserializer, type.getRawClass(), Enum.class) : deserializer;
    }

    private static boolean isIndexed(JsonFormat.Value format) {
        return format.getShape().isNumeric() || format.getShape() == JsonFormat.Shape.ARRAY;
    }

    /** Whether the current token stands for a value of the type. Jackson itself rejects the remaining mismatches. */
    private static boolean fits(JsonParser parser, Class<?> scalar, boolean primitive) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NULL) {
            return !primitive;
        } else if (token == JsonToken.VALUE_STRING) {
            if (!primitive && scalar != LocalDate.class) {
                return true;
            }
            String text = parser.getText().trim();
            return scalar == LocalDate.class
                    ? text.indexOf('T') < 0 || text.matches("[^T]*T[0:.]*Z?") // Jackson cuts off the time
                    : scalar == char.class || !(text.isEmpty() || text.equals("null"));
        } else if (token == null || !token.isNumeric() || scalar == Number.class) {
            return true;
        } else if (scalar == double.class || scalar == float.class) {
            double value = scalar == float.class ? parser.getFloatValue() : parser.getDoubleValue();
            return Double.isFinite(value) && (value != 0 || new BigDecimal(parser.getText()).signum() == 0);
        } else if (scalar == Enum.class || scalar == LocalDate.class || scalar == char.class) {
            return false;
        } else if (token == JsonToken.VALUE_NUMBER_INT && scalar != boolean.class && scalar != byte.class) {
            return true;
        }
        BigDecimal number = new BigDecimal(parser.getText());
        if (scalar == boolean.class) {
            return number.signum() == 0 || number.compareTo(BigDecimal.ONE) == 0;
        }
        // Jackson checks the other ranges, but reads 200 as the byte -56.
        return number.stripTrailingZeros().scale() <= 0
                && (scalar != byte.class || number.compareTo(BigDecimal.valueOf(Byte.MAX_VALUE)) <= 0);
    }

    private static MismatchedInputException mismatch(JsonParser parser, Class<?> type) {
        String found = parser.hasToken(JsonToken.VALUE_NULL)
                ? "null"
                : parser.hasToken(JsonToken.VALUE_STRING) ? "the text" : "the number";
        return MismatchedInputException.from(
                parser,
                type,
                found + " is not a value of type " + type.getTypeName()
                        + "; correct the JSON, or declare a type that can hold it");
    }

    private static final class Checked extends DelegatingDeserializer {
        private static final long serialVersionUID = 1L;

        private final Class<?> type;
        private final Class<?> scalar;

        Checked(JsonDeserializer<?> deserializer, Class<?> type, Class<?> scalar) {
            super(deserializer);
            this.type = type;
            this.scalar = scalar;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> deserializer) {
            return new Checked(deserializer, type, scalar);
        }

        @Override
        public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property)
                throws JsonMappingException {
            JsonFormat.Value format = findFormatOverrides(context, property, type);
            boolean formatted = scalar == Enum.class
                    ? isIndexed(format)
                    : scalar == LocalDate.class && (format.hasPattern() || format.hasShape());
            return formatted
                    ? context.handleSecondaryContextualization(_delegatee, property, context.constructType(type))
                    : super.createContextual(context, property);
        }

        @Override
        public @Nullable Object getNullValue(DeserializationContext context) throws JsonMappingException {
            if (type.isPrimitive()) {
                throw mismatch(context.getParser(), type);
            }
            return super.getNullValue(context);
        }

        @Override
        public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonToken token = parser.currentToken();
            // The common cases, which need neither a check nor a second dispatch.
            if (token == JsonToken.VALUE_NUMBER_INT && (type == int.class || type == Integer.class)) {
                return parser.getIntValue();
            } else if (token == JsonToken.VALUE_NUMBER_INT && (type == long.class || type == Long.class)) {
                return parser.getLongValue();
            } else if (type == boolean.class && token.isBoolean()) {
                return token == JsonToken.VALUE_TRUE;
            }
            if (scalar == Number.class && token == JsonToken.VALUE_NUMBER_FLOAT) {
                Double rounded = parser.getDoubleValue();
                BigDecimal exact = new BigDecimal(parser.getText());
                return JdkValues.sameValue(rounded, exact) ? (Object) rounded : exact;
            }
            return _delegatee.deserialize(checked(parser, context), context);
        }

        @Override
        public @Nullable Object deserializeWithType(
                JsonParser parser, DeserializationContext context, TypeDeserializer types) throws IOException {
            return parser.currentToken().isNumeric()
                    ? deserialize(parser, context)
                    : _delegatee.deserializeWithType(parser, context, types);
        }

        private JsonParser checked(JsonParser parser, DeserializationContext context) throws IOException {
            JsonToken token = parser.currentToken();
            if (!fits(parser, scalar, type.isPrimitive()) || (scalar == Enum.class && isQuotedIndex(parser, context))) {
                throw mismatch(parser, type);
            }
            boolean wholeFloat = token == JsonToken.VALUE_NUMBER_FLOAT && scalar == long.class;
            return type.isArray() || wholeFloat ? new Elements(parser, scalar) : parser;
        }

        private boolean isQuotedIndex(JsonParser parser, DeserializationContext context) throws IOException {
            String text = parser.getText().trim();
            if (text.isEmpty() || !Character.isDigit(text.charAt(0))) {
                return false;
            }
            DeserializationConfig config = context.getConfig();
            return EnumResolver.constructFor(
                                    config,
                                    config.introspectClassAnnotations(type).getClassInfo())
                            .findEnum(text)
                    == null;
        }
    }

    /** Checks the elements of a primitive array, which Jackson reads without a deserializer. */
    private static final class Elements extends JsonParserDelegate {
        private final Class<?> scalar;

        Elements(JsonParser parser, Class<?> scalar) {
            super(parser);
            this.scalar = scalar;
        }

        @Override
        public @Nullable JsonToken nextToken() throws IOException {
            JsonToken token = delegate.nextToken();
            if (!fits(delegate, scalar, true)) {
                throw mismatch(delegate, scalar);
            }
            return token;
        }

        /** Jackson converts a number with a decimal point through double, which has fewer digits than long. */
        @Override
        public long getValueAsLong() throws IOException {
            return hasToken(JsonToken.VALUE_NUMBER_FLOAT)
                    ? new BigDecimal(getText()).longValueExact()
                    : super.getValueAsLong();
        }
    }
}
