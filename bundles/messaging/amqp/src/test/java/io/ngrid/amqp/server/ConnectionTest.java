package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.api.ClientLink;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionTest extends ScriptedServer {
    private static final Symbol SOLE = Symbol.valueOf("sole-connection-for-container");

    @ParameterizedTest
    @CsvSource({"fail-attach,broken attach", "fail-task,broken task", "fail-message,broken message"})
    void anExceptionInAHandlerEndsOnlyItsLink(String name, String error) throws IOException {
        RawClient client = connect();
        client.send(RawClient.attachFrame(0, name, Role.SENDER));
        if (name.equals("fail-message")) {
            client.skipTo(Flow.class);
            client.message(0, 10, true);
        }
        client.expectDetach(AmqpError.INTERNAL_ERROR, error);
        client.producer(1, "other");
    }

    @Test
    void anExceptionInATaskEndsOnlyItsConnection() throws IOException {
        RawClient other = connect();
        RawClient client = connect();
        client.send(RawClient.attachFrame(0, "fail-connection", Role.SENDER));
        client.expectClose(AmqpError.INTERNAL_ERROR, "broken connection");
        other.ping();
    }

    @Test
    void aRefusedLinkHasNoTerminusAndItsHandlerIsClosedOnce() throws IOException {
        RawClient client = connect();
        client.send(RawClient.attachFrame(0, "refused", Role.RECEIVER));
        assertThat(client.expect(Attach.class).getSource()).isNull();
        client.expectDetach(AmqpError.NOT_FOUND, "no such thing");
        client.send(new Detach().setHandle(0).setClosed(true));
        client.ping();
        assertThat(backend.events).containsExactly("attach refused", "close refused LOST");
    }

    @Test
    void answersADetachWhenTheHandlerHasClosed() throws IOException {
        RawClient client = connect();
        client.producer(0, "slow");
        client.send(new Detach().setHandle(0).setClosed(true));
        client.ping();
        backend.slowClose.complete(null);
        assertThat(client.expect(Detach.class).getClosed()).isTrue();

        client.producer(0, "fail-close");
        client.send(new Detach().setHandle(0));
        client.expectDetach(AmqpError.RESOURCE_LOCKED, "still in use");
        assertThat(backend.events).contains("close slow CLOSED", "close fail-close DETACHED");
    }

    @Test
    void answersTheDetachOfALinkThatHasNotBeenOpenedYet() throws IOException {
        RawClient client = connect();
        client.send(RawClient.attachFrame(0, "pending", Role.SENDER), new Detach().setHandle(0));
        client.expect(Attach.class);
        assertThat(client.expect(Detach.class).getError()).isNull();
    }

    @Test
    void aLinkThatReusesANameAtOnceWaitsForItsPredecessor() throws IOException {
        RawClient client = connect();
        client.producer(0, "slow");
        client.send(new Detach().setHandle(0), RawClient.attachFrame(0, "slow", Role.SENDER));
        client.expect(Detach.class);
        client.ping();
        assertThat(backend.events).containsExactly("attach slow", "close slow DETACHED");

        backend.slowClose.complete(null);

        client.expect(Attach.class);
        client.expect(Flow.class);
        client.message(0, 10, true);
        client.expect(Disposition.class);
        client.send(RawClient.attachFrame(1, "slow", Role.SENDER));
        client.expectClose(AmqpError.NOT_ALLOWED, "already has a link named slow");
    }

    @Test
    void answersTheEndOfASessionWhenItsHandlersHaveClosed() throws IOException {
        RawClient client = connect();
        client.producer(0, "slow");
        client.send(new End(), RawClient.beginFrame());
        client.expect(Begin.class);
        assertThat(backend.events).contains("close slow SESSION_ENDED");
        backend.slowClose.complete(null);
        client.expect(End.class);
    }

    @Test
    void answersACloseAfterTheHandlersAndThenTheCleanups() throws IOException {
        RawClient client = connect();
        client.producer(0, "slow");
        client.send(new Close());
        eventually(() -> backend.events.contains("close slow CONNECTION_CLOSED"));
        assertThat(backend.events).hasSize(2);
        backend.slowClose.complete(null);
        assertThat(client.expect(Close.class).getError()).isNull();
        assertThat(backend.events).endsWith("cleanup CONNECTION_CLOSED");
    }

    @Test
    void aBrokenSocketClosesTheHandlers() throws IOException {
        RawClient client = connect();
        client.producer(0, "a");
        client.message(0, 10_000, false);
        client.close();
        eventually(() -> backend.events.equals(List.of("attach a", "close a LOST", "cleanup LOST")));
    }

    @Test
    void framesBehindTheOpenWaitForTheClientId() throws IOException {
        RawClient client = socket().login();
        client.send(
                RawClient.openFrame().setDesiredCapabilities(SOLE),
                RawClient.beginFrame(),
                RawClient.attachFrame(0, "a", Role.SENDER));
        eventually(() -> !backend.events.isEmpty());
        assertThat(backend.events).containsExactly("claim raw");
        assertThat(server().count(Counter.CONNECTIONS_ACCEPTED)).isZero();
        backend.claim.complete(null);
        client.expect(Open.class);
        client.skipTo(Attach.class);
    }

    @Test
    void aJmsClientRecognizesARefusedClientId() throws JMSException {
        backend.claim.completeExceptionally(new Refusal(AmqpError.INVALID_FIELD, "taken"));
        String uri = "amqp://127.0.0.1:" + server().port();
        try (var jms = new JmsConnectionFactory(AmqpCluster.USER, AmqpCluster.PASSWORD, uri).createConnection()) {
            assertThatThrownBy(() -> jms.setClientID("mine")).isInstanceOf(InvalidClientIDException.class);
        }
    }

    @Test
    void sendsHeartbeatsAndEndsASilentClientButNotOneThatSendsHeartbeats() throws IOException {
        start(config -> config.settings(Map.of("idle.timeout", "2s")));
        RawClient alive = socket().login();
        alive.send(RawClient.openFrame().setIdleTimeout(100), RawClient.beginFrame());
        alive.skipTo(Begin.class);
        RawClient silent = connect();
        while (!backend.events.contains("cleanup LOST")) {
            assertThat(alive.read()).isNull();
            alive.write(RawClient.frame(FrameReader.AMQP));
        }
        silent.expectClose(AmqpError.RESOURCE_LIMIT_EXCEEDED, "idle.timeout (2000 ms)");
        alive.send(RawClient.pingFrame());
        alive.skipTo(Flow.class);
    }

    @Test
    void operatorsSeeAndCloseAConnection() throws IOException {
        RawClient client = socket().login();
        client.send(
                RawClient.openFrame()
                        .setMaxFrameSize(512)
                        .setProperties(Map.of(Symbol.valueOf("product"), "Raw", Symbol.valueOf("version"), "1")),
                RawClient.beginFrame(),
                RawClient.attachFrame(0, "orders", Role.SENDER));
        client.skipTo(Flow.class);
        ClientConnection seen = server().connections().get(0);
        assertThat(List.of(seen.clientId(), seen.user(), seen.product()))
                .containsExactly("raw", AmqpCluster.USER, "Raw 1");
        eventually(() -> seen.links().stream().map(ClientLink::address).toList().equals(List.of("orders")));

        seen.close("maintenance" + ".".repeat(900));

        client.expectClose(ConnectionError.CONNECTION_FORCED, "maintenance");
        eventually(() -> server().connections().isEmpty());
    }

    @Test
    void closingTheServerForcesItsClientsAwayAndWaitsForTheirHandlers() throws Exception {
        RawClient client = connect();
        client.producer(0, "slow");
        RawClient stranger = socket().startSasl();
        Thread closer = new Thread(server()::close);
        closer.start();

        client.expectClose(ConnectionError.CONNECTION_FORCED, "connect to another node");
        client.close();
        assertThat(stranger.rest()).isEmpty();
        backend.slowClose.complete(null);
        closer.join();

        assertThat(backend.events).containsExactly("attach slow", "close slow LOST", "cleanup LOST");
        assertThatThrownBy(() -> server().issueLogin("late", Set.of())).hasMessageContaining("closed");
    }
}
