package io.ngrid.jms.provider;

import java.net.URI;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.apache.qpid.jms.JmsConnectionExtensions;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.provider.Provider;
import org.apache.qpid.jms.util.PropertyUtil;

/** A factory of Qpid JMS for one connection on a {@link NGridProvider}. */
public final class SingleUseFactory extends JmsConnectionFactory {
    /** The options, without their prefix, in which NGrid's factories differ from Qpid JMS. The constructor adds two that differ from an explicit value. */
    public static final Map<String, String> DEFAULTS = Map.of(
            "deserializationPolicy.allowList",
            "java.lang,java.math,java.time,java.util",
            // It applies if the application limits redeliveries, and makes a dead letter.
            "redeliveryPolicy.outcome",
            "REJECTED",
            // Other brokers allow dots and hyphens, and a check would also hide such properties of received messages.
            "validatePropertyNames",
            "false");

    /** Sorts options in the order in which they must be applied: the first two limit or overwrite more specific ones. */
    private static final Comparator<String> ORDER = Comparator.comparing(
                    (String option) -> !option.equals("prefetchPolicy.maxPrefetchSize"))
            .thenComparing(option -> !option.equals("prefetchPolicy.all"))
            .thenComparing(Comparator.naturalOrder());

    private static final long serialVersionUID = 1;

    private final transient NGridProvider provider;
    private final boolean transactedSendsWait;

    /** @param options valid options, including the defaults */
    public SingleUseFactory(NGridProvider provider, Map<String, String> options) {
        super("failover://ngrid");
        this.provider = provider;
        Map<String, String> all = new TreeMap<>(ORDER);
        all.put("prefetchPolicy.all", String.valueOf(DefaultPrefetch.MESSAGES));
        all.put("forceSyncSend", "true"); // otherwise a non-persistent send returns before NGrid has accepted it
        all.putAll(options);
        transactedSendsWait = Boolean.parseBoolean(options.get("forceSyncSend"));
        PropertyUtil.setProperties(this, all);
        if (options.keySet().stream().noneMatch(option -> option.startsWith("prefetchPolicy."))) {
            setPrefetchPolicy(new DefaultPrefetch());
        }
        setExtension(
                JmsConnectionExtensions.AMQP_OPEN_PROPERTIES.toString(),
                (connection, server) -> Map.of("ngrid-jms", 1));
    }

    @Override
    protected Provider createProvider(URI ignored) {
        if (transactedSendsWait) {
            provider.transactedSends().waitAlways();
        }
        return provider;
    }
}
