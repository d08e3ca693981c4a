package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.testkit.Timeouts;
import io.ngrid.testlog.LogCapture;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import jdk.net.ExtendedSocketOptions;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.LinkError;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import shaded.io.ngrid.amqp.netty.channel.socket.nio.NioSocketChannel;

class LimitsTest extends ScriptedServer {
    @Test
    void announcesItsLimitsAndCapabilities() throws IOException {
        start(config ->
                config.settings(Map.of("frame.size.max", "8192", "sessions.max", "7", "message.size.max", "5000")));
        RawClient client = socket().login();
        client.send(RawClient.openFrame(), RawClient.beginFrame());
        Open open = client.expect(Open.class);
        client.expect(Begin.class);

        assertThat(open.getMaxFrameSize()).isEqualTo(8_192);
        assertThat(open.getChannelMax()).isEqualTo(6);
        assertThat(open.getIdleTimeout()).isEqualTo(Timeouts.HANG.toMillis() / 2);
        assertThat(open.getOfferedCapabilities())
                .extracting(Symbol::toString)
                .containsExactlyInAnyOrder(
                        "ANONYMOUS-RELAY", "DELAYED_DELIVERY", "SHARED-SUBS", "sole-connection-for-container");
        assertThat(client.producer(0, "a").getMaxMessageSize().longValue()).isEqualTo(5_000);
    }

    @Test
    void refusesALargeFrameByItsHeader() throws IOException {
        start(config -> config.settings(Map.of("frame.size.max", "4096")));
        RawClient client = connect();
        client.producer(0, "a");
        Transfer transfer = client.delivery(0);
        client.transfer(transfer, new byte[4_096 - 8 - RawClient.encode(transfer).length]);
        client.expect(Disposition.class);
        client.write(new byte[] {0, 0, 0x10, 1, 2, 0, 0, 0});
        client.expectClose(ConnectionError.FRAMING_ERROR, "4097 bytes, and the limit is 4096");

        RawClient stranger = socket().startSasl();
        stranger.write(new byte[] {0, 0, 0x20, 1, 2, 1, 0, 0});
        eventually(() -> server().count(Counter.CONNECTIONS_REFUSED) == 1);
    }

    @Test
    void refusesDeepNestingAlsoInTheOpenFrameAndInTransactionControl() throws IOException {
        byte[] descriptors = new byte[60_000];
        RawClient opening = socket().login();
        opening.write(RawClient.frame(FrameReader.AMQP, descriptors));
        opening.expectClose(AmqpError.DECODE_ERROR, "nested more than 32");

        RawClient client = connect();
        client.send(RawClient.attachFrame(0, "control", Role.SENDER).setTarget(new Coordinator()));
        client.skipTo(Flow.class);
        client.transfer(client.delivery(0), descriptors);
        client.expectDetach(AmqpError.DECODE_ERROR, "nested more than 32");
        client.ping();
    }

    @Test
    void explainsAFrameThatTheEngineCannotDecode() throws IOException {
        byte[] string = RawClient.frame(FrameReader.AMQP, RawClient.encode("no performative"));
        for (RawClient client : List.of(socket().login(), connect())) {
            client.write(string);
            client.expectClose(AmqpError.DECODE_ERROR, "invalid frame");
        }
    }

    @Test
    void endsOnlyTheLinkOfAMessageThatGrowsTooLarge() throws IOException {
        start(config -> config.settings(Map.of("message.size.max", "10000")));
        RawClient client = connect();
        client.producer(0, "a");
        client.message(0, 10_000, true);
        client.expect(Disposition.class);

        client.message(0, 1_000_000, false);

        client.expectDetach(LinkError.MESSAGE_SIZE_EXCEEDED, "message.size.max (10000 bytes)");
        client.ping();
        eventually(() -> memory() == 0);
        client.producer(1, "b");
        assertThat(backend.events).containsExactly("attach a", "message 10000", "close a LOST", "attach b");
    }

    @Test
    void anAbortedMessageCostsNeitherMemoryNorCredit() throws IOException {
        RawClient client = connect();
        client.producer(0, "a");
        client.message(0, 100_000, false);
        eventually(() -> memory() >= 100_000);

        client.send(new Transfer().setHandle(0).setAborted(true));

        assertThat(client.expect(Flow.class).getLinkCredit()).isEqualTo(ScriptedBackend.CREDIT);
        eventually(() -> memory() == 0);
        client.message(0, 3_000, true);
        client.expect(Disposition.class);
        assertThat(backend.events).containsExactly("attach a", "message 3000");
    }

    @Test
    void enforcesCreditAndTheDirectionOfLinks() throws IOException {
        RawClient client = connect();
        client.send(RawClient.attachFrame(0, "no-credit", Role.SENDER));
        client.message(0, 10, true);
        client.expectDetach(LinkError.TRANSFER_LIMIT_EXCEEDED, "without link credit");

        client.send(RawClient.attachFrame(1, "out", Role.RECEIVER));
        client.message(1, 10, true);
        client.expectClose(AmqpError.NOT_ALLOWED, "on which it receives");
        assertThat(backend.events).noneMatch(event -> event.startsWith("message"));
    }

    @Test
    void limitsSessions() throws IOException {
        start(config -> config.settings(Map.of("sessions.max", "1")));
        RawClient client = connect();
        client.send(new End(), RawClient.beginFrame());
        client.skipTo(Begin.class);
        byte[] second = Frames.encode(FrameReader.AMQP, RawClient.beginFrame());
        second[7] = 1;
        client.write(second);
        client.expectClose(AmqpError.RESOURCE_LIMIT_EXCEEDED, "sessions.max (1)");
    }

