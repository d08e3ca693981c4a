package io.ngrid.amqp.transaction;

import io.ngrid.amqp.link.Client;
import java.util.Map;
import org.apache.qpid.protonj2.types.Symbol;

/** Recognizes the Qpid JMS client, whose transactions need special treatment. */
final class QpidJms {
    private QpidJms() {}

    static boolean is(Client client) {
        Map<Symbol, Object> properties = client.connection().getRemoteProperties();
        return properties != null && "QpidJMS".equals(properties.get(Symbol.valueOf("product")));
    }
}
