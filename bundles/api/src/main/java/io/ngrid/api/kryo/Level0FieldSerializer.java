package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.util.Generics;
import com.esotericsoftware.kryo.util.Generics.GenericsHierarchy;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Serializes an object field by field in the level 0 format. The bytes are identical to those of Kryo's
 * {@code CompatibleFieldSerializer}, which cannot be instantiated in a JVM that denies {@code sun.misc.Unsafe}.
 *
 * <p>The first object of each class within a value starts with the number of fields and their sorted names. Every
 * object then has one {@link Level0Field} per name.
 */
@SuppressWarnings("unchecked") // Kryo's context is a raw map
final class Level0FieldSerializer extends Serializer<Object> {
    /**
     * With this many names or more, Kryo uses binary search, which affects the choice between fields of the same name.
     */
    private static final int BINARY_SEARCH_THRESHOLD = 32;

    /** Is true in Kryo's context while a key is read. The checks of keys report a renamed field, and need to decode the key for that. */
    static final String READS_KEY = "reads key";

    private final RenamedFields renamed;
    private final GenericsHierarchy hierarchy;
    private final List<Level0Field> fields;
    private final List<String> names;
    private final @Nullable SerializationHooks hooks;

    /**
     * The fields present in the encoded bytes.
     *
     * @param names the stored names
     * @param missing the fields of this class that are not stored
     * @param targets for each stored field, its index in this version of the class; negative if it was removed
     * @param cleared the fields to reset first, so that a stored null overrides the value set by the constructor
     */
    private record Layout(List<String> names, List<Field> missing, List<Integer> targets, List<Level0Field> cleared) {}

    Level0FieldSerializer(Kryo kryo, Class<?> type) {
        renamed = new RenamedFields(type);
        hierarchy = kryo.getGenerics().buildHierarchy(type);
        fields = Level0Field.of(kryo, type);
        names = fields.stream().map(Level0Field::name).toList();
        hooks = SerializationHooks.of(type);
    }

    @Override
    public void write(Kryo kryo, Output output, Object object) {
        int variables = bindTypeVariables(kryo.getGenerics());
        if (!kryo.getGraphContext().containsKey(this)) {
            kryo.getGraphContext().put(this, null);
            output.writeVarInt(names.size(), true);
            names.forEach(output::writeString);
        }
        for (Level0Field field : fields) {
            field.write(kryo, output, object);
        }
        unbindTypeVariables(kryo.getGenerics(), variables);
    }

    @Override
    public Object read(Kryo kryo, Input input, Class<?> type) {
        int variables = bindTypeVariables(kryo.getGenerics());
        Layout layout = kryo.getGraphContext().get(this) instanceof Layout known ? known : readLayout(kryo, input);
        Object object = kryo.newInstance(type);
        for (Level0Field field : layout.cleared()) {
            field.clear(object);
        }
        for (int i = 0; i < layout.targets().size(); i++) {
            int target = layout.targets().get(i);
            if (target < 0) {
                Object skipped = kryo.readClassAndObject(input);
                String name = layout.names().get(i);
                if (skipped != null
                        && !renamed.isDeclared(name)
                        && !Boolean.TRUE.equals(kryo.getContext().get(READS_KEY))) {
                    renamed.requireNoRename(name, skipped.getClass(), layout.missing());
                }
            } else {
                fields.get(target).read(kryo, input, object);
            }
        }
        unbindTypeVariables(kryo.getGenerics(), variables);
        return hooks == null ? object : hooks.resolve(object);
    }

    private Layout readLayout(Kryo kryo, Input input) {
        BoundedSerializers.checkNext(input);
        int count = input.readVarInt(true);
        List<Integer> targets = new ArrayList<>();
        List<Level0Field> cleared = new ArrayList<>();
        List<String> stored = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            stored.add(String.valueOf(input.readString()));
        }
        for (String storedName : stored) {
            String name = currentName(storedName, stored);
            int first = names.indexOf(name);
            targets.add(count < BINARY_SEARCH_THRESHOLD ? first : Collections.binarySearch(names, name));
            if (first >= 0) {
                cleared.add(fields.get(first));
            }
        }
        List<Field> missing = IntStream.range(0, fields.size())
                .filter(i -> !cleared.contains(fields.get(i)))
                .mapToObj(i -> fields.get(i).field())
                .toList();
        Layout layout = new Layout(stored, missing, targets, cleared);
        kryo.getGraphContext().put(this, layout);
        return layout;
    }

    /** This format writes a renamed field under its own name, and only reads the former ones. */
    private String currentName(String name, List<String> stored) {
        return !renamed.isDeclared(name) || names.contains(name)
                ? name
                : fields.stream()
                        .filter(field -> !stored.contains(field.name())
                                && RenamedFields.namesOf(field.field()).contains(name))
                        .map(Level0Field::name)
                        .findFirst()
                        .orElse(name);
    }

    /** Type arguments affect the bytes: a collection omits its element class if they determine it. */
    private int bindTypeVariables(Generics generics) {
        Generics.GenericType[] arguments = generics.nextGenericTypes();
        return arguments == null ? 0 : generics.pushTypeVariables(hierarchy, arguments);
    }

    private static void unbindTypeVariables(Generics generics, int variables) {
        if (variables > 0) {
            generics.popTypeVariables(variables);
        }
        generics.popGenericType();
    }
}
