package io.ngrid.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.ngrid.node.client.remote.Dialer;
import io.ngrid.spi.login.ClientHandshake;
import io.ngrid.spi.login.ClientHandshake.Outcome;
import io.ngrid.spi.login.ClientHandshake.Verdict;
import io.ngrid.spi.tls.ClientTls;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.tls.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dialer against servers that the tests play by hand. */
class SocketDialerTest {
    private static final Login LOGIN = Login.of("ann", "hunter2");

    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        server.setSoTimeout((int) Timeouts.HANG.toMillis());
    }

    @AfterEach
    void leavesNoThread() throws IOException {
        server.close();
        await().atMost(Timeouts.HANG)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().matches("ngrid-client-(read|write)")));
    }

    private ClientConfig.Builder config(String scheme) {
        return ClientConfig.builder()
                .addresses(scheme + "://grid.test:" + server.getLocalPort())
                .login(LOGIN);
    }

    private Socket accept() throws IOException {
        Socket socket = server.accept();
        socket.setSoTimeout((int) Timeouts.HANG.toMillis());
        return socket;
    }

    private static void answerHeader(Socket socket, byte[] answer) throws IOException {
        assertThat(socket.getInputStream().readNBytes(8)).isEqualTo(ClientHandshake.header());
        socket.getOutputStream().write(answer);
    }

    private static void answerLogin(Socket socket, byte[] answer) throws IOException {
        answerHeader(socket, ClientHandshake.header());
        assertThat(socket.getInputStream().readNBytes(LOGIN.frame().length)).isEqualTo(LOGIN.frame());
        socket.getOutputStream().write(answer);
    }

    @ParameterizedTest
    @CsvSource({"AMQP3100, 1.12.0 or older", "HTTP/1.1, not the AMQP port"})
    void aServerOfAnotherProtocolIsExplainedAndGetsNoPassword(String header, String reason) throws IOException {
        try (Attempt attempt = new Attempt(config("amqp"));
                Socket socket = accept()) {
            answerHeader(socket, header.getBytes(ISO_8859_1));

            attempt.assertRefused(reason);
            assertThat(socket.getInputStream().readAllBytes()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"amqp", "amqps"})
    void aBalancerWithoutServersIsNoRefusal(String scheme) throws IOException {
        try (Attempt attempt = new Attempt(config(scheme));
                Socket socket = accept()) {
            socket.shutdownOutput();

            attempt.assertFailedForNow(scheme.equals("amqp") ? "without an answer" : "handshake");
        }
    }

    @Test
    void anUnavailableServerIsNoRefusal() throws IOException {
        try (Attempt attempt = new Attempt(config("amqp"));
                Socket socket = accept()) {
            answerLogin(socket, new Outcome(Verdict.UNAVAILABLE, "it is full").encode());

            attempt.assertFailedForNow("it is full");
        }
    }

    @Test
    void theOutcomeHasALimit() throws IOException {
        try (Attempt attempt = new Attempt(config("amqp"));
                Socket socket = accept()) {
            answerLogin(socket, new Outcome(Verdict.ACCEPTED, "x".repeat(ClientHandshake.MAX_FRAME - 8)).encode());

            attempt.assertFailedForNow("malformed");
        }
    }

    @Test
    void closingEndsAnAttemptAtASilentServer() throws IOException {
        Attempt attempt = new Attempt(config("amqps"));
        try (Socket socket = accept()) {
            assertThat(socket.getInputStream().read()).isPositive();

            attempt.close();

            attempt.assertFailedForNow("closed");
        }
    }

    @Test
    void aFrozenServerBlocksNeitherWritesNorClosing(@TempDir Path directory) throws IOException {
        new CertificateAuthority().generate(directory, List.of("grid@grid.test"));
        Path files = directory.resolve("grid");
        ClientTls own = new ClientTls(null, files.resolve("certificate.pem"), files.resolve("key.pem"), null);
        Attempt attempt = new Attempt(config("amqps").tlsTrusted(files.resolve("trusted.pem")));
        try (Socket wire = accept()) {
            Socket socket = own.load().getSocketFactory().createSocket(wire, null, false);
            answerLogin(socket, new Outcome(Verdict.ACCEPTED, "").encode());
            Dialer.Connection connection = attempt.awaitLogin();

            assertTimeoutPreemptively(Timeouts.HANG, () -> {
                connection.write(new byte[] {1});
                connection.write(new byte[32 << 20]);
                assertThat(socket.getInputStream().readNBytes(2)).containsExactly(1, 0);
                attempt.close();
            });

            attempt.assertFailedForNow("closed");
        }
    }

    @Test
    void allAddressesOfANameTakeTurnsEvenIfItsAnswersRotate() throws IOException {
        List<InetAddress> all = List.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("127.0.0.2"));
        List<InetAddress> answer = new ArrayList<>(all);
        Endpoint endpoint = new Endpoint(Address.parse("grid.test"), _ -> {
            Collections.rotate(answer, 1);
            return answer.toArray(InetAddress[]::new);
        });

        assertThat(List.of(endpoint.next(endpoint.resolve()), endpoint.next(endpoint.resolve())))
                .containsExactlyInAnyOrderElementsOf(all);
    }
}
