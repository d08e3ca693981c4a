package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Input;
import java.util.Arrays;

/** An input that validates every length against the remaining bytes before anything is allocated for it. */
final class BoundedInput extends Input {
    BoundedInput(byte[] bytes) {
        super(bytes);
    }

    int remaining() {
        return limit - position;
    }

    /** Returns the next byte without consuming it, or -1 at the end. */
    int peek() {
        return position < limit ? buffer[position] : -1;
    }

    /** Reads a count of items that each occupy at least one byte. */
    int readCount() {
        return check(readVarInt(true));
    }

    /** Skips the given bytes if they come next. */
    boolean skipIfNext(byte[] expected) {
        int end = position + expected.length;
        if (end > limit || !Arrays.equals(buffer, position, end, expected, 0, expected.length)) {
            return false;
        }
        position = end;
        return true;
    }

    private int check(int count) {
        if (count < 0 || count > remaining()) {
            throw new KryoException("invalid length " + count + " with " + remaining() + " bytes remaining");
        }
        return count;
    }

    @Override
    public String readString() {
        int start = position;
        if (readVarIntFlag()) { // otherwise the string has no length prefix; its last byte is marked
            int chars = readVarIntFlag(true);
            check(Math.max(0, chars - 1));
            position = start;
        }
        return super.readString();
    }

    @Override
    public StringBuilder readStringBuilder() {
        return new StringBuilder(readString());
    }

    @Override
    public byte[] readBytes(int length) {
        return super.readBytes(check(length));
    }

    @Override
    public int[] readInts(int length) {
        return super.readInts(check(length));
    }

    @Override
    public int[] readInts(int length, boolean optimizePositive) {
        return super.readInts(check(length), optimizePositive);
    }

    @Override
    public long[] readLongs(int length) {
        return super.readLongs(check(length));
    }

    @Override
    public long[] readLongs(int length, boolean optimizePositive) {
        return super.readLongs(check(length), optimizePositive);
    }

    @Override
    public float[] readFloats(int length) {
        return super.readFloats(check(length));
    }

    @Override
    public double[] readDoubles(int length) {
        return super.readDoubles(check(length));
    }

    @Override
    public short[] readShorts(int length) {
        return super.readShorts(check(length));
    }

    @Override
    public char[] readChars(int length) {
        return super.readChars(check(length));
    }

    @Override
    public boolean[] readBooleans(int length) {
        return super.readBooleans(check(length));
    }
}
