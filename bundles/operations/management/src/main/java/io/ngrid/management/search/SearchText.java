package io.ngrid.management.search;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ngrid.management.content.Contents;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Finds a text in strings and in encoded content, ignoring case. Immutable. */
final class SearchText {
    private static final Pattern HEXADECIMAL = Pattern.compile("0x(\\p{XDigit}{2})+");
    private static final Pattern INTEGER = Pattern.compile("-?[1-9][0-9]{0,18}");
    /** Shorter binary numbers occur by chance in too many elements. */
    private static final int MIN_NUMBER_BYTES = 3;
    /** The first UTF-8 byte of the Turkish dotted and dotless I, which match an i. */
    private static final char TURKISH_I = 0xC4;

    private static final int ASCII = 0x7F;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    /** Bounds the work for one element, which is decoded once for each level. */
    private static final int MAX_NESTING = 8;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101_0101_0101_0101L;
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;
    /** All bits but those of a letter's case and of Kryo's mark. */
    private static final long COMPARED_BITS = 0x5F * EACH_BYTE;

    private final String folded;
    private final boolean ascii;
    private final boolean hasI;
    // Bytes as ISO 8859-1 strings, for which the JDK has the fastest search; empty if the text has no such form.
    private final String bytes;
    private final String number;

    /** The text must not be empty. */
    SearchText(String text) {
        folded = fold(text);
        ascii = folded.chars().allMatch(c -> c <= ASCII);
        hasI = folded.contains("i");
        bytes = HEXADECIMAL.matcher(text).matches()
                ? new String(HexFormat.of().parseHex(text, Contents.HEX.length(), text.length()), ISO_8859_1)
                : "";
        number = INTEGER.matcher(text).matches() ? kryoNumber(text) : "";
    }

    boolean isIn(String text) {
        return fold(text).contains(folded);
    }

    /** Also considers the characters that JSON escapes stand for, including those of JSON within a JSON string. */
    boolean isInContent(String text) {
        return isIn(text) || (text.indexOf('\\') >= 0 && isInEscaped(text, 0));
    }

    private boolean isInEscaped(String json, int depth) {
        String plain = unescape(json);
        if (isIn(plain)) {
            return true;
        }
        if (depth == MAX_NESTING || plain.indexOf('\\') < 0) {
            return false;
        }
        for (int start = json.indexOf('"'); start >= 0; ) {
            int end = start + 1;
            while (end < json.length() && json.charAt(end) != '"') {
                end += json.charAt(end) == '\\' ? 2 : 1;
            }
            String value = unescape(json.substring(start + 1, Math.min(end, json.length())));
            // JSON has escapes only within quotes. Other backslashes, as in a Windows path, stand for themselves.
            int quote = value.indexOf('"');
            if (quote >= 0 && value.indexOf('\\', quote) >= 0 && isInEscaped(value, depth + 1)) {
                return true;
            }
            start = json.indexOf('"', end + 1);
        }
        return false;
    }

    /** Searches UTF-8 or binary content. It is decoded only if it may contain the text in another form than ASCII. */
    boolean isInContent(byte[] content) {
        if (ascii && isInAscii(content, false)) {
            return true;
        }
        String raw = new String(content, ISO_8859_1);
        if (!bytes.isEmpty() && raw.contains(bytes)) {
            return true;
        }
        boolean decode = !ascii || raw.indexOf('\\') >= 0 || (hasI && raw.indexOf(TURKISH_I) >= 0);
        return decode && isInContent(new String(content, UTF_8));
    }

    /** Whether the text names bytes, as in {@code 0x0142}. */
    boolean isHexadecimal() {
        return !bytes.isEmpty();
    }

    /** Finds the forms that only Kryo has: integers, and ASCII strings whose last byte has its highest bit set. */
    boolean isInKryo(byte[] content) {
        return (ascii && isInAscii(content, true))
                || (!number.isEmpty() && new String(content, ISO_8859_1).contains(number));
    }

