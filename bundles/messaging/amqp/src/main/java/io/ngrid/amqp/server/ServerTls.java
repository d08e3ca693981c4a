package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.spi.tls.TlsLoader;
import io.ngrid.spi.tls.TlsSettings;
import java.io.IOException;
import java.util.List;
import shaded.io.ngrid.amqp.netty.handler.ssl.SslHandler;

/** The server's TLS credentials, which follow their files. Established connections keep those with which they began. */
record ServerTls(TlsLoader loader) {
    /** Blocks. */
    static ServerTls load(AmqpConfig config) throws IOException {
        TlsSettings settings = new TlsSettings(
                config.get(AmqpSettings.TLS_CERTIFICATE).orElseThrow(),
                config.get(AmqpSettings.TLS_KEY).orElse(null),
                config.get(AmqpSettings.TLS_TRUSTED).orElse(null),
                config.get(AmqpSettings.TLS_PASSWORD_FILE).orElse(null),
                config.get(AmqpSettings.TLS_PROTOCOLS).orElse(List.of()),
                config.get(AmqpSettings.TLS_CIPHERS).orElse(List.of()),
                false);
        return new ServerTls(new TlsLoader("gateway=amqp", settings, TlsLoader.Checks.NONE));
    }

    SslHandler newHandler() {
        SslHandler handler = new SslHandler(loader.credentials().engine(false));
        handler.setHandshakeTimeoutMillis(0); // handshake.timeout covers it
        return handler;
    }
}
