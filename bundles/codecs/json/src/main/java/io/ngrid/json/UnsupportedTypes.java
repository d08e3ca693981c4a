package io.ngrid.json;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.type.CollectionType;
import java.lang.reflect.Type;
import java.util.List;

/** Rejects the types that Jackson would store as class names, misinterpret, or write in an unstable order. */
final class UnsupportedTypes {
    static final String NO_CLASS_NAMES = "stored data must not name a class";

    private UnsupportedTypes() {}

    static SimpleModule module(boolean keys) {
        return new SimpleModule().setSerializerModifier(new Writing(keys)).setDeserializerModifier(new Reading());
    }

    private static void check(Class<?> type) {
        if (Type.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException("a value of type " + type.getName() + " is not allowed, because "
                    + NO_CLASS_NAMES + "; use an enum or a string");
        }
        if (ForeignJackson.isPartOf(type)) {
            throw new IllegalArgumentException("a value of type " + type.getName() + " is not allowed, because it"
                    + " belongs to another copy of Jackson than the codec's; use Map, List or Object");
        }
    }

    private static final class Writing extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;

        private final boolean keys;

        Writing(boolean keys) {
            this.keys = keys;
        }

        @Override
        public JsonSerializer<?> modifySerializer(
                SerializationConfig config, BeanDescription bean, JsonSerializer<?> serializer) {
            check(bean.getBeanClass());
            return serializer;
        }

        @Override
        public JsonSerializer<?> modifyKeySerializer(
                SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> serializer) {
            check(type.getRawClass());
            return serializer;
        }

        @Override
        public JsonSerializer<?> modifyCollectionSerializer(
                SerializationConfig config, CollectionType type, BeanDescription bean, JsonSerializer<?> serializer) {
            if (keys && !type.isTypeOrSubTypeOf(List.class)) {
                throw new IllegalArgumentException(
                        "a map key must not contain a " + type.getRawClass().getName()
                                + ", because equal keys could differ in the order of its elements; use a sorted List");
            }
            return serializer;
        }
    }

    private static final class Reading extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public JsonDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> deserializer) {
            check(bean.getBeanClass());
            return deserializer;
        }

        @Override
        public KeyDeserializer modifyKeyDeserializer(
                DeserializationConfig config, JavaType type, KeyDeserializer deserializer) {
            check(type.getRawClass());
            return deserializer;
        }
    }
}
