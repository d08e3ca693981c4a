package io.ngrid.spi.tls;

import io.ngrid.api.Tls;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The {@code tls.*} settings of one port, with the meanings that they have in {@link Tls}.
 *
 * @param trusted null if the other end needs no certificate
 * @param betweenNodes whether the other end is a node. Nodes may share one key store as their trust store, and have only
 *     one certificate, so they need not know the port's authorities to select it
 */
public record TlsSettings(
        Path certificate,
        @Nullable Path key,
        @Nullable Path trusted,
        @Nullable Path passwordFile,
        List<String> protocols,
        List<String> ciphers,
        boolean betweenNodes) {
    /** The settings of a node's port, which must have TLS turned on. */
    public static TlsSettings of(Tls tls) {
        Path certificate = Objects.requireNonNull(tls.certificate());
        return new TlsSettings(
                certificate, tls.key(), tls.trusted(), tls.passwordFile(), tls.protocols(), tls.ciphers(), true);
    }
}
