package io.ngrid.management.findings;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.finding.FindingType;
import java.time.Instant;
import java.util.Optional;

/** The finding about a certificate that expires soon or has expired. */
final class CertificateFinding {
    private static final long DAY_MILLIS = 86_400_000;

    private CertificateFinding() {}

    /** The holder, which starts the summary, is the node or one of its gateways. An expiry of 0 means no certificate. */
    static Optional<Finding> of(String node, String holder, long expiryMillis, long nowMillis) {
        long left = expiryMillis - nowMillis;
        if (expiryMillis == 0 || left >= 30 * DAY_MILLIS) {
            return Optional.empty();
        }
        Finding finding = Finding.of(
                FindingType.CERTIFICATE,
                Subject.NODE,
                node,
                holder + " has a certificate that " + (left > 0 ? "expires in " + Units.rounded(left) : "has expired")
                        + " (" + Instant.ofEpochMilli(expiryMillis) + ").");
        return Optional.of(left < 7 * DAY_MILLIS ? finding : finding.asWarning());
    }
}
