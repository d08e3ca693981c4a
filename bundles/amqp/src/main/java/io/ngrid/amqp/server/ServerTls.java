package io.ngrid.amqp.server;

import io.netty.handler.ssl.SslHandler;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.api.Printable;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's TLS context, which follows its files. Established connections keep the one with which they began. */
final class ServerTls {
    private static final Logger LOG = LoggerFactory.getLogger(AmqpServer.class);
    private static final char[] NO_PASSWORD = new char[0];

    private final AmqpConfig config;
    private volatile @Nullable SSLContext context;
    private @Nullable TlsFiles loaded;

    ServerTls(AmqpConfig config) {
        this.config = config;
    }

    /** Blocks. Called by one thread at a time. If it throws, the previous context stays in use. */
    void reload() throws IOException {
        TlsFiles files = new TlsFiles(config);
        if (loaded != null && files.isSameAs(loaded)) {
            return;
        }
        KeyStore.PrivateKeyEntry identity = files.identity();
        try {
            SSLContext created = createContext(identity, files.trusted());
            var unused = newEngine(created);
            context = created;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("TLS cannot be set up; check the tls.* settings: " + e.getMessage(), e);
        }
        loaded = files;
        X509Certificate certificate = (X509Certificate) identity.getCertificate();
        LOG.info(
                "The AMQP server uses the certificate of {}, which is valid until {}",
                Printable.value(certificate.getSubjectX500Principal()),
                certificate.getNotAfter().toInstant());
    }

    private static SSLContext createContext(KeyStore.PrivateKeyEntry identity, List<Certificate> trusted)
            throws GeneralSecurityException, IOException {
        KeyStore keys = emptyStore();
        keys.setKeyEntry("server", identity.getPrivateKey(), NO_PASSWORD, identity.getCertificateChain());
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keyManagers.init(keys, NO_PASSWORD);
        KeyStore authorities = emptyStore();
        for (int i = 0; i < trusted.size(); i++) {
            authorities.setCertificateEntry("authority-" + i, trusted.get(i));
        }
        TrustManagerFactory trustManagers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trustManagers.init(authorities);
        SSLContext created = SSLContext.getInstance("TLS");
        created.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
        return created;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    SslHandler newHandler() {
        SslHandler handler = new SslHandler(newEngine(Objects.requireNonNull(context)));
        handler.setHandshakeTimeoutMillis(0); // handshake.timeout covers it
        return handler;
    }

    private SSLEngine newEngine(SSLContext source) {
        SSLEngine engine = source.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(config.tlsTrusted().isPresent());
        if (!config.tlsProtocols().isEmpty()) {
            engine.setEnabledProtocols(config.tlsProtocols().toArray(String[]::new));
        }
        if (!config.tlsCiphers().isEmpty()) {
            engine.setEnabledCipherSuites(config.tlsCiphers().toArray(String[]::new));
        }
        return engine;
    }
}
