package io.ngrid.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.login.ClientHandshake;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No test here opens a socket. */
class ClientConfigTest {
    private static final String PASSWORD = "hunter2";

    private static ClientConfig.Builder config(String addresses) {
        return ClientConfig.builder().addresses(addresses).login(Login.of("ann", PASSWORD));
    }

    private static void assertRefused(ThrowingCallable call, String reason) {
        assertThatThrownBy(call)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining(PASSWORD);
    }

    @ParameterizedTest
    @CsvSource({
        "grid:1, true, grid, 1",
        "grid, true, grid, 5671",
        "amqps://grid-1.example:65535, true, grid-1.example, 65535",
        "amqp://grid, false, grid, 5672",
        "amqp://[::1]:7, false, ::1, 7"
    })
    void onlyTheSchemeAmqpSelectsPlainText(String text, boolean tls, String host, int port) {
        Address expected = new Address(tls, host, port);

        assertThat(config(" " + text + " , " + expected).build().addresses()).containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",", "a,,b", "a:0", "a:65536", "a:x", "tcp://a:1", "::1", "a b", "amqp://"})
    void refusesAMalformedAddress(String text) {
        assertRefused(() -> config(text), "HOST:PORT");
    }

    @Test
    void plainTextLeavesLoopbackOnlyWithInsecure() {
        InetAddress remote = InetAddress.ofLiteral("192.0.2.1");
        Address plain = Address.parse("amqp://grid");
        ClientConfig safe = config("amqp://grid").build();

        assertThat(safe.permits(plain, remote)).isFalse();
        assertThat(safe.permits(plain, InetAddress.getLoopbackAddress())).isTrue();
        assertThat(safe.permits(Address.parse("grid"), remote)).isTrue();
        assertThat(config("amqp://grid").insecure(true).build().permits(plain, remote))
                .isTrue();
    }

    @Test
    void refusesMissingAndIneffectiveSettings() {
        Path file = Path.of("file.pem");
        assertRefused(() -> ClientConfig.builder().addresses("grid").build(), "login()");
        assertRefused(() -> config("grid").operationTimeout(Duration.ZERO).build(), "operation.timeout");
        assertRefused(() -> config("grid").connectTimeout(Duration.ofDays(31)).build(), "connect.timeout");
        assertRefused(() -> config("grid").tlsKey(file).build(), "tls.certificate");
        assertRefused(() -> config("amqp://grid").tlsTrusted(file).build(), "plain text");
    }

    @Test
    void noTextShowsThePassword() {
        assertThat(config("grid").build()).hasToString("ann at [grid:5671]");
        assertRefused(() -> config("amqps://ann:" + PASSWORD + ",x@grid"), "login separately");
        assertRefused(() -> config("grid?jms.password=" + PASSWORD), "login separately");
        assertRefused(() -> Login.of("", PASSWORD), "needs a user");
        assertRefused(() -> Login.of("ann", PASSWORD + "\0"), "NUL");
        assertRefused(() -> Login.of("ann", PASSWORD.repeat(ClientHandshake.MAX_FRAME)), "too long");
    }

    @Test
    void ignoresATrailingComma() {
        assertThat(ClientConfig.builder()
                        .addresses("a:1, b:2, ")
                        .login(Login.of("user", "password"))
                        .build()
                        .addresses())
                .map(Address::toString)
                .containsExactly("a:1", "b:2");
    }

    @Test
    void explainsAMissingPassword() {
        assertThatThrownBy(() -> Login.of("user", null))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("needs a user and a password");
    }
}
