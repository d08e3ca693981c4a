package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fenced block of a tutorial. Its type, the text after the opening fence, determines what the tests do:
 *
 * <ul>
 *   <li>{@code sh}: commands, which must succeed. With {@code sh repeat}, they run until their output matches.
 *   <li>{@code text}: the whole output of the preceding commands. Without this block, they must print nothing.
 *   <li>{@code diff}: a change to the file whose path, in backticks, precedes the block.
 *   <li>any other: the content of the file whose link precedes the block.
 * </ul>
 */
record TutorialBlock(String introduction, String type, String text) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)(.*?)^```([^\n]*)\n(.*?)^```$");

    /** The tutorials, and the other pages in their format. */
    static List<Path> pages() throws IOException {
        try (Stream<Path> pages = Files.list(Path.of("../../../docs/tutorials"))) {
            return Stream.concat(pages.sorted(), Stream.of(Path.of("../../../docs/java/pax-exam.md")))
                    .toList();
        }
    }

    static List<TutorialBlock> parse(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page))
                .results()
                .map(block -> new TutorialBlock(block.group(1), block.group(2), block.group(3)))
                .toList();
    }

    /** In expected output, {@code ...} stands for any part of a line, or by itself for any number of lines. */
    static Pattern outputPattern(String expected) {
        return Pattern.compile(expected.lines()
                .map(line -> line.equals("...")
                        ? "(?ms:.*?(?:^|\\z))"
                        : Pattern.quote(line).replace("...", "\\E.*\\Q") + " *\n")
                .collect(Collectors.joining()));
    }

    boolean isListing() {
        return !List.of("sh", "sh repeat", "text", "diff").contains(type);
    }

    /** The last link before a listing, or the last quoted path before a change. */
    String file() {
        return Pattern.compile(isListing() ? "]\\((\\.\\./\\.\\./[^)]+)\\)" : "`([\\w/.-]+)`")
                .matcher(introduction)
                .results()
                .reduce((first, second) -> second)
                .orElseThrow(() -> new AssertionError("no file is named before:\n" + text))
                .group(1);
    }

    /** Applies this {@code diff} block to a project. */
    void applyTo(Path project) throws IOException {
        Path file = project.resolve(file());
        String content = Files.readString(file);
        assertThat(content).containsOnlyOnce(linesWithout("+"));
        Files.writeString(file, content.replace(linesWithout("+"), linesWithout("-")));
    }

    private String linesWithout(String marker) {
        return text.lines()
                .filter(line -> !line.startsWith(marker))
                .map(line -> line.replaceFirst("^.", "") + "\n")
                .collect(Collectors.joining());
    }
}
