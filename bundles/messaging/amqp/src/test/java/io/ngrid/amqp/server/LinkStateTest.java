package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The flow state and the unsettled deliveries of links, where the engine alone does not suffice. */
class LinkStateTest extends ScriptedServer {
    @ParameterizedTest
    @ValueSource(longs = {0x8000_0000L, 0xffff_ffffL})
    void creditIsUnsigned(long credit) throws IOException {
        RawClient client = connect();
        consumer(client, 0, "a");
        client.send(flow(0, 0, 0, 1).setLinkCredit(credit));
        client.expect(Transfer.class);
    }

    @Test
    void theFlowOfOneLinkOpensTheWindowForAll() throws IOException {
        RawClient client = connect();
        long waiting = consumer(client, 0, "waiting").getHandle();
        consumer(client, 1, "other");
        client.send(flow(0, 2, 0, 1));
        client.expect(Transfer.class);
        client.send(flow(1, 0, 1, 1));
        assertThat(client.expect(Transfer.class).getHandle()).isEqualTo(waiting);
    }

    @Test
    void anEchoReportsTheStateOfItsLink() throws IOException {
        RawClient client = connect();
        long producer = client.producer(7, "in").getHandle();
        long consumer = consumer(client, 5, "out").getHandle();
        client.send(flow(5, 2, 0, 10));
        client.expect(Transfer.class);
        client.expect(Transfer.class);

        // The client stops the link before it has counted the two messages.
        client.send(flow(5, 0, 0, 10).setEcho(true));
        assertThat(state(client.expect(Flow.class))).containsExactly(consumer, 2L, 0L);
        client.send(flow(7, 0, 2, 10).setEcho(true));
        assertThat(state(client.expect(Flow.class))).containsExactly(producer, 0L, (long) ScriptedBackend.CREDIT);
        client.send(RawClient.pingFrame());
        assertThat(client.expect(Flow.class).hasHandle()).isFalse();
    }

    @Test
    void aSessionForgetsAConsumerWithUnsettledMessages() throws IOException {
        RawClient client = connect();
        consumer(client, 0, "unsettled");
        client.send(RawClient.flowFrame(0, 2));
        client.expect(Transfer.class);
        client.expect(Transfer.class);
        client.send(new Detach().setHandle(0).setClosed(true));
        client.expect(Detach.class);
        assertForgotten(client);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSessionForgetsAProducerWithUnansweredMessages(boolean refused) throws IOException {
        start(config -> config.settings(Map.of("message.size.max", "4096")));
        RawClient client = connect();
        client.producer(0, "unsettled");
        client.message(0, 10, true);
        client.message(0, refused ? 10_000 : 10, false);
        client.send(new Detach().setHandle(0).setClosed(true));
        assertThat(client.expect(Detach.class).getError() != null).isEqualTo(refused);
        assertForgotten(client);
    }

    private void assertForgotten(RawClient client) throws IOException {
        consumer(client, 0, "next"); // the engine keeps a closed link in a pooled entry until it reuses that
        eventually(() -> {
            System.gc();
            return backend.links.get(0).get() == null;
        });
        client.ping();
    }

    private static Attach consumer(RawClient client, int handle, String name) throws IOException {
        client.send(RawClient.attachFrame(handle, name, Role.RECEIVER));
        return client.expect(Attach.class);
    }

    private static Flow flow(int handle, int credit, int received, int window) {
        return RawClient.flowFrame(handle, credit).setNextIncomingId(received).setIncomingWindow(window);
    }

    private static List<Long> state(Flow flow) {
        return List.of(flow.getHandle(), flow.getDeliveryCount(), flow.getLinkCredit());
    }
}
