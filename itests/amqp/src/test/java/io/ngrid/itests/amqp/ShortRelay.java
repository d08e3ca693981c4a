package io.ngrid.itests.amqp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Relays one connection, and closes it after a number of bytes from the server. */
final class ShortRelay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    ShortRelay(int serverPort, int bytes) throws IOException {
        var _ = threads.submit(() -> {
            try (Socket client = listener.accept();
                    Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
                var requests = threads.submit(() -> client.getInputStream().transferTo(server.getOutputStream()));
                byte[] buffer = new byte[8192];
                for (int sent = 0, length;
                        sent < bytes && (length = server.getInputStream().read(buffer)) >= 0;
                        sent += length) {
                    client.getOutputStream().write(buffer, 0, length);
                }
                return requests.cancel(true);
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
