package io.ngrid.management.search;

import java.lang.Character.UnicodeScript;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Replaces the details of a reason: quoted values, the node's name, addresses and words with a digit. It keeps the names of exceptions,
 * {@link ErrorCodes}, and the text in JSON. It cannot use a JSON parser, because reasons are often truncated.
 */
final class CauseText {
    private static final char DETAIL = '*';
    private static final Pattern ESCAPED_QUOTE = Pattern.compile("\\\\++\"");
    /** The JSON keys whose values identify something or are times, even without a digit. */
    private static final Pattern DETAIL_KEY =
            Pattern.compile("(?:^|[_.-]|(?<=[a-z])(?=[A-Z]))(?!(?<=error|error_)[nNkK])"
                    + "(?i:id|[ug]?uid|key|token|hash|ref|reference|sku|name|user|username|customer|account|tenant|address|host"
                    + "|path|ur[il]|instance|date|time|timestamp|at)s?$");

    /** These scripts have no spaces between words, so one digit would turn a whole sentence into a detail. */
    private static final Set<UnicodeScript> UNSPACED =
            Set.of(UnicodeScript.HAN, UnicodeScript.HIRAGANA, UnicodeScript.KATAKANA, UnicodeScript.THAI);

    private final String text;
    private final String node;
    private final ErrorCodes codes;
    private final StringBuilder cause = new StringBuilder();
    /** The number of open JSON objects. */
    private int depth;
    /** The latest JSON key, which also applies to the items of an array. */
    private String key = "";

    private CauseText(String text, String node) {
        this.text = text;
        this.node = node;
        codes = new ErrorCodes(text);
    }

    static String of(String reason, String node) {
        boolean nestedJson = reason.contains("{\\");
        return new CauseText(nestedJson ? ESCAPED_QUOTE.matcher(reason).replaceAll("\"") : reason, node).build();
    }

    private String build() {
        for (int at = 0; at < text.length(); ) {
            at = appendNext(at);
        }
        return cause.toString();
    }

    /** Appends the quoted value, code, word or character at a position, and returns its end. */
    private int appendNext(int at) {
        int end = enclosesJson(at) ? at : endOfQuote(text, at);
        if (end > at) {
            char quote = text.charAt(at);
            cause.append(quote)
                    .append(depth > 0 ? jsonString(at, end) : String.valueOf(DETAIL))
                    .append(quote);
            return end;
        }
        end = endOfWord(text, at);
        if (end > at) {
            int endOfCode = codes.end(at);
            if (endOfCode > at) {
                cause.append(text, at, endOfCode);
                return endOfCode;
            }
            String word = text.substring(at, end);
            boolean detail = word.equals(node) || (isDetail(word) && !(depth > 0 && ErrorCodes.isCode(key, word)));
            cause.append(detail ? String.valueOf(DETAIL) : word);
            return end;
        }
        int c = text.codePointAt(at);
        if (c == '{' && (depth > 0 || opensObject(at))) {
            depth++;
        } else if (c == '}' && depth > 0) {
            depth--;
        }
        cause.appendCodePoint(Character.isWhitespace(c) ? ' ' : c);
        return at + Character.charCount(c);
    }

    private String jsonString(int start, int end) {
        boolean closed = end > start + 1 && text.charAt(end - 1) == text.charAt(start);
        String value = text.substring(start + 1, closed ? end - 1 : end);
        if (nextVisible(end) == ':') {
            key = value;
        } else if (DETAIL_KEY.matcher(key).find()) {
            return String.valueOf(DETAIL);
        } else if (ErrorCodes.isCode(key, value)) {
            return value;
        }
        return of(value.replace("\\\"", "\""), node);
    }

    /** HTTP clients put a response in quotes, often without escaping it. */
    private boolean enclosesJson(int at) {
        return opensObject(text.startsWith("[", at + 1) ? at + 2 : at + 1)
                || text.startsWith("}", at - 1)
                || text.startsWith("}]", at - 2);
    }

    private boolean opensObject(int at) {
        return text.startsWith("{", at) && "\"'".indexOf(nextVisible(at + 1)) >= 0;
    }

    /** Returns a space at the end of the text. */
    private char nextVisible(int from) {
        for (int at = from; at < text.length(); at++) {
            if (!Character.isWhitespace(text.charAt(at))) {
                return text.charAt(at);
            }
        }
        return ' ';
    }

    /** Returns the start if no quoted value begins there. An apostrophe within a word begins none. */
    private static int endOfQuote(String text, int start) {
        char quote = text.charAt(start);
        if ((quote != '"' && quote != '\'') || (start > 0 && isWordPart(text.charAt(start - 1)))) {
            return start;
        }
        for (int at = start + 1; at < text.length(); at += text.charAt(at) == '\\' ? 2 : 1) {
            boolean apostrophe = quote == '\'' && at + 1 < text.length() && isWordPart(text.charAt(at + 1));
            if (text.charAt(at) == quote && !apostrophe) {
                return at + 1;
            }
        }
        return text.length(); // the reason may have been cut within the value
    }

    private static boolean isWordPart(char c) {
        return Character.isLetterOrDigit(c) && (c < 0x80 || !UNSPACED.contains(UnicodeScript.of(c)));
    }

    /** A word includes the punctuation within UUIDs, times, addresses, paths and class names. */
    private static int endOfWord(String text, int start) {
        int end = start;
        for (int at = start; at < text.length(); at++) {
            char c = text.charAt(at);
            if (isWordPart(c)) {
                end = at + 1;
            } else if (c == ':' && !isDetail(text.substring(start, at))) { // a label, as in Timeout:30s
                break;
            } else if (at == start ? c != '-' : "-_.:/@+,".indexOf(c) < 0) {
                break;
            }
        }
        return end;
    }

    private static boolean isDetail(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (Character.isDigit(word.charAt(i)) || word.charAt(i) == '@') {
                return !word.endsWith("Exception") && !word.endsWith("Error");
            }
        }
        return false;
    }
}
