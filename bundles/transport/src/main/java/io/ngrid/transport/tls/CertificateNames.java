package io.ngrid.transport.tls;

import io.netty.util.NetUtil;
import io.ngrid.api.Printable;
import java.net.IDN;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The names in a certificate: the DNS and IP subject alternative names, and the common name. Matching follows RFC 6125,
 * where a wildcard matches the first label of a host name.
 */
final class CertificateNames {
    private static final int DNS = 2;
    private static final int IP = 7;

    private CertificateNames() {}

    static boolean matchesHost(X509Certificate certificate, String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            return alternatives(certificate, IP).stream()
                    .map(NetUtil::createByteArrayFromIpAddressString)
                    .anyMatch(named -> Arrays.equals(named, address));
        }
        String name = normalize(host);
        String parent = name.substring(name.indexOf('.') + 1);
        return alternatives(certificate, DNS).stream()
                .map(CertificateNames::normalize)
                .anyMatch(named -> named.equals(name) || (parent.indexOf('.') > 0 && named.equals("*." + parent)));
    }

    private static String normalize(String host) {
        try {
            return IDN.toASCII(host).toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        } catch (IllegalArgumentException e) {
            return host.toLowerCase(Locale.ROOT);
        }
    }

    static boolean matchesNode(X509Certificate certificate, String node) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(Rdn::getValue)
                            .anyMatch(node::equals);
        } catch (InvalidNameException e) {
            return false;
        }
    }

    /** The host names and addresses, for display. */
    static String hosts(X509Certificate certificate) {
        List<String> hosts = new ArrayList<>(alternatives(certificate, IP));
        hosts.addAll(alternatives(certificate, DNS));
        return hosts.isEmpty() ? "no address" : Printable.value(String.join(", ", hosts));
    }

    static String subject(X509Certificate certificate) {
        return Printable.value(certificate.getSubjectX500Principal().getName(X500Principal.RFC2253));
    }

    static String issuer(X509Certificate certificate) {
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
