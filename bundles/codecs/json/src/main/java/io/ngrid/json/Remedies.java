package io.ngrid.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.DeserializerFactoryConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerFactory;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.DeserializerFactory;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.TypeIdResolver;
import com.fasterxml.jackson.databind.jsontype.impl.ClassNameIdResolver;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reports common mistakes in a class with a remedy. Jackson's own advice assumes access to the mapper. */
final class Remedies extends DeserializationProblemHandler {
    private Remedies() {}

    static JsonMapper.Builder mapperBuilder(JsonFactory factory) {
        return new JsonMapper.Builder(new Mapper(factory)).addHandler(new Remedies());
    }

    /** Returns the reason and the remedy if an object could not be written because Jackson finds no properties in it. */
    static @Nullable String forEmptyClass(ObjectMapper mapper, InvalidDefinitionException failure) {
        JavaType type = failure.getType();
        SerializerProvider serializers = mapper.getSerializerProviderInstance();
        try {
            return type != null && serializers.isUnknownTypeSerializer(serializers.findValueSerializer(type))
                    ? type.getRawClass().getName()
                            + " has no properties; add getters, annotate the fields with @JsonProperty, or use a record"
                    : null;
        } catch (JsonMappingException e) { // the class has another mistake, which the failure describes
            return null;
        }
    }

    /** Jackson also calls this for a text or number in place of an object, which is not a mistake in the class. */
    @Override
    public Object handleMissingInstantiator(
            DeserializationContext context,
            Class<?> type,
            @Nullable ValueInstantiator instantiator,
            @Nullable JsonParser parser,
            String reason)
            throws IOException {
        boolean atValue = parser != null
                && parser.hasCurrentToken()
                && parser.currentToken().isScalarValue();
        boolean hasCreator = instantiator != null && instantiator.canInstantiate();
        if (!ClassUtil.isConcrete(type) && !hasCreator) {
            return context.reportBadDefinition(type, type.getName() + " is abstract; " + Difference.TYPE_NAMES);
        } else if (!atValue && !ClassUtil.isNonStaticInnerClass(type)) {
            return context.reportBadDefinition(
                    type,
                    type.getName() + " has no constructor that Jackson can use; add a constructor without parameters,"
                            + " annotate one with @JsonCreator and its parameters with @JsonProperty, or use a record");
        }
        return NOT_HANDLED;
    }

    @Override
    public @Nullable JavaType handleUnknownTypeId(
            DeserializationContext context, JavaType base, String id, TypeIdResolver resolver, String reason)
            throws IOException {
        return handleMissingTypeId(context, base, resolver, reason);
    }

    /** Jackson loads a deduced subtype by its name. The other uses of class names are rejected with their annotation. */
    @Override
    public @Nullable JavaType handleMissingTypeId(
            DeserializationContext context, JavaType base, @Nullable TypeIdResolver resolver, String reason)
            throws IOException {
        if (resolver instanceof ClassNameIdResolver) {
            context.reportBadDefinition(
                    base,
                    "@JsonTypeInfo(use = DEDUCTION) is not supported for "
                            + base.getRawClass().getName() + "; " + Difference.TYPE_NAMES);
        }
        return null;
    }

    /** Only a subclass can replace the factory of deserializers. */
    private static final class Mapper extends JsonMapper {
        private static final long serialVersionUID = 1L;

        Mapper(JsonFactory factory) {
            super(factory);
            _deserializationContext = _deserializationContext.with(new Keys(new DeserializerFactoryConfig()));
        }
    }

    private static final class Keys extends BeanDeserializerFactory {
        private static final long serialVersionUID = 1L;

        Keys(DeserializerFactoryConfig config) {
            super(config);
        }

        @Override
        public DeserializerFactory withConfig(DeserializerFactoryConfig config) {
            return new Keys(config);
        }

        @Override
        public KeyDeserializer createKeyDeserializer(DeserializationContext context, JavaType type)
                throws JsonMappingException {
            KeyDeserializer found = super.createKeyDeserializer(context, type);
            return found != null
                    ? found
                    : context.reportBadDefinition(
                            type,
                            "a " + type.getRawClass().getName()
                                    + " cannot be read from a member name; use strings, numbers or enums as the keys of a Map field");
        }
    }
}
