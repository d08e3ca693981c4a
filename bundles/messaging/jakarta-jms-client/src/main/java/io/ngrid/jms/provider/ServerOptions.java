package io.ngrid.jms.provider;

import java.util.HashMap;
import java.util.Map;
import org.apache.qpid.jms.provider.amqp.AmqpProvider;
import org.apache.qpid.jms.transports.TransportOptions;
import org.apache.qpid.jms.util.PropertyUtil;
import org.jspecify.annotations.Nullable;

/** Applies the options {@code amqp.*} and {@code transport.*}. They stay out of addresses and errors, because some are passwords. */
public final class ServerOptions {
    private ServerOptions() {}

    /** Returns an object on which an option can be tried, or null if the option has another prefix. */
    public static @Nullable Object probe(String key) {
        if (key.startsWith("amqp.")) {
            return new AmqpProvider(null, null, null);
        }
        return key.startsWith("transport.") ? new TransportOptions() : null;
    }

    static <T> T apply(Map<String, String> options, String prefix, T target) {
        PropertyUtil.setProperties(target, PropertyUtil.filterProperties(new HashMap<>(options), prefix));
        return target;
    }
}
