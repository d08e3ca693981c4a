package io.ngrid.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.type.TypeModifier;
import com.fasterxml.jackson.databind.type.TypeParser;
import com.fasterxml.jackson.databind.util.LRUMap;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jdk8.Jdk8TypeModifier;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Configures Jackson. The settings define the stored format, so stored data must stay readable after a change. */
final class Mappers {
    private static final int POOLED_BUFFERS = 4;

    private Mappers() {}

    static ObjectMapper create(List<Class<?>> subtypes, Map<Class<?>, String> formerNames, boolean keys) {
        JsonFactory factory = HostJackson.factory()
                // The default pool is thread-local, so application threads would retain this bundle's class loader.
                .recyclerPool(JsonRecyclerPools.newBoundedPool(POOLED_BUFFERS))
                .disable(JsonFactory.Feature.CHARSET_DETECTION)
                // Double.toString differs between JDK versions.
                .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
                .build();
        JsonMapper.Builder builder = Remedies.mapperBuilder(factory)
                .annotationIntrospector(new ApplicationAnnotations())
                .addModules(new JavaTimeModule(), new Jdk8Module(), UnsupportedTypes.module(keys), ExactValues.module())
                .addModule(UnknownMembers.module())
                // The default, HashSet, would lose the order of the elements.
                .addModule(new SimpleModule().addAbstractTypeMapping(Set.class, LinkedHashSet.class))
                .subtypeResolver(new TypeNames(formerNames, keys))
                // After the modules, which would replace it.
                .typeFactory(new NonLoadingTypeFactory())
                .registerSubtypes(subtypes)
                .disable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID);
        if (keys) { // so that a property can be added to a key class
            builder.defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS));
        }
        return builder.build();
    }

    /**
     * Jackson resolves every class name in its input here, so this also covers what the checks of annotations and types
     * do not foresee. It has its own cache, because the shared one would retain the classes of applications.
     */
    private static final class NonLoadingTypeFactory extends TypeFactory {
        private static final long serialVersionUID = 1L;

        NonLoadingTypeFactory() {
            super(
                    new LRUMap<>(16, DEFAULT_MAX_CACHE_SIZE),
                    new TypeParser(null),
                    new TypeModifier[] {new Jdk8TypeModifier()},
                    null);
        }

        @Override
        public Class<?> findClass(String name) throws ClassNotFoundException {
            throw new ClassNotFoundException(UnsupportedTypes.NO_CLASS_NAMES);
        }
    }
}
