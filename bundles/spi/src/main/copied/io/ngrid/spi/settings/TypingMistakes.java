package io.ngrid.spi.settings;

import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the mistakes that a parser would accept with another meaning: a trailing comment, typographic quotes, and the unit M. */
public final class TypingMistakes {
    /** Follows the report of a mistake that {@link #tolerate} has accepted. */
    public static final String TOLERATED =
            "So that the data stays available, the file applies anyway, with M as minutes and with quotes as a part of their value";

    static final Pattern COMMENT = Pattern.compile("\\s#|^#\\s");
    static final String UNIT = "M could mean minutes or months; write m for minutes, or a number of days, as in 30d";

    private static final Pattern QUOTED = Pattern.compile("(?<![\\p{L}\\p{N}\\\\])(\"[^\"]*\"|'[^']*')");

    /** U+2019 between two letters is an apostrophe. */
    private static final Pattern TYPOGRAPHIC = Pattern.compile(
            "[\\u2018\\u201A-\\u201F\\u00AB\\u00BB\\u2039\\u203A]|(?<!\\p{L})\\u2019|\\u2019(?!\\p{L})");

    private static final Pattern ENDS_IN_M = Pattern.compile(".*[\\d/]\\s*M");

    /** The cause of a refusal. */
    static final class Mistake extends Exception {
        private static final long serialVersionUID = 1L;

        private final String remedy;

        /** A text that is accepted, and has the meaning that the parser gives to the refused one. */
        private final @Nullable String literal;

        private Mistake(String remedy, @Nullable String literal) {
            super(remedy, null, false, false);
            this.remedy = remedy;
            this.literal = literal;
        }

        String remedy() {
            return remedy;
        }
    }

    private TypingMistakes() {}

    /** Text in straight quotes, and the name of an existing file, are meant as they are written. */
    static Optional<Mistake> find(Value<?> kind, String written) {
        String text = Value.unquoted(written);
        if (hasAmbiguousUnit(kind, text)) {
            return Optional.of(new Mistake(UNIT, text.substring(0, text.length() - 1) + "m"));
        }
        String unquoted = QUOTED.matcher(written).replaceAll(",");
        boolean hasComment = COMMENT.matcher(unquoted).find();
        if (kind.syntax() == Value.Syntax.FREE
                || !(hasComment || TYPOGRAPHIC.matcher(unquoted).find())
                || isFile(text)) {
            return Optional.empty();
        }
        if (hasComment) { // never tolerated, because its words would become roles or patterns
            return Optional.of(new Mistake("a comment must be on a separate line", null));
        }
        String quote = text.contains("\"") ? "'" : "\"";
        return Optional.of(new Mistake(
                "it has typographic quotes; remove them, or type straight ones",
                text.contains(quote) ? null : quote + text + quote));
    }

    static boolean hasAmbiguousUnit(Value<?> kind, String text) {
        return kind.syntax() == Value.Syntax.TIME && ENDS_IN_M.matcher(text).matches();
    }

    /** Whether an error reports one of these mistakes. */
    public static boolean isCauseOf(SettingException error) {
        return error.getCause() instanceof Mistake;
    }

    private static boolean isFile(String text) {
        try {
            return Files.exists(UserPaths.of(text));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /**
     * Reads a configuration whose refusal would make stored data unreachable. The unit M then means minutes, and typographic quotes are a part
     * of their value. The caller must still report the mistake.
     *
     * @param reader parses the configuration, possibly several times
     */
    public static <T> T tolerate(Map<String, ?> configuration, Function<Map<String, ?>, T> reader) {
        Map<String, Object> values = new HashMap<>(configuration);
        while (true) {
            try {
                return reader.apply(values);
            } catch (SettingException e) {
                if (!(e.getCause() instanceof Mistake mistake) || mistake.literal == null) {
                    throw e;
                }
                String key = values.keySet().stream()
                        .filter(name ->
                                ConfigFile.repaired(name).replace("\uFEFF", "").equalsIgnoreCase(e.key()))
                        .findAny()
                        .orElse(e.key());
                if (mistake.literal.equals(values.put(key, mistake.literal))) {
                    throw e;
                }
            }
        }
    }
}
