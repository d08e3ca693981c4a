package io.ngrid.spi.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import java.lang.reflect.Array;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a Configuration Admin configuration key by key. Every error names the file, the key, the value and the allowed
 * values.
 *
 * <p>The source is usually a {@code .cfg} file. Karaf reads these as Latin-1 regardless of their encoding, strips
 * single backslashes, and replaces undefined variables with an empty string. This class detects such damage, so that a
 * value never silently changes its meaning.
 *
 * <p>Keys are case-insensitive, as in Configuration Admin. It delivers no update when only the case of a key changes,
 * so a key that was rejected for its case would stay rejected after the correction.
 */
public final class ConfigFile {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigFile.class);
    private static final String FILE = "felix.fileinstall.filename";
    private static final String NO_KEYS =
            "it has no keys; restore its content, or save it with at least one key to use the defaults on purpose";
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** The keys that the container adds. Every component has a reference target. */
    private static final Pattern FOREIGN =
            Pattern.compile("(?is)(|service|component|felix|org\\.apache)\\..*|.*\\.target");

    /** Spaces other than the ordinary one, and characters without a width. Text that is copied from a web page often has them. */
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\p{Z}\\u00AD\\u200B\\u200E\\u200F\\u2060\\uFEFF&&[^ ]]");

    private final Map<String, Object> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> ambiguous = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> known = new LinkedHashSet<>();
    private final @Nullable RawConfigFile rawFile;
    private final String source;
    private final boolean verbatim;
    private final boolean toleratesMistakes;

    /**
     * Wraps a configuration. It reads the file, and waits up to 2 s for one that is being written.
     *
     * @param configuration the properties, including those that the container adds
     */
    public ConfigFile(Map<String, ?> configuration) {
        this(configuration, false, false);
    }

    private ConfigFile(Map<String, ?> configuration, boolean verbatim, boolean toleratesMistakes) {
        this.verbatim = verbatim;
        this.toleratesMistakes = toleratesMistakes;
        configuration.forEach((name, value) -> {
            String key = repaired(name).replace(BYTE_ORDER_MARK, "");
            boolean comment = !key.equals(repaired(name)) && key.matches("([#!].*)?");
            if (!comment) {
                if (properties.containsKey(key) && properties.keySet().stream().noneMatch(key::equals)) {
                    ambiguous.add(key);
                }
                properties.put(key, value);
            }
        });
        Object file = configuration.get(FILE);
        Path path = file == null ? null : path(file.toString());
        Object pid = configuration.get("service.pid");
        source = path != null ? path.toString() : pid != null ? pid.toString() : "";
        rawFile = path != null && source.endsWith(".cfg") && !otherKeys().isEmpty() ? RawConfigFile.read(path) : null;
    }

    /**
     * Wraps values from a source that resolves its own escapes and variables. A line break or a dollar sign is no damage there.
     *
     * @param values the keys and values
     * @param toleratesMistakes whether {@link TypingMistakes} are only logged, because a refusal could stop a node that has data
     * @return the configuration
     */
    public static ConfigFile verbatim(Map<String, ?> values, boolean toleratesMistakes) {
        return new ConfigFile(values, true, toleratesMistakes);
    }

    /**
     * Reads a file that Karaf has not delivered. Its variables stay in place.
     *
     * @param file a file with the syntax of {@code .cfg} files
     * @return its keys and values, or nothing if it cannot be read
     */
    public static Optional<ConfigFile> unresolved(Path file) {
        return Optional.ofNullable(RawConfigFile.read(file)).map(RawConfigFile::merged);
    }

    /**
     * Finds the keys of a file for which Karaf ignores a value, because a later line has another.
     *
     * @param file a {@code .cfg} file
     * @return the keys, without their values, which may be secret
     */
    public static List<String> overriddenKeys(Path file) {
        RawConfigFile text = RawConfigFile.read(file);
        return text == null ? List.of() : text.overriddenKeys();
    }

    /**
     * Returns the text from which this configuration comes.
     *
     * @return nothing if it has no file, or if that had other keys by the time it was read
     */
    public Optional<byte[]> content() {
        return Optional.ofNullable(rawFile).filter(text -> text.hasKeysOf(this)).map(RawConfigFile::content);
    }

    private static Path path(String file) {
        try {
            return Path.of(URI.create(file));
        } catch (IllegalArgumentException | FileSystemNotFoundException e) {
            return Path.of(file.replaceFirst("^file:", ""));
        }
    }

    /**
     * The source of the configuration.
     *
     * @return the file, the PID of a configuration that has none, or an empty string without either
     */
    public String source() {
        return source;
    }

    /**
     * Reads a value.
     *
     * @param key the key
     * @param kind the value's parser
     * @param defaultValue the default for a missing or empty value
     * @param <T> type of the value
     * @return the value
     * @throws ConfigurationException if the value is invalid
     */
    public <T> T read(String key, Value<T> kind, T defaultValue) {
        T value = read(key, kind);
        return value == null ? defaultValue : value;
    }

    /**
     * Reads a value.
     *
     * @param key the key
     * @param kind the value's parser
     * @param <T> type of the value
     * @return the value, or null if it is missing or empty
     * @throws ConfigurationException if the value is invalid
     */
    public <T> @Nullable T read(String key, Value<T> kind) {
        return parse(key, kind, delivered(key));
    }

    /**
     * Reads fields that tabs may separate.
     *
     * @param key the key
     * @param kind the value's parser, which receives a space for each tab
     * @param <T> type of the value
     * @return the value, or null if it is missing or empty
     * @throws ConfigurationException if the value is invalid
     */
    public <T> @Nullable T readFields(String key, Value<T> kind) {
        return parse(key, kind, delivered(key).replace('\t', ' '));
    }

    /**
     * Reads free text, in which two backslashes of the file are one. Karaf halves some sequences of backslashes a second time, so the
     * text is taken from the file.
     *
     * @param key the key
     * @param kind the value's parser
     * @param <T> type of the value
     * @return the value, or null if it is missing or empty
     * @throws ConfigurationException if the value is invalid
     */
    public <T> @Nullable T readAsTyped(String key, Value<T> kind) {
        String typed = rawFile == null ? null : rawFile.beforeSecondUnescape(key, delivered(key));
        if (typed != null && RawConfigFile.hasVariable(typed)) {
            throw error(
                    key,
                    "has both a variable and backslashes that Karaf removes when it inserts the variable; omit the variable",
                    null);
        }
        return parse(key, kind, typed == null ? delivered(key) : typed);
    }

    private <T> @Nullable T parse(String key, Value<T> kind, String value) {
        known.add(key);
        if (properties.keySet().stream().anyMatch(name -> name.indexOf('\0') >= 0)) {
            throw new ConfigurationException(source + " is encoded in UTF-16; save it in UTF-8");
        }
        if (ambiguous.contains(key)) {
            throw error(key, "is set more than once, in different letter case; keep one line", null);
        }
        String text = Value.unquoted(repaired(value).trim());
        String loss = rawFile == null ? null : rawFile.loss(key, value);
        if (loss == null && !verbatim) {
            loss = RawConfigFile.unreadable(text);
        }
        if (loss != null) {
            throw error(key, "= " + repaired(loss), null);
        }
        if (text.isEmpty()) {
            return null;
        }
        TypingMistakes.find(kind, repaired(value).trim()).ifPresent(mistake -> refuse(key, text, mistake));
        try {
            return kind.reader().apply(text);
        } catch (ConfigurationException | IllegalArgumentException e) {
            throw error(key, "= " + notAllowed(text, kind.allowed(), e), e);
        }
    }

    private void refuse(String key, String text, TypingMistakes.Mistake mistake) {
        if (!toleratesMistakes) {
            throw error(key, "= " + Printable.value(text) + " is not allowed: " + mistake.remedy(), mistake);
        }
        LOG.warn(
                "{} = {} applies as it is written, but may be a mistake: {}",
                key,
                Printable.value(text),
                mistake.remedy());
    }

    /**
     * Returns whether a key is present.
     *
     * @param key the key
     * @return true even if its value is empty
     */
    public boolean has(String key) {
        return properties.containsKey(key);
    }

    /**
     * Returns a value exactly as the container delivers it, which is how versions up to 0.2 read it.
     *
     * @param key the key
     * @return the text, or an empty string if the key is missing and has no {@linkplain Overrides override}
     */
    public String delivered(String key) {
        Object value = properties.get(key);
        if (value != null) {
            return text(value);
        }
        Object pid = properties.get("service.pid");
        return pid != null && source.endsWith(".cfg") ? Overrides.of(pid.toString(), key) : "";
    }

    /**
     * Converts a typed value of Configuration Admin.
     *
     * @param value a single value, an array or a collection
     * @return its text, with commas between items
     */
    public static String text(Object value) {
        StringJoiner items = new StringJoiner(",");
        if (value.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(value); i++) {
                items.add(String.valueOf(Array.get(value, i)));
            }
        } else if (value instanceof Collection<?> collection) {
            collection.forEach(item -> items.add(String.valueOf(item)));
        } else {
            items.add(value.toString());
        }
        return items.toString().trim();
    }

    /**
     * Returns the keys that have not been read, without those that the container adds.
     *
     * @return the keys in their original letter case, including those with an empty value
     */
    public List<String> otherKeys() {
        return keys().stream()
                .filter(key -> known.stream().noneMatch(key::equalsIgnoreCase))
                .toList();
    }

    /** All keys, without those that the container adds. */
    List<String> keys() {
        return properties.keySet().stream().filter(ConfigFile::isOwn).toList();
    }

    static boolean isOwn(String key) {
        return !FOREIGN.matcher(key).matches();
    }

    /**
     * Rejects keys that have not been read, so that a typo does not silently select a default.
     *
     * @throws ConfigurationException if there is such a key
     */
    public void refuseOtherKeys() {
        List<String> others = otherKeys();
        if (!others.isEmpty()) {
            throw refused(others.getFirst(), delivered(others.getFirst()), "the keys " + String.join(", ", known));
        }
    }

    /**
     * Creates the error for an invalid value.
     *
     * @param key the key
     * @param value its value
     * @param allowed describes the allowed values
     * @return the exception to throw
     */
    public ConfigurationException refused(String key, Object value, String allowed) {
        return error(key, "= " + notAllowed(repaired(String.valueOf(value)), allowed, null), null);
    }

    /**
     * Creates an error that names the source and a key.
     *
     * @param key the key
     * @param problem the text that follows the key
     * @param cause the cause, if any
     * @return the exception to throw
     */
    public SettingException error(String key, String problem, @Nullable Exception cause) {
        String inKey = invisibleCharacter(key)
                .map(character -> ". The key contains " + character + "; type it again")
                .orElse("");
        return new SettingException(source.isEmpty() ? "" : source + ": ", key, problem + inKey, cause);
    }

    /**
     * Explains an error that was found after the values had been read, such as an unknown host.
     *
     * @return a sentence to append if a value has an invisible character, or else an empty string
     */
    public String invisibleValue() {
        return keys().stream()
                .flatMap(key -> invisibleCharacter(repaired(delivered(key))).stream()
                        .map(character -> ". The value of " + Printable.value(key) + " contains " + character
                                + "; type it again"))
                .findFirst()
                .orElse("");
    }

    /**
     * Rejects a configuration without keys. Karaf delivers one if it reads a file while that is being saved.
     *
     * @throws ConfigurationException if it has only the keys that the container adds
     */
    public void refuseIfEmpty() {
        if (keys().isEmpty()) {
            throw new ConfigurationException(source + ": " + NO_KEYS);
        }
    }

    /**
     * Rejects a change that has removed every key. Karaf delivers such a change if it reads a file while that is being saved, and the
     * defaults can grant more than the file does.
     *
     * @param previous the configuration that is in effect
     * @param next its replacement
     * @throws ConfigurationException if only the previous one has keys
     */
    public static void refuseEmptied(ConfigFile previous, ConfigFile next) {
        if (next.keys().isEmpty() && !previous.keys().isEmpty()) {
            throw new ConfigurationException(NO_KEYS);
        }
    }

    static String notAllowed(Object value, String allowed, @Nullable Exception cause) {
        String detail = cause instanceof ConfigurationException ? " (" + cause.getMessage() + ")" : "";
        return Printable.value(value) + " is not allowed; allowed: " + allowed + detail
                + invisibleCharacter(String.valueOf(value))
                        .map(character -> ". The value contains " + character + "; type it again")
                        .orElse("");
    }

    /**
     * Finds a character that a reader takes for a space, or does not see.
     *
     * @param text a key or value as its author wrote it
     * @return a phrase with the code and the name of the first one
     */
    public static Optional<String> invisibleCharacter(String text) {
        return INVISIBLE
                .matcher(text)
                .results()
                .findFirst()
                .map(character -> character.group().codePointAt(0))
                .map(code -> "the invisible character U+%04X (%s)".formatted(code, Character.getName(code)));
    }

    /**
     * Re-decodes UTF-8 that was read as Latin-1. Real Latin-1 text is not valid UTF-8 in practice.
     *
     * @param text a key or value as Karaf reads it
     * @return the text that its author wrote
     */
    public static String repaired(String text) {
        if (text.chars().allMatch(c -> c < 0x80) || text.chars().anyMatch(c -> c > 0xFF)) {
            return text;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException e) {
            return text; // it really is Latin-1
        }
    }
}
