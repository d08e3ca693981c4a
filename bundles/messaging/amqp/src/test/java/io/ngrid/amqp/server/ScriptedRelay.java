package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ClientLink;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.RelayConnection;
import io.ngrid.spi.gateway.RelaySocket;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A relay's end of one connection, which does only what its test tells it. */
final class ScriptedRelay implements RelayConnection {
    final RelaySocket socket;
    final BlockingQueue<byte[]> chunks = new LinkedBlockingQueue<>();
    final CompletableFuture<String> closed = new CompletableFuture<>();
    volatile ClientRights rights;

    private ScriptedRelay(ClientRights rights, RelaySocket socket) {
        this.rights = rights;
        this.socket = socket;
    }

    /** Returns a node that can only relay, and adds each connection to a queue. */
    static GatewayNode node(Queue<ScriptedRelay> connections) {
        return (GatewayNode) Proxy.newProxyInstance(
                ScriptedRelay.class.getClassLoader(), new Class<?>[] {GatewayNode.class}, (_, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("relay");
                    ScriptedRelay relay = new ScriptedRelay((ClientRights) arguments[1], (RelaySocket) arguments[2]);
                    connections.add(relay);
                    return relay;
                });
    }

    byte[] read() throws InterruptedException {
        socket.read();
        byte[] chunk = chunks.poll(Timeouts.HANG.toNanos(), TimeUnit.NANOSECONDS);
        if (chunk == null) {
            throw new AssertionError("No bytes have arrived");
        }
        return chunk;
    }

    @Override
    public void received(byte[] chunk) {
        chunks.add(chunk);
    }

    @Override
    public void setRights(ClientRights changed) {
        rights = changed;
    }

    @Override
    public void close(String reason) {
        closed.complete(reason);
        socket.close(reason);
    }

    @Override
    public String name() {
        return "client-1";
    }

    @Override
    public String release() {
        return "1.13";
    }

    @Override
    public List<ClientLink> links() {
        return List.of();
    }
}
