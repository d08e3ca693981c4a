package io.ngrid.amqp.message;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Names;
import io.ngrid.spi.Digests;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/**
 * Converts between AMQP addresses and the names of queues and topics. A valid name is its own address. In any other address, each character
 * that a name cannot contain is written as its hexadecimal code, so {@code orders/eu} becomes {@code orders_x2F_eu}. Different addresses that
 * need this get different names, and each such name is a second address of its destination.
 */
public final class Addresses {
    /** Leaves room for the suffix of a dead-letter queue. */
    private static final int MAX_ESCAPED = Names.MAX_NAME - ".dlq".length();

    private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-F]{2,4})_");

    private Addresses() {}

    /**
     * Returns the name for an address. If it would be too long, it ends with a digest of the address.
     *
     * @throws Refusal if the address is empty
     */
    public static String toName(String address) {
        if (address.isEmpty()) {
            throw new Refusal(AmqpError.INVALID_FIELD, "The address is empty. Name a queue or a topic.");
        }
        if (isName(address)) {
            return address;
        }
        String name = escape(address);
        return name.length() <= MAX_ESCAPED ? name : Digests.shorten(name, MAX_ESCAPED, address);
    }

    /** Returns an address of a name: the original one, unless the name was shortened. */
    public static String toAddress(String name) {
        String address = ESCAPE.matcher(name)
                .replaceAll(
                        code -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(code.group(1), 16))));
        return address.equals(name) || toName(address).equals(name) ? address : name;
    }

    /** Stops once the result is too long. */
    private static String escape(String address) {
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
    private static boolean isName(String text) {
        return !text.isEmpty()
                && text.length() <= Names.MAX_NAME
                && text.chars().allMatch(Addresses::isAllowed)
                && !text.equals(".")
                && !text.contains("..");
    }

    private static boolean isAllowed(int c) {
        return (c < 0x80 && Character.isLetterOrDigit(c)) || c == '.' || c == '_' || c == '-';
    }
}
