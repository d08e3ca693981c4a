package io.ngrid.shell;

import java.util.ArrayList;
import java.util.List;
import org.jline.utils.WCWidth;

/** Measures and breaks escaped text in terminal columns. An East Asian character takes two, and a combining mark none. */
final class TextWidth {
    private static final String ELLIPSIS = "...";

    private TextWidth() {}

    static int of(String text) {
        return text.codePoints().map(TextWidth::of).sum();
    }

    private static int of(int codePoint) {
        return Math.max(0, WCWidth.wcwidth(codePoint));
    }

    static String truncate(String text, int width) {
        return of(text) <= width ? text : text.substring(0, end(text, 0, width - ELLIPSIS.length())) + ELLIPSIS;
    }

    /** Breaks text at spaces, and within words that are longer than a line. */
    static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        int start = 0;
        do {
            int end = end(text, start, width);
            int space = end == text.length() ? -1 : text.lastIndexOf(' ', end);
            lines.add(text.substring(start, space > start ? space : end));
            start = space > start ? space + 1 : end;
        } while (start < text.length());
        return lines;
    }

    /** The end of the longest part that fits. It has at least one character, so that wrapping terminates. */
    private static int end(String text, int start, int width) {
        int end = start;
        int used = 0;
        while (end < text.length()) {
            int codePoint = text.codePointAt(end);
            used += of(codePoint);
            if (used > width && end > start) {
                break;
            }
            end += Character.charCount(codePoint);
        }
        return end;
    }
}
