package io.ngrid.spi.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A certificate and its issuers, up to the trusted authority. Unrelated certificates in the same files do not affect its expiry. */
record CertificatePath(List<X509Certificate> certificates) {
    private static final Comparator<X509Certificate> BY_EXPIRY = Comparator.comparing(X509Certificate::getNotAfter);

    static CertificatePath of(List<X509Certificate> chain, Set<X509Certificate> trusted) {
        List<X509Certificate> path = new ArrayList<>();
        X509Certificate next = chain.getFirst();
        while (next != null && !path.contains(next)) {
            X509Certificate last = next;
            path.add(last);
            next = issuer(last, trusted)
                    .or(() -> trusted.contains(last) ? Optional.empty() : issuer(last, chain))
                    .orElse(null);
        }
        return new CertificatePath(List.copyOf(path));
    }

    private static Optional<X509Certificate> issuer(
            X509Certificate certificate, Collection<X509Certificate> candidates) {
        return candidates.stream()
                .filter(candidate -> isIssuedBy(certificate, candidate))
                .max(BY_EXPIRY);
    }

    static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    X509Certificate firstToExpire() {
        return Collections.min(certificates, BY_EXPIRY);
    }

    /** Describes each certificate that is expired or not yet valid, starting at the leaf. */
    static List<String> validityProblems(List<X509Certificate> certificates, Instant now) {
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < certificates.size(); i++) {
            X509Certificate certificate = certificates.get(i);
            String name =
                    (i == 0 ? "the certificate " : "the issuer certificate ") + CertificateNames.subject(certificate);
            Instant start = certificate.getNotBefore().toInstant();
            Instant end = certificate.getNotAfter().toInstant();
            if (now.isAfter(end)) {
                problems.add(name + " has expired (" + end + "): renew it");
            } else if (now.isBefore(start)) {
                problems.add(name + " is not valid before " + start + ": compare the clocks of the machines");
            }
        }
        return problems;
    }
}
