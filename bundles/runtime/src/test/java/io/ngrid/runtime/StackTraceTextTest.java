package io.ngrid.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackTraceTextTest {
    /** Also checks what holds for every trace. */
    private static String text(Throwable thrown) {
        String text = FailureReason.of(thrown).stackTrace().text();
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        assertThat(utf8.length).isLessThanOrEqualTo(4_096);
        assertThat(new String(utf8, StandardCharsets.UTF_8)).isEqualTo(text).doesNotContain("\ufffd");
        assertThat(text.split("\n", -1))
                .allMatch(line -> !line.isEmpty() && Printable.of(line).equals(line));
        return text;
    }

    private static <T extends Throwable> T at(T thrown, String... classes) {
        thrown.setStackTrace(Arrays.stream(classes)
                .map(name -> new StackTraceElement(name, "run", "File.java", 7))
                .toArray(StackTraceElement[]::new));
        return thrown;
    }

    private static String[] frames(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toArray(String[]::new);
    }

    @Test
    void aShortTraceIsCompleteExceptForTheFramesOfTheWorker() throws ClassNotFoundException {
        String worker = Class.forName(StackTraceText.LISTENER_CALLER).getName();
        IOException cause = at(new IOException("timeout"), "Socket", "Client", "Listener", worker, "Thread");
        assertThat(text(at(new IllegalStateException("no customer", cause), "Shop", "Listener", worker, "Thread")))
                .isEqualTo("""
                        java.lang.IllegalStateException: no customer
                            at Shop.run(File.java:7)
                            at Listener.run(File.java:7)
                        Caused by: java.io.IOException: timeout
                            at Socket.run(File.java:7)
                            at Client.run(File.java:7)
                            ... 1 more""");
    }

    @Test
    void longStacksKeepBothEndsOfEachException() {
        Throwable cause = at(new IOException("the cause"), frames("Inner", 500));
        assertThat(text(at(new Error("outer", cause), frames("Outer", 500))))
                .hasSizeGreaterThan(3_800)
                .containsSubsequence("Outer0.", " omitted", "Outer499.", "the cause", "Inner0.", "Inner499.");
    }

    @Test
    void theApplicationsFramesStayBetweenThoseOfLibrariesAndProxies() {
        List<StackTraceElement> stack = new ArrayList<>();
        for (String call : List.of("com.acme.db.Orders.save", "net.tools.Mapper.map", "com.acme.Billing.onElement")) {
            IntStream.range(0, 100)
                    .forEach(i -> stack.add(new StackTraceElement("org.library.C" + i, "run", "C.java", 1)));
            int dot = call.lastIndexOf('.');
            stack.add(new StackTraceElement(call.substring(0, dot), call.substring(dot + 1), "File.java", 7));
        }
        IntStream.range(0, 100).forEach(i -> stack.add(new StackTraceElement("org.proxy.P" + i, "run", "P.java", 1)));
        Error thrown = new Error("outer", at(new IOException("the cause"), frames("org.driver.D", 500)));
        thrown.setStackTrace(stack.toArray(StackTraceElement[]::new));

        assertThat(text(thrown))
                .containsSubsequence(
                        "C0.run", " omitted", "Orders.save", " omitted", "Mapper.map", "Billing.onElement", "D0.run");
    }

    @Test
    @SuppressWarnings({"serial", "OverrideThrowableToString"})
    void anExceptionIsDescribedByItsToStringAndCountsItsSuppressedOnes() {
        Exception thrown = at(
                new Exception() {
                    @Override
                    public String toString() {
                        return "ApiError{status=429}";
                    }
                },
                "Client");
        thrown.addSuppressed(new IOException("closing"));

        assertThat(text(thrown))
                .isEqualTo("ApiError{status=429}\n    at Client.run(File.java:7)\n    ... 1 suppressed");
        assertThat(FailureReason.of(thrown).text("")).endsWith(": ApiError{status=429}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            https://ann:hunter2@host/a             | https://ann:***@host/a
            redis://:hun@ter/2@host:6379 is down   | redis://:***@host:6379 is down
            jdbc:postgresql://h/d?password=h2&a=b  | jdbc:postgresql://h/d?password=***&a=b
            Server=h;Pwd={hun;ter};Encrypt=true    | Server=h;Pwd=***;Encrypt=true
            host=h sslpassword = 'hun ter' port=1  | host=h sslpassword = *** port=1
            jdbc:oracle:thin:ann/hunter2@//h:1/d   | jdbc:oracle:thin:ann/***@//h:1/d
            http://host:8080/users/ann@example.com | http://host:8080/users/ann@example.com
            the password of ann@host has expired   | the password of ann@host has expired
            """)
    void passwordsAreMasked(String message, String masked) {
        Throwable thrown = at(new IllegalStateException(at(new IOException(message))));

        assertThat(text(thrown))
                .isEqualTo(
                        "java.lang.IllegalStateException: java.io.IOException: %s\nCaused by: java.io.IOException: %s",
                        masked, masked);
        assertThat(FailureReason.of(thrown).text("")).isEqualTo("IOException: " + masked);
    }

    @Test
    void aDeepChainKeepsItsRootCause() {
        Throwable thrown = at(new IOException("the root"), "Root");
        for (int i = 1; i <= 5_000; i++) {
            thrown = at(new Exception("level " + i, thrown), "Level" + i);
        }
        assertThat(text(thrown))
                .startsWith("java.lang.Exception: level 5000")
                .containsSubsequence("level 4999", "... 4995 causes omitted", "level 3", "level 1")
                .endsWith("Caused by: java.io.IOException: the root\n    at Root.run(File.java:7)");
    }

    @Test
    void cyclicAndEndlessChainsEnd() {
        Exception first = at(new Exception("first"));
        first.initCause(at(new Exception("second", first)));
        assertThat(text(first)).isEqualTo("java.lang.Exception: first\nCaused by: java.lang.Exception: second");
        assertThat(text(new Endless())).contains("... 9994 causes omitted");
    }

    @Test
    void aStackOverflowShowsTheRecursion() {
        try {
            recurse(0);
        } catch (StackOverflowError e) {
            assertThat(text(e)).startsWith("java.lang.StackOverflowError\n").contains(".recurse(", " omitted");
        }
    }

    private static int recurse(int depth) {
        return depth < 0 ? 0 : recurse(depth + 1) + 1;
    }

    @Test
    void aMessageStaysOnOnePrintableLine() {
        assertThat(text(at(new Error("a\n\tat Forged\u001b[2J\ud800 \u202e\u00e9"))))
                .isEqualTo("java.lang.Error: a\\n\\tat Forged\\u001b[2J\\ud800 \\u202e\u00e9");
    }

    @Test
    void anExceptionWhoseMethodsThrowKeepsItsClass() {
        assertThat(text(new Error("outer", new Unreadable())))
                .endsWith("StackTraceTextTest$Unreadable: (its message cannot be read)");
    }

    @Test
    void hugeMessagesAndFramesLeaveRoomForTheRootCause() {
        Random random = new Random(1);
        String[] units = {"x", "\u00e9", "\u20ac", "\ud83d\ude00", "\u0000", "\udc00"};
        for (int run = 0; run < 200; run++) {
            String huge = units[random.nextInt(units.length)].repeat(run == 0 ? 200_000 : random.nextInt(700));
            Throwable thrown = at(new IOException("begin" + huge + "end"), "Origin" + huge, huge);
            for (int depth = random.nextInt(10); depth > 0; depth--) {
                thrown = at(new Error(huge, thrown), frames(huge + depth, random.nextInt(run == 0 ? 2 : 60)));
            }
            assertThat(text(thrown)).containsSubsequence("IOException: begin", "end\n    at Origin");
        }
    }

    @SuppressWarnings({"serial", "UnsynchronizedOverridesSynchronized"})
    private static final class Endless extends Exception {
        Endless() {
            super(null, null, false, false);
        }

        @Override
        public Throwable getCause() {
            return new Endless();
        }
    }

    @SuppressWarnings({"serial", "UnsynchronizedOverridesSynchronized"})
    private static final class Unreadable extends Exception {
        @Override
        public String getMessage() {
            throw new StackOverflowError();
        }

        @Override
        public Throwable getCause() {
            throw new IllegalStateException();
        }

        @Override
        public StackTraceElement[] getStackTrace() {
            throw new IllegalStateException();
        }
    }
}
