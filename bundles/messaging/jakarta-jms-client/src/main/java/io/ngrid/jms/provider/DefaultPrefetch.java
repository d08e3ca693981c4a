package io.ngrid.jms.provider;

import java.util.Map;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.policy.JmsDefaultPrefetchPolicy;
import org.apache.qpid.jms.provider.amqp.AmqpConsumer;
import org.apache.qpid.proton.amqp.Symbol;

/**
 * Sizes the buffers of a connection that has no prefetch option. Credit counts only messages, so a large buffer is safe only on a link
 * whose server also limits the bytes. After a failover, the server may be an older one that does not.
 */
final class DefaultPrefetch extends JmsDefaultPrefetchPolicy {
    static final int MESSAGES = 100;

    private static final int MESSAGES_IF_LIMITED = 1_000;
    private static final Symbol LIMITED = Symbol.valueOf("ngrid-limits-prefetch");

    DefaultPrefetch() {
        setAll(MESSAGES);
    }

    @Override
    public DefaultPrefetch copy() {
        return new DefaultPrefetch();
    }

    /** Call this on the I/O thread when a consumer's link has opened, before it grants credit. */
    static void resize(JmsConsumerInfo consumer) {
        boolean isOnDemand = consumer.getPrefetchSize() == 0;
        if (!isOnDemand
                && Buffers.tracks(consumer)
                && consumer.getId().getProviderHint() instanceof AmqpConsumer link) {
            Map<Symbol, Object> properties = link.getEndpoint().getRemoteProperties();
            consumer.setPrefetchSize(
                    properties != null && properties.containsKey(LIMITED) ? MESSAGES_IF_LIMITED : MESSAGES);
        }
    }
}
