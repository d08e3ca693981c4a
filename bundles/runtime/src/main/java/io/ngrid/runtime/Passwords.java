package io.ngrid.runtime;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Masks the passwords in URLs and connection strings. Drivers put those into their messages, and every viewer can read a dead letter.
 *
 * @since 1.12
 */
public final class Passwords {
    /** The first group of each pattern stays. The repetitions are bounded, so that a long message takes linear time. */
    private static final List<Pattern> PATTERNS = List.of(
            // scheme://user:password@host, unless a port follows the colon
            Pattern.compile("(://[^\\s/:@\\[]{0,256}+:)(?!\\d{1,5}+[/?#;,])\\S{1,512}(?=@)"),
            Pattern.compile("(jdbc:oracle:\\w{1,9}+:[^\\s/:@]{1,256}+/)\\S{1,512}(?=@)"),
            Pattern.compile("(?i)((?:password|passwd|pwd|secret|accountkey|accesskey) ?= ?)"
                    + "(?:\\{[^}]{0,512}+}|\"[^\"]{0,512}+\"|'[^']{0,512}+'|[^\\s&;]++)"));

    private Passwords() {}

    /**
     * Replaces each password with three asterisks. Call it before the text is shortened, which could remove what identifies a password.
     *
     * @param text any text
     * @return the masked text
     */
    public static String mask(String text) {
        String masked = text;
        for (Pattern pattern : PATTERNS) {
            masked = pattern.matcher(masked).replaceAll("$1***");
        }
        return masked;
    }
}
