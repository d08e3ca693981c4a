package io.ngrid.management.search;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes error codes. Only a label or a known prefix distinguishes one from an ID: compare ORA-00001 with ORD-00001. */
final class ErrorCodes {
    private static final String IS = "(?: is| was)?[ :=#(\\[]{1,3}";
    private static final String STATUS = "[1-5]\\d\\d";
    private static final String VALUE =
            "(?:0x\\p{XDigit}{1,8}|[a-z_]{0,12}-?\\d{1,6}(?:[a-z]\\d{0,3})?|'[\\w.-]{1,30}'|\"[\\w.-]{1,30}\")";
    /** A number before a word is usually a count. */
    private static final String NO_COUNT = "(?! (?!(?:for|from|on|at|in|after|with|while|when)\\b)(?-i:[a-z]))";
    /** Excludes the start of a date, an address or a longer ID. */
    private static final String END = "(?!\\w|[-.:,/]\\d|-\\w)";

    private static final String LABELLED = String.join(
            "|",
            "http(?:/\\d(?:\\.\\d)?)?(?:[ _]?(?:status|error|response))?(?:[ _]?code)?(?:" + IS + ")?" + STATUS,
            "status" + IS + "\\d{1,3}",
            "re(?:turned|sponded|sponse)(?: with)?" + IS + STATUS + NO_COUNT,
            "sql[ _]?state" + IS + "(?:\\w{5}|'\\w{5}'|\"\\w{5}\")",
            "(?:err(?:or)?|exit|status|sql|re(?:sponse|ason|sult|turn)|fault|vendor|with)[ _-]?code" + IS + VALUE,
            "(?:errno|rc|hresult|(?<![a-z] )code)" + IS + VALUE, // but not a zip code
            "error" + IS + "(?:0x\\p{XDigit}{1,8}|[a-z]?-?\\d{1,5})" + NO_COUNT);

    private static final String UNLABELLED = String.join(
            "|",
            "(?:ORA|PLS|TNS|SQL|AMQ|JMSWMQ|JMSCC|HHH|ERR)[-_]?\\d{3,6}[A-Z]?",
            "E11000",
            "(?<=Exception: \\[)[45]\\d\\d(?=])",
            "[45]\\d\\d(?=:? \\(?(?:Bad|Unauthorized|Payment|Forbidden|Not|Method|Request|Conflict|Gone|Precondition|Payload"
                    + "|Unsupported|Unprocessable|Locked|Too|Internal|Service|Gateway|Client|Server)\\b)");

    private static final Pattern CODE = Pattern.compile("(?:(?i:" + LABELLED + ")|" + UNLABELLED + ")" + END);

    private final Matcher matcher;
    private final int length;

    ErrorCodes(String text) {
        matcher = CODE.matcher(text).useTransparentBounds(true);
        length = text.length();
    }

    /** The end of the code, with its label, that begins at a position. Returns the position if there is none. */
    int end(int start) {
        return matcher.region(start, length).lookingAt() ? matcher.end() : start;
    }

    static boolean isCode(String label, String value) {
        return CODE.matcher(label + "=" + value).matches();
    }
}
