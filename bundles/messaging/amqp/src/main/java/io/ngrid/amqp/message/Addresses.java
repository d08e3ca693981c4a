package io.ngrid.amqp.message;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Digests;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Wildcards;
import io.ngrid.spi.settings.Escapes;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** Converts between AMQP addresses of any length and the names of queues and topics; see {@link Escapes}. */
public final class Addresses {
    private static final Pattern BROKER_PREFIX = Pattern.compile("(?s)(queue|topic)://(.+)");
    private static final Pattern ESCAPE = Pattern.compile("_x[0-9A-F]{2,4}_");

    /** An address without the prefix that has given its kind. */
    public record Unprefixed(String address, boolean topic) {}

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
        if (Escapes.isName(address)) {
            return address;
        }
        String name = Escapes.escape(address);
        return name.length() <= Escapes.MAX_ESCAPED ? name : Digests.shorten(name, Escapes.MAX_ESCAPED, address);
    }

    /** See {@link Escapes#toAddress}. */
    public static String toAddress(String name) {
        return Escapes.toAddress(name);
    }

    /** Whether a pattern of the server's configuration matches an address. The pattern may also have the form of a name. */
    public static boolean covers(List<String> patterns, String address) {
        return patterns.stream()
                .anyMatch(pattern -> Wildcards.matches(pattern, address) || matchesListedName(pattern, address));
    }

    /**
     * Returns the other addresses for which the use of a queue needs the permission. A subscription holds the messages of its topic, and a
     * dead-letter queue those of its queue, whatever their own names are.
     */
    public static List<String> sourcesOf(GatewayNode node, QueueSettings queue) {
        Optional<QueueSettings> origin = node.origin(queue.name());
        return Stream.concat(
                        origin.map(QueueSettings::name).stream(),
                        Stream.ofNullable(origin.orElse(queue).deliveries().topic()))
                .map(Addresses::toAddress)
                .toList();
    }

    /** A wildcard alone must not match an escape, or {@code orders_*} would grant {@code orders/eu}. */
    private static boolean matchesListedName(String pattern, String address) {
        return pattern.contains("*")
                ? ESCAPE.matcher(pattern).find() && Wildcards.matches(pattern, toName(address))
                : !pattern.isEmpty() && toName(pattern).equals(toName(address));
    }

    /**
     * Removes the prefix that clients of ActiveMQ put before an address, although they also state its kind. Release 1.5.0 took the prefix as a part
     * of the name. So a destination of that name keeps its address.
     *
     * @param topic whether the client has stated that this is a topic
     * @return null if the address applies as it is
     */
    public static @Nullable Unprefixed withoutPrefix(GatewayNode node, String address, boolean topic) {
        Matcher prefixed = BROKER_PREFIX.matcher(address);
        return prefixed.matches()
                        && node.queueSettings(topic ? Names.ofTopic(toName(address)) : toName(address))
                                .isEmpty()
                ? new Unprefixed(prefixed.group(2), prefixed.group(1).equals("topic"))
                : null;
    }
}
