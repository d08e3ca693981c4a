package io.ngrid.api;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How the traffic between nodes is encrypted, and how nodes prove who they are. The files are read again when they change.
 *
 * @param certificate this node's certificate, with those between it and the authority: PEM, or PKCS12 with the key in it; null for
 *     no TLS
 * @param key the certificate's private key: PEM or PKCS12; null if it is in the file of the certificate
 * @param trusted certificates of the authorities whose nodes are let in: PEM or PKCS12
 * @param passwordFile a file whose first line is the password of the PKCS12 files, or null if they have none
 * @param verify what the certificates of the other nodes have to name
 * @param protocols versions of TLS that are allowed; empty for those that the JDK recommends
 * @param ciphers cipher suites that are allowed; empty for those that the JDK recommends
 */
public record Tls(
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable Path trusted,
        @Nullable Path passwordFile,
        TlsVerify verify,
        List<String> protocols,
        List<String> ciphers) {
    /** No TLS. */
    public static final Tls NONE = new Tls(null, null, null, null, TlsVerify.ADDRESS, List.of(), List.of());

    /**
     * Checks that nothing is missing.
     *
     * @throws ConfigurationException naming the setting that is
     */
    public Tls {
        Objects.requireNonNull(verify);
        protocols = List.copyOf(protocols);
        ciphers = List.copyOf(ciphers);
        if (certificate == null && (key != null || trusted != null)) {
            throw new ConfigurationException((key != null ? "tls.key" : "tls.trusted")
                    + " has no effect without tls.certificate: name the file of this node's certificate");
        }
        if (certificate != null && trusted == null) {
            throw new ConfigurationException(
                    "tls.certificate has no effect without tls.trusted: name the file of the authorities whose nodes are let in");
        }
    }

    /**
     * Whether there is TLS.
     *
     * @return true if a certificate is named
     */
    public boolean isOn() {
        return certificate != null;
    }
}
