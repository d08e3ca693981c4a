package io.ngrid.spi.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Edits the text of a {@code .cfg} file, and keeps its comments and variables. */
public final class ConfigLines {
    private ConfigLines() {}

    /** Replaces all lines of a key, or appends one. Keys are case-insensitive, and their values may continue on further lines. */
    public static String withValue(String text, String key, String value) {
        String line = (key + " = " + value).strip();
        // A dot would not match U+0085, which is a byte of some letters in UTF-8.
        Matcher existing = Pattern.compile("(?idm)^(?<!\\\\\\n|\\\\\\r\\n)[ \\t]*" + Pattern.quote(key)
                        + "(?![^\\s=:])(?:[^\\r\\n]*\\\\\\r?\\n)*+[^\\r\\n]*")
                .matcher(text);
        if (existing.find()) {
            return existing.replaceAll(Matcher.quoteReplacement(line));
        }
        return text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + line + "\n";
    }
}
