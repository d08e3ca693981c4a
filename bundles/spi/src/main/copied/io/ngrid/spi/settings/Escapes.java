package io.ngrid.spi.settings;

import io.ngrid.api.Names;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts between the addresses of clients and the names of queues and topics. A valid name is its own address. In any other address, each
 * character that a name cannot contain is written as its hexadecimal code, so {@code orders/eu} becomes {@code orders_x2F_eu}. Different
 * addresses that need this get different names, and each such name is a second address of its destination.
 */
public final class Escapes {
    /** The longest name that is the complete escaped address. It leaves room for the suffix of a dead-letter queue. */
    public static final int MAX_ESCAPED = Names.MAX_NAME - ".dlq".length();

    private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-F]{2,4})_");

    /** Spaces, quotes, wildcards and the like are more often a mistake than a part of an address. */
    private static final Pattern TYPED_ADDRESS =
            Pattern.compile("(?!(queue|topic|temporary):|.*\\.\\.)[\\p{L}\\p{N}._/:@+-]++");

    private Escapes() {}

    /** Returns the name for an address that an operator has typed. Any other text is returned unchanged. */
    public static String ofInput(String text) {
        String name =
                text.equals(".") || isName(text) || !TYPED_ADDRESS.matcher(text).matches() ? text : escape(text);
        return name.length() <= MAX_ESCAPED ? name : text;
    }

    /** Returns an address of a name: the original one, unless the name was shortened. */
    public static String toAddress(String name) {
        String address = ESCAPE.matcher(name)
                .replaceAll(
                        code -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(code.group(1), 16))));
        return name.length() <= MAX_ESCAPED
                        && !isName(address)
                        && escape(address).equals(name)
                ? address
                : name;
    }

    /** Escapes an address that is not a name. It stops once the result is longer than {@link #MAX_ESCAPED}. */
    public static String escape(String address) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < address.length() && name.length() <= MAX_ESCAPED; i++) {
            char next = address.charAt(i);
            boolean plain = switch (next) {
                case '.' -> i > 0 && i < address.length() - 1 && address.charAt(i - 1) != '.';
                case '_' -> !address.startsWith("x", i + 1);
                default -> isAllowed(next);
            };
            if (plain) {
                name.append(next);
            } else {
                String code = Integer.toHexString(next).toUpperCase(Locale.ROOT);
                name.append(next < 0x10 ? "_x0" : "_x").append(code).append('_');
            }
        }
        return name.toString();
    }

    /** The rule of {@link Names#check}, without the cost of an exception for each message. */
    public static boolean isName(String text) {
        return !text.isEmpty()
                && text.length() <= Names.MAX_NAME
                && text.chars().allMatch(Escapes::isAllowed)
                && !text.equals(".")
                && !text.contains("..");
    }

    private static boolean isAllowed(int c) {
        return (c < 0x80 && Character.isLetterOrDigit(c)) || c == '.' || c == '_' || c == '-';
    }
}
