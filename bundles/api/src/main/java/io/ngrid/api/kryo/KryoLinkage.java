package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoSerializable;
import com.esotericsoftware.kryo.util.DefaultInstantiatorStrategy;
import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Copes with OSGi containers that contain several copies of Kryo or Objenesis. */
final class KryoLinkage {
    private KryoLinkage() {}

    /**
     * Lets Kryo instantiate classes that have no no-argument constructor. This requires the Objenesis that Kryo itself
     * is wired to. Reflection avoids a package import, which would refresh this bundle and every consumer whenever a
     * feature installs another Objenesis.
     */
    static void allowAnyConstructor(Kryo kryo) {
        ClassLoader loader = Kryo.class.getClassLoader();
        try {
            Class<?> strategy = Class.forName("org.objenesis.strategy.InstantiatorStrategy", true, loader);
            Object fallback = Class.forName("org.objenesis.strategy.StdInstantiatorStrategy", true, loader)
                    .getConstructor()
                    .newInstance();
            Object both =
                    DefaultInstantiatorStrategy.class.getConstructor(strategy).newInstance(fallback);
            Kryo.class.getMethod("setInstantiatorStrategy", strategy).invoke(kryo, both);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Kryo cannot load Objenesis, which it depends on: " + e, e);
        }
    }

    /** Only a warning, because such a class may already have stored data that must stay readable. */
    static void warnIfWiredToAnotherKryo(Class<?> type) {
        if (usesAnotherKryo(type)) {
            LoggerFactory.getLogger(KryoCodec.class)
                    .warn(
                            "{} uses a different copy of Kryo than NGrid, so its KryoSerializable or @DefaultSerializer is ignored and it is"
                                    + " stored by its fields. Import com.esotericsoftware.kryo with the version range [5.6,6)",
                            type.getName());
        }
    }

    static boolean usesAnotherKryo(Class<?> type) {
        return supertypes(type).anyMatch(other -> isCopyOf(KryoSerializable.class, other))
                || Arrays.stream(type.getAnnotations())
                        .map(Annotation::annotationType)
                        .anyMatch(other -> isCopyOf(DefaultSerializer.class, other));
    }

    private static boolean isCopyOf(Class<?> ours, Class<?> other) {
        return other != ours && other.getName().equals(ours.getName());
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(KryoLinkage::supertypes));
    }
}
