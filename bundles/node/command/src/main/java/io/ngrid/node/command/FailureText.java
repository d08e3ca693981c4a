package io.ngrid.node.command;

import io.ngrid.runtime.StackTraceText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A reason or last error with its stack trace. The two share one body in the store, and therefore its lifetime, copies and repair [Q32].
 *
 * @param stackTrace empty if there is none
 */
public record FailureText(String reason, String stackTrace) {
    public static final FailureText NONE = of("");

    /** Precedes the stack trace. UTF-8 never contains it, so neither do the bodies of earlier feature levels. */
    private static final byte SEPARATOR = (byte) 0xff;

    /** Without a stack trace. */
    public static FailureText of(String reason) {
        return new FailureText(reason, "");
    }

    public static FailureText ofBody(byte[] body) {
        int end = reasonEnd(body);
        int start = Math.min(end + 1, body.length);
        return new FailureText(
                new String(body, 0, end, StandardCharsets.UTF_8),
                new String(body, start, body.length - start, StandardCharsets.UTF_8));
    }

    /** A body without its stack trace. */
    public static byte[] reasonOnly(byte[] body) {
        int end = reasonEnd(body);
        return end == body.length ? body : Arrays.copyOf(body, end);
    }

    private static int reasonEnd(byte[] body) {
        int end = 0;
        while (end < body.length && body[end] != SEPARATOR) {
            end++;
        }
        return end;
    }

    /** The size of a stack trace in UTF-8. */
    public static int sizeOf(String stackTrace) {
        return stackTrace.isEmpty() ? 0 : stackTrace.getBytes(StandardCharsets.UTF_8).length;
    }

    static void checkSize(String stackTrace) {
        RestoreAction.checkRange("size of the stack trace in bytes", sizeOf(stackTrace), 0, StackTraceText.MAX_BYTES);
    }

    /** Reads a stack trace that its encoding has announced. An empty one would let an action pass for one of an older level. */
    static String readStackTrace(ByteReader in) {
        String stackTrace = in.string();
        if (stackTrace.isEmpty()) {
            throw new IllegalArgumentException("the stack trace is empty");
        }
        return stackTrace;
    }

    public boolean isEmpty() {
        return reason.isEmpty() && stackTrace.isEmpty();
    }

    public FailureText withReason(String changed) {
        return new FailureText(changed, stackTrace);
    }

    public byte[] toBody() {
        byte[] first = reason.getBytes(StandardCharsets.UTF_8);
        if (stackTrace.isEmpty()) {
            return first;
        }
        byte[] second = stackTrace.getBytes(StandardCharsets.UTF_8);
        byte[] body = Arrays.copyOf(first, first.length + 1 + second.length);
        body[first.length] = SEPARATOR;
        System.arraycopy(second, 0, body, first.length + 1, second.length);
        return body;
    }
}
