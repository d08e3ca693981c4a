package io.ngrid.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.Socket;

/**
 * A TCP socket that remembers the first byte of its input, which shows whether a failed TLS handshake has met a port without TLS. It uses no proxy
 * of the JVM, through which plain text could leave the machine.
 */
final class Wire extends Socket {
    private static final int NONE = -1;

    /** The types of TLS records. */
    private static final int FIRST_TLS_TYPE = 20;

    private static final int LAST_TLS_TYPE = 23;

    /** Used only by the thread that reads. */
    private int firstByte = NONE;

    Wire() {
        super(Proxy.NO_PROXY);
    }

    boolean hasReceivedPlainText() {
        return firstByte != NONE && (firstByte < FIRST_TLS_TYPE || firstByte > LAST_TLS_TYPE);
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = super.read(bytes, offset, length);
                if (firstByte == NONE && count > 0) {
                    firstByte = Byte.toUnsignedInt(bytes[offset]);
                }
                return count;
            }
        };
    }
}
