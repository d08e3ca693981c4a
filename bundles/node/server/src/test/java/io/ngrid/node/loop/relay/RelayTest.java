package io.ngrid.node.loop.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.remote.ClientFrame;
import io.ngrid.node.client.remote.FrameAssembler;
import io.ngrid.node.client.remote.FrameCodec;
import io.ngrid.node.client.remote.ObjectName;
import io.ngrid.node.client.remote.Release;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.SettingsCodec;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.gateway.RelayConnection;
import io.ngrid.spi.gateway.RelaySocket;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.Actor;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The refusals and limits of a relay, with one client and no leader that answers. The simulator covers the rest. */
class RelayTest implements Relay.Host, RelaySocket {
    private static final long SECOND = 1_000_000_000L;
    private static final UUID SESSION = new UUID(1, 1);
    private static final Action OFFER = new QueueAction.Offer("orders", List.of(new byte[1]));

    private long now;
    private final Relay relay = new Relay(this, SizeLimits.DEFAULT.clients());
    private final FrameAssembler frames = new FrameAssembler(Integer.MAX_VALUE);
    private final List<ClientFrame.Down> received = new ArrayList<>();
    private final List<Request> forwarded = new ArrayList<>();
    private final List<RelayMessage.ToLeader> messages = new ArrayList<>();
    private final RelayConnection connection = relay.connect("billing", (_, name) -> !name.equals("secret"), this);

    private void serveAt(int level) {
        relay.update(new ClientFrame.Status(1, new NodeId("leader"), true, "", level, new UUID(2, 2), false));
    }

    private void hello(Release release) {
        send(new ClientFrame.Hello(release, FeatureLevel.LATEST, new UUID(3, 3), 1));
    }

    private void connect() {
        serveAt(FeatureLevel.LATEST);
        hello(Release.CURRENT);
    }

    private void send(ClientFrame.Up frame) {
        connection.received(FrameCodec.encode(frame));
        turn();
    }

    private void call(Request request) {
        send(new ClientFrame.Calls(1, ClientCodec.encode(request)));
    }

    private void turn() {
        relay.forward(GridState.EMPTY);
        var _ = relay.endTurn(GridState.EMPTY, now);
    }

    private ClientFrame.Closing closing() {
        return (ClientFrame.Closing) received.getLast();
    }

    @ParameterizedTest
    @CsvSource({"0, -2, false", "0, -1, true", "0, 0, true", "0, 1, false", "1, 0, false"})
    void servesItsOwnAndThePreviousMinorRelease(int major, int minor, boolean served) {
        Release client = new Release(Release.CURRENT.major() + major, Release.CURRENT.minor() + minor);
        serveAt(FeatureLevel.LATEST);

        hello(client);

        if (served) {
            assertThat(received).singleElement().isInstanceOf(ClientFrame.Status.class);
            assertThat(connection.name()).startsWith("client-billing-");
        } else {
            assertThat(closing().reason())
                    .contains("release " + Release.CURRENT, "the client " + client, "upgrade the servers first");
            assertThat(closing().isFinal()).isTrue();
        }
    }

