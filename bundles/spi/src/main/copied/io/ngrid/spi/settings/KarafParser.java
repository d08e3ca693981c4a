package io.ngrid.spi.settings;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.felix.properties.Properties;
import shaded.io.ngrid.felix.properties.TypedProperties;

/**
 * Reads files with the parser that Karaf uses, that of Felix Utils. The JDK's parser treats quotes, continued lines and some escapes
 * differently. Like Karaf, these methods throw {@link IllegalArgumentException} for a file that they cannot parse.
 */
public final class KarafParser {
    /** The encoding that Karaf assumes by default. */
    public static final Charset ENCODING = StandardCharsets.ISO_8859_1;

    private static final String ENV = "env:";

    /** A line with its continuations. The value still has its backslashes. */
    record Line(String key, String value) {}

    private KarafParser() {}

    /** Returns the values of a file, with their variables in place. */
    public static Map<String, Object> unresolved(Path file) throws IOException {
        return load(new TypedProperties(false), file, ENCODING);
    }

    /**
     * Returns the values of a file, and resolves variables such as {@code ${env:X}}.
     *
     * @param properties provides the variables that are not those of the environment
     */
    public static Map<String, Object> resolved(
            Path file, Charset encoding, Function<String, @Nullable String> properties) throws IOException {
        TypedProperties parser = new TypedProperties((name, key, variable) -> variable.startsWith(ENV)
                ? System.getenv(variable.substring(ENV.length()))
                : properties.apply(variable));
        return load(parser, file, encoding);
    }

    private static Map<String, Object> load(TypedProperties parser, Path file, Charset encoding) throws IOException {
        try (Reader text = new InputStreamReader(Files.newInputStream(file), encoding)) {
            parser.load(text);
        }
        return new HashMap<>(parser);
    }

    /** Whether Karaf ignores the last setting of a file, because a backslash continues it beyond the end. */
    public static boolean ignoresLastLine(Path file) throws IOException {
        String text = Files.readString(file, ENCODING);
        // A further line completes a continued one, instead of being a line by itself.
        List<Line> lines = lines(text + "\nend");
        return !lines.getLast().equals(new Line("end", ""));
    }

    /** Returns all lines, including those whose key a later line repeats. */
    static List<Line> lines(String text) throws IOException {
        List<Line> lines = new ArrayList<>();
        Properties.PropertiesReader reader = new Properties.PropertiesReader(new StringReader(text), false);
        while (reader.nextProperty()) {
            lines.add(new Line(reader.getPropertyName(), reader.getPropertyValue()));
        }
        return lines;
    }

    /** Resolves the backslashes in the value of a line. A value that Karaf would refuse stays unchanged. */
    static String unescaped(String value) {
        try {
            return Unescaping.of(value);
        } catch (IllegalArgumentException e) {
            return value;
        }
    }

    /** Felix offers this function only to subclasses. */
    private static final class Unescaping extends Properties {
        static String of(String value) {
            return unescapeJava(value);
        }
    }
}
