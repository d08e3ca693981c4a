package io.ngrid.architecture;

import static io.ngrid.architecture.Manual.ROOT;
import static io.ngrid.architecture.Manual.matches;
import static io.ngrid.architecture.Manual.read;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The links, class names and messages in the documentation refer to things that exist. */
class DocumentationTest {
    private static final Path ARCHITECTURE = ROOT.resolve("docs/internals/architecture.md");

    private static final Pattern LINK = Pattern.compile("(?m)(?:]\\(|^\\[[\\w-]+]: )([^)\\s]+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)$");

    /** A path from the repository root, as written in comments and messages. */
    private static final Pattern PAGE_PATH =
            Pattern.compile("(?<![\\w/.-])(?:docs|bundles|itests)/[\\w/-]+\\.md(?:#[\\w-]+)?");

    /** A mixed-case name in backticks; upper-case names are constants or message types. */
    private static final Pattern CLASS = Pattern.compile("`([A-Z]\\w*[a-z]\\w*)(?:\\.(\\w+))?`");

    /** A table row whose last cell lists only bundle names. */
    private static final Pattern ROW_OF_BUNDLES = Pattern.compile("\\|(.*)\\| ((?:`[a-z-]+`(?:, )?)+) \\|");

    private static final Pattern LEVEL_OR_COMMIT =
            Pattern.compile("(?i)\\blevel(]\\(\\S+\\))?\\s\\d|(commit|release)\\s`?\\p{XDigit}{7}");
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| (.*?) \\|");
    private static final Pattern QUOTATION = Pattern.compile("`([^`]+)`");
    private static final Pattern LOG_KEY = Pattern.compile("(?:event|state)=(\\w+)");

    @Test
    void linksResolve() {
        List<Path> pages = Manual.files("(README|CONTRIBUTING)\\.md|(docs|bundles|itests)/.*\\.md");

        assertThat(pages).contains(ARCHITECTURE);
        assertThat(pages.stream().flatMap(page -> brokenLinks(page, read(page)).stream()))
                .isEmpty();
    }

    @Test
    void pagePathsInSourcesResolve() {
        List<Path> files = Manual.files(
                "(bundles|docs|features|itests|karaf-assembly)/(.*\\.(java|md|xml|cfg|bnd|txt|tla|yaml|service|env)"
                        + "|(.*/)?(bin/[\\w-]+|Dockerfile))|pom\\.xml");

        assertThat(files).contains(ROOT.resolve("itests/bin/bench"));
        assertThat(files.stream().flatMap(file -> brokenPagePaths(file, read(file)).stream()))
                .isEmpty();
    }

    @Test
    void indexLinksToEveryPage() {
        assertThat(read("README.md")).contains("(docs/README.md)");
        assertThat(read("docs/README.md"))
                .contains(Manual.files("docs/.+/.+\\.md").stream()
                        .map(page -> "(" + Manual.name(page).substring("docs/".length()) + ")")
                        .toList());
    }

