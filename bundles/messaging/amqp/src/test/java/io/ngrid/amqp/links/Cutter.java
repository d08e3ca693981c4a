package io.ngrid.amqp.links;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A proxy on loopback that delays or cuts its connections on demand. */
final class Cutter implements AutoCloseable {
    final Direction requests = new Direction();
    final Direction answers = new Direction();

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    private interface Task {
        void run() throws IOException;
    }

    /** The bytes of all connections in one direction. */
    static final class Direction {
        private volatile CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);

        void hold() {
            released = new CompletableFuture<>();
        }

        void release() {
            released.complete(true);
        }

        private void relay(Socket from, Socket to) throws IOException {
            byte[] buffer = new byte[8192];
            for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
                released.join();
                to.getOutputStream().write(buffer, 0, length);
            }
        }
    }

    Cutter(int port) throws IOException {
        inBackground(() -> {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                sockets.addAll(List.of(client, server));
                inBackground(() -> requests.relay(client, server));
                inBackground(() -> answers.relay(server, client));
            }
        });
    }

    private static void inBackground(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException closed) {
                // The socket was cut.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    String uri() {
        return "amqp://127.0.0.1:" + listener.getLocalPort();
    }

    int connections() {
        return sockets.size() / 2;
    }

    /** A round trip ensures that the server has read all that the client has sent. */
    void cutAfterPendingBytes(Connection connection) throws JMSException, IOException {
        connection.createSession().close();
        cut();
    }

    void cut() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
        requests.release();
        answers.release();
    }
}
