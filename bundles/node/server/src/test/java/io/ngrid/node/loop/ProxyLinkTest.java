package io.ngrid.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.node.client.session.FlowLimits;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.leader.LeaderScript;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.metrics.NodeMeters;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.transport.PeerStatus;
import io.ngrid.spi.transport.Transport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Backpressure: requests and responses when a peer's buffer is full [R7]. */
class ProxyLinkTest {
    private static final Member PEER = LeaderScript.NODE;

    private final FakeTransport transport = new FakeTransport();
    private final FakeNode node = new FakeNode();
    private final ProxyLink link = new ProxyLink(
            node,
            SizeLimits.DEFAULT,
            new FlowLimits(SizeLimits.DEFAULT.windowBytes(), Long.MAX_VALUE, 0),
            node.connections,
            new StoppedLane(),
            1);
    private final List<Integer> accepted = new ArrayList<>();

    ProxyLinkTest() {
        node.connections.connected(PEER);
    }

    private void respond(int number) {
        link.respond(PEER, new Response.Opened(new UUID(0, number)), () -> accepted.add(number));
    }

    private void request(int number) {
        link.send(new Request.Open(new UUID(0, number), 1));
    }

    private static long number(Message message) {
        return message instanceof ClientRequest request
                ? ((Request.Open) ClientCodec.decodeRequest(request.body()))
                        .session()
                        .getLeastSignificantBits()
                : ((Response.Opened) ClientCodec.decodeResponse(((ClientResponse) message).body()))
                        .session()
                        .getLeastSignificantBits();
    }

    @Test
    void sendsBufferedRequestsOnceAndInOrder() {
        link.updateLeader(PEER.node(), 1, "", true, 0);
        transport.sent.clear();
        request(1);
        transport.writable = false;
        request(2);
        request(3);
        link.updateLeader(PEER.node(), 1, "", true, 0);
        link.drain();
        assertThat(link.isBackpressured()).isTrue();

        transport.writable = true;
        link.updateLeader(PEER.node(), 1, "", true, 0);
        request(4);
        link.drain();
        assertThat(transport.sent).extracting(ProxyLinkTest::number).containsExactly(1L, 2L, 3L, 4L);
        assertThat(link.isBackpressured()).isFalse();
    }

    @Test
    void discardsBufferedRequestsOnLeaderChange() {
        link.updateLeader(PEER.node(), 1, "", true, 0);
        transport.writable = false;
        request(1);
        link.updateLeader(null, 1, "no leader", true, 0);
        transport.writable = true;
        transport.sent.clear();

        link.updateLeader(PEER.node(), 2, "", true, 0);
        link.drain();

        assertThat(transport.sent)
                .as("the proxy resends its own pending requests")
                .extracting(ProxyLinkTest::number)
                .doesNotContain(1L);
    }

    @Test
    void acceptsBufferedResponsesInOrderOnceWritable() {
        respond(1);
        assertThat(accepted).containsExactly(1);
        transport.writable = false;
        respond(2);
        respond(3);
        link.drain();
        assertThat(accepted).containsExactly(1);
        assertThat(link.isBackpressured()).isTrue();

        transport.writable = true;
        link.drain();
        assertThat(accepted).containsExactly(1, 2, 3);
        assertThat(transport.sent).extracting(ProxyLinkTest::number).containsExactly(1L, 2L, 3L);
        assertThat(link.isBackpressured()).isFalse();
    }

