package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.testlog.LogCapture;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.security.SaslChallenge;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.security.SaslInit;
import org.apache.qpid.protonj2.types.security.SaslOutcome;
import org.apache.qpid.protonj2.types.security.SaslResponse;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.junit.jupiter.api.Test;
import shaded.io.ngrid.amqp.netty.buffer.ByteBuf;
import shaded.io.ngrid.amqp.netty.buffer.ByteBufUtil;
import shaded.io.ngrid.amqp.netty.channel.embedded.EmbeddedChannel;

class LoginTest extends ScriptedServer {
    @Test
    void refusesAClientThatSkipsSaslOrSpeaksAnotherProtocol() throws IOException {
        for (byte[] header : List.of(ServerConnection.AMQP_HEADER, "GET / HT".getBytes(StandardCharsets.UTF_8))) {
            RawClient client = socket();
            client.write(header);
            assertThat(client.finish()).isEqualTo(RawClient.SASL_HEADER);
        }
        assertThat(server().count(Counter.CONNECTIONS_REFUSED)).isEqualTo(2);
    }

    @Test
    void refusesAnonymousLoginsAndFramesBeforeTheLogin() throws IOException {
        SaslInit anonymous = new SaslInit().setMechanism(Symbol.valueOf("ANONYMOUS"));
        assertThat(socket().startSasl().sasl(anonymous)).isEqualTo(SaslCode.AUTH);

        RawClient early = socket().startSasl();
        early.send(RawClient.openFrame());
        assertThat(early.finish()).isEmpty();
        assertThat(server().count(Counter.CONNECTIONS_ACCEPTED)).isZero();
    }

    @Test
    void tellsWrongCredentialsFromAnAuthenticatorThatIsDown() throws IOException {
        start(config -> config.authenticator(Authenticator.of("ann", "pw", "admin")
                .or(Authenticator.of("viewer", "pw", "viewer"))
                .or((user, password) -> {
                    if (user.equals("down")) {
                        throw new IOException("no directory");
                    }
                    return Set.of();
                })));
        Map<String, SaslCode> outcomes = Map.of(
                "\0ann\0pw", SaslCode.OK,
                "ann\0ann\0pw", SaslCode.OK,
                "\0ann\0wrong", SaslCode.AUTH,
                "\0ann\0", SaslCode.AUTH,
                "root\0ann\0pw", SaslCode.AUTH,
                "\0viewer\0pw", SaslCode.AUTH,
                "garbage", SaslCode.AUTH,
                "\0down\0pw", SaslCode.SYS_TEMP);
        Map<String, RawClient> clients = new HashMap<>();
        for (String response : outcomes.keySet()) {
            RawClient client = socket().startSasl();
            Binary bytes = new Binary(response.getBytes(StandardCharsets.UTF_8));
            client.write(Frames.encode(FrameReader.SASL, RawClient.plain("", "").setInitialResponse(bytes)));
            clients.put(response, client);
        }
        for (Map.Entry<String, RawClient> client : clients.entrySet()) {
            assertThat(client.getValue().expect(SaslOutcome.class).getCode())
                    .as(client.getKey())
                    .isEqualTo(outcomes.get(client.getKey()));
        }
        assertThat(server().count(Counter.LOGINS_FAILED)).isEqualTo(6);
    }

    @Test
    void theShippedLoginWorksFromLoopback() throws IOException {
        start(config -> config.authenticator(Authenticator.of("karaf", "karaf", "admin")));

        assertThat(socket().startSasl().sasl(RawClient.plain("karaf", "karaf"))).isEqualTo(SaslCode.OK);
    }

    @Test
    void theShippedLoginIsAWrongPasswordForOtherMachines() {
        List<String> asked = new ArrayList<>();
        Realm realm = (user, password) -> {
            asked.add(password);
            return CompletableFuture.completedFuture(Optional.empty());
        };

        assertThat(remoteAnswer(realm, "karaf")).isEqualTo(remoteAnswer(realm, "wrong"));
        assertThat(asked).containsExactly("wrong");
        assertThat(server().count(Counter.LOGINS_FAILED)).isEqualTo(2);
    }

