package io.ngrid.spi.settings;

import io.ngrid.api.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The raw text of a {@code .cfg} file, used to detect values that Karaf damaged before delivering them. */
final class RawConfigFile {
    /** A placeholder that Karaf substitutes while or after it reads the file. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^{}]*}|\\$\\[[a-z]+:[^\\]]*]");

    /** A backslash before one of these is a deliberate escape, as written by tools. */
    private static final String ESCAPED = "\\:=#! \t$[]{}\"',;@";

    private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|[^\\r\\n])");

    /** Karaf removes the backslash of these once more when it substitutes variables. */
    private static final Pattern SECOND_ESCAPE = Pattern.compile("\\\\[\\\\{}]");

    /** Writers fill a file in blocks whose size is a multiple of this. */
    private static final int BLOCK_BYTES = 512;

    private static final long REWRITE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long REWRITE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Map<String, String> texts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** The values of all lines of each key. Karaf delivers only the last. */
    private final Map<String, List<String>> lines = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private final byte[] content;

    private RawConfigFile(byte[] content) throws IOException {
        this.content = content;
        String text = new String(content, KarafParser.ENCODING).replaceFirst("^\u00EF\u00BB\u00BF", "");
        for (KarafParser.Line line : KarafParser.lines(text)) {
            String key = ConfigFile.repaired(line.key());
            lines.computeIfAbsent(key, first -> new ArrayList<>()).add(line.value());
            texts.put(key, line.value());
        }
    }

    /** Reads a file. Returns null if it is unreadable, in which case the delivered values are trusted. */
    static @Nullable RawConfigFile read(Path file) {
        try {
            return new RawConfigFile(completeContent(file));
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
    }

    byte[] content() {
        return content;
    }

    /** The different values that the lines of a key have, in their order. */
    List<String> values(String key) {
        return lines.getOrDefault(key, List.of()).stream()
                .map(RawConfigFile::plain)
                .filter(value -> !value.isEmpty())
                .distinct()
                .toList();
    }

    /** The keys whose lines have different values. */
    List<String> repeatedKeys() {
        return lines.entrySet().stream()
                .filter(key -> ConfigFile.isOwn(key.getKey())
                        && key.getValue().stream().map(String::trim).distinct().count() > 1)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Like {@link #repeatedKeys}, but quotes and an empty line before a value make no difference. */
    List<String> overriddenKeys() {
        return repeatedKeys().stream()
                .filter(key -> !values(key).stream().allMatch(plain(texts.getOrDefault(key, ""))::equals))
                .toList();
    }

    private static String plain(String text) {
        return Value.unquoted(ConfigFile.repaired(KarafParser.unescaped(text)).trim());
    }

    /** The value as its author meant it, if Karaf has removed further backslashes from it; otherwise null. */
    @Nullable
    String beforeSecondUnescape(String key, String delivered) {
        String value = KarafParser.unescaped(texts.getOrDefault(key, "")).trim();
        return SECOND_ESCAPE.matcher(value).find() && yields(value, delivered) ? value : null;
    }

    static boolean hasVariable(String value) {
        return VARIABLE.matcher(value).find();
    }

    /** The configuration that Karaf derives from this text, but with its variables in place. */
    ConfigFile merged() {
        Map<String, String> values = new HashMap<>();
        texts.forEach((key, text) -> values.put(key, KarafParser.unescaped(text)));
        values.keySet().removeIf(key -> !ConfigFile.isOwn(key));
        return new ConfigFile(values);
    }

    /** Whether Karaf could have derived a configuration from this text. */
    boolean yields(ConfigFile delivered) {
        ConfigFile merged = merged();
        return hasKeysOf(delivered)
                && merged.keys().stream().allMatch(key -> yields(merged.delivered(key), delivered.delivered(key)));
    }

    boolean hasKeysOf(ConfigFile delivered) {
        List<String> keys = merged().keys();
        return keys.size() == delivered.keys().size() && keys.stream().allMatch(delivered::has);
    }

    /** Whether Karaf could have derived a value from a text with variables. */
    static boolean yields(String text, String delivered) {
        return matches(text.replace("\\", ""), ".*", delivered.replace("\\", "")) != null;
    }

    /**
     * File Install truncates and rewrites a file while its update is being delivered, and offers no lock or event for
     * that. An incomplete text would hide an unset variable, so a recently changed file that is empty or ends at a block is
     * read again.
     */
    private static byte[] completeContent(Path file) throws IOException {
        long start = System.nanoTime();
        byte[] content = Files.readAllBytes(file);
        while (content.length % BLOCK_BYTES == 0
                && isRecent(file)
                && System.nanoTime() - start < REWRITE_TIMEOUT_NANOS) {
            LockSupport.parkNanos(REWRITE_POLL_NANOS);
            content = Files.readAllBytes(file);
        }
        return content;
    }

    private static boolean isRecent(Path file) throws IOException {
        long ageMillis =
                System.currentTimeMillis() - Files.getLastModifiedTime(file).toMillis();
        return Math.abs(ageMillis) < TimeUnit.NANOSECONDS.toMillis(REWRITE_TIMEOUT_NANOS);
    }

    /** Checks a value from any source for control characters and unresolved variables. Returns the error, or null. */
    static @Nullable String unreadable(String value) {
        // Tabs and line breaks may lay out a list, or precede a comment. Only the first space of a run starts a scan.
        if (value.replaceAll("(?:(?<!\\s)\\s++)?[,;#]\\s*+", "").chars().anyMatch(Character::isISOControl)) {
            return Printable.value(value) + " is not allowed: it contains unprintable characters; "
                    + (value.chars().anyMatch(c -> "\t\n\r\f\b".indexOf(c) >= 0)
                            ? "if they come from single backslashes, write / or \\\\ instead"
                            : "save the file in UTF-8");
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
        boolean lost = ESCAPE.matcher(text)
                .results()
                .anyMatch(escape -> escape.group(1).length() == 1 && !ESCAPED.contains(escape.group(1)));
        String value = KarafParser.unescaped(text).trim();
        if (lost && matches(value, "(.*)", delivered) != null) {
            return text + " is not allowed: Karaf strips single backslashes from .cfg files; write / or \\\\ instead";
        }
        String empty = value.contains("${") ? emptyVariable(value, delivered) : null;
        return empty == null ? null : withoutValue(text, empty);
    }

    private static @Nullable String emptyVariable(String value, String delivered) {
        List<String> variables =
                VARIABLE.matcher(value).results().map(MatchResult::group).toList();
        if (matches(value, "(\\S.*)", delivered) != null) {
            // One variable's value may fill the place of another, so only the environment shows which one is unset.
            return variables.stream()
                    .filter(variable -> variables.size() > 1 && variable.matches("\\$\\{env:\\w+}"))
                    .filter(variable ->
                            System.getenv(variable.substring("${env:".length(), variable.length() - 1)) == null)
                    .findFirst()
                    .orElse(null);
        }
        Matcher groups = matches(value, "(.*)", delivered);
        for (int i = 0; i < variables.size(); i++) {
            boolean empty =
                    groups == null ? delivered.isEmpty() : groups.group(i + 1).isBlank();
            if (empty && !variables.get(i).matches(".*:[-+].*")) { // otherwise it is deliberately empty
                return variables.get(i);
            }
        }
        return null;
    }

    /**
     * Matches the delivered value against the raw one, with a pattern in place of each variable. The spaces around a
     * variable are optional, because a value is trimmed after the substitution.
     */
    private static @Nullable Matcher matches(String value, String variable, String delivered) {
        String pattern = Arrays.stream(VARIABLE.split(value, -1))
                .map(literal -> Pattern.quote(literal.trim()))
                .collect(Collectors.joining("\\s*" + variable + "\\s*"));
        Matcher matcher = Pattern.compile(pattern, Pattern.DOTALL).matcher(delivered);
        return matcher.matches() ? matcher : null;
    }
}
