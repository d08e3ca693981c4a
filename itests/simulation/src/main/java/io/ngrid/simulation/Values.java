package io.ngrid.simulation;

import java.nio.charset.StandardCharsets;

/** Encodes test values as a unique positive number followed by padding. */
final class Values {
    private static final int DIGITS = 10;

    private Values() {}

    static byte[] encode(long value, int padding) {
        byte[] bytes = new byte[DIGITS + padding];
        byte[] digits = String.format("%010d", value).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(digits, 0, bytes, 0, DIGITS);
        for (int i = 0; i < padding; i++) {
            bytes[DIGITS + i] = (byte) (value + i);
        }
        return bytes;
    }

    /** Returns the number, or -1 if the bytes were not produced by {@link #encode}. */
    static long decode(byte[] bytes) {
        if (bytes.length < DIGITS) {
            return -1;
        }
        long value = 0;
        for (int i = 0; i < DIGITS; i++) {
            if (bytes[i] < '0' || bytes[i] > '9') {
                return -1;
            }
            value = value * 10 + bytes[i] - '0';
        }
        for (int i = DIGITS; i < bytes.length; i++) {
            if (bytes[i] != (byte) (value + i - DIGITS)) {
                return -1;
            }
        }
        return value;
    }
}
