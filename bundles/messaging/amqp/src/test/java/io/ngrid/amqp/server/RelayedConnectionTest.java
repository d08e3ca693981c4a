package io.ngrid.amqp.server;

import static io.ngrid.amqp.AmqpCluster.PASSWORD;
import static io.ngrid.amqp.AmqpCluster.USER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.amqp.Permission;
import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.spi.gateway.ClientRights.Use;
import io.ngrid.spi.gateway.RelaySocket;
import io.ngrid.spi.login.ClientHandshake;
import io.ngrid.spi.login.ClientHandshake.Outcome;
import io.ngrid.spi.login.ClientHandshake.Verdict;
import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The login of {@code ngrid-client} at the AMQP port, and the socket that its relay gets. */
class RelayedConnectionTest extends ScriptedServer {
    private final BlockingQueue<ScriptedRelay> relays = new LinkedBlockingQueue<>();

    @BeforeEach
    void provideNode() {
        backend.node = ScriptedRelay.node(relays);
    }

    /** A scripted relay does not read unless told to, so it would not notice that its client has left. */
    @AfterEach
    void closeConnections() {
        server().connections().forEach(connection -> connection.close("The test has ended"));
    }

    private Socket greet(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        track(new RawClient(socket));
        socket.getOutputStream().write(ClientHandshake.header());
        assertThat(socket.getInputStream().readNBytes(8)).isEqualTo(ClientHandshake.header());
        return socket;
    }

    private static Outcome logIn(Socket socket, String user, String password) throws IOException {
        socket.getOutputStream().write(ClientHandshake.login(user, password));
        return Outcome.read(new DataInputStream(socket.getInputStream()));
    }

    private Outcome logIn(String user, String password) throws IOException {
        return logIn(greet(server().port()), user, password);
    }

    private Socket accepted(String user) throws IOException {
        Socket socket = greet(server().port());
        assertThat(logIn(socket, user, PASSWORD).verdict()).isEqualTo(Verdict.ACCEPTED);
        return socket;
    }

    private static void assertUnavailable(Outcome outcome, String reason) {
        assertThat(outcome.verdict()).isEqualTo(Verdict.UNAVAILABLE);
        assertThat(outcome.reason()).contains(reason);
    }

    private static void assertClosed(ScriptedRelay relay, String reason) {
        assertThat(relay.closed).succeedsWithin(Timeouts.HANG).asString().contains(reason);
    }

