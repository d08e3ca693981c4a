package io.ngrid.testlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;

/**
 * Records standard error, where tests log, until it is closed. It covers all threads of the JVM, and the output still reaches the test's
 * report. Use it in a {@code try} statement, or in a field with JUnit's {@code @AutoClose}.
 */
public final class LogCapture implements AutoCloseable {
    private final PrintStream original = System.err;
    private final ByteArrayOutputStream recorded = new ByteArrayOutputStream();

    private LogCapture() {}

    /** Starts recording. Nested captures must be closed in reverse order. */
    public static LogCapture start() {
        LogCapture capture = new LogCapture();
        System.setErr(new PrintStream(capture.new Tee(), true, UTF_8));
        return capture;
    }

    /** Returns what was logged while the action ran. */
    public static String during(Runnable action) {
        try (LogCapture capture = start()) {
            action.run();
            return capture.text();
        }
    }

    /** Returns everything recorded so far. */
    public String text() {
        return recorded.toString(UTF_8);
    }

    /** Returns the recorded lines that contain the text. */
    public List<String> linesWith(String part) {
        return text().lines().filter(line -> line.contains(part)).toList();
    }

    /** Discards everything recorded so far. */
    public void clear() {
        recorded.reset();
    }

    @Override
    public void close() {
        System.setErr(original);
    }

    private final class Tee extends OutputStream {
        @Override
        public void write(int value) {
            recorded.write(value);
            original.write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            recorded.write(bytes, offset, length);
            original.write(bytes, offset, length);
        }
    }
}
