package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.settings.AmqpSettings;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends clients away while the node cannot serve for long, as in a minority, where they would otherwise wait although
 * other nodes work. Connections with an issued login stay, because they have no other node.
 */
final class OutageWatch implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(AmqpServer.class);

    private final ServerContext server;
    private long lastServing = System.nanoTime();

    OutageWatch(ServerContext server) {
        this.server = server;
    }

    @Override
    public void run() {
        Duration limit = server.config().get(AmqpSettings.OUTAGE_TIMEOUT);
        if (limit.isZero() || server.backend().canServe()) {
            lastServing = System.nanoTime();
            server.endOutage();
        } else if (System.nanoTime() - lastServing >= limit.toNanos()
                && server.outage().isEmpty()) {
            String reason = "The node has been starting, stopped or without a quorum for outage.timeout ("
                    + limit.toMillis() + " ms), so AMQP clients must use another node";
            LOG.warn("{}", reason);
            server.beginOutage(reason);
        }
    }
}
