package io.ngrid.shell;

import io.ngrid.api.ConfigurationException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads the codec options. Programs may define codecs under any name, and existing scripts pass such names, so only a likely
 * misspelling of a built-in codec is refused.
 */
final class CodecNames {
    static final String CUSTOM_OPTION = "--custom-codec";
    static final String CUSTOM_DESCRIPTION = "Accept a codec name that resembles string, bytes or kryo";

    private static final List<String> BUILT_IN = List.of("string", "bytes", "kryo");

    private CodecNames() {}

    /** Returns the codec that an option names, or the present one if the option is absent. */
    static String read(String option, @Nullable String typed, String present, boolean custom) {
        if (typed == null) {
            return present;
        }
        // A digit or a separator, as in kryo5, shows that the name is deliberate.
        if (custom || typed.equals(present) || BUILT_IN.contains(typed) || !typed.matches("[A-Za-z]+")) {
            return typed;
        }
        for (String builtIn : BUILT_IN) {
            if (differByOneEditAtMost(typed.toLowerCase(Locale.ROOT), builtIn)) {
                throw new ConfigurationException(option + " " + typed + " is not a built-in codec. Use " + builtIn
                        + ", or add " + CUSTOM_OPTION + " if your program defines a codec of that name");
            }
        }
        return typed;
    }

    /** An edit inserts, removes or replaces one letter, or swaps two adjacent ones. */
    private static boolean differByOneEditAtMost(String a, String b) {
        int start = 0;
        int endA = a.length();
        int endB = b.length();
        while (start < endA && start < endB && a.charAt(start) == b.charAt(start)) {
            start++;
        }
        while (start < endA && start < endB && a.charAt(endA - 1) == b.charAt(endB - 1)) {
            endA--;
            endB--;
        }
        boolean swapped = endA - start == 2
                && endB - start == 2
                && a.charAt(start) == b.charAt(start + 1)
                && a.charAt(start + 1) == b.charAt(start);
        return swapped || Math.max(endA, endB) - start <= 1;
    }
}
