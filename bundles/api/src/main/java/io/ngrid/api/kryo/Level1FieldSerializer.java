package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Serializes an application object field by field. Each field has a name and a length, so another version of the class
 * can read the fields it declares and skip the rest.
 *
 * <p>An object starts with a header: 0 to reuse the field names already written for this class, or {@code 2 * n + 1}
 * followed by {@code n} names. The header is {@code 2 * n + 2} for the sparse layout used in keys, which omits fields
 * that are null or 0. Each field is the length of its value in bytes followed by the value; null has length 0.
 */
final class Level1FieldSerializer extends Serializer<Object> {
    private static final int REUSE_LAYOUT = 0;

    /** Kryo's class IDs for these types, as written to the stream. */
    private static final int INT = 2;

    private static final int STRING = 3;
    private static final int LONG = 9;

    private final Class<?> type;
    private final RenamedFields renamed;
    private final Instantiator instantiator;
    private final StoredField[] fields;
    private final Layout fullLayout;
    private final @Nullable SerializationHooks hooks;
    private final @Nullable AddedComponents added;

    /** The layout already declared for this class within the value being written or read. */
    private @Nullable Layout declaredLayout;

    /**
     * The fields present in the encoded bytes.
     *
     * @param names the stored names
     * @param targets for each stored field, the index of the matching field of this class, or -1
     * @param plain the positions of the stored fields that have the form {@link AddedComponents.Form#PLAIN}
     * @param sparse whether absent fields are null or 0
     * @param bytes the encoded layout
     */
    private record Layout(List<String> names, int[] targets, BitSet plain, boolean sparse, byte[] bytes) {}

    Level1FieldSerializer(Class<?> type) {
        this.type = type;
        renamed = new RenamedFields(type);
        fields = StoredField.of(type).toArray(StoredField[]::new);
        instantiator = Instantiator.of(type, List.of(fields));
        hooks = SerializationHooks.of(type);
        added = AddedComponents.of(type);
        fullLayout = layout(field -> AddedComponents.Form.ORDINARY, false);
    }

    private Layout layout(Function<StoredField, AddedComponents.Form> forms, boolean sparse) {
        return layout(forms, sparse, List.of());
    }

    /** Sorts the unknown fields in among the others, which is where the class that has them writes them. */
    private Layout layout(
            Function<StoredField, AddedComponents.Form> forms, boolean sparse, List<UnknownFields.Skipped> unknown) {
        Map<String, Integer> indexes = new TreeMap<>();
        unknown.forEach(field -> indexes.put(field.name(), -1));
        for (int i = 0; i < fields.length; i++) {
            indexes.put(fields[i].name(), i);
        }
        List<String> names = new ArrayList<>();
        int[] targets = new int[indexes.size()];
        BitSet plain = new BitSet();
        indexes.forEach((name, index) -> {
            AddedComponents.Form form = index < 0 ? AddedComponents.Form.ORDINARY : forms.apply(fields[index]);
            if (form != AddedComponents.Form.OMITTED) {
                plain.set(names.size(), form == AddedComponents.Form.PLAIN);
                targets[names.size()] = index;
                names.add(form == AddedComponents.Form.PLAIN ? name + AddedComponents.PLAIN_SUFFIX : name);
            }
        });
        Output header = new Output(64, -1);
        header.writeVarInt(2 * names.size() + (sparse ? 2 : 1), true);
        names.forEach(header::writeString);
        return new Layout(names, Arrays.copyOf(targets, names.size()), plain, sparse, header.toBytes());
    }

    void addDeclaredNames(Map<Class<?>, List<String>> names) {
        if (declaredLayout != null) {
            names.put(type, declaredLayout.names());
        }
    }

    void forgetLayout() {
        declaredLayout = null;
    }

