package io.ngrid.itests.amqp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Relays one AMQP connection, and withholds everything from the client's n-th commit on. */
final class CommitCutter implements AutoCloseable {
    /** The start of an {@code amqp-value} section that holds a {@code discharge}. */
    private static final String DISCHARGE = new String(new byte[] {0, 0x53, 0x77, 0, 0x53, 0x32}, ISO_8859_1);

    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final CompletableFuture<Void> withheld = new CompletableFuture<>();
    private final AtomicInteger commits = new AtomicInteger();
    private final boolean onlyAnswer;

    CommitCutter(int serverPort, int commit) throws IOException {
        this(serverPort, commit, false);
    }

    /** Lets that commit reach the server, and withholds its answer. */
    static CommitCutter ofAnswer(int serverPort, int commit) throws IOException {
        return new CommitCutter(serverPort, commit, true);
    }

    private CommitCutter(int serverPort, int commit, boolean onlyAnswer) throws IOException {
        this.onlyAnswer = onlyAnswer;
        start(() -> {
            try (Socket client = listener.accept();
                    Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                start(() -> answer(server, client, commit));
                forward(client, server, commit);
            }
        });
    }

    private void forward(Socket client, Socket server, int commit) throws IOException {
        StringBuilder stream = new StringBuilder();
        byte[] buffer = new byte[8192];
        int from = 0;
        for (int length; (length = client.getInputStream().read(buffer)) >= 0; ) {
            stream.append(new String(buffer, 0, length, ISO_8859_1));
            for (int found; (found = stream.indexOf(DISCHARGE, from)) >= 0; from = found + 1) {
                commits.incrementAndGet();
            }
            if (onlyAnswer || commits.get() < commit) {
                server.getOutputStream().write(buffer, 0, length);
            } else {
                withheld.complete(null);
            }
        }
    }

    private void answer(Socket server, Socket client, int commit) throws IOException {
        byte[] buffer = new byte[8192];
        for (int length; (length = server.getInputStream().read(buffer)) >= 0; ) {
            if (!onlyAnswer || commits.get() < commit) {
                client.getOutputStream().write(buffer, 0, length);
            }
        }
    }

    private interface Relay {
        void run() throws IOException;
    }

    private void start(Relay relay) {
        Thread thread = new Thread(() -> {
            try {
                relay.run();
            } catch (IOException e) {
                // Has no effect after the commit, when the test kills the client.
                withheld.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return listener.getLocalPort();
    }

    int commits() {
        return commits.get();
    }

    Future<Void> withheld() {
        return withheld;
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
