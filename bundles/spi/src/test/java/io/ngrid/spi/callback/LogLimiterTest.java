package io.ngrid.spi.callback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

class LogLimiterTest {
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

    /** The clock overflows during each test. */
    private static final long START = Long.MAX_VALUE - MINUTE / 2;

    private final LogLimiter limiter = new LogLimiter(2);

    @Test
    void limitsTheLinesWithinAnyMinute() {
        assertThat(limiter.admit(at(0))).isTrue();
        assertThat(limiter.admit(at(MINUTE - 2))).isTrue();
        assertThat(limiter.admit(at(MINUTE - 1))).isFalse();
        assertThat(limiter.admit(at(MINUTE))).isTrue();
        assertThat(limiter.admit(at(MINUTE + 1))).isFalse();
    }

    @Test
    void admitsEachKeyOnceAMinute() {
        assertThat(limiter.admit("a", at(0))).isTrue();
        assertThat(limiter.admit("a", at(1))).isFalse();
        assertThat(limiter.admit("b", at(2))).isTrue();
        assertThat(limiter.admit("c", at(3))).as("beyond the limit").isFalse();
        assertThat(limiter.admit("b", at(MINUTE))).isFalse();
        assertThat(limiter.admit("a", at(MINUTE))).isTrue();
    }

    @Test
    void warningCountsThoseOmittedBeforeIt() {
        Queue<SubstituteLoggingEvent> lines = new ArrayDeque<>();
        Logger log = new EventRecordingLogger(new SubstituteLogger("test", lines, false), lines);

        limiter.warn(log, "a", new IllegalStateException());
        limiter.warn(log, "b\nforged", null);
        limiter.warn(log, "c", new IllegalStateException());
        limiter.clear();
        limiter.warn(log, "d", null);
        limiter.warn(log, "e", null);

        assertThat(lines)
                .extracting(
                        SubstituteLoggingEvent::getLevel,
                        line -> MessageFormatter.basicArrayFormat(line.getMessage(), line.getArgumentArray()),
                        line -> line.getThrowable() != null)
                .containsExactly(
                        tuple(Level.WARN, "a", true),
                        tuple(Level.WARN, "b\\nforged", false),
                        tuple(Level.DEBUG, "c", false),
                        tuple(Level.WARN, "d (1 similar events were logged only at debug level)", false),
                        tuple(Level.WARN, "e", false));
    }

    private static long at(long nanos) {
        return START + nanos;
    }
}