    @Test
    void onlyTwoUserPagesNameLevelsOrCommits() {
        assertThat(Manual.files("README\\.md|docs/(?!internals/|operate/upgrad|reference/versions).+\\.md"))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(matches(LEVEL_OR_COMMIT, read(page)))
                        .as(Manual.name(page))
                        .map(MatchResult::group)
                        .isEmpty());
    }

    @Test
    void bomAndVersionsPageNameTheCurrentApi() {
        String api = matches(Pattern.compile("<ngrid.api.version>(.+)</"), read("pom.xml"))
                .get(0)
                .group(1);
        assertThat(read("bundles/libraries/bom/pom.xml"))
                .containsIgnoringWhitespaces("ngrid-api</artifactId><version>" + api + "<");
        assertThat(read("docs/reference/versions.md")).contains("| " + api + " |");
    }

    @Test
    void everySinceNamesARelease() {
        Pattern since = Pattern.compile("@since (\\d+\\.\\d+)");

        assertThat(read("docs/reference/versions.md"))
                .contains(Manual.files("bundles/.*/src/main/.*\\.java").stream()
                        .flatMap(file -> matches(since, read(file)).stream())
                        .map(match -> "\n| " + match.group(1) + ".0")
                        .distinct()
                        .toList());
    }

    @Test
    void architecturePageNamesExistingClasses() {
        assertThat(missingClasses(read(ARCHITECTURE))).isEmpty();
        assertThat(missingClasses(read("docs/internals/recipes.md"))).isEmpty();
    }

    @Test
    void troubleshootingQuotesExistingMessages() {
        assertThat(missingMessages(read("docs/operate/troubleshooting.md"))).isEmpty();
    }

    @Test
    void reportsBrokenLinks() {
        String page = """
                # One, `two` & three
                [a](#one-two--three) [b](#four) [c](../java/maps.md#expiry) [d](storage.md#none) [e](none.md) [f](https://none)
                ```
                [g](none)
                ```
                [h]: ../none.java
                """;

        assertThat(brokenLinks(ARCHITECTURE, page))
                .containsExactly(
                        "docs/internals/architecture.md: #four",
                        "docs/internals/architecture.md: storage.md#none",
                        "docs/internals/architecture.md: none.md",
                        "docs/internals/architecture.md: ../none.java");
    }

    @Test
    void reportsBrokenPagePaths() {
        // Concatenated so that the scan of this file does not find the broken paths.
        String comment = String.join(" docs/java/", "See", "maps.md.", "maps.md#expiry", "maps.md#none", "none.md");

        assertThat(brokenPagePaths(ROOT.resolve("pom.xml"), comment))
                .satisfiesExactly(
                        anchor -> assertThat(anchor).startsWith("pom.xml: ").endsWith("maps.md#none"),
                        file -> assertThat(file).endsWith("none.md"));
    }

    @Test
    void reportsMissingClasses() {
        String page = """
                | `Leader`, `SegmentedLog` | `replication`, `nqueue-storage` |
                | `Leader` | `node` |
                `NoSuchClass` `NGridNodes.start` `NGridNodes.none` `CURRENT`
                """;

        assertThat(missingClasses(page)).containsExactly("NoSuchClass", "NGridNodes.none", "Leader in node");
    }

    @Test
    void reportsMissingMessages() {
        String page = """
                | `state=degraded`, `state=no_such_state` | `ignored outside the first column` |
                | `storage full: ... no such message` | |
                """;

        assertThat(missingMessages(page)).containsExactly("state=no_such_state", "no such message");
    }

    private static List<String> brokenLinks(Path page, String text) {
        return matches(LINK, Manual.CODE_BLOCK.matcher(text).replaceAll("")).stream()
                .map(link -> link.group(1))
                .filter(target -> !target.matches("https?://.*"))
                .filter(target -> target.startsWith("#")
                        ? !anchors(text).contains(target.substring(1))
                        : !resolves(page.getParent(), target))
                .map(target -> Manual.name(page) + ": " + target)
                .toList();
    }

    private static List<String> brokenPagePaths(Path file, String text) {
        return matches(PAGE_PATH, text).stream()
                .map(MatchResult::group)
                .filter(target -> !resolves(ROOT, target))
                .map(target -> Manual.name(file) + ": " + target)
                .toList();
    }

    private static boolean resolves(Path directory, String target) {
        String[] parts = target.split("#", 2);
        Path file = directory.resolve(parts[0]);
        return Files.exists(file) && (parts.length == 1 || anchors(read(file)).contains(parts[1]));
    }

    /** Follows GitHub's rule: lower case, no punctuation, hyphens for spaces. */
    private static Set<String> anchors(String text) {
        return matches(HEADING, Manual.CODE_BLOCK.matcher(text).replaceAll("")).stream()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w\\- ]", "")
                        .replace(' ', '-'))
                .collect(toSet());
    }

    private static List<String> missingClasses(String text) {
        List<Path> sources =
                Manual.files("(bundles|itests)/.*/src/(main|test)/(java|contracts|shared|copied)/.*\\.java");
        List<String> missing = new ArrayList<>();
        for (MatchResult name : matches(CLASS, text)) {
            if (!exists(sources, "", name.group(1), name.group(2))) {
                missing.add(name.group().replace("`", ""));
            }
        }
        for (MatchResult row : matches(ROW_OF_BUNDLES, text)) {
            List<String> bundles = List.of(row.group(2).replace("`", "").split(", "));
            for (MatchResult name : matches(CLASS, row.group(1))) {
                if (bundles.stream().noneMatch(bundle -> exists(sources, "/" + bundle + "/", name.group(1), null))) {
                    missing.add(name.group(1) + " in " + String.join(", ", bundles));
                }
            }
        }
        return missing;
    }

    private static boolean exists(List<Path> sources, String directory, String type, String member) {
        return sources.stream()
                .filter(source -> source.endsWith(type + ".java")
                        && Manual.name(source).matches("(bundles(/\\w+)?)?" + directory + ".*"))
                .anyMatch(source -> member == null || read(source).matches("(?s).*\\b" + member + "\\b.*"));
    }

    /** Checks the quotations in the first column of each table. An ellipsis stands for a variable part. */
    private static List<String> missingMessages(String page) {
        String code = Manual.files("bundles/.*/src/main/.*\\.java").stream()
                .map(source -> read(source)
                        .replaceAll("(?m)^ *(/\\*|\\*|//).*", "") // comments
                        .replaceAll("\"\\s*\\+ \"", "")) // wrapped literals
                .collect(joining());
        return matches(FIRST_CELL, page).stream()
                .flatMap(cell -> matches(QUOTATION, cell.group(1)).stream())
                .flatMap(quotation -> Arrays.stream(quotation.group(1).split(" *\\.\\.\\. *")))
                // Some log statements pass the value of the key as an argument.
                .filter(text -> !code.contains(text)
                        && !code.contains(LOG_KEY.matcher(text).replaceAll("\"$1\"")))
                .toList();
    }
}
