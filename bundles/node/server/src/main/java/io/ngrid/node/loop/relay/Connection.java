package io.ngrid.node.loop.relay;

import io.ngrid.api.ClientLink;
import io.ngrid.node.client.remote.ClientIdentity;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.spi.gateway.RelayConnection;
import io.ngrid.spi.gateway.RelaySocket;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes the events of a client's socket to the event loop of its {@link Relay}. Thread-safe. */
final class Connection implements RelayConnection {
    private final Relay relay;
    private final Relay.Host host;
    private final RelaySocket socket;
    private volatile String name = "";
    private volatile String release = "";

    /** Other threads may use only its {@link UsedQueues#links}. */
    private volatile @Nullable RelayedClient client;

    Connection(Relay relay, Relay.Host host, String user, ClientRights rights, RelaySocket socket) {
        this.relay = relay;
        this.host = host;
        this.socket = socket;
        execute(() -> client = relay.accept(user, rights, socket, hello -> {
            name = ClientIdentity.of(user, hello.secret()).node().value();
            release = hello.release().toString();
        }));
    }

    private void execute(Runnable task) {
        if (!host.execute(task)) {
            socket.close("the node has closed");
        }
    }

    /** The client is null if the heap was full when it was accepted [D5]. */
    private void onClient(Consumer<RelayedClient> event) {
        execute(() -> {
            RelayedClient accepted = client;
            if (accepted != null) {
                event.accept(accepted);
            } else {
                socket.close("the node has run out of memory");
            }
        });
    }

    @Override
    public void received(byte[] chunk) {
        onClient(client -> relay.received(client, chunk));
    }

    @Override
    public void setRights(ClientRights rights) {
        onClient(client -> relay.setRights(client, rights));
    }

    @Override
    public void close(String reason) {
        onClient(client -> relay.close(client, reason, false));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String release() {
        return release;
    }

    @Override
    public List<ClientLink> links() {
        RelayedClient accepted = client;
        return accepted == null ? List.of() : accepted.used.links();
    }
}
