package io.ngrid.management.findings;

import io.ngrid.api.Printable;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.KarafParser;
import io.ngrid.spi.settings.MergedDeclarations;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds mistakes in the files of etc that the bundles which read them cannot refuse, because Karaf hides them or earlier releases accepted them. */
public final class FileChecks {
    private static final Pattern PATTERN_KEY = Pattern.compile("(?i)role\\..*|roles|pattern|filter");

    /** These accept any text, so their readers cannot refuse an invisible character. */
    private static final Pattern PATH_KEY =
            Pattern.compile("(?i).*\\.directory|tls\\.(certificate|key|trusted|password\\.file)");

    private record Result(List<String> refusals, List<NodeCondition> doubts) {}

    private final @Nullable Path etc;
    private final ShippedLoginCheck shippedLogin = new ShippedLoginCheck();
    private Map<Path, String> versions = Map.of();
    private volatile Result result = new Result(List.of(), List.of());

    public FileChecks(@Nullable Path etc) {
        this.etc = etc;
    }

    /** Reads the files again if one has changed. */
    public synchronized void refresh() {
        if (etc == null) {
            return;
        }
        shippedLogin.refresh(etc);
        Result next = new Result(new ArrayList<>(), new ArrayList<>());
        try (DirectoryStream<Path> files = Files.newDirectoryStream(etc, "io.ngrid.*")) {
            Map<Path, String> current = new TreeMap<>();
            files.forEach(file -> current.put(
                    file, file.toFile().lastModified() + " " + file.toFile().length()));
            if (current.equals(versions) && !current.isEmpty()) {
                return;
            }
            for (Path file : current.keySet()) {
                if (file.toString().endsWith(".cfg")) {
                    check(file, next);
                }
            }
            versions = current;
        } catch (IOException e) {
            versions = Map.of();
            next.refusals().add(Printable.message("the files in " + etc + " cannot be checked: " + e));
        }
        result = next;
    }

    /** The files that Karaf does not deliver, as of the last {@link #refresh}. Does not block. */
    public List<String> refusals() {
        return result.refusals();
    }

    /** The files that probably do not mean what their author intended, as of the last {@link #refresh}. Does not block. */
    List<NodeCondition> conditions() {
        return Stream.concat(result.doubts().stream(), shippedLogin.condition().stream())
                .toList();
    }

    private static void check(Path file, Result result) throws IOException {
        Map<String, Object> properties;
        try {
            properties = KarafParser.unresolved(file);
            if (KarafParser.ignoresLastLine(file)) {
                result.doubts().add(ignoredLastLine(file));
            }
        } catch (NoSuchFileException e) {
            return; // deleted meanwhile
        } catch (IllegalArgumentException e) {
            result.refusals()
                    .add(Printable.message(file.getFileName()
                            + " has a single backslash before a u, as in D:\\users; write / or \\\\ instead."
                            + " Karaf applies no change to this file until then"));
            return;
        }
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Map.Entry<String, Object> line : new TreeMap<>(properties).entrySet()) {
            String key = line.getKey();
            String other = spellings.put(key, key);
            if (other != null) {
                result.refusals()
                        .add(Printable.message(file.getFileName() + ": " + other + " and " + key
                                + " are the same key; remove one. Karaf applies no change to this file until then"));
            }
            invisibleCharacter(file, key, ConfigFile.text(line.getValue())).ifPresent(result.doubts()::add);
        }
        if (!properties.isEmpty()) { // an empty file may be in the middle of a rewrite, and reading it again would wait
            MergedDeclarations.in(file)
                    .map(
                            problem -> NodeCondition.of(FindingType.FILE_AMBIGUOUS, problem)
                                    .withAdvice(
                                            "Give each declaration a new file. Then delete this file, and after it any copy of its original text. Until then, it creates nothing."))
                    .or(() -> overriddenKeys(file))
                    .ifPresent(result.doubts()::add);
        }
    }

    private static NodeCondition ignoredLastLine(Path file) {
        return NodeCondition.of(
                        FindingType.FILE_AMBIGUOUS,
                        Printable.message(file.getFileName()
                                + " ends with a single backslash, so Karaf ignores its last setting"))
                .withAdvice("Remove that backslash, and write / in paths.");
    }

    private static Optional<NodeCondition> overriddenKeys(Path file) {
        List<String> keys = new ArrayList<>(ConfigFile.overriddenKeys(file));
        if (file.toString().endsWith("-default.cfg")) {
            keys.removeIf("name"::equalsIgnoreCase); // a second name renames the sample
        }
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of(NodeCondition.of(
                        FindingType.FILE_AMBIGUOUS,
                        Printable.message(file.getFileName() + " has different values for " + String.join(" and ", keys)
                                + ", and only the last line of a key applies")));
    }

    private static Optional<NodeCondition> invisibleCharacter(Path file, String rawKey, String value) {
        String key = ConfigFile.repaired(rawKey).replace("\uFEFF", "");
        boolean isPath = PATH_KEY.matcher(key).matches();
        if (!isPath && !PATTERN_KEY.matcher(key).matches()) {
            return Optional.empty();
        }
        return ConfigFile.invisibleCharacter(key + ConfigFile.repaired(value))
                .map(character -> NodeCondition.of(
                                FindingType.FILE_AMBIGUOUS,
                                Printable.message(file.getFileName() + ": the line " + key + " contains " + character
                                        + (isPath
                                                ? ", which is a part of the path"
                                                : ", so it matches only names with that character")))
                        .withAdvice("Type the line again, with ordinary spaces."));
    }
}
