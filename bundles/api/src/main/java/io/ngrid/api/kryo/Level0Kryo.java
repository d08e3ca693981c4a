package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.SerializerFactory;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.serializers.EnumNameSerializer;
import com.esotericsoftware.kryo.util.DefaultClassResolver;
import io.ngrid.api.ConfigurationException;
import java.util.List;

/**
 * Configures Kryo for the level 0 format, which every NGrid release can read. These settings define the format and must
 * not change. {@link Level0Types} uses the IDs 10 to 99, and application classes start at 100.
 */
final class Level0Kryo {
    private Level0Kryo() {}

    static Kryo create(ClassLoader loader, List<Class<?>> classes) {
        Kryo kryo = new Kryo(
                new IdOnlyClassResolver(), null); // no reference tracking: the bytes depend on values, not on identity
        kryo.setClassLoader(loader);
        kryo.setRegistrationRequired(true);
        KryoLinkage.allowAnyConstructor(kryo);
        kryo.setDefaultSerializer(new SerializerFactory.BaseSerializerFactory<Level0FieldSerializer>() {
            @Override
            @SuppressWarnings("rawtypes") // inherited signature
            public Level0FieldSerializer newSerializer(Kryo owner, Class type) {
                return new Level0FieldSerializer(owner, type);
            }
        });
        kryo.addDefaultSerializer(Enum.class, EnumNameSerializer.class);
        Level0Types.register(kryo);
        for (int i = 0; i < classes.size(); i++) {
            register(kryo, classes.get(i), KryoCodec.FIRST_CLASS + i);
        }
        return kryo;
    }

    private static void register(Kryo kryo, Class<?> type, int id) {
        try {
            kryo.register(new Registration(type, BoundedSerializers.of(kryo.getDefaultSerializer(type)), id));
        } catch (RuntimeException | LinkageError e) {
            String reason = Advice.isUnsafeDenied(e) ? Advice.WITHOUT_UNSAFE : e.getMessage();
            throw new ConfigurationException(
                    "classes lists " + type.getName() + ", which the kryo codec cannot handle: " + reason, e);
        }
    }

    /** Stored bytes never load a class by name. */
    private static final class IdOnlyClassResolver extends DefaultClassResolver {
        @Override
        protected Registration readName(Input input) {
            throw new KryoException("the bytes refer to a class by name, which this codec never writes");
        }
    }
}