    @Override
    public void write(Kryo kryo, Output output, Object object) {
        Level1Kryo level1 = (Level1Kryo) kryo;
        if (hooks != null) {
            level1.wroteWithHooks(object); // before any rejection: the level 0 format may accept the object
        }
        UnknownFields unknown = level1.unknownFields;
        UnknownFields.Original original = unknown == null ? null : unknown.take(object);
        instantiator.write(level1, output, object);
        if (unknown != null && original != null) {
            writeReplacement(level1, output, object, unknown, original);
        } else if (added != null) {
            writeWithAdded(level1, output, object, added);
        } else if (level1.forKeys()) {
            writeSparse(level1, output, object);
        } else {
            writeLayout(level1, output, fullLayout);
            for (StoredField field : fields) {
                writeField(level1, output, field, field.get(object));
            }
        }
    }

    /** Like a reader, it remembers only the first layout that is not sparse. */
    private void writeLayout(Level1Kryo kryo, Output output, Layout layout) {
        if (declaredLayout != null && Arrays.equals(declaredLayout.bytes(), layout.bytes())) {
            output.writeByte(REUSE_LAYOUT);
            return;
        }
        output.writeBytes(layout.bytes());
        if (declaredLayout == null && !layout.sparse()) {
            declaredLayout = layout;
            kryo.layoutDeclared(this);
        }
    }

    private void writeWithAdded(Level1Kryo kryo, Output output, Object object, AddedComponents components) {
        Layout layout = layout(
                field -> kryo.forKeys() && field.isZero(field.get(object))
                        ? AddedComponents.Form.OMITTED
                        : components.form(kryo, object, field),
                kryo.forKeys());
        writeLayout(kryo, output, layout);
        for (int i = 0; i < layout.targets().length; i++) {
            StoredField field = fields[layout.targets()[i]];
            Object value = field.get(object);
            writeField(kryo, output, field, layout.plain().get(i) ? AddedComponents.toPlain(value) : value);
        }
    }

    private void writeReplacement(
            Level1Kryo kryo, Output output, Object object, UnknownFields unknown, UnknownFields.Original original) {
        Layout layout = layout(
                field -> added == null ? AddedComponents.Form.ORDINARY : added.form(kryo, object, field),
                false,
                original.skipped());
        writeLayout(kryo, output, layout);
        for (int i = 0; i < layout.targets().length; i++) {
            if (layout.targets()[i] < 0) {
                original.skipped(layout.names().get(i)).write(kryo, output);
            } else {
                StoredField field = fields[layout.targets()[i]];
                Object value = field.get(object);
                unknown.replace(original.values().get(field.name()), value);
                writeField(kryo, output, field, layout.plain().get(i) ? AddedComponents.toPlain(value) : value);
            }
        }
    }

    /** Keeps the bytes unchanged when a class gains a field, as long as that field is null or 0. */
    private void writeSparse(Level1Kryo kryo, Output output, Object object) {
        Object[] values = new Object[fields.length];
        int count = 0;
        for (int i = 0; i < fields.length; i++) {
            values[i] = fields[i].get(object);
            count += fields[i].isZero(values[i]) ? 0 : 1;
        }
        output.writeVarInt(2 * count + 2, true);
        for (int i = 0; i < fields.length; i++) {
            if (!fields[i].isZero(values[i])) {
                output.writeString(fields[i].name());
            }
        }
        for (int i = 0; i < fields.length; i++) {
            if (!fields[i].isZero(values[i])) {
                writeField(kryo, output, fields[i], values[i]);
            }
        }
    }

    private static void writeField(Level1Kryo kryo, Output output, StoredField field, @Nullable Object value) {
        int start = output.position();
        output.writeByte(0);
        if (value == null) {
            return;
        }
        if (writeCommonType(output, value)) {
            insertLength(output, start);
            return;
        }
        int mark = kryo.layoutMark();
        try {
            Class<?> type = kryo.forKeys() ? PlainForm.inKey(value, field.type()) : value.getClass();
            Registration registration = kryo.writeClass(output, type);
            Class<?> stored = registration.getType();
            if (stored != type
                    && !stored.isPrimitive()
                    && stored != Object[].class
                    && !field.type().isAssignableFrom(stored)) {
                throw new UnsupportedValueException("a " + type.getName() + " is decoded as " + stored.getName()
                        + ", which the field cannot hold; declare the field as a java.util interface");
            }
            kryo.writeObject(output, value, registration.getSerializer());
        } catch (UnsupportedValueException e) {
            throw e.inField(field.name());
        }
        kryo.forgetLayoutsSince(mark);
        insertLength(output, start);
    }

