package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoSerializable;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Kryo configured for the level 1 format. Each value starts with its class ID, and application objects are written by
 * {@link Level1FieldSerializer}. Class IDs are part of the format: 0 to 9 belong to Kryo, 10 to 99 to {@link Level1Types}, and
 * application classes start at 100.
 */
final class Level1Kryo extends Kryo {
    /** The maximum nesting depth. Decoding must fit in the smallest thread stack. */
    static final int MAX_DEPTH = 500;

    private final boolean keys;
    private final List<Level1FieldSerializer> declaredLayouts = new ArrayList<>();
    private @Nullable List<Object> withHooks;
    private boolean noFieldSerializer;

    /** Is filled while a value is read for an update, and used while its replacement is written. Otherwise it is null. */
    @Nullable
    UnknownFields unknownFields;

    /** Whether a field has been skipped that an update would keep. */
    boolean skippedField;

    /**
     * Creates an instance for use by one thread at a time.
     *
     * @param keys whether it writes keys, so that equal objects must encode to identical bytes
     */
    Level1Kryo(ClassLoader loader, List<Class<?>> classes, boolean keys) {
        super(new Level1ClassResolver(classes.size()), null);
        this.keys = keys;
        setClassLoader(loader);
        setRegistrationRequired(true);
        setOptimizedGenerics(false);
        setMaxDepth(MAX_DEPTH);
        KryoLinkage.allowAnyConstructor(this);
        Level1Types.register(this);
        Level1ClassResolver resolver = (Level1ClassResolver) getClassResolver();
        for (int i = 0; i < classes.size(); i++) {
            Class<?> type = classes.get(i);
            Serializer<?> serializer = resolver.exactRegistration(type) == null ? serializer(resolver, type) : null;
            if (serializer != null) {
                register(new Registration(type, serializer, KryoCodec.FIRST_CLASS + i));
            }
        }
        resolver.alias(AbstractMap.SimpleImmutableEntry.class, AbstractMap.SimpleEntry.class);
        if (keys) {
            resolver.alias(HashSet.class, LinkedHashSet.class);
            resolver.alias(HashMap.class, LinkedHashMap.class);
        }
        resolver.complete();
    }

    /** Returns the serializer for an application class, or null if the class is stored as another one. */
    private @Nullable Serializer<?> serializer(Level1ClassResolver resolver, Class<?> type) {
        if (type.isArray()) {
            return ObjectArraySerializer.supports(resolver, type.getComponentType())
                    ? null
                    : new ObjectArraySerializer.Registered();
        }
        if (KryoSerializable.class.isAssignableFrom(type)
                || type.isAnnotationPresent(DefaultSerializer.class)
                || type.isEnum()) {
            return getDefaultSerializer(type);
        }
        if (!PlainForm.isJdk(type)) {
            return new Level1FieldSerializer(type);
        }
        if (type.isInterface() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            return null;
        }
        noFieldSerializer = true;
        Serializer<?> serializer = getDefaultSerializer(type);
        noFieldSerializer = false;
        return serializer == null ? null : new VerifyingSerializer(serializer);
    }

    /**
     * Kryo falls back to its FieldSerializer, which requires sun.misc.Unsafe. Only an application's serializer may
     * request one.
     */
    @Override
    @SuppressWarnings("rawtypes") // inherited signature
    protected @Nullable Serializer newDefaultSerializer(Class type) {
        return noFieldSerializer ? null : super.newDefaultSerializer(type);
    }

    /**
     * Sets the list that collects the written objects that have {@link SerializationHooks}, or null to stop collecting.
     */
    void collectInto(@Nullable List<Object> objects) {
        withHooks = objects;
    }

    void wroteWithHooks(Object object) {
        if (withHooks != null) {
            withHooks.add(object);
        }
    }

    boolean isListed(Class<?> type) {
        return ((Level1ClassResolver) getClassResolver()).exactRegistration(type) != null;
    }

    boolean forKeys() {
        return keys;
    }

    /** Returns the number of layouts declared so far, for {@link #forgetLayoutsSince}. */
    int layoutMark() {
        return declaredLayouts.size();
    }

    /** The field names that the next object of each class can reuse. */
    Map<Class<?>, List<String>> declaredNames() {
        Map<Class<?>, List<String>> names = new HashMap<>();
        declaredLayouts.forEach(serializer -> serializer.addDeclaredNames(names));
        return names;
    }

    void layoutDeclared(Level1FieldSerializer type) {
        declaredLayouts.add(type);
    }

    /**
     * Discards the layouts declared since a mark. A layout declared inside a field's value is valid only there, because
     * another version of the class may skip that value.
     */
    void forgetLayoutsSince(int mark) {
        while (declaredLayouts.size() > mark) {
            declaredLayouts.removeLast().forgetLayout();
        }
    }
}