    @Test
    void responseBeyondAFrameFailsOnlyItsCall() {
        byte[] huge = new byte[SizeLimits.DEFAULT.frameBytes()];
        Result previous = new Result.Previous(true, huge, 1);
        UUID session = LeaderScript.SESSION;

        link.respond(PEER, new Response.Answered(1, new Answer.Value(huge, 1), List.of()));
        link.respond(PEER, new Response.Executed(session, 2, previous, List.of()));
        link.respond(
                PEER, new Response.Results(session, 3, List.of(new Outcome.Part(1, new Outcome.Executed(previous)))));
        link.respond(PEER, new Response.Part(session, 4, 0, List.of(huge)));
        link.respond(PEER, new Response.Opened(session));

        List<Response> sent = transport.sent.stream()
                .map(message -> ClientCodec.decodeResponse(((ClientResponse) message).body()))
                .toList();
        assertThat(((Answer.Failed) ((Response.Answered) sent.get(0)).answer()).message())
                .contains("cannot send the answer");
        assertThat(sent)
                .as("an applied write has an unknown outcome")
                .endsWith(
                        new Response.Settled(session, 2),
                        new Response.Settled(session, 3),
                        new Response.Settled(session, 4),
                        new Response.Opened(session));
    }

    @Test
    void encodesBufferedResponseOnce() {
        transport.writable = false;
        respond(1);
        link.drain();
        link.drain();
        assertThat(transport.offered).as("encodings").hasSize(1);
    }

    @Test
    void responseSentFromCallbackFollowsBufferedOnes() {
        transport.writable = false;
        link.respond(PEER, new Response.Opened(new UUID(0, 1)), () -> respond(3));
        respond(2);
        transport.writable = true;
        link.drain();
        assertThat(transport.sent).extracting(ProxyLinkTest::number).containsExactly(1L, 2L, 3L);
    }

    @Test
    void discardsBufferedResponsesOnDisconnect() {
        transport.writable = false;
        respond(1);
        node.connections.disconnected(PEER);
        link.disconnected(PEER);
        assertThat(link.isBackpressured()).isFalse();
        assertThat(link.isReachable(PEER)).isFalse();
        assertThat(accepted).isEmpty();
    }

    @Test
    void acceptsResponseToDisconnectedPeerImmediately() {
        node.connections.disconnected(PEER);
        respond(1);
        assertThat(accepted).containsExactly(1);
        assertThat(transport.offered).isEmpty();
    }

    /** A transport whose buffers the test can mark as full. */
    private static final class FakeTransport implements Transport {
        final List<Message> sent = new ArrayList<>();
        final Set<byte[]> offered = Collections.newSetFromMap(new IdentityHashMap<>());
        boolean writable = true;

        @Override
        public boolean send(NodeId to, Message message) {
            offered.add(message instanceof ClientRequest request ? request.body() : ((ClientResponse) message).body());
            if (writable) {
                sent.add(message);
            }
            return writable;
        }

        @Override
        public void start() {}

        @Override
        public int port() {
            return 1;
        }

        @Override
        public List<PeerStatus> peers() {
            return List.of();
        }

        @Override
        public void reconnect() {}

        @Override
        public void close() {}

        @Override
        public IoLoop startOnCurrentThread() {
            throw new UnsupportedOperationException("this transport has no sockets");
        }
    }

    private final class FakeNode implements ProxyLink.Host {
        private final NodeMeters meters = new NodeMeters();

        @Override
        public NodeMeters meters() {
            return meters;
        }

        final Connections connections = new Connections();

        @Override
        public Member self() {
            return LeaderScript.SELF;
        }

        @Override
        public boolean send(NodeId to, Message message) {
            return transport.send(to, message);
        }

        @Override
        public @Nullable ReplicatedGroup group() {
            return null;
        }

        @Override
        public int level() {
            return FeatureLevel.LATEST;
        }

        @Override
        public String olderNodes() {
            return "";
        }

        @Override
        public void relay(Member relay, RelayMessage.ToRelay message, boolean hasData, Runnable accepted) {
            throw new AssertionError("no client has a route");
        }

        @Override
        public UUID newUuid() {
            return new UUID(0, 0);
        }

        @Override
        public long now() {
            return 0;
        }
    }

    private static final class StoppedLane implements Lane {
        @Override
        public boolean execute(Runnable task) {
            return false;
        }

        @Override
        public void wake() {}

        @Override
        public void stop() {}
    }
}