    private static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }

    @Test
    void theBytesOfTheHandshakeNeverChange() {
        HexFormat hex = HexFormat.of();
        assertThat(hex.formatHex(ClientHandshake.header())).isEqualTo("4e47524944000001");
        assertThat(hex.formatHex(ClientHandshake.login("a", "b"))).isEqualTo("0000000c024e000000610062");
        assertThat(Arrays.stream(Verdict.values()).map(verdict -> hex.formatHex(new Outcome(verdict, "x").encode())))
                .containsExactly("0000000a024e00004178", "0000000a024e00005278", "0000000a024e00005578");
    }

    @Test
    void anOperatorSeesAndClosesAClient() throws IOException {
        Socket socket = accepted(USER);

        ClientConnection listed = server().connections().getFirst();
        assertThat(listed.clientId()).isEqualTo("client-1");
        assertThat(listed.user()).isEqualTo(USER);
        assertThat(listed.product()).isEqualTo("ngrid-client 1.13");
        assertThat(server().count(Counter.CONNECTIONS_ACCEPTED)).isOne();

        listed.close("An operator has closed it");
        assertClosed(relays.remove(), "An operator has closed it");
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
        assertThat(server().connections()).isEmpty();
    }

    @Test
    void aWrongPasswordAndAUserWithoutPermissionsGetTheSameLateRefusal() throws IOException {
        server();
        long start = System.nanoTime();
        Outcome wrong = logIn(USER, "guess");

        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(Handshake.PENALTY.toNanos());
        assertThat(wrong.verdict()).isEqualTo(Verdict.REFUSED);
        assertThat(logIn("stranger", PASSWORD)).isEqualTo(wrong);
        assertThat(server().count(Counter.LOGINS_FAILED)).isEqualTo(2);
        assertThat(relays).isEmpty();
    }

    @Test
    void aFailingRealmIsTemporary() throws IOException {
        start(config -> config.authenticator((_, _) -> {
            throw new IllegalStateException("The directory is down");
        }));

        assertUnavailable(logIn(USER, PASSWORD), "realm");
    }

    @Test
    void permissionsForMapsAloneAdmitAClientButNoAmqpConnection() throws IOException {
        start(config -> config.role("reader", Permission.READ, "prices"));

        accepted("reader");
        assertThat(socket().startSasl().sasl(RawClient.plain("reader", PASSWORD)))
                .isEqualTo(SaslCode.AUTH);
    }

    @Test
    void clientsShareConnectionsMaxWithAmqp() throws IOException {
        start(config -> config.settings(Map.of("connections.max", "2")));
        connect();
        Socket second = accepted(USER);

        assertUnavailable(logIn(USER, PASSWORD), "connections.max");
        assertThat(relays).hasSize(1);

        second.close();
        relays.element().socket.read();
        assertClosed(relays.remove(), "closed");
        accepted(USER);
    }

    @Test
    void aServerWithoutANodeIsUnavailable() throws IOException {
        backend.node = null;

        assertUnavailable(logIn(USER, PASSWORD), "node is not running");
    }

    @Test
    void anOutageSendsAwayAllButLocalLogins() throws IOException {
        start(config -> config.settings(Map.of("outage.timeout", "1ms")));
        LocalLogin local = server().issueLogin("job", Set.of("admin"));
        accepted(USER);

        backend.canServe = false;
        assertClosed(relays.remove(), "outage.timeout");
        assertUnavailable(logIn(USER, PASSWORD), "outage.timeout");
        assertThat(logIn(greet(URI.create(local.uri()).getPort()), "job", local.password())
                        .verdict())
                .isEqualTo(Verdict.ACCEPTED);

        local.close();
        assertClosed(relays.remove(), "revoked");
    }

    @Test
    void closingTheServerClosesItsClients() throws IOException {
        accepted(USER);

        server().close();

        assertClosed(relays.remove(), "The server is closing");
    }

    @Test
    void changedRulesAndRolesReachTheRelay() throws IOException {
        AtomicReference<Set<String>> roles = new AtomicReference<>(Set.of("shop"));
        start(config -> config.role("shop", Permission.LOCK, "a")
                .settings(Map.of("login.check.interval", "20ms"))
                .authenticator((_, _) -> roles.get()));
        accepted("ann");
        ScriptedRelay relay = relays.remove();
        assertThat(relay.rights.allows(Use.LOCK, "b")).isFalse();

        server().updateAccess(
                        AmqpCluster.config().role("shop", Permission.LOCK, "b").build());
        eventually(() -> relay.rights.allows(Use.LOCK, "b"));
        roles.set(Set.of("admin"));
        eventually(() -> relay.rights.allows(Use.LOCK, "c"));
        roles.set(Set.of());
        assertClosed(relay, "was removed");
    }

    @Test
    void aUserWhoLosesAllPermissionsLosesItsClients() throws IOException {
        start(config -> config.role("shop", Permission.LOCK, "a"));
        accepted("shop");

        server().updateAccess(AmqpCluster.config().build());

        assertClosed(relays.remove(), "no permission any more");
    }

    @Test
    void aLoginFrameHasALimit() throws IOException {
        int room = ClientHandshake.MAX_FRAME - ClientHandshake.login(USER, "").length;
        start(config -> config.authenticator((_, _) -> Set.of("admin")));
        assertThat(logIn(USER, "x".repeat(room)).verdict()).isEqualTo(Verdict.ACCEPTED);

        Socket socket = greet(server().port());
        socket.getOutputStream().write(ClientHandshake.login(USER, "x".repeat(room + 1)));

        assertThat(socket.getInputStream().read()).isEqualTo(-1);
        assertThat(server().count(Counter.CONNECTIONS_REFUSED)).isOne();
    }

    @Test
    void eachReadYieldsOneBoundedChunkIncludingBytesThatCameWithTheLogin() throws Exception {
        Socket socket = greet(server().port());
        byte[] sent = randomBytes(1 << 20);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(ClientHandshake.login(USER, PASSWORD));
        all.writeBytes(sent);
        CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
            try {
                all.writeTo(socket.getOutputStream());
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        assertThat(Outcome.read(new DataInputStream(socket.getInputStream())).verdict())
                .isEqualTo(Verdict.ACCEPTED);
        ScriptedRelay relay = relays.remove();

        ByteArrayOutputStream received = new ByteArrayOutputStream();
        while (received.size() < sent.length) {
            assertThat(relay.chunks).isEmpty();
            byte[] chunk = relay.read();
            assertThat(chunk.length).isBetween(1, RelaySocket.MAX_CHUNK);
            received.writeBytes(chunk);
        }

        assertThat(received.toByteArray()).isEqualTo(sent);
        assertThat(writing).succeedsWithin(Timeouts.HANG);
    }

    @Test
    void writesArriveInOrderBeforeTheEnd() throws IOException {
        Socket socket = accepted(USER);
        RelaySocket relayed = relays.remove().socket;
        byte[] large = randomBytes(1 << 20);
        CompletableFuture<Void> written = new CompletableFuture<>();

        relayed.write(large, () -> written.complete(null));
        assertThat(socket.getInputStream().readNBytes(large.length)).isEqualTo(large);
        assertThat(written).succeedsWithin(Timeouts.HANG);
        relayed.write(new byte[] {1}, () -> {});
        relayed.write(new byte[] {2}, () -> {});
        relayed.close("the node has closed");

        assertThat(socket.getInputStream().readAllBytes()).containsExactly(1, 2);
    }

    @Test
    void aClientThatTakesNothingIsClosed() throws IOException {
        accepted(USER);
        RelaySocket relayed = relays.remove().socket;
        CompletableFuture<Void> written = new CompletableFuture<>();

        relayed.write(new byte[32 << 20], () -> written.complete(null));
        relayed.close("the client has stopped reading");

        eventually(() -> server().context().connections().isEmpty());
        assertThat(written).isNotDone();
    }
}
