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
 * Kryo for the format that feature level 1 understands. Each value says its class, by number; objects of the consumer's
 * classes are written by {@link Fields}. A number once given to a class is part of the format: 0 to 9 are Kryo's own,
 * {@link JdkTypes} has 10 to 99, the consumer's classes begin at 100.
 */
final class Level1Kryo extends Kryo {
    /** Objects within objects. Reading must not need more stack than the smallest thread has. */
    static final int MAX_DEPTH = 500;

    private final boolean keys;
    private final List<Fields> told = new ArrayList<>();
    private @Nullable List<Object> withHooks;
    private boolean noFieldSerializer;

    /**
     * Makes one; it serves one thread at a time.
     *
     * @param keys whether it writes keys: equal ones have equal bytes
     */
    Level1Kryo(ClassLoader loader, List<Class<?>> classes, boolean keys) {
        super(new KnownClasses(), null);
        this.keys = keys;
        setClassLoader(loader);
        setRegistrationRequired(true);
        setOptimizedGenerics(false);
        setMaxDepth(MAX_DEPTH);
        KryoLinkage.allowAnyConstructor(this);
        JdkTypes.register(this);
        KnownClasses known = (KnownClasses) getClassResolver();
        for (int i = 0; i < classes.size(); i++) {
            Class<?> type = classes.get(i);
            Serializer<?> serializer = known.own(type) == null ? serializer(known, type) : null;
            if (serializer != null) {
                register(new Registration(type, serializer, KryoCodec.FIRST_CLASS + i));
            }
        }
        known.store(AbstractMap.SimpleImmutableEntry.class, AbstractMap.SimpleEntry.class);
        if (keys) {
            known.store(HashSet.class, LinkedHashSet.class);
            known.store(HashMap.class, LinkedHashMap.class);
        }
        known.complete();
    }

    /** The serializer of a consumer's class; null if the class is stored as another. */
    private @Nullable Serializer<?> serializer(KnownClasses known, Class<?> type) {
        if (type.isArray()) {
            return ObjectArrays.knows(known, type.getComponentType()) ? null : new ObjectArrays.Registered();
        }
        if (KryoSerializable.class.isAssignableFrom(type)
                || type.isAnnotationPresent(DefaultSerializer.class)
                || type.isEnum()) {
            return getDefaultSerializer(type);
        }
        if (!PlainForm.isJdk(type)) {
            return new Fields(type);
        }
        if (type.isInterface() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            return null;
        }
        noFieldSerializer = true;
        Serializer<?> serializer = getDefaultSerializer(type);
        noFieldSerializer = false;
        return serializer == null ? null : new Proved(serializer);
    }

    /** Kryo falls back to its FieldSerializer, which needs sun.misc.Unsafe. Only a consumer's serializer may ask for one. */
    @Override
    @SuppressWarnings("rawtypes") // as declared there
    protected @Nullable Serializer newDefaultSerializer(Class type) {
        return noFieldSerializer ? null : super.newDefaultSerializer(type);
    }

    /** Sets the list that receives the written objects that have {@link SerializationHooks}; null for none. */
    void collectInto(@Nullable List<Object> objects) {
        withHooks = objects;
    }

    void wroteWithHooks(Object object) {
        if (withHooks != null) {
            withHooks.add(object);
        }
    }

    boolean forKeys() {
        return keys;
    }

    /** How many classes have told their fields. */
    int told() {
        return told.size();
    }

    void told(Fields type) {
        told.add(type);
    }

    /** What was told within the value of a field counts there only: another version may pass over the value. */
    void forgetFrom(int count) {
        while (told.size() > count) {
            told.remove(told.size() - 1).forget();
        }
    }
}
