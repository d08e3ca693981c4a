package io.ngrid.spi.tls;

import io.ngrid.api.Printable;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** The names in a certificate. */
public final class CertificateNames {
    private static final int DNS = 2;
    private static final int IP = 7;

    private CertificateNames() {}

    /** The IP addresses among the subject alternative names. */
    public static List<String> addresses(X509Certificate certificate) {
        return alternatives(certificate, IP);
    }

    /** The host names among the subject alternative names. */
    public static List<String> dnsNames(X509Certificate certificate) {
        return alternatives(certificate, DNS);
    }

    /** Whether the certificate lists a host name or address itself, and not only through a wildcard. */
    public static boolean lists(X509Certificate certificate, String host) {
        try {
            // The JDK does not look up a name that has a colon, and prints all IPv6 addresses in one form.
            String address = host.contains(":") ? InetAddress.getByName(host).getHostAddress() : host;
            return addresses(certificate).contains(address)
                    || dnsNames(certificate).stream().anyMatch(host::equalsIgnoreCase);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** The host names and addresses, for display. */
    public static String hosts(X509Certificate certificate) {
        List<String> hosts = new ArrayList<>(addresses(certificate));
        hosts.addAll(dnsNames(certificate));
        return hosts.isEmpty() ? "no address" : Printable.value(String.join(", ", hosts));
    }

    /** The subject, for display. */
    public static String subject(X509Certificate certificate) {
        return Printable.value(certificate.getSubjectX500Principal().getName(X500Principal.RFC2253));
    }

    /** The issuer, for display. */
    public static String issuer(X509Certificate certificate) {
        return Printable.value(certificate.getIssuerX500Principal().getName(X500Principal.RFC2253));
    }

    private static List<String> alternatives(X509Certificate certificate, int type) {
        Collection<List<?>> names;
        try {
            names = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException e) {
            return List.of();
        }
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.get(0).equals(type) && name.get(1) instanceof String)
                        .map(name -> (String) name.get(1))
                        .toList();
    }
}
