package io.ngrid.client;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.tls.ClientTls;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The immutable, validated configuration of a client. Only the addresses and the login are required.
 *
 * <p>By default, a client uses TLS, trusts the authorities of the JVM's trust store, and requires that the server's certificate contains the host
 * of the address. It reads its TLS files again for each connection, so renewed files need no restart.
 *
 * @since 1.13
 */
public final class ClientConfig {
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
    private static final Duration MAX_TIMEOUT = Duration.ofDays(30);

    private final List<Address> addresses;
    private final Login login;
    private final Duration operationTimeout;
    private final Duration connectTimeout;
    private final ClientTls tls;
    private final boolean insecure;

    private ClientConfig(Builder builder) {
        if (builder.addresses.isEmpty() || builder.login == null) {
            throw new ConfigurationException("A client needs addresses and a login: call addresses() and login()");
        }
        addresses = builder.addresses;
        login = builder.login;
        operationTimeout = checked("operation.timeout", builder.operationTimeout);
        connectTimeout = checked("connect.timeout", builder.connectTimeout);
        tls = new ClientTls(builder.trusted, builder.certificate, builder.key, builder.passwordFile);
        insecure = builder.insecure;
        checkTls();
    }

    private static Duration checked(String setting, Duration timeout) {
        if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new ConfigurationException(setting + " = " + timeout + " is not allowed; allowed: "
                    + Printable.duration(MIN_TIMEOUT) + " to " + Printable.duration(MAX_TIMEOUT));
        }
        return timeout;
    }

    private void checkTls() {
        if (tls.key() != null && tls.certificate() == null) {
            throw new ConfigurationException(
                    "tls.key has no effect without tls.certificate: set it to the client's certificate file");
        }
        if ((tls.trusted() != null || tls.certificate() != null)
                && addresses.stream().noneMatch(Address::tls)) {
            throw new ConfigurationException(
                    "The TLS files have no effect, because amqp:// selects plain text: remove it from the addresses");
        }
    }

    /**
     * Returns a builder with the defaults.
     *
     * @return a new builder
     */
    public static Builder builder() {
        return new Builder();
    }

    List<Address> addresses() {
        return addresses;
    }

    Login login() {
        return login;
    }

    Duration operationTimeout() {
        return operationTimeout;
    }

    Duration connectTimeout() {
        return connectTimeout;
    }

    ClientTls tls() {
        return tls;
    }

    /** Whether the password may go to the IP address to which an address has resolved. */
    boolean permits(Address address, InetAddress resolved) {
        return address.tls() || insecure || resolved.isLoopbackAddress();
    }

    /** Returns the user and the addresses, without the password. */
    @Override
    public String toString() {
        return login + " at " + addresses;
    }

    /** A builder for {@link ClientConfig}. It is not thread-safe. */
    public static final class Builder {
        private List<Address> addresses = List.of();
        private @Nullable Login login;
        private Duration operationTimeout = Duration.ofSeconds(10);
        private Duration connectTimeout = Duration.ofSeconds(30);
        private @Nullable Path trusted;
        private @Nullable Path certificate;
        private @Nullable Path key;
        private @Nullable Path passwordFile;
        private boolean insecure;

        private Builder() {}

        /**
         * Sets the AMQP ports of the nodes, or of their load balancer. The client connects to no others. It resolves a name for each attempt, as far
         * as the JVM's cache allows, and uses all its IP addresses in turn.
         *
         * <ul>
         *   <li>{@code HOST:PORT} and {@code amqps://HOST:PORT} use TLS. The default port is 5671.
         *   <li>{@code amqp://HOST:PORT} uses plain text, which requires a loopback address or {@link #insecure}. The default port is 5672.
         * </ul>
         *
         * @param value addresses separated by commas, with IPv6 addresses in brackets
         * @return this builder
         * @throws ConfigurationException if an address is malformed
         */
        public Builder addresses(String value) {
            if (value.contains("@") || value.contains("?")) {
                // Without the value, which may contain a password.
                throw new ConfigurationException(
                        "The addresses of a client cannot have a user, a password or options: pass the login separately");
            }
            addresses = Stream.of(value.strip().replaceFirst(",$", "").split(",", -1))
                    .map(text -> Address.parse(text.strip()))
                    .distinct()
                    .toList();
            return this;
        }

        /**
         * Sets the user and its password.
         *
         * @param value the login
         * @return this builder
         */
        public Builder login(Login value) {
            login = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the timeout of the operations that have no timeout parameter, as {@code operation.timeout} does on a node.
         *
         * @param value from 1 ms to 30 days; the default is 10 s
         * @return this builder
         */
        public Builder operationTimeout(Duration value) {
            operationTimeout = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets how long {@link NGridClients#connect(ClientConfig)} waits for a node that serves the client. A connected client replaces a lost
         * connection for as long as it is open.
         *
         * @param value from 1 ms to 30 days; the default is 30 s
         * @return this builder
         */
        public Builder connectTimeout(Duration value) {
            connectTimeout = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets {@code tls.trusted}, the certificates that the client trusts in place of the JVM's trust store.
         *
         * @param file in PEM or PKCS12, such as the cluster's {@code trusted.pem}
         * @return this builder
         */
        public Builder tlsTrusted(Path file) {
            trusted = Objects.requireNonNull(file);
            return this;
        }

        /**
         * Sets {@code tls.certificate}, the client's own certificate. It is needed only if the server sets {@code tls.trusted}.
         *
         * @param file in PEM or PKCS12, with the certificate's issuers, and with its key unless {@link #tlsKey} is set
         * @return this builder
         */
        public Builder tlsCertificate(Path file) {
            certificate = Objects.requireNonNull(file);
            return this;
        }

        /**
         * Sets {@code tls.key}, the private key of {@link #tlsCertificate}.
         *
         * @param file in PEM or PKCS12
         * @return this builder
         */
        public Builder tlsKey(Path file) {
            key = Objects.requireNonNull(file);
            return this;
        }

        /**
         * Sets {@code tls.password.file}, for the files in PKCS12.
         *
         * @param file a file whose first line is their password
         * @return this builder
         */
        public Builder tlsPasswordFile(Path file) {
            passwordFile = Objects.requireNonNull(file);
            return this;
        }

        /**
         * Allows {@code amqp://} addresses beyond loopback, to which the password and all data travel unencrypted. Use it only on a trusted
         * network. It does not affect the addresses with TLS.
         *
         * @param value the default is false
         * @return this builder
         */
        public Builder insecure(boolean value) {
            insecure = value;
            return this;
        }

        /**
         * Validates the settings. It reads no file, and resolves no name.
         *
         * @return the configuration
         * @throws ConfigurationException if a setting is missing or invalid
         */
        public ClientConfig build() {
            return new ClientConfig(this);
        }
    }
}
