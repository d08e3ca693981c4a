package io.ngrid.spi.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/** An immutable snapshot of a port's key, certificate and trusted authorities. */
public final class Credentials {
    private static final byte[] PROBE = {1, 2, 3};
    private static final PSSParameterSpec PSS =
            new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1);

    private final TlsSettings settings;
    private final TlsFiles.KeyEntry own;
    private final Set<X509Certificate> trusted;
    private final CertificatePath path;
    private final PeerTrustManager trust;
    private final SSLContext context;

    private Credentials(TlsSettings settings, TlsFiles.KeyEntry own, Set<X509Certificate> trusted)
            throws GeneralSecurityException, IOException {
        this.settings = settings;
        this.own = own;
        this.trusted = trusted;
        this.path = CertificatePath.of(own.chain(), trusted);
        this.trust = new PeerTrustManager(trusted, settings);
        this.context = SSLContext.getInstance("TLS");
        context.init(keyManagers(), new TrustManager[] {trust}, null);
    }

    /**
     * Builds the credentials from the files.
     *
     * @throws IOException if the files do not match or cannot be used; the message names the setting and the file
     */
    public static Credentials of(TlsFiles files) throws IOException {
        TlsSettings settings = files.settings();
        TlsFiles.KeyEntry own = files.keyEntry();
        Set<X509Certificate> trusted = files.trusted();
        try {
            if (!matches(own.key(), own.chain().getFirst())) {
                throw new IOException("the key in "
                        + (settings.key() == null
                                ? "tls.certificate = " + settings.certificate()
                                : "tls.key = " + settings.key())
                        + " does not match the certificate in " + settings.certificate());
            }
            Credentials credentials = new Credentials(settings, own, trusted);
            credentials.engine(true); // fails on unsupported protocols and ciphers
            return credentials;
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be used with these files: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "tls.protocols = " + settings.protocols() + " or tls.ciphers = " + settings.ciphers()
                            + " is not allowed: " + e.getMessage() + "; this JDK supports " + supported(),
                    e);
        }
    }

    private static String supported() {
        try {
            SSLParameters all = SSLContext.getDefault().getSupportedSSLParameters();
            return String.join(", ", all.getProtocols()) + " and " + String.join(", ", all.getCipherSuites());
        } catch (GeneralSecurityException e) {
            return "none";
        }
    }

    static boolean matches(PrivateKey own, X509Certificate certificate) throws GeneralSecurityException {
        String algorithm = switch (own.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "DSA" -> "SHA256withDSA";
            default -> own.getAlgorithm();
        };
        Signature signature;
        byte[] signed;
        try {
            signature = Signature.getInstance(algorithm);
            if (algorithm.equals("RSASSA-PSS") && own instanceof RSAKey key) {
                signature.setParameter(key.getParams() == null ? PSS : key.getParams());
            }
            signature.initSign(own);
            signature.update(PROBE);
            signed = signature.sign();
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException(
                    "this JDK cannot sign with the " + own.getAlgorithm() + " key of tls.certificate (" + e.getMessage()
                            + "); use RSA, Ed25519, or EC with P-256, P-384 or P-521",
                    e);
        }
        try {
            signature.initVerify(certificate.getPublicKey());
            signature.update(PROBE);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Creates the engine for one end of a connection. A client needs a certificate if {@code tls.trusted} is set. */
    public SSLEngine engine(boolean client) {
        SSLEngine engine =
                // no peer address, so sessions are never resumed and every connection authenticates
                context.createSSLEngine();
        engine.setUseClientMode(client);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setNeedClientAuth(!client && settings.trusted() != null);
        if (!settings.protocols().isEmpty()) {
            parameters.setProtocols(settings.protocols().toArray(new String[0]));
        }
        if (!settings.ciphers().isEmpty()) {
            parameters.setCipherSuites(settings.ciphers().toArray(new String[0]));
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    KeyManager[] keyManagers() {
        return new KeyManager[] {new SingleKeyManager(own)};
    }

    /** The port's own certificate. */
    public X509Certificate certificate() {
        return own.chain().getFirst();
    }

    /** Describes the certificate and each of its issuers that is expired or not yet valid. */
    public List<String> validityProblems(Instant now) {
        return CertificatePath.validityProblems(path.certificates(), now);
    }

    X509Certificate firstToExpire() {
        return path.firstToExpire();
    }

    /** The earliest expiry of the certificate and its issuers. */
    public Instant expires() {
        return firstToExpire().getNotAfter().toInstant();
    }

    /** Whether a previously accepted chain is still trusted. Expiry is ignored. */
    public boolean stillAccepts(List<X509Certificate> chain) {
        return trust.stillAccepts(chain);
    }

    @Override
    public String toString() {
        return "certificate=\"" + CertificateNames.subject(certificate()) + "\" hosts=\""
                + CertificateNames.hosts(certificate()) + "\" expires=" + expires() + " authorities=" + trusted.size();
    }
}
