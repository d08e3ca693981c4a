package io.ngrid.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of one class, and what Jackson does with each. It is computed once per codec, and then not modified. */
final class ClassState {
    static final Predicate<String> NONE_IGNORED = name -> false;

    enum Role {
        /** Written as a property. */
        STORED,
        /** Left out or converted on purpose, so its value may differ. */
        EXCLUDED,
        /** Without a getter, and private or of a type such as a lock. */
        PRIVATE,
        /** Visible to other classes, but not to Jackson. */
        OVERLOOKED
    }

    /**
     * One field.
     *
     * @param property its name in the JSON
     * @param getter the accessor that Jackson writes it with
     * @param ignored the properties of its value that an annotation on the field leaves out
     */
    record Slot(
            Field field,
            Role role,
            String property,
            @Nullable AnnotatedMember getter,
            Predicate<String> ignored) {
        Slot excluded() {
            return new Slot(field, Role.EXCLUDED, property, getter, ignored);
        }

        /** Whether the field holds a lock, a plain object for {@code synchronized}, or something similar. */
        boolean holdsProcessLocal(Object owner) {
            Object value = get(owner);
            return value != null && (value.getClass() == Object.class || JdkValues.isProcessLocal(field.getType()));
        }

        boolean isUnset(Object owner) {
            Object value = get(owner);
            return value == null || value.equals(Array.get(Array.newInstance(field.getType(), 1), 0));
        }

        @Nullable
        Object get(Object owner) {
            try {
                return field.get(owner);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("cannot read " + field, e);
            }
        }
    }

    final List<Slot> slots = new ArrayList<>();

    /** The written properties that belong to none of the slots, by name. */
    final Map<String, AnnotatedMember> otherGetters = new LinkedHashMap<>();

    /** The properties that have a {@code @JsonAlias}, by name. */
    final Map<String, AnnotatedMember> aliasedGetters = new LinkedHashMap<>();

    /** The constants of an enum that have a {@code @JsonAlias}. */
    final Set<String> aliasedConstants = new HashSet<>();

    /** Whether the application's own serializer or deserializer decides what is stored. */
    final boolean custom;

    /** Whether some fields cannot be read, because they belong to the JDK or to a module that is not open. */
    final boolean opaque;

    final boolean hasEquals;

    /** Whether {@code equals} may ignore a field or a part of its value, unlike the one generated for a record. */
    final boolean hasCustomEquals;

    /** Compares two instances if the class is a record of simple values; otherwise null. */
    private final @Nullable FieldEquality simple;

    private final SerializationConfig config;
    private final AnnotationIntrospector annotations;
    private final BeanDescription bean;

    ClassState(Class<?> type, SerializationConfig config) {
        this.config = config;
        annotations = config.getAnnotationIntrospector();
        bean = config.introspect(config.constructType(type));
        custom = isConverted(bean.getClassInfo()) || JsonSerializable.class.isAssignableFrom(type);
        hasEquals = JdkValues.overrides(type, "equals", Object.class);
        hasCustomEquals = hasEquals && !JdkValues.hasGeneratedEquals(type);
        if (type.isEnum()) {
            opaque = false;
            addAliasedConstants();
        } else if (custom) {
            opaque = false;
        } else {
            opaque = !addSlots(type);
            addGetters();
        }
        boolean isSimple = type.isRecord()
                && !hasCustomEquals
                && !opaque
                && aliasedGetters.isEmpty()
                && slots.stream().allMatch(slot -> isSimple(slot.field().getType()));
        simple = isSimple ? new FieldEquality(slots.stream().map(Slot::field).toList()) : null;
    }

    /** Whether this is a record of strings, numbers, enums and times, and both instances have the same ones. */
    boolean isSimpleCopy(Object original, Object copy) {
        return simple != null && original.getClass() == copy.getClass() && simple.test(original, copy);
    }

    private boolean isSimple(Class<?> type) {
        return type.isEnum() ? new ClassState(type, config).aliasedConstants.isEmpty() : JdkValues.isSimple(type);
    }