    /** Tests eight positions at once for the first and the last character, and compares the whole text only where both may be. */
    private boolean isInAscii(byte[] content, boolean marked) {
        int last = folded.length() - 1;
        int positions = content.length - last;
        int blocks = Math.max(0, positions) & -Long.BYTES;
        for (int at = nextBlock(content, 0, blocks); at < blocks; at = nextBlock(content, at + Long.BYTES, blocks)) {
            if (startsWithin(content, at, at + Long.BYTES, marked)) {
                return true;
            }
        }
        return startsWithin(content, blocks, positions, marked);
    }

    /** The next block of eight positions in which the text may start, or the end. */
    private int nextBlock(byte[] content, int from, int end) {
        int last = folded.length() - 1;
        long firsts = folded.charAt(0) * EACH_BYTE;
        long lasts = folded.charAt(last) * EACH_BYTE;
        for (int at = from; at < end; at += Long.BYTES) {
            long differences =
                    ((long) LONGS.get(content, at) ^ firsts) | ((long) LONGS.get(content, at + last) ^ lasts);
            if ((((differences & COMPARED_BITS) - EACH_BYTE) & HIGH_BITS) != 0) { // only a zero byte starts a borrow
                return at;
            }
        }
        return end;
    }

    private boolean startsWithin(byte[] content, int from, int to, boolean marked) {
        int last = folded.length() - 1;
        for (int at = from; at < to; at++) {
            int i = 0;
            while (i < last && lower(content[at + i]) == folded.charAt(i)) {
                i++;
            }
            if (i == last && lower(marked ? content[at + last] & ASCII : content[at + last]) == folded.charAt(last)) {
                return true;
            }
        }
        return false;
    }

    private static int lower(int c) {
        return c >= 'A' && c <= 'Z' ? c + ('a' - 'A') : c;
    }

    /** Unlike {@link String#toLowerCase}, this gives a letter the same form at every position, also the Greek sigma. */
    private static String fold(String text) {
        StringBuilder folded = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); ) {
            int c = text.codePointAt(i);
            folded.appendCodePoint(c <= ASCII ? lower(c) : Character.toLowerCase(Character.toUpperCase(c)));
            i += Character.charCount(c);
        }
        return folded.toString();
    }

    private static String unescape(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            boolean escape = text.charAt(i) == '\\' && i + 1 < text.length();
            int kind = escape ? ESCAPES.indexOf(text.charAt(i + 1)) : -1;
            if (kind >= 0) {
                plain.append(ESCAPED.charAt(kind));
                i++;
            } else if (escape && isUnicodeEscape(text, i)) {
                plain.append((char) HexFormat.fromHexDigits(text, i + 2, i + 6));
                i += 5;
            } else {
                plain.append(text.charAt(i));
            }
        }
        return plain.toString();
    }

    private static boolean isUnicodeEscape(String text, int at) {
        boolean valid = at + 6 <= text.length() && text.charAt(at + 1) == 'u';
        for (int i = at + 2; valid && i < at + 6; i++) {
            valid = HexFormat.isHexDigit(text.charAt(i));
        }
        return valid;
    }

    /** The zigzag encoding of variable length, in which the ninth byte has eight bits. */
    private static String kryoNumber(String digits) {
        long value;
        try {
            value = Long.parseLong(digits);
        } catch (NumberFormatException e) {
            return ""; // it exceeds a long
        }
        long rest = (value << 1) ^ (value >> 63);
        StringBuilder encoded = new StringBuilder();
        while (rest >>> 7 != 0 && encoded.length() < 8) {
            encoded.append((char) ((rest & ASCII) | 0x80));
            rest >>>= 7;
        }
        encoded.append((char) rest);
        return encoded.length() < MIN_NUMBER_BYTES ? "" : encoded.toString();
    }
}
