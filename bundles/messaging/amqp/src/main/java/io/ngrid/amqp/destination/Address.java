package io.ngrid.amqp.destination;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/**
 * A destination as a client has named it.
 *
 * @param text the address without a prefix that gives its kind
 */
record Address(String text, Kind kind) {
    private static final Pattern TEMPORARY = Pattern.compile("temporary:[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern PREFIX = Pattern.compile("(queue|topic):(//)?");

    enum Kind {
        QUEUE,
        TOPIC,
        /** A temporary queue or topic; the cluster knows which. */
        TEMPORARY,
        /** An existing queue, or else an existing topic, or else a new queue. */
        UNSPECIFIED
    }

    /** Reads an address. If its client states the kind too, only {@link #unprefixed} can tell whether a prefix is one. */
    static Address of(@Nullable String text, Kind stated) {
        if (text == null || text.isEmpty()) {
            throw new Refusal(AmqpError.NOT_FOUND, "The address is missing: name a queue or topic.");
        }
        if (TEMPORARY.matcher(text).matches()) {
            return new Address(text, Kind.TEMPORARY);
        }
        if (stated == Kind.TEMPORARY) {
            throw new Refusal(AmqpError.NOT_FOUND, "There is no temporary destination " + Printable.value(text) + ".");
        }
        Matcher prefix = PREFIX.matcher(text);
        return stated == Kind.UNSPECIFIED && prefix.lookingAt()
                ? of(text.substring(prefix.end()), prefix.group(1).equals("topic") ? Kind.TOPIC : Kind.QUEUE)
                : new Address(text, stated);
    }

    /** Returns the address that this one stands for on a node; see {@link Addresses#withoutPrefix}. */
    Address unprefixed(GatewayNode node) {
        Addresses.Unprefixed plain =
                kind == Kind.TEMPORARY ? null : Addresses.withoutPrefix(node, text, kind == Kind.TOPIC);
        return plain == null ? this : new Address(plain.address(), plain.topic() ? Kind.TOPIC : Kind.QUEUE);
    }

    /** Returns the name of its topic, with {@code topic:}, or else that of its queue. */
    String qualifiedName() {
        return kind == Kind.TOPIC ? Names.ofTopic(name()) : name();
    }

    /** Returns the name in the cluster, without {@code topic:}. */
    String name() {
        return kind == Kind.TEMPORARY ? text : Addresses.toName(text);
    }

    /** Returns what role patterns are compared with. An escaped name counts as the address that it stands for. */
    String canonical() {
        return name().equals(text) ? Addresses.toAddress(text) : text;
    }
}
