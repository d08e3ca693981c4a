package io.ngrid.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.jspecify.annotations.Nullable;

/**
 * Allocates ports that stay free while their listener is down. They are below the ephemeral range and the demo's ports.
 * Each JVM reserves a block by listening on its first port, so tests in parallel JVMs never get the same port.
 */
public final class Ports {
    private static final int FROM = 9_000;
    private static final int TO = 12_000;
    private static final int BLOCK = 100;

    /** Stays open until the JVM ends. */
    private static final ServerSocket RESERVATION = reserveBlock();

    private static int offset;

    private Ports() {}

    /**
     * Returns ports that are not in use. A port is reused only after all others of the block.
     *
     * @param count how many
     * @return the ports, all different
     */
    public static synchronized int[] free(int count) {
        int[] ports = new int[count];
        int found = 0;
        for (int i = 1; i < BLOCK && found < count; i++) {
            offset = offset % (BLOCK - 1) + 1;
            int port = RESERVATION.getLocalPort() + offset;
            if (isFree(port)) {
                ports[found++] = port;
            }
        }
        if (found < count) {
            throw new IllegalStateException(
                    "found only " + found + " of " + count + " free ports above " + RESERVATION.getLocalPort());
        }
        return ports;
    }

    private static ServerSocket reserveBlock() {
        for (int port = FROM; port < TO; port += BLOCK) {
            ServerSocket socket = listen(port);
            if (socket != null) {
                return socket;
            }
        }
        throw new IllegalStateException("all blocks of ports from " + FROM + " to " + TO + " are reserved");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable ServerSocket listen(int port) {
        try {
            return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        } catch (BindException e) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
