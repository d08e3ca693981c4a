package io.ngrid.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.impl.StdSubtypeResolver;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives a renamed subtype the type ID of its former name, and rejects an ID that two subtypes share. */
final class TypeNames extends StdSubtypeResolver {
    private static final long serialVersionUID = 1L;

    private final transient Map<Class<?>, String> formerNames;
    private final boolean keys;

    TypeNames(Map<Class<?>, String> formerNames, boolean keys) {
        this.formerNames = formerNames;
        this.keys = keys;
    }

    // Jackson collects subtypes by class for writing, and by type ID for reading.

    @Override
    public Collection<NamedType> collectAndResolveSubtypesByClass(MapperConfig<?> config, AnnotatedClass base) {
        return forWriting(
                id(config, base),
                super.collectAndResolveSubtypesByClass(config, base),
                super.collectAndResolveSubtypesByTypeId(config, base));
    }

    @Override
    public Collection<NamedType> collectAndResolveSubtypesByClass(
            MapperConfig<?> config, @Nullable AnnotatedMember property, JavaType base) {
        return forWriting(
                id(config, property),
                super.collectAndResolveSubtypesByClass(config, property, base),
                super.collectAndResolveSubtypesByTypeId(config, property, base));
    }

    @Override
    public Collection<NamedType> collectAndResolveSubtypesByTypeId(MapperConfig<?> config, AnnotatedClass base) {
        return forReading(
                id(config, base),
                super.collectAndResolveSubtypesByClass(config, base),
                super.collectAndResolveSubtypesByTypeId(config, base));
    }

    @Override
    public Collection<NamedType> collectAndResolveSubtypesByTypeId(
            MapperConfig<?> config, @Nullable AnnotatedMember property, JavaType base) {
        return forReading(
                id(config, property),
                super.collectAndResolveSubtypesByClass(config, property, base),
                super.collectAndResolveSubtypesByTypeId(config, property, base));
    }

    /** How type IDs are derived from class names, or null if they are not. */
    private static JsonTypeInfo.@Nullable Id id(MapperConfig<?> config, @Nullable Annotated annotated) {
        JsonTypeInfo.Value info = annotated == null
                ? null
                : config.getAnnotationIntrospector().findPolymorphicTypeInfo(config, annotated);
        JsonTypeInfo.Id id = info == null ? null : info.getIdType();
        return id == JsonTypeInfo.Id.NAME || id == JsonTypeInfo.Id.SIMPLE_NAME ? id : null;
    }

    private Collection<NamedType> forWriting(
            JsonTypeInfo.@Nullable Id id, Collection<NamedType> byClass, Collection<NamedType> byId) {
        if (id == null) {
            return byClass;
        }
        List<NamedType> written = named(id, byClass);
        for (NamedType read : byId) {
            if (keys && read.hasName() && !written.contains(read)) {
                throw new IllegalArgumentException("a map key must not contain a "
                        + read.getType().getName() + ", because it has several type names, and an equal key may be"
                        + " stored under another one; keep only the name of the existing entries");
            }
        }
        return written;
    }

    private Collection<NamedType> forReading(
            JsonTypeInfo.@Nullable Id id, Collection<NamedType> byClass, Collection<NamedType> byId) {
        if (id == null) {
            return byId;
        }
        List<NamedType> names = named(id, byClass);
        byId.stream().filter(NamedType::hasName).forEach(names::add);
        Map<String, Class<?>> owners = new HashMap<>();
        for (NamedType each : names) {
            Class<?> other = isAbstract(each) ? null : owners.put(each.getName(), each.getType());
            if (other != null && other != each.getType()) {
                throw new IllegalArgumentException("the type name " + each.getName() + " stands for both "
                        + other.getName() + " and " + each.getType().getName()
                        + "; give one of them another name with @JsonTypeName");
            }
        }
        // A renamed class may already have been stored under its current name. Later entries take precedence.
        List<NamedType> read = new ArrayList<>(byId);
        names.stream().filter(each -> !isAbstract(each)).forEach(read::add);
        return read;
    }

    private static boolean isAbstract(NamedType type) {
        return Modifier.isAbstract(type.getType().getModifiers());
    }

    private List<NamedType> named(JsonTypeInfo.Id id, Collection<NamedType> types) {
        List<NamedType> named = new ArrayList<>();
        for (NamedType each : types) {
            named.add(each.hasName() ? each : new NamedType(each.getType(), defaultId(id, each.getType())));
        }
        return named;
    }

    private String defaultId(JsonTypeInfo.Id id, Class<?> type) {
        String former = formerNames.get(type);
        // A class list may separate nested classes with dots, so its package ends before the first capital letter.
        String name = former == null
                ? type.getName().substring(type.getName().lastIndexOf('.') + 1)
                : former.replaceFirst("^([^.\\p{Lu}][^.]*\\.)*", "").replace('.', '$');
        return id == JsonTypeInfo.Id.SIMPLE_NAME ? name.substring(name.lastIndexOf('$') + 1) : name;
    }
}
