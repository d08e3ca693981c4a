package io.ngrid.client;

import io.ngrid.api.Printable;
import io.ngrid.node.client.remote.Dialer;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * One connection, with a thread that connects and then reads, and one that writes. It has no timeouts, because the client's engine closes it when
 * the server is silent. The engine's window of calls bounds the bytes that wait in each direction.
 */
final class SocketConnection implements Dialer.Connection {
    /** The content of one TLS record. */
    private static final int BUFFER_BYTES = 16 << 10;

    private final ClientConfig config;
    private final Endpoint endpoint;
    private final Dialer.Events events;
    private final BlockingQueue<byte[]> unwritten = new LinkedBlockingQueue<>();

    // Guarded by this.
    private @Nullable Socket wire;
    private @Nullable Thread writer;
    private boolean closed;

    SocketConnection(ClientConfig config, Endpoint endpoint, Dialer.Events events) {
        this.config = config;
        this.endpoint = endpoint;
        this.events = events;
    }

    void start() {
        var _ = startThread("read", this::run);
    }

    private static Thread startThread(String job, Runnable task) {
        return Thread.ofPlatform()
                .name("ngrid-client-" + job)
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(task);
    }

    /** Reports all events, so they are in order. */
    private void run() {
        try {
            Socket socket = open();
            LoginExchange.greet(socket);
            events.reached();
            LoginExchange.logIn(socket, config.login());
            startWriter(socket.getOutputStream());
            events.loggedIn();
            read(socket.getInputStream());
            events.closed("it has closed the connection", false);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            events.closed(describe(e), e instanceof RefusedException);
        } finally {
            close();
        }
    }

    private static String describe(Throwable failure) {
        return Printable.message(
                failure instanceof UnknownHostException
                        ? "its name cannot be resolved"
                        : Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }

    private Socket open() throws IOException {
        Address address = endpoint.address();
        if (!address.tls()) {
            return connect();
        }
        // Before connecting, so that an unusable file is reported even while the server is down.
        SSLContext context = TlsHandshake.load(config.tls());
        return TlsHandshake.perform(context, connect(), address);
    }

    /** An IP address that never answers ends the attempt, and the next attempt continues after it. */
    private Wire connect() throws IOException {
        Address address = endpoint.address();
        List<InetAddress> resolved = endpoint.resolve();
        if (!resolved.stream().allMatch(each -> config.permits(address, each))) {
            throw new RefusedException(
                    "plain text would expose the password beyond loopback: remove amqp:// to use TLS,"
                            + " or set insecure on a trusted network");
        }
        for (int remaining = resolved.size() - 1; ; remaining--) {
            Wire socket = newWire();
            try {
                socket.setTcpNoDelay(true);
                socket.connect(new InetSocketAddress(endpoint.next(resolved), address.port()));
                return socket;
            } catch (IOException e) {
                socket.close();
                if (remaining == 0) {
                    throw e;
                }
            }
        }
    }

    private synchronized Wire newWire() throws SocketException {
        requireOpen();
        Wire socket = new Wire();
        wire = socket;
        return socket;
    }

    private synchronized void startWriter(OutputStream out) throws SocketException {
        requireOpen();
        writer = startThread("write", () -> drain(new BufferedOutputStream(out, BUFFER_BYTES)));
    }

    private void requireOpen() throws SocketException {
        if (closed) {
            throw new SocketException("the client has closed the connection");
        }
    }

    private void read(InputStream in) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
            events.received(Arrays.copyOf(buffer, count));
        }
    }

    @Override
    public void write(byte[] bytes) {
        unwritten.add(bytes);
    }

    /** All waiting writes share a system call, as far as the buffer holds them. */
    private void drain(OutputStream out) {
        try {
            while (true) {
                out.write(unwritten.take());
                if (unwritten.isEmpty()) {
                    out.flush();
                }
            }
        } catch (IOException | InterruptedException _) {
            // The reader reports the end, after the server's last bytes, which may contain its reason.
        }
    }

    /** Closes the TCP socket, because closing TLS writes to the server, which may have stopped reading. */
    @Override
    public synchronized void close() {
        closed = true;
        if (writer != null) {
            writer.interrupt();
        }
        try {
            if (wire != null) {
                wire.close();
            }
        } catch (IOException _) {
            // The socket is unusable either way, and the caller has no other way to release it.
        }
    }
}
