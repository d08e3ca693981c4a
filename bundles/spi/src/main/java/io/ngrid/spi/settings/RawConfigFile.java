package io.ngrid.spi.settings;

import io.ngrid.api.Printable;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The raw text of a {@code .cfg} file, used to detect values that Karaf damaged before delivering them. */
final class RawConfigFile {
    /** A placeholder that Karaf substitutes while or after it reads the file. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^{}]*}|\\$\\[[a-z]+:[^\\]]*]");

    /** A backslash before one of these is a deliberate escape, as written by tools. */
    private static final String ESCAPED = "\\:=#! \t$[]{}\"',;@";

    private final Map<String, String> texts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private RawConfigFile(Properties lines) {
        lines.stringPropertyNames().forEach(key -> texts.put(key, lines.getProperty(key)));
    }

    /** Reads a file. Returns null if it is unreadable, in which case the delivered values are trusted. */
    static @Nullable RawConfigFile read(Path file) {
        try {
            Properties texts = new Properties();
            String content = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
            texts.load(new StringReader(content.replaceFirst("^\u00EF\u00BB\u00BF", "")
                    .replaceAll("\\\\(?!\\R)", "\\\\\\\\"))); // preserves backslashes
            return new RawConfigFile(texts);
        } catch (IOException e) {
            return null;
        }
    }

    /** Checks a value from any source for control characters and unresolved variables. Returns the error, or null. */
    static @Nullable String unreadable(String value) {
        if (value.chars().anyMatch(Character::isISOControl)) {
            return Printable.value(value)
                    + " is not allowed: it contains unprintable characters; save the file in UTF-8";
        }
        Matcher variable = VARIABLE.matcher(value);
        return variable.find() ? withoutValue(value, variable.group()) : null;
    }

    private static String withoutValue(String text, String variable) {
        return text + " is not allowed: " + variable + " has no value here; set it, or correct its name";
    }

    /**
     * Detects lost backslashes and undefined variables.
     *
     * @param delivered the value as the container delivers it
     * @return the raw text and the error, or null if the value is intact or does not come from this file
     */
    @Nullable
    String loss(String key, String delivered) {
        String text = texts.getOrDefault(key, "").trim();
        if (text.indexOf('\\') < 0 && text.indexOf('$') < 0) {
            return null;
        }
        StringBuilder unescaped = new StringBuilder();
        boolean lost = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\' && i + 1 < text.length()) {
                c = text.charAt(++i);
                if (c == 'u' && text.substring(i).matches("u\\p{XDigit}{4}.*")) {
                    c = (char) Integer.parseInt(text.substring(i + 1, i + 5), 16);
                    i += 4;
                } else {
                    lost |= ESCAPED.indexOf(c) < 0;
                    c = "tnrf".indexOf(c) < 0 ? c : "\t\n\r\f".charAt("tnrf".indexOf(c));
                }
            }
            unescaped.append(c);
        }
        String value = unescaped.toString().trim();
        if (lost && matches(value, "(.*)", delivered) != null) {
            return text + " is not allowed: Karaf strips single backslashes from .cfg files; write / or \\\\ instead";
        }
        if (value.contains("${") && matches(value, "(.+)", delivered) == null) {
            String empty = emptyVariable(value, delivered);
            if (empty != null) {
                return withoutValue(text, empty);
            }
        }
        return null;
    }

    private static @Nullable String emptyVariable(String value, String delivered) {
        Matcher groups = matches(value, "(.*)", delivered);
        Matcher variable = VARIABLE.matcher(value);
        for (int group = 1; variable.find(); group++) {
            boolean empty =
                    groups == null ? delivered.isEmpty() : groups.group(group).isEmpty();
            if (empty && !variable.group().matches(".*:[-+].*")) { // otherwise it is deliberately empty
                return variable.group();
            }
        }
        return null;
    }

    /** Matches the delivered value against the raw one, with a pattern in place of each variable. */
    private static @Nullable Matcher matches(String value, String variable, String delivered) {
        StringBuilder pattern = new StringBuilder();
        Matcher variables = VARIABLE.matcher(value);
        int end = 0;
        while (variables.find()) {
            pattern.append(Pattern.quote(value.substring(end, variables.start())))
                    .append(variable);
            end = variables.end();
        }
        pattern.append(Pattern.quote(value.substring(end)));
        Matcher matcher = Pattern.compile(pattern.toString(), Pattern.DOTALL).matcher(delivered);
        return matcher.matches() ? matcher : null;
    }
}
