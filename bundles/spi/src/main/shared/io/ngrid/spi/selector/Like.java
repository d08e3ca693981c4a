package io.ngrid.spi.selector;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The pattern of a {@code LIKE} condition. The parser's own translation to a regular expression can take exponential time. */
final class Like {
    private static final int ANY = -1;
    private static final int ONE = -2;

    /** Code points and wildcards. */
    private final int[] pattern;

    /** The escape character is a string of one character, or null. */
    Like(String text, @Nullable String escape) {
        if (escape != null && escape.codePointCount(0, escape.length()) != 1) {
            throw new IllegalArgumentException("ESCAPE must name one character");
        }
        IntStream.Builder parts = IntStream.builder();
        boolean escaped = false;
        for (int next : text.codePoints().toArray()) {
            if (escaped) {
                parts.add(next);
                escaped = false;
            } else if (escape != null && next == escape.codePointAt(0)) {
                escaped = true;
            } else if (next == '%' || next == '_') {
                parts.add(next == '%' ? ANY : ONE);
            } else {
                parts.add(next);
            }
        }
        if (escaped) {
            throw new IllegalArgumentException("a LIKE pattern ends with its escape character");
        }
        pattern = parts.build().toArray();
    }

    /** Returns null if the evaluation runs out of steps. After a mismatch, only the latest {@code %} needs to take another character. */
    @Nullable
    Boolean matches(String value, Evaluation evaluation) {
        int part = 0;
        int position = 0;
        int retryPart = -1;
        int retryPosition = 0;
        while (position < value.length() && retryPart < pattern.length) {
            if (!evaluation.step()) {
                return null;
            }
            int next = value.codePointAt(position);
            if (part < pattern.length && pattern[part] == ANY) {
                retryPart = ++part;
                retryPosition = position;
            } else if (part < pattern.length && (pattern[part] == ONE || pattern[part] == next)) {
                part++;
                position += Character.charCount(next);
            } else if (retryPart >= 0) {
                retryPosition += Character.charCount(value.codePointAt(retryPosition));
                position = retryPosition;
                part = retryPart;
            } else {
                return false;
            }
        }
        while (part < pattern.length && pattern[part] == ANY) {
            part++;
        }
        return part == pattern.length;
    }
}
