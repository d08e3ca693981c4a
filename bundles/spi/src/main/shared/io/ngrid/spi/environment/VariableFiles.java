package io.ngrid.spi.environment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.ConfigLines;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.TypingMistakes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes environment variables to configuration files, and traces the errors of those files back to the variables. */
public final class VariableFiles {
    private static final int EX_CONFIG = 78;

    private final List<Line> written = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();

    private record Line(String variable, Path file, String key) {}

    /** Returns the key that a part of a variable's name stands for. */
    public static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '.');
    }

    /**
     * Replaces the lines of the key, because a key with two values raises a finding. Line breaks become spaces, so that a list can span
     * lines.
     */
    public void write(String variable, Path file, String key, String value) throws IOException {
        String text = value.strip().replace("\\", "\\\\").replaceAll("\\R", " ");
        // Latin-1 keeps the bytes of the file, whatever its encoding is.
        String before = Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
        String bytes = new String(text.getBytes(UTF_8), ISO_8859_1);
        Files.writeString(file, ConfigLines.withValue(before + "\n", key, bytes), ISO_8859_1);
        written.add(new Line(variable, file, key));
    }

    /** Records an unknown variable, but not its value, which may be a password under a mistyped name. */
    public void refuse(String variable) {
        errors.add(
                variable + " is not a known variable; correct its name or unset it (see docs/operate/deployment.md)");
    }

    /** Validates the content of a file, and records its error with the variables that cause it. */
    public void check(Path file, Map<String, ?> content, Consumer<Map<String, ?>> parser) {
        ConfigurationException error = error(content, parser);
        if (error == null) {
            return;
        }
        List<Line> ofFile =
                written.stream().filter(line -> line.file().equals(file)).toList();
        String key = error instanceof SettingException invalid ? invalid.key() : null;
        // Without a key, as for values that contradict each other, a variable is a cause if removing it helps.
        List<Line> causes = ofFile.stream()
                .filter(line -> key != null
                        ? line.key().equalsIgnoreCase(key)
                        : error(without(content, line.key()), parser) == null)
                .toList();
        String variables = (causes.isEmpty() ? ofFile : causes)
                .stream().map(Line::variable).distinct().collect(Collectors.joining(", "));
        if (causes.isEmpty() && !ofFile.isEmpty() && Objects.equals(key, "name")) {
            Line other = ofFile.getFirst();
            variables = other.variable()
                            .substring(
                                    0, other.variable().length() - other.key().length()) + "NAME";
        }
        errors.add(error.getMessage() + (variables.isEmpty() ? "" : "; check " + variables));
    }

    /** Returns the errors so far. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /** Prints the errors, and returns the exit status: 78 if there are any. */
    public int report() {
        errors.forEach(error -> System.err.println("ngrid-run: " + Printable.message(error)));
        return errors.isEmpty() ? 0 : EX_CONFIG;
    }

    private static @Nullable ConfigurationException error(Map<String, ?> content, Consumer<Map<String, ?>> parser) {
        try {
            var _ = TypingMistakes.tolerate(
                    content,
                    values -> { // the bundles report these, and decide whether to start
                        parser.accept(values);
                        return values;
                    });
            return null;
        } catch (ConfigurationException e) {
            return e;
        }
    }

    private static Map<String, ?> without(Map<String, ?> content, String key) {
        Map<String, ?> rest = new HashMap<>(content);
        rest.remove(key);
        return rest;
    }
}
