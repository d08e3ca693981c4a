package io.ngrid.benchmarks.sustained;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * The connections between the nodes of one system: direct, or through a relay in this JVM that holds every byte for 1 ms
 * in each direction.
 *
 * <p>Both systems learn addresses from each other, and would bypass a relay on another port. The relay therefore listens on
 * the nodes' own ports at a second loopback address, to which each node resolves the names of the others.
 */
final class Network implements Closeable {
    static final String DIRECT = "127.0.0.1";
    static final String RELAY = "127.0.0.2";

    private static final long DELAY_NANOS = 1_000_000;

    /** Together they allow far more bytes in transit than a node can send in a millisecond. */
    private static final int CHUNK_BYTES = 256 << 10;

    private static final int CHUNKS = 64;

    private final boolean delayed;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Closeable> channels = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();

    /** Bytes in transit. A chunk without any marks the end of the stream. */
    private record Chunk(ByteBuffer bytes, long dueNanos) {}

    /** The body of a thread, which runs until its connection closes. */
    @FunctionalInterface
    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    Network(boolean delayed) {
        this.delayed = delayed;
    }

    /** The name of a node, and of its host. */
    static String name(int number) {
        return "node-" + (number + 1);
    }

    boolean isDelayed() {
        return delayed;
    }

    /** The hosts file of a node. */
    String hosts(int number) {
        StringBuilder text = new StringBuilder(DIRECT + " localhost\n");
        for (int other = 0; other < Nodes.COUNT; other++) {
            text.append(delayed && other != number ? RELAY : DIRECT).append(" " + name(other) + "\n");
        }
        return text.toString();
    }

    /** Starts relaying to the nodes' ports, if this network is delayed. */
    void open(int... ports) throws IOException {
        for (int port : delayed ? ports : new int[0]) {
            ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress(RELAY, port));
            start(server, () -> {
                while (true) {
                    relay(server.accept(), port);
                }
            });
        }
    }

    private void relay(SocketChannel client, int port) throws IOException {
        SocketChannel node;
        try {
            node = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            client.close(); // the node has not started yet
            return;
        }
        connections.incrementAndGet();
        forward(client, node);
        forward(node, client);
    }

    private void forward(SocketChannel from, SocketChannel to) throws IOException {
        to.setOption(StandardSocketOptions.TCP_NODELAY, true);
        BlockingQueue<Chunk> transit = new ArrayBlockingQueue<>(CHUNKS);
        start(from, () -> {
            ByteBuffer buffer = ByteBuffer.allocateDirect(CHUNK_BYTES);
            try {
                while (from.read(buffer.clear()) > 0) {
                    long due = System.nanoTime() + DELAY_NANOS;
                    transit.put(new Chunk(
                            ByteBuffer.allocate(buffer.position())
                                    .put(buffer.flip())
                                    .flip(),
                            due));
                }
            } finally {
                transit.put(new Chunk(ByteBuffer.allocate(0), 0));
            }
        });
        start(to, () -> {
            for (Chunk chunk = transit.take(); chunk.bytes.hasRemaining(); chunk = transit.take()) {
                for (long now = System.nanoTime(); now - chunk.dueNanos < 0; now = System.nanoTime()) {
                    LockSupport.parkNanos(chunk.dueNanos - now);
                }
                while (chunk.bytes.hasRemaining()) {
                    to.write(chunk.bytes);
                }
            }
        });
    }

    /** Runs a task on its own thread, and closes the channel afterwards. */
    private void start(Closeable channel, Task task) {
        channels.add(channel);
        threads.execute(() -> {
            try (channel) {
                task.run();
            } catch (IOException | InterruptedException e) {
                // A node or this relay has closed the connection.
            }
        });
    }

    /** Fails if the nodes cannot all have been connected through the relay. */
    void verify() {
        if (delayed && connections.get() < Nodes.COUNT) {
            throw new IllegalStateException("the nodes bypassed the relay, which saw " + connections + " connections");
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable channel : channels) {
            channel.close();
        }
        threads.shutdownNow();
    }
}
