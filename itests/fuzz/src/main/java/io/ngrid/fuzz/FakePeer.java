package io.ngrid.fuzz;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.transport.wire.Handshake;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Builds the handshakes of a fake peer. It always advertises its own loopback address, where it resets every
 * connection. Nodes connect to any advertised address, and must never connect outside this process.
 */
final class FakePeer implements AutoCloseable {
    private static final String[] NAMES = {"a-1", "a-2", "a-30", "node-1", "node-2"};
    private static final String[] TEXTS = {
        NodePair.CLUSTER, "", "other", "\n[main] WARN forged", "\u001b[31mred", "\u202egnp.exe", "x".repeat(100)
    };
    private static final UUID INSTANCE = new UUID(1, 1);

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Thread thread = new Thread(this::resetConnections, "hang-up");

    FakePeer() throws IOException {
        thread.setDaemon(true);
        thread.start();
    }

    private void resetConnections() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.setSoLinger(true, 0);
            } catch (IOException e) {
                // The client has gone, or the server socket is closed.
            }
        }
    }

    /** A handshake that the node accepts. Each number is a different peer. */
    Handshake validHandshake(int number) {
        StorageId storage = new StorageId(new UUID(2, number));
        return handshake(
                1,
                1,
                NodePair.CLUSTER,
                "a-" + number,
                new LocalIdentity(
                        storage, null, List.of(), false, ReplayLevels.FIRST, FeatureLevel.LATEST, List.of(), ""));
    }

    /** A handshake in which everything except the address is random. */
    Handshake randomHandshake(SplittableRandom random) {
        StorageId storage = new StorageId(new UUID(2, random.nextInt(5)));
        ClusterId cluster = random.nextBoolean() ? null : new ClusterId(new UUID(3, random.nextInt(5)));
        return handshake(
                random.nextInt(3),
                random.nextInt(3),
                TEXTS[random.nextInt(TEXTS.length)],
                NAMES[random.nextInt(NAMES.length)],
                new LocalIdentity(
                        storage,
                        cluster,
                        List.of(),
                        random.nextBoolean(),
                        random.nextInt(9),
                        random.nextInt(9),
                        List.of(),
                        ""));
    }

    private Handshake handshake(int from, int to, String cluster, String node, LocalIdentity identity) {
        NodeInfo self = new NodeInfo(new NodeId(node), "127.0.0.1", server.getLocalPort());
        return new Handshake(from, to, cluster, self, INSTANCE, identity, List.of(), List.of(self), false);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
