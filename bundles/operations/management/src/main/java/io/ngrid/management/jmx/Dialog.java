package io.ngrid.management.jmx;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays out the result of an operation for JConsole's dialog, which is narrow and does not wrap lines. It shows a string
 * from its beginning, but scrolls an array to its end.
 */
final class Dialog {
    static final int WIDTH = 50;
    private static final String INDENT = "    ";

    private Dialog() {}

    /** Starts each entry on a new line, and indents its other lines. */
    static String of(List<String> entries) {
        return entries.isEmpty() ? "none" : entries.stream().map(Dialog::wrap).collect(Collectors.joining("\n"));
    }

    /** A page of entries, followed by where the next one starts unless {@code next} is negative. */
    static String page(List<String> entries, long next) {
        return next < 0
                ? of(entries)
                : of(Stream.concat(entries.stream(), Stream.of("more from sequence " + next))
                        .toList());
    }

    private static String wrap(String entry) {
        List<String> lines = new ArrayList<>();
        for (String paragraph : entry.split("\n", -1)) {
            int start = 0;
            while (paragraph.length() - start > WIDTH) {
                int space = paragraph.lastIndexOf(' ', start + WIDTH);
                boolean atSpace = space > start + WIDTH / 4;
                int end = atSpace ? space : start + WIDTH;
                if (Character.isLowSurrogate(paragraph.charAt(end))) {
                    end--;
                }
                lines.add(paragraph.substring(start, end));
                start = atSpace ? space + 1 : end;
            }
            lines.add(paragraph.substring(start));
        }
        return String.join("\n" + INDENT, lines);
    }
}
