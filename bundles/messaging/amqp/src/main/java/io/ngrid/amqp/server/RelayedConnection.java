package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.RelayConnection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import shaded.io.ngrid.amqp.netty.channel.Channel;

/**
 * A connection of {@code ngrid-client} from its login to its end. The relay of one node serves it, and closes it when that node closes. Its state
 * changes only on its loop.
 */
final class RelayedConnection implements AdmittedConnection, RelayChannel.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(AmqpServer.class);

    private final ServerContext server;
    private final GatewayNode node;
    private final long id;
    private final GuardedLoop loop;
    private final ConnectionView view;
    private final RelayChannel socket;
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private volatile Login login;

    /** Null until the server has admitted the connection. */
    private volatile @Nullable RelayConnection relay;

    private boolean ended;

    private RelayedConnection(
            ServerContext server, GatewayNode node, Channel channel, FrameReader reader, String address, Login login) {
        this.server = server;
        this.node = node;
        this.login = login;
        id = server.nextId();
        loop = new GuardedLoop(channel.eventLoop(), () -> {}, failure -> expel(Refusal.of(failure)));
        view = new ConnectionView(
                this,
                channel.eventLoop(),
                address,
                () -> Objects.requireNonNull(relay).links());
        socket = new RelayChannel(channel, reader, this);
    }

    /**
     * Passes a channel whose reader is paused to the current node's relay. Called on the channel's loop.
     *
     * @throws Refusal if the server cannot serve the client now
     */
    static void open(ServerContext server, Channel channel, FrameReader reader, String address, Login login) {
        GatewayNode node = server.backend().node();
        if (node == null) {
            throw new Refusal(
                    ConnectionError.CONNECTION_FORCED,
                    "The server's node is not running, or its application is still starting");
        }
        RelayedConnection connection = new RelayedConnection(server, node, channel, reader, address, login);
        server.admit(connection);
        var _ = channel.closeFuture().addListener(closed -> connection.finish());
        connection.start();
    }

    private void start() {
        socket.install();
        RelayConnection started = node.relay(login.user(), rights(), socket);
        relay = started;
        view.show(() -> ("ngrid-client " + started.release()).strip());
        server.events().add(Counter.CONNECTIONS_ACCEPTED, 1);
        LOG.debug("Opened {}", this);
    }

    private RelayRights rights() {
        return new RelayRights(server.access(login), node);
    }

    @Override
    public void received(byte[] chunk) {
        Objects.requireNonNull(relay).received(chunk);
        view.changed(); // an idle client pings every second
    }

    @Override
    public void closedByRelay(String reason) {
        abort(new Refusal(ConnectionError.CONNECTION_FORCED, reason));
    }

    @Override
    public void changeLogin(Login changed) {
        login = changed;
        recheck();
    }

    @Override
    public void recheck() {
        loop.execute(() -> {
            RelayRights rights = rights();
            if (rights.access().allowsAnything()) {
                Objects.requireNonNull(relay).setRights(rights);
            } else {
                abort(rights.access().noneLeft());
            }
        });
    }

    @Override
    public void dismiss(Refusal reason) {
        loop.execute(() -> end(String.valueOf(reason.getMessage())));
    }

    @Override
    public void expel(Refusal reason) {
        loop.execute(() -> abort(reason));
    }

    private void abort(Refusal reason) {
        if (!ended) {
            server.events().ended(toString(), reason);
            end(String.valueOf(reason.getMessage()));
        }
    }

    /** The relay sends the reason to the client. The socket closes even if the relay's loop is stuck. */
    private void end(String reason) {
        if (!ended) {
            ended = true;
            LOG.debug("Closing {}: {}", this, reason);
            view.hide();
            socket.closeSoon();
            RelayConnection current = relay;
            if (current != null) {
                current.close(reason);
            }
        }
    }

    private void finish() {
        server.remove(this);
        finished.complete(null);
        end("the connection has closed");
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public String containerId() {
        RelayConnection current = relay;
        return current == null ? "" : current.name();
    }

    @Override
    public Login login() {
        return login;
    }

    @Override
    public ConnectionView view() {
        return view;
    }

    @Override
    public CompletableFuture<Void> finished() {
        return finished;
    }

    @Override
    public String toString() {
        return "client connection " + id + " of " + Printable.value(login.user()) + " from " + view.remoteAddress();
    }
}
