package io.ngrid.spi;

import java.util.List;
import java.util.Locale;

/** Formats quantities for people. Durations are rounded down. */
public final class Units {
    private static final List<String> BYTE_UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");
    private static final long[] MILLIS = {86_400_000, 3_600_000, 60_000, 1_000};
    private static final String[] TIME_WORDS = {"day", "hour", "minute", "second"};

    private Units() {}

    /** A number with thousands separators. */
    public static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** A number with its noun, such as {@code 1 entry} or {@code 2,000 entries}. */
    public static String count(long count, String noun) {
        return count(count) + " " + (count == 1 ? noun : noun.replaceFirst("(?<![aeiou])y$", "ie") + "s");
    }

    /** A size, such as {@code 512 B} or {@code 1.5 GiB}. */
    public static String bytes(long bytes) {
        if (bytes < 1024) {
            return bytes + " B";
        }
        int unit = (63 - Long.numberOfLeadingZeros(bytes)) / 10;
        return String.format(Locale.ROOT, "%.1f %s", bytes / (double) (1L << (10 * unit)), BYTE_UNITS.get(unit - 1));
    }

    /** A duration in the largest unit of which it has at least two, such as {@code 90 s} or {@code 3 h}. */
    public static String duration(long millis) {
        return millis < 120_000 ? millis / 1_000 + " s" : minutes(millis / 60_000);
    }

    /** The same as {@link #duration}, with minutes as the smallest unit. */
    public static String minutes(long minutes) {
        return minutes < 120 ? minutes + " min" : minutes < 2_880 ? minutes / 60 + " h" : minutes / 1_440 + " d";
    }

    /** A duration for a sentence, in its largest unit, such as {@code 1 minute}. */
    public static String rounded(long millis) {
        for (int unit = 0; unit < TIME_WORDS.length; unit++) {
            if (millis >= MILLIS[unit]) {
                return count(millis / MILLIS[unit], TIME_WORDS[unit]);
            }
        }
        return millis + " ms";
    }
}