    /** Fast path for the most common types: writes the same bytes as Kryo without its class lookup. */
    private static boolean writeCommonType(Output output, Object value) {
        if (value instanceof String text) {
            output.writeByte(STRING);
            output.writeString(text);
        } else if (value instanceof Integer number) {
            output.writeByte(INT);
            output.writeInt(number, false);
        } else if (value instanceof Long number) {
            output.writeByte(LONG);
            output.writeLong(number, false);
        } else {
            return false;
        }
        return true;
    }

    private static @Nullable Object readValue(Level1Kryo kryo, BoundedInput input) {
        switch (input.peek()) {
            case STRING:
                input.skip(1);
                return input.readString();
            case INT:
                input.skip(1);
                return input.readInt(false);
            case LONG:
                input.skip(1);
                return input.readLong(false);
            default:
                int mark = kryo.layoutMark();
                Object value = kryo.readClassAndObject(input);
                kryo.forgetLayoutsSince(mark);
                return value;
        }
    }

    /** One byte was reserved for the length. A longer length shifts the value. */
    private static void insertLength(Output output, int start) {
        int length = output.position() - start - 1;
        if (length < 0x80) {
            output.getBuffer()[start] = (byte) length;
            return;
        }
        int extraBytes = Output.varIntLength(length, true) - 1;
        for (int i = 0; i < extraBytes; i++) {
            output.writeByte(0); // reserve space
        }
        int end = output.position();
        System.arraycopy(output.getBuffer(), start + 1, output.getBuffer(), start + 1 + extraBytes, length);
        output.setPosition(start);
        output.writeVarInt(length, true);
        output.setPosition(end);
    }

    @Override
    @SuppressWarnings("rawtypes") // inherited signature
    public Object read(Kryo kryo, Input input, Class type) {
        Level1Kryo level1 = (Level1Kryo) kryo;
        BoundedInput bytes = (BoundedInput) input;
        Object partial = instantiator.begin(level1, bytes);
        Layout layout = readLayout(level1, bytes);
        UnknownFields unknown = level1.unknownFields;
        UnknownFields.Original original =
                unknown == null ? null : new UnknownFields.Original(this.type, new HashMap<>(), new ArrayList<>());
        if (layout.sparse()) {
            for (int i = 0; i < fields.length; i++) {
                instantiator.set(partial, i, fields[i].zero());
            }
        }
        for (int i = 0; i < layout.targets().length; i++) {
            int target = layout.targets()[i];
            int length = bytes.readCount();
            int end = bytes.position() + length;
            if (target < 0) {
                skip(level1, bytes, layout, layout.names().get(i), end, original);
                continue;
            }
            Object value = length == 0 ? null : readValue(level1, bytes);
            if (bytes.position() != end) {
                throw new KryoException(
                        "the value of field " + fields[target].name() + " does not match its stored length");
            }
            if (layout.plain().get(i)) {
                value = AddedComponents.fromPlain(fields[target].field().getGenericType(), value);
            }
            instantiator.set(partial, target, value);
            if (unknown != null && original != null) {
                original.values().put(fields[target].name(), unknown.snapshot(value));
            }
        }
        Object created = instantiator.finish(partial);
        Object object = hooks == null ? created : hooks.resolve(created);
        if (unknown != null && original != null) {
            unknown.add(object, original);
        }
        return object;
    }

    /** A sparse layout omits fields that the class of its writer had, so it cannot show a rename. The checks of keys report one. */
    private void skip(
            Level1Kryo kryo,
            BoundedInput input,
            Layout layout,
            String name,
            int end,
            UnknownFields.@Nullable Original original) {
        int start = input.position();
        if (!layout.sparse() && !renamed.isDeclared(name)) {
            kryo.skippedField = true;
            List<Field> missing = start == end ? List.of() : missing(layout);
            // The ID of a class that only a newer list has is not registered.
            Registration stored = missing.isEmpty() ? null : kryo.getRegistration(input.readVarInt(true) - 2);
            if (stored != null) {
                renamed.requireNoRename(name, stored.getType(), missing);
            }
            if (original != null) {
                byte[] value = Arrays.copyOfRange(input.getBuffer(), start, end);
                original.skipped().add(new UnknownFields.Skipped(name, value, kryo.declaredNames()));
            }
        }
        input.setPosition(end);
    }

