package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An object of a consumer's class by its fields, each with its name and length, so that another version of the class finds
 * those that it has and passes over the rest.
 *
 * <p>First comes a number: 0 for "the fields that were told for this class before", or else one more than twice the count
 * of the names that follow. It is one more again where fields at null or 0 are left out, as in keys. A field is the length
 * of its value in bytes and the value; null is the length 0.
 */
final class Fields extends Serializer<Object> {
    private static final int AS_TOLD = 0;

    /** Kryo's numbers of these classes, as they are written. */
    private static final int INT = 2;

    private static final int STRING = 3;
    private static final int LONG = 9;

    private final ObjectMaker maker;
    private final StoredField[] fields;
    private final Layout own;
    private final @Nullable SerializationHooks hooks;

    /** What was told for this class, in the value that is being written or read. */
    private @Nullable Layout told;

    /**
     * The fields as the bytes have them.
     *
     * @param targets for each the index of the field here, or -1
     * @param sparse whether those that are missing are null or 0
     * @param bytes the layout as it is written
     */
    private record Layout(int[] targets, boolean sparse, byte[] bytes) {}

    Fields(Class<?> type) {
        fields = StoredField.of(type).toArray(StoredField[]::new);
        maker = ObjectMaker.of(type, List.of(fields));
        hooks = SerializationHooks.of(type);
        int[] all = new int[fields.length];
        Output names = new Output(64, -1);
        names.writeVarInt(2 * all.length + 1, true);
        for (int i = 0; i < all.length; i++) {
            all[i] = i;
            names.writeString(fields[i].name());
        }
        own = new Layout(all, false, names.toBytes());
    }

    void forget() {
        told = null;
    }

    @Override
    public void write(Kryo kryo, Output output, Object object) {
        Level1Kryo level1 = (Level1Kryo) kryo;
        if (hooks != null) {
            level1.wroteWithHooks(object); // before a refusal: the first format may accept the object
        }
        maker.write(level1, output, object);
        if (level1.forKeys()) {
            writeSparse(level1, output, object);
            return;
        }
        if (told == null) {
            told = own;
            level1.told(this);
            output.writeBytes(own.bytes());
        } else {
            output.writeByte(AS_TOLD);
        }
        for (StoredField field : fields) {
            writeField(level1, output, field, field.get(object));
        }
    }

    /** A class that gains a field writes the same bytes as before while the field is null or 0. */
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
        if (writeSmall(output, value)) {
            insertLength(output, start);
            return;
        }
        int told = kryo.told();
        try {
            Class<?> type = kryo.forKeys() ? PlainForm.inKey(value, field.type()) : value.getClass();
            Registration registration = kryo.writeClass(output, type);
            Class<?> stored = registration.getType();
            if (stored != type
                    && !stored.isPrimitive()
                    && stored != Object[].class
                    && !field.type().isAssignableFrom(stored)) {
                throw new Refusal("a " + type.getName() + " comes back as " + stored.getName()
                        + ", which the field cannot hold; declare the field as a java.util interface");
            }
            kryo.writeObject(output, value, registration.getSerializer());
        } catch (Refusal e) {
            throw e.in(field.name());
        }
        kryo.forgetFrom(told);
        insertLength(output, start);
    }

    /** The most frequent values, as Kryo would write them, without its search for the class. */
    private static boolean writeSmall(Output output, Object value) {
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
                int told = kryo.told();
                Object value = kryo.readClassAndObject(input);
                kryo.forgetFrom(told);
                return value;
        }
    }

    /** The length was given one byte; a longer one moves the value. */
    private static void insertLength(Output output, int start) {
        int length = output.position() - start - 1;
        if (length < 0x80) {
            output.getBuffer()[start] = (byte) length;
            return;
        }
        int more = Output.varIntLength(length, true) - 1;
        for (int i = 0; i < more; i++) {
            output.writeByte(0); // makes room
        }
        int end = output.position();
        System.arraycopy(output.getBuffer(), start + 1, output.getBuffer(), start + 1 + more, length);
        output.setPosition(start);
        output.writeVarInt(length, true);
        output.setPosition(end);
    }

    @Override
    @SuppressWarnings("rawtypes") // as declared there
    public Object read(Kryo kryo, Input input, Class type) {
        Level1Kryo level1 = (Level1Kryo) kryo;
        BoundedInput bytes = (BoundedInput) input;
        Object begun = maker.begin(level1, bytes);
        Layout layout = readLayout(level1, bytes);
        if (layout.sparse()) {
            for (int i = 0; i < fields.length; i++) {
                maker.set(begun, i, fields[i].zero());
            }
        }
        for (int target : layout.targets()) {
            int length = bytes.readCount();
            int end = bytes.position() + length;
            if (target < 0) {
                bytes.setPosition(end);
                continue;
            }
            Object value = length == 0 ? null : readValue(level1, bytes);
            if (bytes.position() != end) {
                throw new KryoException(
                        "the value of field " + fields[target].name() + " has another length than told");
            }
            maker.set(begun, target, value);
        }
        Object object = maker.finish(begun);
        return hooks == null ? object : hooks.resolve(object);
    }

    private Layout readLayout(Level1Kryo kryo, BoundedInput input) {
        Layout layout;
        if (input.take(own.bytes())) {
            layout = own;
        } else {
            int code = input.readVarInt(true);
            if (code == AS_TOLD) {
                if (told == null) {
                    throw new KryoException("an object whose fields were not told");
                }
                return told;
            }
            layout = readNames(input, code - 1);
        }
        if (!layout.sparse() && told == null) {
            told = layout;
            kryo.told(this);
        }
        return layout;
    }

    private Layout readNames(BoundedInput input, int code) {
        List<String> names = new ArrayList<>();
        for (int left = code >>> 1; left > 0; left--) {
            names.add(String.valueOf(input.readString()));
        }
        return new Layout(
                names.stream().mapToInt(name -> indexOf(name, names)).toArray(), (code & 1) != 0, new byte[0]);
    }

    private int indexOf(String name, List<String> stored) {
        for (int i = 0; i < fields.length; i++) {
            if (fields[i].name().equals(name)) {
                return i;
            }
        }
        return moved(name, stored);
    }

    /**
     * A superclass may be called otherwise now, or a field may have moved between it and the class itself: then the name alone has
     * to be clear.
     */
    private int moved(String name, List<String> stored) {
        String simple = StoredField.simple(name);
        boolean inherited = !simple.equals(name);
        int found = only(field -> field.simpleName().equals(simple)
                && field.isInherited() == inherited
                && !stored.contains(field.name()));
        boolean alone = stored.stream()
                        .filter(other -> StoredField.simple(other).equals(simple))
                        .count()
                == 1;
        return found >= 0 || !alone ? found : only(field -> field.simpleName().equals(simple));
    }

    /** The one field that fits, or -1 for none or several. */
    private int only(Predicate<StoredField> fits) {
        int found = -1;
        for (int i = 0; i < fields.length; i++) {
            if (fits.test(fields[i])) {
                if (found >= 0) {
                    return -1;
                }
                found = i;
            }
        }
        return found;
    }
}