    @Test
    void releaseIsThatOfTheBuild() throws IOException {
        try (InputStream version = Relay.class.getResourceAsStream("/io/ngrid/node/loop/version.txt")) {
            assertThat(new String(version.readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith(Release.CURRENT + ".");
        }
    }

    @Test
    void explainsAClusterBelowTheLevelOfClients() {
        serveAt(FeatureLevel.CLIENTS - 1);

        hello(Release.CURRENT);

        assertThat(closing().reason()).contains("feature level 15", "ngrid:level-raise");
        assertThat(closing().isFinal()).isTrue();
    }

    @Test
    void olderClientGetsOnlyTheSettingsOfItsLevel() {
        QueueSettings plain = QueueSettings.of("orders", "string");
        QueueSettings subscribed = plain.with(DeliverySettings.UNSET.withTopic("news"));

        assertThat(SettingsCodec.knownAt(9, Settings.QUEUE, subscribed)).isEqualTo(plain);
        assertThat(SettingsCodec.knownAt(10, Settings.QUEUE, subscribed)).isEqualTo(subscribed);
    }

    @Test
    void forwardsThePermittedWritesOfABatch() {
        connect();
        Action denied = new QueueAction.Offer("secret", List.of(new byte[1]));
        Command.Batch batch =
                new Command.Batch(SESSION, 1, 1, List.of(), List.of(), Command.steps(List.of(OFFER, denied, OFFER)));

        call(new Request.Batch(batch, CommandCodec.encode(batch)));

        assertThat(forwarded)
                .extracting(request -> ((Request.Write) request).sequence())
                .containsExactly(1L, 3L);
        assertThat(ClientCodec.decodeResponse(((ClientFrame.Results) received.getLast()).body()))
                .isInstanceOfSatisfying(
                        Response.NotExecuted.class,
                        denial -> assertThat(denial.sequence()).isEqualTo(2));
    }

    @Test
    void wakesAWaitThatIsNotPermitted() {
        connect();

        call(new Request.Interest("secret", false, 1));

        assertThat(forwarded).containsExactly(new Request.Interest("secret", false, 0));
        assertThat(ClientCodec.decodeResponse(((ClientFrame.Results) received.getLast()).body()))
                .isEqualTo(new Response.Wake("secret", false, 0));
    }

    @Test
    void dropsTheCallsOfAnEarlierLink() {
        connect();

        send(new ClientFrame.Calls(0, ClientCodec.encode(new Request.Open(SESSION, 0))));

        assertThat(forwarded).isEmpty();
    }

    @Test
    void limitsTheQueuesOnWhichAClientWaits() {
        connect();
        IntStream.range(0, RequestScreen.MAX_WAIT_LISTS)
                .forEach(queue -> call(new Request.Interest("q" + queue, false, 1)));
        assertThat(forwarded).hasSize(RequestScreen.MAX_WAIT_LISTS);

        call(new Request.Interest("another", false, 1));

        assertThat(closing().reason()).contains("more than 2000 queues");
    }

    @Test
    void limitsTheObjectsThatAClientFollows() {
        connect();
        IntStream.range(0, ViewPublisher.MAX_PER_CLIENT)
                .forEach(lock -> send(new ClientFrame.Follow(new ObjectName(ObjectName.Kind.LOCK, "l" + lock), 0)));
        assertThat(received.getLast()).isInstanceOf(ClientFrame.View.class);

        send(new ClientFrame.Follow(new ObjectName(ObjectName.Kind.LOCK, "another"), 0));

        assertThat(closing().reason()).contains("limit of 10000");
    }

    @Test
    void refusesASequenceOutsideItsWindow() {
        connect();
        call(new Request.Write(SESSION, Request.MAX_WRITES_IN_FLIGHT, 1, List.of(), false, 0, OFFER));

        call(new Request.Write(SESSION, Request.MAX_WRITES_IN_FLIGHT + 1, 1, List.of(), false, 0, OFFER));

        assertThat(forwarded).hasSize(1);
        assertThat(closing().reason()).contains("outside its window");
    }

    @Test
    void refusesAFrameThatWouldTakeFarMoreHeapThanItsSize() {
        connect();

        call(new Request.Write(SESSION, 1, 1, Collections.nCopies(2_000_000, 1L), false, 0, OFFER));

        assertThat(closing().reason()).contains("too many items");
    }

    @Test
    void refusesALengthBeforeItsBytesArrive() {
        connect();

        connection.received(new byte[] {0x7f, 0, 0, 0});
        turn();

        assertThat(closing().reason()).contains("a frame of");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void stalledLargeFramesDelayAnotherUserByOneTurnOfEachUser(int stalledUsers) {
        serveAt(FeatureLevel.LATEST);
        for (int client = 0; client < 90; client++) { // more than twice the limit
            new Sender("stalled-" + client % stalledUsers).sendPartOfAFrame();
        }
        Sender honest = new Sender("honest");
        honest.sendPartOfAFrame();
        assertThat(honest.isRead).isFalse();

        while (!honest.isRead && now < 60 * SECOND) {
            now += SECOND / 10;
            turn();
        }

        assertThat(now).isLessThanOrEqualTo(stalledUsers * (SECOND + SECOND / 10));
    }

    /** A client that sends only the start of a frame. */
    private final class Sender implements RelaySocket {
        private final RelayConnection own;
        boolean isRead;

        Sender(String user) {
            own = relay.connect(user, (_, _) -> true, this);
            turn();
        }

        void sendPartOfAFrame() {
            isRead = false;
            own.received(ByteBuffer.allocate(1 << 20).putInt(2 << 20).array());
            turn();
        }

        @Override
        public void read() {
            isRead = true;
        }

        @Override
        public void write(byte[] bytes, Runnable written) {
            written.run();
        }

        @Override
        public void close(String reason) {}
    }

    @Test
    void reportsEvenASmallResponseAsTaken() {
        connect();
        long route = ((RelayMessage.Attach) messages.getLast()).route();
        relay.received(new RelayMessage.Responses(route, new byte[10]));
        turn();

        now = SECOND / 10;
        turn();

        assertThat(messages.getLast()).isEqualTo(new RelayMessage.Taken(route, 10));
    }

    @Test
    void closesASilentClientAfterFiveSeconds() {
        connect();
        now = 5 * SECOND - SECOND / 10;
        turn();
        assertThat(received.getLast()).isInstanceOf(ClientFrame.Status.class);

        now = 5 * SECOND;
        turn();

        assertThat(closing().reason()).contains("sent nothing for 5 s");
    }

    @Override
    public void send(RelayMessage.ToLeader message) {
        messages.add(message);
        if (message instanceof RelayMessage.Requests requests) {
            forwarded.addAll(ClientCodec.decodeRequests(requests.body()));
        }
    }

    @Override
    public boolean execute(Runnable task) {
        task.run();
        return true;
    }

    @Override
    public long now() {
        return now;
    }

    @Override
    public void audit(Actor actor, String action, String target, boolean succeeded, String result) {}

    @Override
    public void consumes(String user, String queue) {}

    @Override
    public void read() {}

    @Override
    public void write(byte[] bytes, Runnable written) {
        frames.add(bytes);
        for (byte[] frame = frames.next(); frame != null; frame = frames.next()) {
            received.add(FrameCodec.decodeDown(frame));
        }
        written.run();
    }

    @Override
    public void close(String reason) {}
}
