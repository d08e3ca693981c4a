package io.ngrid.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy on loopback that injects network faults on request. A black-holed direction buffers its data, as TCP
 * does, and delivers it when healed unless the connection has closed in the meantime. Thread-safe.
 */
public final class FaultProxy implements AutoCloseable {
    /** The direction of traffic. */
    public enum Direction {
        /** From the client to the target. */
        FORTH,
        /** From the target to the client. */
        BACK
    }

    private final ServerSocket server;
    private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Set<Direction> blackHoles = EnumSet.noneOf(Direction.class); // guarded by lock
    private @Nullable InetSocketAddress target; // guarded by lock
    private boolean cut; // guarded by lock
    private Duration delay = Duration.ZERO; // guarded by lock
    private long bytesPerSecond = Long.MAX_VALUE; // guarded by lock
    private boolean closed; // guarded by lock

    private FaultProxy(@Nullable InetSocketAddress target) throws IOException {
        this.target = target;
        server = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
        ProxiedConnection.start("accept", this::accept);
    }

    /**
     * Starts a proxy to a loopback port.
     *
     * @param port the target port
     * @return the listening proxy
     * @throws IOException if it cannot listen
     */
    public static FaultProxy to(int port) throws IOException {
        return new FaultProxy(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /**
     * Starts a proxy without a target. It closes every connection until {@link #target} is called.
     *
     * @return the listening proxy
     * @throws IOException if it cannot listen
     */
    public static FaultProxy toNowhere() throws IOException {
        return new FaultProxy(null);
    }

    /**
     * The listening port.
     *
     * @return the port
     */
    public int port() {
        return server.getLocalPort();
    }

    /**
     * Sets the target of future connections.
     *
     * @param port a loopback port
     */
    public void target(int port) {
        change(() -> target = new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /** Closes all connections, and every new one, until {@link #heal}. */
    public void cut() {
        change(() -> cut = true);
        connections.forEach(ProxiedConnection::close);
    }

    /** Closes the open connections, but keeps accepting new ones. */
    public void reset() {
        connections.forEach(ProxiedConnection::close);
    }

    /** Black-holes both directions of all open and future connections until {@link #heal}. */
    public void blackHole() {
        change(() -> blackHoles.addAll(EnumSet.allOf(Direction.class)));
    }

    /**
     * Black-holes one direction until {@link #heal}.
     *
     * @param direction the direction
     */
    public void blackHole(Direction direction) {
        change(() -> blackHoles.add(direction));
    }

    /**
     * Delays data in both directions from now on, preserving its order.
     *
     * @param value the delay
     */
    public void delay(Duration value) {
        change(() -> delay = value);
    }

    /**
     * Limits the bandwidth of each direction of each connection.
     *
     * @param value bytes per second
     */
    public void pace(long value) {
        change(() -> bytesPerSecond = value);
    }

    /** Removes all cuts, black holes, delays and bandwidth limits. */
    public void heal() {
        change(() -> {
            cut = false;
            blackHoles.clear();
            delay = Duration.ZERO;
            bytesPerSecond = Long.MAX_VALUE;
        });
    }

    /**
     * Number of open connections.
     *
     * @return the number
     */
    public int connections() {
        return connections.size();
    }

    /** Closes all connections and the port. */
    @Override
    public void close() {
        change(() -> closed = true);
        connections.forEach(ProxiedConnection::close);
        try {
            server.close();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** The delivery time of bytes that are read now. */
    long dueNanos() {
        lock.lock();
        try {
            return System.nanoTime() + delay.toNanos();
        } finally {
            lock.unlock();
        }
    }

    /** The time needed to transmit this many bytes. */
    long transmitNanos(int bytes) {
        lock.lock();
        try {
            return bytes * 1_000_000_000L / bytesPerSecond;
        } finally {
            lock.unlock();
        }
    }

    /** Blocks until the bytes are due and the direction is open. */
    void awaitDelivery(Direction direction, long dueNanos, ProxiedConnection connection) throws InterruptedException {
        lock.lock();
        try {
            while (!connection.isClosed()) {
                long remaining = dueNanos - System.nanoTime();
                if (blackHoles.contains(direction)) {
                    changed.await();
                } else if (remaining > 0) {
                    changed.await(remaining, TimeUnit.NANOSECONDS);
                } else {
                    return;
                }
            }
        } finally {
            lock.unlock();
        }
    }

    void ended(ProxiedConnection connection) {
        connections.remove(connection);
        change(() -> {}); // wake up waiters so that they see the closed connection
    }

    private void accept() throws IOException {
        while (true) {
            Socket client = server.accept();
            InetSocketAddress to = openTarget();
            if (to == null) {
                client.close();
                continue;
            }
            ProxiedConnection connection = new ProxiedConnection(this, client, to);
            connections.add(connection);
            connection.start();
            if (openTarget() == null) { // cut concurrently
                connection.close();
            }
        }
    }

    private @Nullable InetSocketAddress openTarget() {
        lock.lock();
        try {
            return cut || closed ? null : target;
        } finally {
            lock.unlock();
        }
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
