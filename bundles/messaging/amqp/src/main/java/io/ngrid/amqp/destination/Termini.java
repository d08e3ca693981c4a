package io.ngrid.amqp.destination;

import java.util.Arrays;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.types.Symbol;
import org.jspecify.annotations.Nullable;

/** Reads the capabilities of sources and targets, as the AMQP mapping of JMS defines them. */
final class Termini {
    static final Symbol TOPIC = Symbol.valueOf("topic");
    static final Symbol SHARED = Symbol.valueOf("shared");
    static final Symbol GLOBAL = Symbol.valueOf("global");
    static final Symbol COPY = Symbol.valueOf("copy");

    /** The property of a link on which a rejection makes no dead letter. */
    static final Symbol NO_DEAD_LETTERS = Symbol.valueOf("ngrid-no-dead-letters");

    private static final Symbol QUEUE = Symbol.valueOf("queue");
    private static final Symbol TEMPORARY_QUEUE = Symbol.valueOf("temporary-queue");
    private static final Symbol TEMPORARY_TOPIC = Symbol.valueOf("temporary-topic");

    private Termini() {}

    /** Offers a link a capability of the connection if it has asked for it. */
    static void offerIfDesired(Link<?> link, String name) {
        Symbol capability = Symbol.valueOf(name);
        if (has(link.getRemoteDesiredCapabilities(), capability)) {
            link.setOfferedCapabilities(capability);
        }
    }

    static boolean has(Symbol @Nullable [] capabilities, Symbol wanted) {
        return capabilities != null && Arrays.asList(capabilities).contains(wanted);
    }

    static Address.Kind kind(Symbol @Nullable [] capabilities) {
        if (has(capabilities, TEMPORARY_QUEUE) || has(capabilities, TEMPORARY_TOPIC)) {
            return Address.Kind.TEMPORARY;
        }
        if (has(capabilities, QUEUE)) {
            return Address.Kind.QUEUE;
        }
        return has(capabilities, TOPIC) ? Address.Kind.TOPIC : Address.Kind.UNSPECIFIED;
    }

    /** Returns whether a dynamic terminus asks for a topic. */
    static boolean wantsTopic(Symbol @Nullable [] capabilities) {
        return has(capabilities, TEMPORARY_TOPIC) || has(capabilities, TOPIC);
    }
}
