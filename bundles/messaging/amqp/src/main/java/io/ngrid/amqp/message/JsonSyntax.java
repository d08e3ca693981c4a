package io.ngrid.amqp.message;

import java.util.BitSet;

/** Checks that UTF-8 text is what the codec {@code json} stores: one JSON value other than null. It builds no values, and does not recurse. */
final class JsonSyntax {
    /** The limit of the codec. */
    private static final int MAX_NESTING = 1_000;

    private static final int END = -1;

    private final byte[] text;

    /** For each open container, whether it is an object. */
    private final BitSet objects = new BitSet();

    private int depth;
    private int position;

    private JsonSyntax(byte[] text) {
        this.text = text;
    }

    /** Returns the offset of the first error, or -1. */
    static int firstError(byte[] text) {
        JsonSyntax syntax = new JsonSyntax(text);
        return syntax.document() ? -1 : syntax.position;
    }

    private boolean document() {
        space();
        if (peek() == 'n') {
            return false;
        }
        do {
            if (!descend()) {
                return false;
            }
            space();
            while (depth > 0 && take(objects.get(depth) ? '}' : ']')) {
                depth--;
                space();
            }
        } while (depth > 0 && take(','));
        return depth == 0 && peek() == END;
    }

    /** Reads a member up to the end of its first scalar or empty container. */
    private boolean descend() {
        while (true) {
            if (objects.get(depth) && !name()) {
                return false;
            }
            space();
            boolean object = take('{');
            if (!object && !take('[')) {
                return scalar();
            }
            if (depth == MAX_NESTING) {
                return false;
            }
            space();
            if (take(object ? '}' : ']')) {
                return true;
            }
            objects.set(++depth, object);
        }
    }

    private boolean name() {
        space();
        if (!string()) {
            return false;
        }
        space();
        return take(':');
    }

    private boolean scalar() {
        return switch (peek()) {
            case '"' -> string();
            case 't' -> word("true");
            case 'f' -> word("false");
            case 'n' -> word("null");
            default -> number();
        };
    }

    private boolean word(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (!take(word.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private boolean string() {
        if (!take('"')) {
            return false;
        }
        while (!take('"')) {
            if (peek() < ' ' || (text[position++] == '\\' && !escape())) {
                return false;
            }
        }
        return true;
    }

    private boolean escape() {
        if (!take('u')) {
            return takeOneOf("\"\\/bfnrt");
        }
        for (int i = 0; i < 4; i++) {
            if (!takeOneOf("0123456789abcdefABCDEF")) {
                return false;
            }
        }
        return true;
    }

    private boolean number() {
        take('-');
        if ((!take('0') && !digits()) || (take('.') && !digits())) {
            return false;
        }
        if (takeOneOf("eE")) {
            takeOneOf("+-");
            return digits();
        }
        return true;
    }

    private boolean digits() {
        int start = position;
        while (peek() >= '0' && peek() <= '9') {
            position++;
        }
        return position > start;
    }

    private void space() {
        while (peek() == ' ' || peek() == '\n' || peek() == '\r' || peek() == '\t') {
            position++;
        }
    }

    private boolean takeOneOf(String characters) {
        return characters.indexOf(peek()) >= 0 && take(peek());
    }

    private boolean take(int character) {
        if (peek() != character) {
            return false;
        }
        position++;
        return true;
    }

    private int peek() {
        return position < text.length ? text[position] & 0xff : END;
    }
}
