package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.Arrays;

/**
 * Wraps Kryo's serializer for a JDK class that the application registered, and verifies that each value survives a
 * round trip. Some of these serializers lose data, such as the nanoseconds of a java.sql.Timestamp.
 */
final class VerifyingSerializer extends Serializer<Object> {
    private final Serializer<Object> serializer;

    @SuppressWarnings("unchecked") // Kryo selected it for this class
    VerifyingSerializer(Serializer<?> serializer) {
        this.serializer = (Serializer<Object>) serializer;
    }

    @Override
    public void write(Kryo kryo, Output output, Object value) {
        int start = output.position();
        serializer.write(kryo, output, value);
        Object decoded;
        try {
            byte[] written = Arrays.copyOfRange(output.getBuffer(), start, output.position());
            decoded = serializer.read(kryo, new BoundedInput(written), value.getClass());
        } catch (RuntimeException e) {
            throw UnsupportedValueException.lossy(Advice.forClass(value.getClass()));
        }
        if (!decoded.equals(value) && !decoded.toString().equals(value.toString())) {
            throw UnsupportedValueException.lossy("the " + value.getClass().getName() + " " + value
                    + " would be decoded as " + decoded + "; " + Advice.forClass(value.getClass()));
        }
    }

    @Override
    @SuppressWarnings({"unchecked", "rawtypes"}) // inherited signature
    public Object read(Kryo kryo, Input input, Class type) {
        return serializer.read(kryo, input, type);
    }
}
