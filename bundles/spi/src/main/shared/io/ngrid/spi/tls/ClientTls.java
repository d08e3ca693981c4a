package io.ngrid.spi.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The {@code tls.*} files of a client. They have the formats of a port's files.
 *
 * @param trusted null for the JVM's trust store
 * @param certificate null if the client has none
 */
public record ClientTls(
        @Nullable Path trusted,
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable Path passwordFile) {
    /**
     * Reads the files, and blocks for that. The caller must have the host name verified.
     *
     * @throws IOException if they cannot be used; the message names the setting and the file
     */
    public SSLContext load() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers(), trustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be used: " + e.getMessage(), e);
        }
    }

    private KeyManager @Nullable [] keyManagers() throws IOException {
        if (certificate == null) {
            return null;
        }
        TlsSettings own = new TlsSettings(certificate, key, null, passwordFile, List.of(), List.of(), false);
        return Credentials.of(TlsFiles.read(own)).keyManagers();
    }

    private TrustManager @Nullable [] trustManagers() throws IOException, GeneralSecurityException {
        if (trusted == null) {
            return null;
        }
        TlsFiles files = TlsFiles.readTrusted(trusted, passwordFile);
        return new TrustManager[] {new PeerTrustManager(files.trusted(), files.settings())};
    }
}
