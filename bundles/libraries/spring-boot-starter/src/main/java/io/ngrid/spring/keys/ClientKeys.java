package io.ngrid.spring.keys;

import io.ngrid.client.ClientConfig;
import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.Value;
import java.time.Duration;
import java.util.List;

/** Declares the properties {@code ngrid.client.*}. After a change, run {@code itests/bin/generate}. */
public final class ClientKeys {
    public static final String ADDRESSES = "addresses";
    public static final String USER = "user";
    public static final String PASSWORD = "password";

    /** It is shorter than the library's default, because the application starts anyway. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private static final Value<Duration> TIMEOUT = Value.duration("1ms", "365d");

    /** The first three have no parser, because its errors would repeat a value that can contain a password. */
    public static final List<ConfigKey<ClientConfig.Builder>> ALL = List.of(
            ConfigKey.<ClientConfig.Builder>readSeparately(ADDRESSES)
                    .described("The AMQP ports of the nodes, or of their load balancer. `HOST:PORT` uses TLS, and"
                            + " `amqp://HOST:PORT` plain text."),
            ConfigKey.<ClientConfig.Builder>readSeparately(USER).described("A user of the AMQP server."),
            ConfigKey.<ClientConfig.Builder>readSeparately(PASSWORD).described("The user's password."),
            ConfigKey.of("operation.timeout", TIMEOUT, ClientConfig.Builder::operationTimeout)
                    .byDefault("10s")
                    .described("The timeout of the calls that have no timeout parameter."),
            ConfigKey.of("connect.timeout", TIMEOUT, ClientConfig.Builder::connectTimeout)
                    .byDefault(CONNECT_TIMEOUT)
                    .described("How long the start waits for a node that serves the client."),
            ConfigKey.of("tls.trusted", Value.PATH, ClientConfig.Builder::tlsTrusted)
                    .described("The trusted certificates, in PEM or PKCS12. Empty: the JVM's trust store."),
            ConfigKey.of("tls.certificate", Value.PATH, ClientConfig.Builder::tlsCertificate)
                    .described("The client's certificate, if the server requires one."),
            ConfigKey.of("tls.key", Value.PATH, ClientConfig.Builder::tlsKey)
                    .described("The private key, if not in `tls.certificate`."),
            ConfigKey.of("tls.password.file", Value.PATH, ClientConfig.Builder::tlsPasswordFile)
                    .described("A file whose first line is the PKCS12 password."),
            ConfigKey.of("insecure", Value.FLAG, ClientConfig.Builder::insecure)
                    .byDefault(false)
                    .described("Allows `amqp://` beyond loopback. Use it only on a trusted network."));

    private ClientKeys() {}
}
