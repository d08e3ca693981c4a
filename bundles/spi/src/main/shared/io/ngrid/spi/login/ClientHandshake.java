package io.ngrid.spi.login;

import java.io.DataInput;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The bytes with which {@code ngrid-client} logs in at an AMQP port. They never change, so that a server can explain its refusal to a client of
 * any release.
 *
 * <ol>
 *   <li>The client sends the {@link #header}, and the server answers with the same one.
 *   <li>The client sends a frame with its {@link #login}, and the server answers with a frame that holds an {@link Outcome}.
 *   <li>If the login is accepted, all further bytes belong to the relay.
 * </ol>
 *
 * <p>A frame has the layout of an AMQP frame: its whole size in four bytes, the byte 2, {@link #FRAME_TYPE}, two zeros, and the body.
 */
public final class ClientHandshake {
    public static final int FRAME_TYPE = 'N';
    public static final int MAX_FRAME = 8 << 10;

    private static final int FRAME_HEADER = 8;
    private static final int FRAME_MARK = 2 << 24 | FRAME_TYPE << 16;

    private ClientHandshake() {}

    /** The decision about a login. */
    public enum Verdict {
        ACCEPTED('A'),

        /** This server would refuse the same login again. */
        REFUSED('R'),

        /** This server cannot serve the client now. */
        UNAVAILABLE('U');

        private final byte code;

        Verdict(char code) {
            this.code = (byte) code;
        }
    }

    /**
     * The server's answer to a login. Its body is the code of the verdict, followed by the reason in UTF-8.
     *
     * @param reason empty if the login is accepted; its frame must not exceed {@link #MAX_FRAME}
     */
    public record Outcome(Verdict verdict, String reason) {
        /** Returns the frame. */
        public byte[] encode() {
            return frame((char) verdict.code + reason);
        }

        /**
         * Reads a frame, and no byte after it.
         *
         * @throws ProtocolException if it is malformed
         */
        public static Outcome read(DataInput in) throws IOException {
            int size = in.readInt();
            if (size > FRAME_HEADER && size <= MAX_FRAME && in.readInt() == FRAME_MARK) {
                byte[] body = new byte[size - FRAME_HEADER];
                in.readFully(body);
                for (Verdict verdict : Verdict.values()) {
                    if (verdict.code == body[0]) {
                        return new Outcome(verdict, new String(body, 1, body.length - 1, StandardCharsets.UTF_8));
                    }
                }
            }
            throw new ProtocolException("its answer to the login is malformed");
        }
    }

    /** Returns the protocol header, which has the length of AMQP's. */
    public static byte[] header() {
        return new byte[] {'N', 'G', 'R', 'I', 'D', 0, 0, 1};
    }

    /** Returns what a port with TLS answers to a header in plain text: the fatal TLS alert {@code unexpected_message}. */
    public static byte[] tlsRequired() {
        return new byte[] {0x15, 3, 3, 0, 2, 2, 10};
    }

    /** Returns the frame of a login. Its body is a message of SASL PLAIN (RFC 4616), so neither part may contain NUL. */
    public static byte[] login(String user, String password) {
        return frame("\0" + user + "\0" + password);
    }

    private static byte[] frame(String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        int size = FRAME_HEADER + body.length;
        return ByteBuffer.allocate(size)
                .putInt(size)
                .putInt(FRAME_MARK)
                .put(body)
                .array();
    }
}
