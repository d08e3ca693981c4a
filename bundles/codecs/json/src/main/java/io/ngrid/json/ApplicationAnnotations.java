package io.ngrid.json;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds Jackson's annotations by name, whichever copy of Jackson a class was linked against, and rejects type IDs that
 * are class names. Jackson still merges the annotations of supertypes and accessors, because it does so for annotations
 * of any class.
 */
final class ApplicationAnnotations extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    private final transient Map<Class<?>, Set<ClassLoader>> loaders = new ConcurrentHashMap<>();

    @Override
    protected <A extends Annotation> @Nullable A _findAnnotation(Annotated annotated, Class<A> type) {
        A found = find(annotated, type);
        if (found instanceof JsonTypeInfo info
                && (info.use() == JsonTypeInfo.Id.CLASS || info.use() == JsonTypeInfo.Id.MINIMAL_CLASS)) {
            throw new IllegalArgumentException(
                    "@JsonTypeInfo(use = " + info.use() + ") on " + annotated.getName() + " is not allowed, because "
                            + UnsupportedTypes.NO_CLASS_NAMES + "; use NAME, and list the subtypes");
        }
        return found;
    }

    private <A extends Annotation> @Nullable A find(Annotated annotated, Class<A> type) {
        if (annotated instanceof AnnotatedMember member && member.getAllAnnotations() != null) {
            loaders(member.getDeclaringClass());
            for (Annotation annotation : member.getAllAnnotations().annotations()) {
                if (annotation.annotationType().getName().equals(type.getName())) {
                    return own(annotation, type);
                }
            }
        } else if (annotated instanceof AnnotatedClass) { // its annotations cannot be listed
            for (ClassLoader loader : loaders(annotated.getRawType())) {
                Class<?> visible = ForeignJackson.load(type.getName(), loader);
                Annotation annotation =
                        visible == null ? null : annotated.getAnnotation(visible.asSubclass(Annotation.class));
                if (annotation != null) {
                    return own(annotation, type);
                }
            }
        }
        return annotated.getAnnotation(type);
    }

    private static <A extends Annotation> A own(Annotation annotation, Class<A> type) {
        return type.isInstance(annotation) ? type.cast(annotation) : ForeignJackson.convert(annotation, type);
    }

    /** Checks a class and its supertypes once, and returns the loaders of their annotations, nearest first. */
    private Set<ClassLoader> loaders(Class<?> type) {
        return loaders.computeIfAbsent(type, key -> {
            List<Class<?>> hierarchy = new ArrayList<>(List.of(key));
            hierarchy.addAll(ClassUtil.findRawSuperTypes(key, null, false));
            Set<ClassLoader> found = new LinkedHashSet<>();
            for (Class<?> each : hierarchy) {
                if (each.getClassLoader() != null) {
                    ForeignJackson.checkAnnotationsApply(each);
                    Arrays.stream(each.getDeclaredAnnotations())
                            .map(annotation -> annotation.annotationType().getClassLoader())
                            .filter(loader -> loader != null)
                            .forEach(found::add);
                }
            }
            return found;
        });
    }

    @Override
    protected boolean _hasAnnotation(Annotated annotated, Class<? extends Annotation> type) {
        return _findAnnotation(annotated, type) != null;
    }

    @Override
    protected boolean _hasOneOf(Annotated annotated, Class<? extends Annotation>[] types) {
        return Arrays.stream(types).anyMatch(type -> _hasAnnotation(annotated, type));
    }

    @Override
    public boolean isAnnotationBundle(Annotation annotation) {
        return Arrays.stream(annotation.annotationType().getAnnotations())
                .anyMatch(meta -> meta.annotationType().getName().equals(JacksonAnnotationsInside.class.getName()));
    }

    /** Unknown members are skipped in any case. With {@code ignoreUnknown}, Jackson would not report them to {@link UnknownMembers}. */
    @Override
    public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated annotated) {
        return super.findPropertyIgnoralByName(config, annotated).withoutIgnoreUnknown();
    }

    // The superclass reads the annotations of enum constants without _findAnnotation.

    @Override
    public String[] findEnumValues(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[] names) {
        forConstants(type, constants, JsonProperty.class, (property, index) -> {
            if (!property.value().isEmpty()) {
                names[index] = property.value();
            }
        });
        return super.findEnumValues(config, type, constants, names);
    }

    @Override
    public void findEnumAliases(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
        forConstants(type, constants, JsonAlias.class, (alias, index) -> aliases[index] = alias.value());
    }

    private <A extends Annotation> void forConstants(
            AnnotatedClass type, Enum<?>[] constants, Class<A> wanted, ObjIntConsumer<A> action) {
        List<String> names = Arrays.stream(constants).map(Enum::name).toList();
        for (AnnotatedField field : type.fields()) {
            A annotation = _findAnnotation(field, wanted);
            int index = names.indexOf(field.getName());
            if (annotation != null && index >= 0) {
                action.accept(annotation, index);
            }
        }
    }
}
