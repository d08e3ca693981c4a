package io.ngrid.fuzz;

import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ngrid.spi.transport.TransportOptions;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.wire.Frame;
import io.ngrid.transport.wire.FrameDecoder;
import io.ngrid.transport.wire.Frames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;

/** A connection to a node of this program, over which anything can be sent. What comes back has to be frames. */
final class Conversation implements AutoCloseable {
    private static final int PATIENCE_MILLIS = (int) Timeouts.HANG.toMillis();

    private final Socket socket;
    private final EmbeddedChannel answers;

    private Conversation(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(PATIENCE_MILLIS);
        FrameDecoder decoder = new FrameDecoder();
        decoder.allowMessages(TransportOptions.DEFAULT_MAX_FRAME_BYTES);
        answers = new EmbeddedChannel(decoder);
    }

    /** Without TLS. */
    static Conversation plain(int port) throws IOException {
        return new Conversation(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** As nodes of the pair talk to each other. */
    static Conversation with(Pair pair) throws IOException {
        Certificates certificates = pair.certificates();
        return certificates == null ? plain(pair.port()) : protectedBy(certificates, true, pair.port());
    }

    static Conversation protectedBy(Certificates certificates, boolean isProved, int port) throws IOException {
        return new Conversation(certificates.sockets(isProved).createSocket(InetAddress.getLoopbackAddress(), port));
    }

    /** Sends bytes; returns false if the node has ended the connection. */
    boolean send(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    boolean send(Frame frame) {
        return send(Parsers.bytes(Frames.encode(UnpooledByteBufAllocator.DEFAULT, frame)));
    }

    /** Nothing more will be sent. */
    void endOutput() {
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            // the node has ended it already
        }
    }

    /** The next frame, or null at the end. */
    @Nullable
    Frame next() {
        byte[] buffer = new byte[8192];
        while (true) {
            Frame.Received received = answers.readInbound();
            if (received != null) {
                return received.frame();
            }
            int length = read(buffer);
            if (length < 0) {
                return null;
            }
            answers.writeInbound(Unpooled.copiedBuffer(buffer, 0, length));
        }
    }

    /** Reads whatever comes until the node has ended the connection. */
    void awaitEnd() {
        byte[] buffer = new byte[8192];
        while (read(buffer) >= 0) {
            // it does not matter
        }
    }

    private int read(byte[] buffer) {
        try {
            return socket.getInputStream().read(buffer);
        } catch (SocketTimeoutException e) {
            throw new IllegalStateException(
                    "a node has left a connection open for " + PATIENCE_MILLIS + " ms without a word", e);
        } catch (IOException e) {
            return -1;
        }
    }

    @Override
    public void close() throws IOException {
        answers.finishAndReleaseAll();
        socket.close();
    }
}