    /** The channel has no socket, so the test needs no second address. */
    private byte[] remoteAnswer(Realm realm, String password) {
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress("192.0.2.1", 40_000);
            }
        };
        byte[] frame = Frames.encode(FrameReader.SASL, RawClient.plain("karaf", password));
        new Handshake(server().context(), realm, channel).frame(frame, 8);
        channel.runPendingTasks();
        channel.advanceTimeBy(Handshake.PENALTY.toNanos(), TimeUnit.NANOSECONDS);
        channel.runPendingTasks();
        ByteBuf answer = channel.readOutbound();
        byte[] bytes = ByteBufUtil.getBytes(answer);
        channel.finishAndReleaseAll();
        return bytes;
    }

    @Test
    void asksForTheCredentialsIfTheyAreNotInTheFirstFrame() throws IOException {
        RawClient client = socket().startSasl();
        client.write(Frames.encode(FrameReader.SASL, new SaslInit().setMechanism(Symbol.valueOf("PLAIN"))));
        client.expect(SaslChallenge.class);
        ProtonBuffer credentials =
                RawClient.plain(AmqpCluster.USER, AmqpCluster.PASSWORD).getInitialResponse();
        assertThat(client.sasl(new SaslResponse().setResponse(credentials))).isEqualTo(SaslCode.OK);
    }

    @Test
    void aFailedLoginKeepsItsPlaceForThePenaltyAlthoughItsClientLeaves() throws IOException {
        start(config -> config.settings(Map.of("handshakes.max", "1")));
        RawClient guesser = socket().startSasl();
        long before = System.nanoTime();
        guesser.write(Frames.encode(FrameReader.SASL, RawClient.plain("ann", "guess")));
        guesser.close();

        connect();

        // A lower bound holds on any machine.
        assertThat(System.nanoTime() - before).isGreaterThanOrEqualTo(Handshake.PENALTY.toNanos());
    }

    @Test
    void aBlockedAuthenticatorDelaysNoOtherConnection() throws IOException {
        CompletableFuture<Set<String>> answer = new CompletableFuture<>();
        AtomicInteger waiting = new AtomicInteger();
        start(config -> config.authenticator((user, password) -> {
            if (user.equals("slow")) {
                waiting.incrementAndGet();
                return answer.get();
            }
            return Set.of("admin");
        }));
        RawClient slow = socket().startSasl();
        slow.write(Frames.encode(FrameReader.SASL, RawClient.plain("slow", "pw")));
        eventually(() -> waiting.get() == 1);

        for (int i = 0; i < 4; i++) {
            connect().ping();
        }

        answer.complete(Set.of("manager"));
        assertThat(slow.expect(SaslOutcome.class).getCode()).isEqualTo(SaslCode.OK);
    }

    @Test
    void anIssuedLoginWorksOnlyOnTheLocalPortAndUntilItIsRevoked() throws IOException {
        start(config -> config.settings(Map.of("connections.max", "1")));
        connect();
        LocalLogin login = server().issueLogin("karaf", Set.of("manager"));
        int port = URI.create(login.uri()).getPort();
        RawClient local =
                track(new RawClient(port)).login("karaf", login.password()).open();
        assertThat(server().connections())
                .extracting(ClientConnection::user)
                .containsExactly(AmqpCluster.USER, "karaf");
        assertThat(server().issueLogin("karaf", Set.of()).password()).isNotEqualTo(login.password());
        track(new RawClient(port)).login();
        byte[] init = Frames.encode(FrameReader.SASL, RawClient.plain("karaf", login.password()));
        RawClient remote = socket().startSasl();
        remote.write(init);
        eventually(() -> server().count(Counter.LOGINS_FAILED) == 1);

        login.close();

        local.expectClose(ConnectionError.CONNECTION_FORCED, "revoked");
        RawClient late = track(new RawClient(port)).startSasl();
        late.write(init);
        assertThat(late.expect(SaslOutcome.class).getCode()).isEqualTo(SaslCode.AUTH);
        assertThat(remote.expect(SaslOutcome.class).getCode()).isEqualTo(SaslCode.AUTH);
    }

    @Test
    void aFloodOfFailuresIsLoggedInFewLines() {
        try (LogCapture log = LogCapture.start()) {
            Events events = new Events();
            for (int i = 0; i < 1_000; i++) {
                events.loginFailed("flooder", "here", "wrong password", null);
            }
            assertThat(log.linesWith("flooder")).hasSize(Events.LINES_PER_MINUTE);
        }
    }
}
