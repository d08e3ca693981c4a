package io.ngrid.node.backup.json;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON [RFC 8259], and nothing else: no comments, no names that occur twice, nothing behind the value. Strings come as
 * String, whole numbers as Long, other numbers as Double, objects as Map, arrays as List. Whatever the text, it throws nothing
 * but IllegalArgumentException.
 */
final class JsonReader {
    /** Objects and arrays within each other. */
    static final int DEEPEST = 10_000;

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");
    private static final Pattern LONG = Pattern.compile("-?[0-9]{1,19}");

    private final String text;
    private int at;
    private final Deque<Open> open = new ArrayDeque<>();

    private JsonReader(String text) {
        this.text = text;
    }

    /**
     * Reads an object.
     *
     * @param text the object, and nothing else but blanks around it
     * @return its members in their order
     * @throws IllegalArgumentException if it is none, with the place
     */
    static Map<String, @Nullable Object> object(String text) {
        JsonReader reader = new JsonReader(text);
        reader.blanks();
        if (reader.peek() != '{') {
            throw reader.wrong("an object begins with {");
        }
        Map<String, @Nullable Object> value = reader.members();
        reader.blanks();
        if (reader.at < text.length()) {
            throw reader.wrong("there is something behind the object");
        }
        return value;
    }

    /** An object or array that is not closed yet. */
    private static final class Open {
        final Map<String, @Nullable Object> members = new LinkedHashMap<>();
        final List<@Nullable Object> elements = new ArrayList<>();
        final boolean isObject;
        String name = "";

        Open(boolean isObject) {
            this.isObject = isObject;
        }

        Object content() {
            return isObject ? members : elements;
        }
    }

    /** Reads an object with all that is in it. Without recursion: nobody knows how much stack the calling thread has left. */
    private Map<String, @Nullable Object> members() {
        Open first = new Open(true);
        boolean whole = begin(first);
        while (!whole) {
            blanks();
            char c = peek();
            whole = c == '{' || c == '[' ? begin(new Open(c == '{')) : add(scalar());
        }
        return first.members;
    }

    /** Enters an object or array; returns whether it is empty, and the last one that was open. */
    private boolean begin(Open next) {
        if (open.size() == DEEPEST) {
            throw wrong("more than " + DEEPEST + " objects and arrays lie within each other");
        }
        at++;
        blanks();
        if (peek() == end(next)) {
            at++;
            return add(next.content());
        }
        open.push(next);
        name(next);
        return false;
    }

    /** Adds a value where it belongs, and closes what ends behind it; returns whether all is closed. */
    private boolean add(@Nullable Object value) {
        Object added = value;
        while (!open.isEmpty()) {
            Open top = open.element();
            if (!top.isObject) {
                top.elements.add(added);
            } else if (top.members.containsKey(top.name)) {
                throw wrong("the name " + top.name + " occurs twice");
            } else {
                top.members.put(top.name, added);
            }
            blanks();
            if (peek() != end(top)) {
                expect(',');
                name(top);
                return false;
            }
            at++;
            added = open.pop().content();
        }
        return true;
    }

    private static char end(Open open) {
        return open.isObject ? '}' : ']';
    }

    private void name(Open object) {
        if (object.isObject) {
            blanks();
            if (peek() != '"') {
                throw wrong("a name in quotes is missing");
            }
            object.name = string();
            blanks();
            expect(':');
        }
    }

    private @Nullable Object scalar() {
        if (peek() == '"') {
            return string();
        } else if (literal("true")) {
            return true;
        } else if (literal("false")) {
            return false;
        } else if (literal("null")) {
            return null;
        }
        Matcher number = NUMBER.matcher(text).region(at, text.length());
        if (!number.lookingAt()) {
            throw wrong("a value is missing");
        }
        at = number.end();
        String digits = number.group();
        if (LONG.matcher(digits).matches() && new BigInteger(digits).bitLength() < Long.SIZE) {
            return Long.parseLong(digits);
        }
        double fraction = Double.parseDouble(digits);
        if (Double.isInfinite(fraction)) {
            throw wrong("a number is out of range");
        }
        return fraction;
    }

    private String string() {
        StringBuilder value = new StringBuilder();
        int from = ++at;
        while (true) {
            char c = peek();
            if (c == '"' || c == '\\') {
                value.append(text, from, at++);
                if (c == '"') {
                    return value.toString();
                }
                value.append(escaped());
                from = at;
            } else if (c < 0x20) {
                throw wrong(at < text.length() ? "a control character is not escaped" : "a string has no end");
            } else {
                at++;
            }
        }
    }

    private char escaped() {
        char c = peek();
        at++;
        int simple = "\"\\/bfnrt".indexOf(c);
        if (simple >= 0) {
            return "\"\\/\b\f\n\r\t".charAt(simple);
        }
        if (c != 'u' || at + 4 > text.length() || !text.substring(at, at + 4).matches("[0-9a-fA-F]{4}")) {
            throw wrong("an escape is none");
        }
        at += 4;
        return (char) Integer.parseInt(text.substring(at - 4, at), 16);
    }

    private boolean literal(String word) {
        boolean here = text.startsWith(word, at);
        at += here ? word.length() : 0;
        return here;
    }

    private void blanks() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private void expect(char c) {
        if (peek() != c) {
            throw wrong("a '" + c + "' is missing");
        }
        at++;
    }

    /** The next character, 0 at the end: no valid text has one there. */
    private char peek() {
        return at < text.length() ? text.charAt(at) : 0;
    }

    private IllegalArgumentException wrong(String what) {
        return new IllegalArgumentException("this is no JSON, at character " + (at + 1) + ": " + what);
    }
}
