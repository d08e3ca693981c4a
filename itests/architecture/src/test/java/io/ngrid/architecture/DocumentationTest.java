package io.ngrid.architecture;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What README.md and docs refer to exists: files and headings behind links, and the classes on the architecture page. */
class DocumentationTest {
    private static final Path ROOT = ConfigurationPageTest.root();
    private static final Path ARCHITECTURE = ROOT.resolve("docs/internals/architecture.md");

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)$");

    /** A name in backquotes with small and capital letters: only capitals make a constant or a message. */
    private static final Pattern CLASS = Pattern.compile("`([A-Z]\\w*[a-z]\\w*)(?:\\.(\\w+))?`");

    /** A row of a table whose last cell has nothing but the names of bundles. */
    private static final Pattern ROW_OF_BUNDLES = Pattern.compile("\\|(.*)\\| ((?:`[a-z-]+`(?:, )?)+) \\|");

    @Test
    void everyLinkLeadsSomewhere() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            broken.addAll(brokenLinks(page, Files.readString(page)));
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void everyClassOnTheArchitecturePageIsWhereThePageSays() throws IOException {
        assertThat(missingClasses(Files.readString(ARCHITECTURE))).isEmpty();
    }

    @Test
    void whatDoesNotExistIsFound() throws IOException {
        String page = """
                # One, `two` & three
                [a](#one-two--three) [b](#four) [c](storage.md#files) [d](storage.md#none) [e](none.md) [f](https://none)
                ```
                [g](none)
                ```
                | `Leader`, `SegmentedLog` | `replication`, `nqueue-storage` |
                | `Leader` | `node` |
                `NoSuchClass` `NGridNodes.start` `NGridNodes.none` `CURRENT`
                """;

        assertThat(brokenLinks(ARCHITECTURE, page))
                .containsExactly(
                        "docs/internals/architecture.md: #four",
                        "docs/internals/architecture.md: storage.md#none",
                        "docs/internals/architecture.md: none.md");
        assertThat(missingClasses(page)).containsExactly("NoSuchClass", "NGridNodes.none", "Leader in node");
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of(ROOT.resolve("README.md")),
                            docs.filter(page -> page.toString().endsWith(".md")))
                    .toList();
        }
    }

    private static List<String> brokenLinks(Path page, String text) throws IOException {
        List<String> broken = new ArrayList<>();
        for (MatchResult link : matches(LINK, CODE_BLOCK.matcher(text).replaceAll(""))) {
            String target = link.group(1);
            String[] parts = target.split("#", 2);
            Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
            boolean found = target.matches("https?://.*")
                    || Files.exists(file)
                            && (parts.length == 1
                                    || anchors(file.equals(page) ? text : Files.readString(file))
                                            .contains(parts[1]));
            if (!found) {
                broken.add(ROOT.relativize(page) + ": " + target);
            }
        }
        return broken;
    }

    /** As GitHub makes them: small letters, no punctuation, a hyphen for each space. */
    private static Set<String> anchors(String text) {
        return matches(HEADING, CODE_BLOCK.matcher(text).replaceAll("")).stream()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w\\- ]", "")
                        .replace(' ', '-'))
                .collect(toSet());
    }

    private static List<String> missingClasses(String text) throws IOException {
        List<Path> sources = sources();
        List<String> missing = new ArrayList<>();
        for (MatchResult name : matches(CLASS, text)) {
            if (!exists(sources, "", name.group(1), name.group(2))) {
                missing.add(name.group().replace("`", ""));
            }
        }
        for (MatchResult row : matches(ROW_OF_BUNDLES, text)) {
            List<String> bundles = List.of(row.group(2).replace("`", "").split(", "));
            for (MatchResult name : matches(CLASS, row.group(1))) {
                if (bundles.stream()
                        .noneMatch(bundle -> exists(sources, "bundles/" + bundle + "/", name.group(1), null))) {
                    missing.add(name.group(1) + " in " + String.join(", ", bundles));
                }
            }
        }
        return missing;
    }

    private static boolean exists(List<Path> sources, String directory, String type, String member) {
        return sources.stream()
                .filter(source ->
                        source.endsWith(type + ".java") && source.toString().startsWith(directory))
                .anyMatch(source -> member == null || read(source).matches("(?s).*\\b" + member + "\\b.*"));
    }

    /** Of all modules, tests included; relative to the top of the repository. */
    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String modules : List.of("bundles", "itests")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(modules))) {
                files.filter(file -> file.toString().matches(".*/src/(main|test)/java/.*\\.java"))
                        .forEach(file -> sources.add(ROOT.relativize(file)));
            }
        }
        return sources;
    }

    private static String read(Path source) {
        try {
            return Files.readString(ROOT.resolve(source));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
