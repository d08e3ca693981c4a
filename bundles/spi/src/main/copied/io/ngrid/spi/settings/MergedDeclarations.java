package io.ngrid.spi.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects a file that declares several queues, topics, maps, policies or JMS factories. Karaf merges them into one, with the last name and
 * the keys of all, and then overwrites the file with that result. So a copy of the original text is kept beside the file. It counts for as
 * long as the file has that name and all those keys, also after a restart.
 *
 * <p>In a schedule file, any repeated key is a further declaration, because a crontab has a line for each time.
 */
public final class MergedDeclarations {
    private static final Pattern DECLARING_FILE =
            Pattern.compile("io\\.ngrid\\.(queue|topic|map|schedule|policy|jms\\.factory)([-~].*)?\\.cfg");

    private MergedDeclarations() {}

    /**
     * Copies a file if it has several declarations. Call it before Karaf overwrites the file.
     *
     * @param delivered the file's configuration
     * @throws IOException if the copy cannot be written
     */
    public static void preserve(ConfigFile delivered) throws IOException {
        Path file = path(delivered);
        if (file != null) {
            preserve(file);
        }
    }

    /**
     * Copies a file if it has several declarations. Call it before Karaf starts.
     *
     * @param file any configuration file
     * @throws IOException if the copy cannot be written
     */
    public static void preserve(Path file) throws IOException {
        RawConfigFile text = isDeclaring(file) ? RawConfigFile.read(file) : null;
        if (text != null && describe(file, text).isPresent()) {
            Files.write(copy(file), text.content());
        }
    }

    /**
     * Checks a file as it is now.
     *
     * @param file any configuration file
     * @return the problem, if the file has several declarations or is the result of merging them
     */
    public static Optional<String> in(Path file) {
        RawConfigFile text = isDeclaring(file) ? RawConfigFile.read(file) : null;
        return text == null ? Optional.empty() : inCopy(file, text.merged()).or(() -> describe(file, text));
    }

    /**
     * Checks a configuration.
     *
     * @param delivered the configuration
     * @return the problem, if it is the result of merging several declarations
     */
    public static Optional<String> in(ConfigFile delivered) {
        Path file = path(delivered);
        return file == null ? Optional.empty() : inCopy(file, delivered).or(() -> in(file));
    }

    /**
     * Rejects a configuration whose original text has been preserved. A file that Karaf cannot overwrite may have had several
     * declarations since an earlier release, and keeps its meaning.
     *
     * @param delivered the configuration
     * @throws ConfigurationException if it is the result of merging several declarations
     */
    public static void refuse(ConfigFile delivered) {
        Optional<String> problem = Optional.ofNullable(path(delivered)).flatMap(file -> inCopy(file, delivered));
        if (problem.isPresent()) {
            throw new ConfigurationException(
                    problem.get() + ". Give each a new file with its own name, and delete this one");
        }
    }

    /**
     * Checks a merged configuration again. Karaf delivers no update if the corrected file has the same values.
     *
     * @param delivered the configuration
     * @return whether the file now has exactly these values in a single declaration
     */
    public static boolean isConfirmed(ConfigFile delivered) {
        Path file = path(delivered);
        RawConfigFile text = file == null || in(delivered).isPresent() ? null : RawConfigFile.read(file);
        return text != null && text.yields(delivered);
    }

    private static Optional<String> inCopy(Path file, ConfigFile content) {
        RawConfigFile original = RawConfigFile.read(copy(file));
        return original == null || !isDerived(content, original.merged(), repeatedKeys(file, original))
                ? Optional.empty()
                : describe(file, original)
                        .map(problem -> problem + ". Its original text is in "
                                + copy(file).getFileName());
    }

    /** Adding a key or changing the value of a single line does not remove the settings that came from another declaration. */
    private static boolean isDerived(ConfigFile content, ConfigFile merged, List<String> repeatedKeys) {
        return merged.keys().stream().allMatch(content::has)
                && Stream.concat(Stream.of("name", "pattern"), repeatedKeys.stream())
                        .allMatch(key -> RawConfigFile.yields(merged.delivered(key), content.delivered(key)));
    }

    private static Optional<String> describe(Path file, RawConfigFile text) {
        List<String> names = names(file, text);
        if (names.size() > 1) {
            return Optional.of(Printable.message(file.getFileName() + " declares " + String.join(" and ", names)
                    + ", and Karaf merges their settings"));
        }
        List<String> repeated = repeatedKeys(file, text);
        return repeated.isEmpty()
                ? Optional.empty()
                : Optional.of(Printable.message(file.getFileName() + " has several lines for "
                        + String.join(" and ", repeated) + ", of which Karaf keeps only the last"));
    }

    /** A file with several names counts by these alone. */
    private static List<String> repeatedKeys(Path file, RawConfigFile text) {
        boolean schedule = String.valueOf(file.getFileName()).startsWith("io.ngrid.schedule");
        return schedule && names(file, text).size() < 2 ? text.repeatedKeys() : List.of();
    }

    /** A line that is appended to a sample file renames its queue or map, as the variables of ngrid-run do. */
    private static List<String> names(Path file, RawConfigFile text) {
        boolean sample = file.toString().endsWith("-default.cfg");
        return Stream.concat(
                        text.values("name").stream().dropWhile(name -> sample && name.equals("default")),
                        text.values("pattern").stream())
                .toList();
    }

    private static @Nullable Path path(ConfigFile delivered) {
        Path file = delivered.source().endsWith(".cfg") ? Path.of(delivered.source()) : null;
        return file != null && isDeclaring(file) ? file : null;
    }

    private static boolean isDeclaring(Path file) {
        return DECLARING_FILE.matcher(String.valueOf(file.getFileName())).matches();
    }

    private static Path copy(Path file) {
        return file.resolveSibling(file.getFileName() + ".original");
    }
}
