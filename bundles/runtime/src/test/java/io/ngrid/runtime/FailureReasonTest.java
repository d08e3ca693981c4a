package io.ngrid.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.CodecException;
import io.ngrid.api.Delivery;
import io.ngrid.runtime.TraceLimiter.Decision;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class FailureReasonTest {
    private static String reason(Throwable thrown) {
        return FailureReason.of(thrown).text(FailureReason.traceOn("node-1"));
    }

    @Test
    void putsTheRootCauseFirstAndKeepsTheOuterMessage() {
        assertThat(reason(new IllegalStateException("no customer", new IOException("the real cause"))))
                .isEqualTo(
                        "IOException: the real cause; wrapped in IllegalStateException: no customer [stack trace on node-1]");
        assertThat(FailureReason.of(new NullPointerException()).text("")).isEqualTo("NullPointerException");
    }

    @Test
    void omitsWhatWrappersHaveCopiedFromTheirCauses() {
        IOException root = new IOException("timeout");
        assertThat(reason(new ExecutionException(new RuntimeException(root)))).startsWith("IOException: timeout [");
        assertThat(reason(new ExecutionException(new IllegalStateException("no customer: " + root, root))))
                .startsWith("IOException: timeout; wrapped in IllegalStateException: no customer [");
    }

    @Test
    void keepsTheLineThatACodecHasChosen() {
        IOException parser = new IOException("not a valid long\n at [Source: REDACTED; line: 1]");
        assertThat(reason(new CodecException("not an Order, at /id: not a valid long", parser)))
                .startsWith("IOException: not a valid long; not an Order, at /id [");
        assertThat(reason(new IOException("duplicate key\n  Detail: id = 7")))
                .startsWith("IOException: duplicate key Detail: id = 7 [");
    }

    @Test
    void longMessagesKeepBothEndsAndTheNode() {
        for (String filler : new String[] {"x", "\uD83D\uDE00", "x\uD83D\uDE00"}) {
            for (int node = 1; node <= 150; node++) {
                String middle = filler.repeat(5_000);
                String reason = FailureReason.of(new Error("A" + middle + "B", new Error("C" + middle + "D")))
                        .text("n".repeat(node));
                assertThat(reason)
                        .hasSizeLessThanOrEqualTo(Delivery.MAX_REASON)
                        .matches("Error: C.+\\.\\.\\..+D; wrapped in .*\\.\\.\\..+B \\[[n.]+]");
                assertThat(reason.codePoints()).noneMatch(c -> Character.getType(c) == Character.SURROGATE);
            }
        }
    }

    @Test
    void toleratesCyclicAndEndlessCauses() {
        Exception first = new Exception("first");
        first.initCause(new IOException("second", first));
        assertThat(reason(first)).startsWith("IOException: second; wrapped in Exception: first [");
        assertThat(reason(new Endless())).startsWith("FailureReasonTest$Endless [");
    }

    @Test
    void anUnreadableMessageHidesNeitherTheCauseNorTheStackTrace() {
        FailureReason failure = FailureReason.of(new Unreadable());
        assertThat(failure.text("")).startsWith("IOException: root; ").endsWith("(its message cannot be read)");
        StringWriter log = new StringWriter();
        failure.trace().printStackTrace(new PrintWriter(log));
        assertThat(log.toString()).contains("IOException: root", "anUnreadableMessageHides");
    }

    @Test
    void aFrequentFailureDoesNotKeepAnotherOutOfTheLog() {
        TraceLimiter limiter = new TraceLimiter();
        for (int line = 0; line < TraceLimiter.MAX_ORIGINS; line++) {
            assertThat(limiter.decide(thrownAt(line, "a"), 0)).isEqualTo(Decision.LOG);
            assertThat(limiter.decide(thrownAt(line, "b"), 1)).isEqualTo(Decision.REPEATED);
        }
        assertThat(limiter.decide(thrownAt(99, "a"), TraceLimiter.INTERVAL_NANOS - 1))
                .isEqualTo(Decision.OMIT);
        assertThat(limiter.decide(thrownAt(99, "a"), TraceLimiter.INTERVAL_NANOS))
                .isEqualTo(Decision.LOG);
    }

    private static FailureReason thrownAt(int line, String message) {
        Exception thrown = new Exception(message);
        thrown.setStackTrace(new StackTraceElement[] {new StackTraceElement("Shop", "ship", "Shop.java", line)});
        return FailureReason.of(thrown);
    }

    @SuppressWarnings("serial")
    private static final class Endless extends RuntimeException {
        Endless() {
            super(null, null, false, false);
        }

        @Override
        public synchronized Throwable getCause() {
            return new Endless();
        }
    }

    @SuppressWarnings("serial")
    private static final class Unreadable extends RuntimeException {
        Unreadable() {
            super(new IOException("root"));
        }

        @Override
        public String getMessage() {
            throw new IllegalStateException();
        }
    }
}