    /** The fields of this class that the writer's class lacked. A writer can omit an added component although it has it. */
    private List<Field> missing(Layout layout) {
        BitSet stored = new BitSet();
        for (int target : layout.targets()) {
            if (target >= 0) {
                stored.set(target);
            }
        }
        return stored.cardinality() == fields.length
                ? List.of()
                : IntStream.range(0, fields.length)
                        .filter(i -> !stored.get(i) && !AddedComponents.isAdded(fields[i]))
                        .mapToObj(i -> fields[i].field())
                        .toList();
    }

    private Layout readLayout(Level1Kryo kryo, BoundedInput input) {
        Layout layout;
        if (input.skipIfNext(fullLayout.bytes())) {
            layout = fullLayout;
        } else {
            int code = input.readVarInt(true);
            if (code == REUSE_LAYOUT) {
                if (declaredLayout == null) {
                    throw new KryoException("an object refers to a field layout that was not declared");
                }
                return declaredLayout;
            }
            layout = readNames(input, code - 1);
        }
        if (!layout.sparse() && declaredLayout == null) {
            declaredLayout = layout;
            kryo.layoutDeclared(this);
        }
        return layout;
    }

    private Layout readNames(BoundedInput input, int code) {
        List<String> stored = new ArrayList<>();
        List<String> names = new ArrayList<>();
        BitSet plain = new BitSet(0);
        for (int remaining = code >>> 1; remaining > 0; remaining--) {
            String name = String.valueOf(input.readString());
            stored.add(name);
            if (added != null && name.endsWith(AddedComponents.PLAIN_SUFFIX)) {
                plain.set(names.size());
                name = name.substring(0, name.length() - AddedComponents.PLAIN_SUFFIX.length());
            }
            names.add(name);
        }
        int[] targets = names.stream().mapToInt(name -> indexOf(name, names)).toArray();
        for (int i = 0; i < targets.length; i++) {
            if (targets[i] < 0 && renamed.isDeclared(names.get(i))) {
                targets[i] = indexOfRenamed(names.get(i), targets);
            }
        }
        return new Layout(stored, targets, plain, (code & 1) != 0, new byte[0]);
    }

    /** Finds a field that is also read under this name, unless another stored field already has it as its target. */
    private int indexOfRenamed(String name, int[] targets) {
        return indexOfOnly(field -> RenamedFields.namesOf(field.field()).contains(StoredField.simple(name))
                && IntStream.of(targets).noneMatch(target -> target >= 0 && fields[target].equals(field)));
    }

    private int indexOf(String name, List<String> stored) {
        for (int i = 0; i < fields.length; i++) {
            if (fields[i].name().equals(name)) {
                return i;
            }
        }
        return indexOfMoved(name, stored);
    }

    /**
     * Matches a field by simple name, if that is unambiguous. A superclass may have been renamed, or a field may have
     * moved between the class and a superclass.
     */
    private int indexOfMoved(String name, List<String> stored) {
        String simple = StoredField.simple(name);
        boolean inherited = !simple.equals(name);
        int found = indexOfOnly(field -> field.simpleName().equals(simple)
                && field.isInherited() == inherited
                && !stored.contains(field.name()));
        boolean unique = stored.stream()
                        .filter(other -> StoredField.simple(other).equals(simple))
                        .count()
                == 1;
        return found >= 0 || !unique
                ? found
                : indexOfOnly(field -> field.simpleName().equals(simple));
    }

    /** Returns the index of the only matching field, or -1 if there are none or several. */
    private int indexOfOnly(Predicate<StoredField> matches) {
        int found = -1;
        for (int i = 0; i < fields.length; i++) {
            if (matches.test(fields[i])) {
                if (found >= 0) {
                    return -1;
                }
                found = i;
            }
        }
        return found;
    }
}