    private void addAliasedConstants() {
        for (AnnotatedField constant : bean.getClassInfo().fields()) {
            if (hasAlias(constant)) {
                aliasedConstants.add(constant.getName());
            }
        }
    }

    /** Returns false if a field cannot be read. */
    private boolean addSlots(Class<?> type) {
        boolean container = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        boolean complete = true;
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) || field.isSynthetic()) {
                    continue;
                }
                if (!JdkValues.isJdk(owner) && field.trySetAccessible()) {
                    slots.add(slot(field));
                } else if (!container) { // the elements of a container are compared instead of its fields
                    complete = false;
                }
            }
        }
        return complete;
    }

    private Slot slot(Field field) {
        BeanPropertyDefinition property = writtenProperty(field);
        List<AnnotatedMember> members = namedLike(field);
        if (property != null) {
            // An ignored getter does not exclude a field that is written nevertheless.
            members.removeIf(member -> isGetter(member) && annotations.hasIgnoreMarker(member));
            members.addAll(members(property));
        }
        String name = property == null ? externalName(field, members) : property.getName();
        AnnotatedMember getter = property == null ? null : accessible(property.getAccessor());
        return new Slot(field, role(field, name, property != null, members), name, getter, ignoredByFirst(members));
    }

    /** The property that Jackson writes for a field. One with the field's name takes precedence over one that only uses the field. */
    private @Nullable BeanPropertyDefinition writtenProperty(Field field) {
        return firstWritten(each -> each.getInternalName().equals(field.getName()))
                .or(() -> firstWritten(each ->
                        each.hasField() && each.getField().getAnnotated().equals(field)))
                .orElse(null);
    }

    private Optional<BeanPropertyDefinition> firstWritten(Predicate<BeanPropertyDefinition> matches) {
        return bean.findProperties().stream()
                .filter(matches)
                .filter(BeanPropertyDefinition::couldSerialize)
                .findFirst();
    }

    private Role role(Field field, String name, boolean isWritten, List<AnnotatedMember> members) {
        if (Modifier.isTransient(field.getModifiers()) || isExcluded(name, field.getType(), members)) {
            return Role.EXCLUDED;
        }
        if (isWritten || field.getDeclaringClass().isRecord()) {
            return Role.STORED;
        }
        boolean hasGetter = members.stream()
                .anyMatch(member -> isGetter(member) && member.getName().matches("(get|is)\\p{Lu}.*"));
        boolean internal = Modifier.isPrivate(field.getModifiers()) || JdkValues.isProcessLocal(field.getType());
        return internal && !hasGetter ? Role.PRIVATE : Role.OVERLOOKED;
    }

    /** The properties of a field's value that are left out, according to the first member that leaves any out. */
    private Predicate<String> ignoredByFirst(List<AnnotatedMember> members) {
        return members.stream()
                .map(this::ignoredBy)
                .filter(each -> !each.equals(NONE_IGNORED))
                .findFirst()
                .orElse(NONE_IGNORED);
    }

    private String externalName(Field field, List<AnnotatedMember> members) {
        return members.stream()
                .map(annotations::findNameForSerialization)
                .filter(name -> name != null && name.hasSimpleName())
                .map(name -> name.getSimpleName())
                .findFirst()
                .orElse(field.getName());
    }

    /** The field and its accessors, including those that Jackson has dropped or takes for another property. */
    private List<AnnotatedMember> namedLike(Field field) {
        List<AnnotatedMember> members = new ArrayList<>();
        for (AnnotatedField each : bean.getClassInfo().fields()) {
            if (each.getAnnotated().equals(field)) {
                members.add(each);
            }
        }
        for (AnnotatedMethod method : bean.getClassInfo().memberMethods()) {
            if (method.getParameterCount() <= 1 && stem(method.getName()).equalsIgnoreCase(stem(field.getName()))) {
                members.add(method);
            }
        }
        return members;
    }

    private static String stem(String name) {
        return name.replaceFirst("^(get|set|is)(?=\\p{Lu})", "");
    }

    private static boolean isGetter(AnnotatedMember member) {
        return member instanceof AnnotatedMethod method && method.getParameterCount() == 0;
    }

    private static List<AnnotatedMember> members(BeanPropertyDefinition property) {
        List<AnnotatedMember> members = new ArrayList<>();
        members.add(property.getAccessor());
        property.getConstructorParameters().forEachRemaining(members::add);
        return members;
    }

    private void addGetters() {
        for (BeanPropertyDefinition property : bean.findProperties()) {
            AnnotatedMember getter = property.couldSerialize() ? accessible(property.getAccessor()) : null;
            if (getter == null) {
                continue;
            }
            if (!property.findAliases().isEmpty() || members(property).stream().anyMatch(this::hasAlias)) {
                aliasedGetters.put(property.getName(), getter);
            }
            if (slots.stream().noneMatch(slot -> slot.property().equals(property.getName()))
                    && !isExcluded(property.getName(), getter.getRawType(), members(property))) {
                otherGetters.put(property.getName(), getter);
            }
        }
        Stream.of(bean.findAnyGetter(), bean.findJsonValueAccessor())
                .map(ClassState::accessible)
                .filter(Objects::nonNull)
                .forEach(getter -> otherGetters.put(getter.getName(), getter));
    }

    private static @Nullable AnnotatedMember accessible(@Nullable AnnotatedMember member) {
        return member != null && ((AccessibleObject) member.getMember()).trySetAccessible() ? member : null;
    }

    private boolean hasAlias(AnnotatedMember member) {
        List<?> aliases = annotations.findPropertyAliases(member);
        return aliases != null && !aliases.isEmpty();
    }

    private boolean isExcluded(String name, Class<?> type, List<AnnotatedMember> members) {
        return ignoredBy(bean.getClassInfo()).test(name)
                || members.stream().anyMatch(this::isExcluded)
                || Boolean.TRUE.equals(annotations.isIgnorableType(
                        config.introspectClassAnnotations(type).getClassInfo()));
    }

    private boolean isExcluded(AnnotatedMember member) {
        JsonProperty.Access access = annotations.findPropertyAccess(member);
        AnnotationIntrospector.ReferenceProperty reference = annotations.findReferenceType(member);
        return annotations.hasIgnoreMarker(member)
                || access == JsonProperty.Access.READ_ONLY
                || access == JsonProperty.Access.WRITE_ONLY
                || (reference != null && reference.isBackReference())
                || isConverted(member);
    }

    private Predicate<String> ignoredBy(Annotated annotated) {
        JsonIgnoreProperties.Value ignorals = annotations.findPropertyIgnoralByName(config, annotated);
        Set<String> ignored = ignorals == null ? Set.of() : ignorals.getIgnored();
        Set<String> included =
                annotations.findPropertyInclusionByName(config, annotated).getIncluded();
        return ignored.isEmpty() && included == null
                ? NONE_IGNORED
                : name -> ignored.contains(name) || (included != null && !included.contains(name));
    }

    /** Whether {@link JsonSerialize} or {@link JsonDeserialize} names a serializer, deserializer or converter. */
    private boolean isConverted(Annotated annotated) {
        Stream<@Nullable Object> converters = Stream.of(
                annotations.findSerializer(annotated),
                annotations.findContentSerializer(annotated),
                annotations.findSerializationConverter(annotated),
                annotations.findDeserializer(annotated),
                annotations.findContentDeserializer(annotated),
                annotations.findDeserializationConverter(annotated));
        return converters.anyMatch(Objects::nonNull)
                || (annotated instanceof AnnotatedMember member
                        && (annotations.findNullSerializer(member) != null
                                || annotations.findKeySerializer(member) != null
                                || annotations.findKeyDeserializer(member) != null
                                || annotations.findSerializationContentConverter(member) != null
                                || annotations.findDeserializationContentConverter(member) != null));
    }
}
