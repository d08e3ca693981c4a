package io.ngrid.spi.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Wraps the JDK's trust manager to explain in one sentence why a certificate is rejected. */
final class PeerTrustManager extends X509ExtendedTrustManager {
    private static final String ANY_KEY = "UNKNOWN"; // the auth type that the JDK passes in TLS 1.3

    private final X509ExtendedTrustManager delegate;
    private final String advice;
    private final boolean betweenNodes;

    PeerTrustManager(Set<X509Certificate> authorities, TlsSettings settings)
            throws GeneralSecurityException, IOException {
        betweenNodes = settings.betweenNodes();
        advice = authorities.stream().anyMatch(trusted -> trusted.getBasicConstraints() >= 0)
                ? ""
                : "; " + settings.trusted()
                        + " trusts only individual certificates. To trust the issuers of a PKCS12 key, extract them:"
                        + " openssl pkcs12 -in FILE -cacerts -nokeys -out ca.crt";
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        int number = 0;
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("authority-" + number++, authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        delegate = Arrays.stream(factory.getTrustManagers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException("this JDK has no PKIX trust manager"));
    }

    /**
     * Whether a previously accepted chain still leads to a trusted authority. Expiry alone is no reason to disconnect.
     */
    boolean stillAccepts(List<X509Certificate> chain) {
        try {
            delegate.checkClientTrusted(chain.toArray(new X509Certificate[0]), ANY_KEY);
            return true;
        } catch (CertificateException e) {
            return Causes.find(e, CertificateExpiredException.class) != null;
        }
    }

    private interface Check {
        void run() throws CertificateException;
    }

    private void explained(X509Certificate[] chain, Check check) throws CertificateException {
        try {
            check.run();
        } catch (CertificateException e) {
            // Keep the cause, from which the JDK derives the alert for the peer.
            throw new CertificateException(explain(chain, e), e.getCause());
        }
    }

    private String explain(X509Certificate[] chain, CertificateException refused) {
        X509Certificate certificate = chain[0];
        String name = "the certificate " + CertificateNames.subject(certificate);
        if (Causes.find(refused, CertificateExpiredException.class) != null
                || Causes.find(refused, CertificateNotYetValidException.class) != null) {
            List<String> problems = CertificatePath.validityProblems(List.of(chain), Instant.now());
            if (!problems.isEmpty()) {
                return String.join("; ", problems);
            }
        }
        return name + " was issued by " + CertificateNames.issuer(certificate)
                + (Causes.find(refused, CertPathBuilderException.class) != null
                        ? ", and no authority in tls.trusted vouches for it" + advice
                        : ", and cannot be used: " + refused.getMessage());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        explained(chain, () -> delegate.checkClientTrusted(chain, authType, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        explained(chain, () -> delegate.checkServerTrusted(chain, authType, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        explained(chain, () -> delegate.checkClientTrusted(chain, authType, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        explained(chain, () -> delegate.checkServerTrusted(chain, authType, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        explained(chain, () -> delegate.checkClientTrusted(chain, authType));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        explained(chain, () -> delegate.checkServerTrusted(chain, authType));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        // A node reveals nothing to unauthenticated peers. A client may need the names to select its certificate.
        return betweenNodes ? new X509Certificate[0] : delegate.getAcceptedIssuers();
    }
}
