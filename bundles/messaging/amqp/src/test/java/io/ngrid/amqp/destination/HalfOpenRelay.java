package io.ngrid.amqp.destination;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/** Relays one connection on loopback, and can end its client's side without the server noticing. */
final class HalfOpenRelay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Socket server;
    private final CompletableFuture<Socket> client;

    HalfOpenRelay(int serverPort) throws IOException {
        server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        client = ClientsOnThreeNodes.inBackground(listener::accept);
        var _ = client.thenAccept(accepted -> {
            copy(accepted, server);
            copy(server, accepted);
        });
    }

    private static void copy(Socket from, Socket to) {
        var _ = ClientsOnThreeNodes.inBackground(() -> from.getInputStream().transferTo(to.getOutputStream()));
    }

    int port() {
        return listener.getLocalPort();
    }

    void dropClient() throws IOException {
        listener.close();
        client.join().close();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        server.close();
    }
}