    @Test
    void limitsLinksAndEndsAClientThatIgnoresTheRefusals() throws IOException {
        start(config -> config.settings(Map.of("links.max", "2")));
        RawClient client = connect();
        client.producer(0, "a");
        client.producer(1, "b");
        client.send(RawClient.attachFrame(2, "c", Role.SENDER));
        client.expectDetach(AmqpError.RESOURCE_LIMIT_EXCEEDED, "links.max (2)");
        client.send(new Detach().setHandle(2), new Detach().setHandle(1));
        client.expect(Detach.class);
        client.producer(1, "c");

        for (int i = 0; i <= Sessions.REFUSED_LINKS_MAX; i++) {
            client.send(RawClient.attachFrame(2 + i, "extra-" + i, Role.SENDER));
        }
        client.expectClose(AmqpError.RESOURCE_LIMIT_EXCEEDED, "links.max (2)");
    }

    @Test
    void limitsConnections() throws IOException {
        start(config -> config.settings(Map.of("connections.max", "1")));
        RawClient first = connect();
        RawClient second = socket().login();
        second.send(RawClient.openFrame());
        assertThat(second.expect(Open.class).getProperties())
                .containsKey(Symbol.valueOf("amqp:connection-establishment-failed"));
        second.expectClose(AmqpError.RESOURCE_LIMIT_EXCEEDED, "connections.max (1)");
        assertThat(server().count(Counter.CONNECTIONS_REFUSED)).isEqualTo(1);

        first.send(new Close());
        first.expect(Close.class);
        connect();
    }

    @Test
    void aLoggedInConnectionCountsAgainstConnectionsMaxAndHasNoTimeout() throws IOException {
        start(config ->
                config.settings(Map.of("connections.max", "1", "handshakes.max", "1", "handshake.timeout", "2s")));
        RawClient unused = socket().login();
        // The second one is not admitted, so its end proves that the timeout of the first has passed.
        socket().login().rest();
        assertThat(server().connections()).hasSize(1);

        unused.open().ping();
    }

    @Test
    void aConnectionThatHasOnlyLoggedInLearnsWhyItIsClosed() throws IOException {
        RawClient client = socket().startSasl();
        client.sasl(RawClient.plain(AmqpCluster.USER, AmqpCluster.PASSWORD));
        eventually(() -> server().connections().size() == 1);
        server().connections().get(0).close("maintenance");

        assertThat(client.readHeader()).isEqualTo(ServerConnection.AMQP_HEADER);
        client.expect(Open.class);
        client.expectClose(ConnectionError.CONNECTION_FORCED, "maintenance");
    }

    @Test
    void keepaliveProbesASilentSocketUntilItIsStopped() throws IOException {
        try (java.nio.channels.SocketChannel socket = java.nio.channels.SocketChannel.open()) {
            NioSocketChannel channel = new NioSocketChannel(socket);
            Keepalive.start(channel, Duration.ofSeconds(30));
            assertThat(socket.getOption(StandardSocketOptions.SO_KEEPALIVE)).isTrue();
            assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(30);
            assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL)).isEqualTo(10);

            Keepalive.stop(channel);
            assertThat(socket.getOption(StandardSocketOptions.SO_KEEPALIVE)).isFalse();
        }
    }

    @Test
    void acceptsNoMoreSocketsThanHandshakesMaxUntilOneEnds() throws IOException {
        start(config -> config.settings(Map.of("handshakes.max", "2")));
        RawClient first = socket().startSasl();
        socket().startSasl();
        RawClient waiting = socket();
        waiting.write(ServerConnection.AMQP_HEADER);
        LocalLogin login = server().issueLogin("local", Set.of("admin"));
        track(new RawClient(URI.create(login.uri()).getPort()))
                .login("local", login.password())
                .open();
        assertThat(server().count(Counter.CONNECTIONS_REFUSED)).isZero();

        first.close();

        assertThat(waiting.readHeader()).isEqualTo(RawClient.SASL_HEADER);
    }

    @Test
    void endsAHandshakeThatTakesTooLong() throws IOException {
        start(config -> config.settings(Map.of("handshake.timeout", "100ms")));
        assertThat(socket().rest()).isEmpty();
        assertThat(server().count(Counter.CONNECTIONS_REFUSED)).isEqualTo(1);
    }

    @Test
    void makesRoomForWaitingSocketsBeforeTheHandshakeTimeout() throws IOException {
        assumeTrue(LoggerFactory.getLogger(AmqpServer.class).isWarnEnabled());
        start(config -> config.settings(Map.of("handshakes.max", "1", "handshake.timeout", "6s")));
        LogCapture log = LogCapture.start();
        try (log) {
            RawClient silent = socket();
            socket().startSasl();
            assertThat(silent.rest()).isEmpty();
        }
        assertThat(log.text()).contains("handshakes.max has been reached");
    }

    @Test
    void refusesAnOpenFrameThatItCannotServe() throws IOException {
        Map<String, Open> opens = Map.of(
                "frame size", RawClient.openFrame().setMaxFrameSize(8),
                "idle timeout", RawClient.openFrame().setIdleTimeout(1),
                "container ID", RawClient.openFrame().setContainerId("x".repeat(Opening.MAX_CONTAINER_ID + 1)));
        for (Map.Entry<String, Open> open : opens.entrySet()) {
            RawClient client = socket().login();
            client.send(open.getValue());
            client.expectClose(AmqpError.INVALID_FIELD, open.getKey());
        }
        RawClient hasty = socket().login();
        hasty.send(RawClient.beginFrame());
        hasty.expectClose(AmqpError.NOT_ALLOWED, "must begin with exactly one open");
    }
}
