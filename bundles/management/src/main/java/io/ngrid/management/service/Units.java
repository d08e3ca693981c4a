package io.ngrid.management.service;

import java.time.Duration;
import java.util.Locale;

/** Formats quantities for messages. */
final class Units {
    private static final long[] MILLIS = {86_400_000, 3_600_000, 60_000, 1_000, 1};
    private static final String[] TIME_UNITS = {"d", "h", "m", "s", "ms"};
    private static final String[] TIME_WORDS = {"day", "hour", "minute", "second"};

    private Units() {}

    /** A duration in the syntax of configuration files. */
    static String exact(Duration duration) {
        int unit = 0;
        while (duration.toMillis() % MILLIS[unit] != 0) {
            unit++;
        }
        return duration.toMillis() / MILLIS[unit] + TIME_UNITS[unit];
    }

    /** A duration rounded down to its largest unit. */
    static String rounded(long millis) {
        for (int unit = 0; unit < TIME_WORDS.length; unit++) {
            if (millis >= MILLIS[unit]) {
                return count(millis / MILLIS[unit], TIME_WORDS[unit]);
            }
        }
        return millis + " ms";
    }

    static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    static String mebibytes(long bytes) {
        return String.format(Locale.ROOT, "%,d MiB", bytes >> 20);
    }
}
