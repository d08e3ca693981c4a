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
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A configuration of the container, read key by key; every complaint names the file, the key, the value and what is allowed.
 *
 * <p>It mostly comes from a {@code .cfg} file. Karaf reads these as Latin-1 whatever their encoding, takes single backslashes
 * away, and puts nothing in place of a variable that it does not know. What a value has lost on that way is found out here:
 * it must not silently mean something else.
 *
 * <p>Keys are case-insensitive, as in Configuration Admin. It delivers no update when only the case of a key changes, so a key that
 * was refused for its case would stay refused after the correction.
 */
public final class ConfigFile {
    private static final String FILE = "felix.fileinstall.filename";
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final Map<String, Object> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> ambiguous = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> known = new LinkedHashSet<>();
    private final @Nullable WrittenFile written;
    private final String source;

    /**
     * Takes a configuration.
     *
     * @param configuration the properties, with those that the container adds
     */
    public ConfigFile(Map<String, ?> configuration) {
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
        source = path != null ? path.toString() : pid != null ? pid.toString() : "?";
        written = path != null && source.endsWith(".cfg") ? WrittenFile.read(path) : null;
    }

    private static Path path(String file) {
        try {
            return Path.of(URI.create(file));
        } catch (IllegalArgumentException | FileSystemNotFoundException e) {
            return Path.of(file.replaceFirst("^file:", ""));
        }
    }

    /**
     * Where the configuration comes from.
     *
     * @return the file, or the PID of a configuration that has none
     */
    public String source() {
        return source;
    }

    /**
     * Reads a value.
     *
     * @param key the key
     * @param kind the kind of the value
     * @param otherwise what a missing or empty value means
     * @param <T> type of the value
     * @return the value
     * @throws ConfigurationException if it is not allowed
     */
    public <T> T read(String key, Value<T> kind, T otherwise) {
        T value = read(key, kind);
        return value == null ? otherwise : value;
    }

    /**
     * Reads a value.
     *
     * @param key the key
     * @param kind the kind of the value
     * @param <T> type of the value
     * @return the value, or null if it is missing or empty
     * @throws ConfigurationException if it is not allowed
     */
    public <T> @Nullable T read(String key, Value<T> kind) {
        known.add(key);
        if (properties.keySet().stream().anyMatch(name -> name.indexOf('\0') >= 0)) {
            throw new ConfigurationException(source + " is encoded in UTF-16; save it in UTF-8");
        }
        if (ambiguous.contains(key)) {
            throw new ConfigurationException(
                    source + ": " + key + " is set more than once, in different letter case; keep one line");
        }
        String delivered = delivered(key);
        String text = Value.unquoted(repaired(delivered).trim());
        String loss = written == null ? null : written.loss(key, delivered);
        if (loss == null) {
            loss = WrittenFile.unreadable(text);
        }
        if (loss != null) {
            throw new ConfigurationException(source + ": " + key + " = " + repaired(loss));
        }
        if (text.isEmpty()) {
            return null;
        }
        try {
            return kind.reader().apply(text);
        } catch (ConfigurationException | IllegalArgumentException e) {
            throw refused(key, text, kind.allowed(), e);
        }
    }

    /**
     * A value as the container delivers it, without any repair: as versions up to 0.2 took it.
     *
     * @param key the key
     * @return the text, empty without one
     */
    public String delivered(String key) {
        Object value = properties.get(key);
        if (value == null) {
            return "";
        }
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
     * Refuses keys that nobody has read: a typing error must not become a default.
     *
     * @throws ConfigurationException if there is one
     */
    public void refuseOtherKeys() {
        for (Map.Entry<String, Object> property : properties.entrySet()) {
            String key = property.getKey().toLowerCase(Locale.ROOT);
            boolean foreign = key.startsWith(".")
                    || key.startsWith("service.")
                    || key.startsWith("component.")
                    || key.startsWith("felix.")
                    || key.startsWith("org.apache.")
                    || key.endsWith(".target"); // of references, among them one that every component has
            if (!foreign && known.stream().noneMatch(key::equalsIgnoreCase)) {
                throw refused(property.getKey(), property.getValue(), "the keys " + String.join(", ", known));
            }
        }
    }

    /**
     * A complaint about a value.
     *
     * @param key the key
     * @param value its value
     * @param allowed what is allowed
     * @return the complaint, to be thrown
     */
    public ConfigurationException refused(String key, Object value, String allowed) {
        return refused(key, value, allowed, null);
    }

    private ConfigurationException refused(String key, Object value, String allowed, @Nullable Exception cause) {
        String detail = cause instanceof ConfigurationException ? " (" + cause.getMessage() + ")" : "";
        return new ConfigurationException(
                source + ": " + key + " = " + Printable.value(value) + " is not allowed; allowed: " + allowed + detail,
                cause);
    }

    /** UTF-8 that was taken for Latin-1. Text that was meant to look like that does not occur. */
    private static String repaired(String text) {
        if (text.chars().allMatch(c -> c < 0x80) || text.chars().anyMatch(c -> c > 0xFF)) {
            return text;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException e) {
            return text; // it is Latin-1
        }
    }
}
