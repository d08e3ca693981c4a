package io.ngrid.management.service;

import java.util.Locale;

/** Formats quantities for messages. */
final class Units {
    private static final long[] MILLIS = {86_400_000, 3_600_000, 60_000, 1_000};
    private static final String[] TIME_WORDS = {"day", "hour", "minute", "second"};

    private Units() {}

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

    /** In KiB below 10 MiB, and otherwise in MiB. */
    static String bytes(long bytes) {
        return bytes < 10 << 20 ? String.format(Locale.ROOT, "%,d KiB", bytes >> 10) : mebibytes(bytes);
    }

    static String mebibytes(long bytes) {
        return String.format(Locale.ROOT, "%,d MiB", bytes >> 20);
    }
}
