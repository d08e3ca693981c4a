package io.ngrid.transport.tls;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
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
import org.jspecify.annotations.Nullable;

/** The JDK's check of certificates, which says in a sentence why it refuses one. */
final class PeerTrust extends X509ExtendedTrustManager {
    private static final String ANY_KEY = "UNKNOWN"; // as the JDK names it to a trust manager in TLS 1.3

    private static final String NO_PATH = "PKIX path building failed";

    private final X509ExtendedTrustManager jdk;
    private final String advice;

    PeerTrust(Set<X509Certificate> authorities, String file) throws GeneralSecurityException {
        advice = authorities.stream().anyMatch(trusted -> trusted.getBasicConstraints() >= 0)
                ? ""
                : "; " + file
                        + " trusts only individual certificates. To trust the issuers of a PKCS12 key, extract them:"
                        + " openssl pkcs12 -in FILE -cacerts -nokeys -out ca.crt";
        KeyStore store = Credentials.emptyStore();
        int number = 0;
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("authority-" + number++, authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        jdk = Arrays.stream(factory.getTrustManagers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException("this JDK has no PKIX trust manager"));
    }

    /** Whether a chain that was accepted before still leads to an authority. That it has expired since is no reason to part. */
    boolean stillAccepts(List<X509Certificate> chain) {
        try {
            jdk.checkClientTrusted(chain.toArray(new X509Certificate[0]), ANY_KEY);
            return true;
        } catch (CertificateException e) {
            return cause(e, CertificateExpiredException.class) != null;
        }
    }

    private interface Check {
        void run() throws CertificateException;
    }

    private void explained(X509Certificate[] chain, Check check) throws CertificateException {
        try {
            check.run();
        } catch (CertificateException e) {
            // With the cause, of which the JDK makes the alert for the other end.
            throw new CertificateException(sentence(chain, e), e.getCause());
        }
    }

    private String sentence(X509Certificate[] chain, CertificateException refused) {
        X509Certificate certificate = chain[0];
        String name = "the certificate " + CertificateNames.subject(certificate);
        if (cause(refused, CertificateExpiredException.class) != null
                || cause(refused, CertificateNotYetValidException.class) != null) {
            List<String> problems = CertificatePath.validityProblems(List.of(chain), Instant.now());
            if (!problems.isEmpty()) {
                return String.join("; ", problems);
            }
        }
        String why = String.valueOf(refused.getMessage());
        return name + " was issued by " + CertificateNames.issuer(certificate)
                + (why.startsWith(NO_PATH)
                        ? ", and no authority in tls.trusted vouches for it" + advice
                        : ", and cannot be used: " + why);
    }

    static <T extends Throwable> @Nullable T cause(Throwable failure, Class<T> type) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < 20; depth++) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
            cause = cause.getCause();
        }
        return null;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        explained(chain, () -> jdk.checkClientTrusted(chain, authType, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        explained(chain, () -> jdk.checkServerTrusted(chain, authType, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        explained(chain, () -> jdk.checkClientTrusted(chain, authType, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        explained(chain, () -> jdk.checkServerTrusted(chain, authType, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        explained(chain, () -> jdk.checkClientTrusted(chain, authType));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        explained(chain, () -> jdk.checkServerTrusted(chain, authType));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0]; // a stranger need not know whom this node trusts
    }
}
