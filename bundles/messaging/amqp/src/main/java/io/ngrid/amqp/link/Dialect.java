package io.ngrid.amqp.link;

import java.util.Map;
import org.apache.qpid.protonj2.types.Symbol;
import org.jspecify.annotations.Nullable;

/** The kinds of clients that the server treats differently. docs/internals/jms.md describes the differences. */
public enum Dialect {
    /** NGrid's connection factory. It reports when its application takes a message, and repairs its own buffers after a failover. */
    NGRID_JMS,
    /** Qpid JMS without that factory. */
    QPID_JMS,
    OTHER;

    /** Recognizes a client by the properties of its open frame. */
    public static Dialect of(@Nullable Map<Symbol, Object> properties) {
        if (properties == null || !"QpidJMS".equals(properties.get(Symbol.valueOf("product")))) {
            return OTHER;
        }
        return properties.containsKey(Symbol.valueOf("ngrid-jms")) ? NGRID_JMS : QPID_JMS;
    }

    /** Whether the client is Qpid JMS, whose credit stands for the size of a buffer and not for a demand of its application. */
    public boolean isJms() {
        return this != OTHER;
    }
}
