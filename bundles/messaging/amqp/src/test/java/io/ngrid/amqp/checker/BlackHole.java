package io.ngrid.amqp.checker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A loopback address that drops packets, like a host that is off. The kernel does that for a port whose backlog is full. */
final class BlackHole implements AutoCloseable {
    private static final int MAX_BACKLOG = 16;
    private static final int CONNECT_MILLIS = 200;

    private final ServerSocket listener;
    private final List<Socket> backlog = new ArrayList<>();

    BlackHole() {
        try {
            listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        while (connects()) {
            if (backlog.size() > MAX_BACKLOG) {
                throw new IllegalStateException("The backlog of " + listener + " does not fill");
            }
        }
    }

    private boolean connects() {
        Socket socket = new Socket();
        backlog.add(socket);
        try {
            socket.connect(listener.getLocalSocketAddress(), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() {
        backlog.forEach(Proxy::closeQuietly);
        Proxy.closeQuietly(listener);
    }
}
