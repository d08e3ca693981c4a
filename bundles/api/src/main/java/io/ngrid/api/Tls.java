package io.ngrid.api;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings that encrypt traffic between nodes and authenticate them to each other. The files are reloaded when
 * they change.
 *
 * @param certificate this node's certificate and any intermediate certificates, as a PEM file or a PKCS12 file that
 *     also contains the key; {@code null} disables TLS
 * @param key the private key as a PEM or PKCS12 file, or {@code null} if it is in the certificate file
 * @param trusted the certificates of the authorities that are trusted to issue node certificates, as a PEM or PKCS12
 *     file
 * @param passwordFile a file whose first line is the password of the PKCS12 files, or {@code null} if they have no
 *     password
 * @param verify the identity against which peer certificates are verified
 * @param protocols the allowed TLS versions, or an empty list for the JDK defaults
 * @param ciphers the allowed cipher suites, or an empty list for the JDK defaults
 */
public record Tls(
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable Path trusted,
        @Nullable Path passwordFile,
        TlsVerify verify,
        List<String> protocols,
        List<String> ciphers) {
    /** Settings that disable TLS. */
    public static final Tls NONE = new Tls(null, null, null, null, TlsVerify.ADDRESS, List.of(), List.of());

    /**
     * Creates the settings and checks that they are complete.
     *
     * @throws ConfigurationException if a required setting is missing; the message names it
     */
    public Tls {
        Objects.requireNonNull(verify);
        protocols = List.copyOf(protocols);
        ciphers = List.copyOf(ciphers);
        if (certificate == null && (key != null || trusted != null)) {
            throw new ConfigurationException((key != null ? "tls.key" : "tls.trusted")
                    + " has no effect without tls.certificate: set it to this node's certificate file");
        }
        if (certificate != null && trusted == null) {
            throw new ConfigurationException(
                    "tls.certificate has no effect without tls.trusted: set it to the file of trusted CA certificates");
        }
    }

    /**
     * Returns whether TLS is enabled.
     *
     * @return {@code true} if a certificate is configured
     */
    public boolean isOn() {
        return certificate != null;
    }
}
