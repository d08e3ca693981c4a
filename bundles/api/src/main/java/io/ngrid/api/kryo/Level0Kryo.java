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
 * Kryo for the first format, which every version of NGrid understands. Its settings are the format: none may change.
 * {@link KryoTypes} has the numbers 10 to 99, the consumer's classes begin at 100.
 */
final class Level0Kryo {
    private Level0Kryo() {}

    static Kryo create(ClassLoader loader, List<Class<?>> classes) {
        Kryo kryo = new Kryo(
                new NoNames(), null); // no references: bytes depend on the value, not on which parts are the same
        kryo.setClassLoader(loader);
        kryo.setRegistrationRequired(true);
        KryoLinkage.allowAnyConstructor(kryo);
        kryo.setDefaultSerializer(new SerializerFactory.BaseSerializerFactory<Level0Fields>() {
            @Override
            @SuppressWarnings("rawtypes") // as declared there
            public Level0Fields newSerializer(Kryo owner, Class type) {
                return new Level0Fields(owner, type);
            }
        });
        kryo.addDefaultSerializer(Enum.class, EnumNameSerializer.class);
        KryoTypes.register(kryo);
        for (int i = 0; i < classes.size(); i++) {
            register(kryo, classes.get(i), KryoCodec.FIRST_CLASS + i);
        }
        return kryo;
    }

    private static void register(Kryo kryo, Class<?> type, int number) {
        try {
            kryo.register(new Registration(type, BoundedSerializers.of(kryo.getDefaultSerializer(type)), number));
        } catch (RuntimeException | LinkageError e) {
            String reason = Advice.isUnsafeDenied(e) ? Advice.WITHOUT_UNSAFE : e.getMessage();
            throw new ConfigurationException(
                    "classes names " + type.getName() + ", which the kryo codec cannot handle: " + reason, e);
        }
    }

    /** Bytes never name a class. */
    private static final class NoNames extends DefaultClassResolver {
        @Override
        protected Registration readName(Input input) {
            throw new KryoException("a class by its name, which is never stored");
        }
    }
}
