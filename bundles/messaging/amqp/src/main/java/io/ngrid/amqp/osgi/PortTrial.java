package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.amqp.server.CallerThreads;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.GatewayHealth;
import java.time.Instant;
import java.util.Optional;

/** Finds out whether a configuration's host, port and TLS files work, before clients are disconnected for it. */
final class PortTrial {
    private PortTrial() {}

    /**
     * Starts and closes a server that has no node and admits no user.
     *
     * @param heldPort the port of the running server, in whose place a free one is tried
     * @throws ConfigurationException if the server cannot listen, or its certificate has expired
     */
    static void run(AmqpFile file, int heldPort) {
        int port = file.config().get(AmqpSettings.PORT);
        try (AmqpServer trial = AmqpServers.start(file.withoutUsers(port > 0 && port == heldPort ? 0 : port))) {
            Optional<ConfigurationException> failure = failure(trial, file.config());
            if (failure.isPresent()) {
                throw failure.get();
            }
            long expiry = ((GatewayHealth) trial).health().certificateExpiryMillis();
            if (expiry > 0 && expiry < System.currentTimeMillis()) {
                throw new ConfigurationException(
                        "tls.certificate has expired at " + Instant.ofEpochMilli(expiry) + "; renew it");
            }
        } finally {
            CallerThreads.clean();
        }
    }

    /** Returns why a server does not listen although its configuration has a port. */
    static Optional<ConfigurationException> failure(AmqpServer server, AmqpConfig config) {
        if (config.get(AmqpSettings.PORT) == AmqpConfig.OFF || server.port() >= 0) {
            return Optional.empty();
        }
        // The server is closed after this, so its promise to try again does not hold.
        String cause = server.problem().orElse("").replaceFirst(".* keeps trying: ", "");
        return Optional.of(
                new ConfigurationException(
                        "the server cannot listen on port " + config.get(AmqpSettings.PORT) + " of "
                                + Printable.value(config.get(AmqpSettings.HOST)) + " (" + cause
                                + "); correct host, port or the tls keys, or remove the cause and restart the bundle io.ngrid.amqp"));
    }
}
