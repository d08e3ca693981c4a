package io.ngrid.node.backup.json;

import io.ngrid.api.Printable;
import org.jspecify.annotations.Nullable;

/** Writes JSON [RFC 8259] that fits on one line. */
final class JsonText {
    private final StringBuilder text = new StringBuilder();

    /** Appends what stands between values, or a number or literal. */
    JsonText raw(Object syntax) {
        text.append(syntax);
        return this;
    }

    /** Begins a member of an object; the next value is its own. */
    JsonText name(String name) {
        char last = text.length() == 0 ? '{' : text.charAt(text.length() - 1);
        if (last != '{') {
            text.append(',');
        }
        return string(name).raw(":");
    }

    /** Appends a member unless its value is null. Values other than numbers and booleans are written as strings. */
    JsonText member(String name, @Nullable Object value) {
        if (value == null) {
            return this;
        }
        return value instanceof Number || value instanceof Boolean
                ? name(name).raw(value)
                : name(name).string(value.toString());
    }

    /** Appends a string; what is no character by itself is escaped, so that it comes back as it was. */
    JsonText string(CharSequence value) {
        text.append('"');
        value.codePoints().forEach(c -> {
            if (c == '"' || c == '\\') {
                text.append('\\').appendCodePoint(c);
            } else if (Printable.isPlain(c)) {
                text.appendCodePoint(c);
            } else {
                Printable.escape(c, text);
            }
        });
        text.append('"');
        return this;
    }

    int length() {
        return text.length();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
