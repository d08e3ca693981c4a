package io.ngrid.simulation;

import io.ngrid.node.client.remote.Dialer;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.spi.gateway.RelayConnection;
import io.ngrid.spi.gateway.RelaySocket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A TCP connection from a client to its relay. Each direction has a buffer, so that an end that does not read blocks the other. */
final class VirtualSocket implements Dialer.Connection, RelaySocket {
    private static final int BUFFER_BYTES = 8 << 10;
    private static final long RETRY_NANOS = 20_000_000;

    /** The process at the client's end. */
    interface Owner {
        String user();

        ClientRights rights();

        /** Whether it takes no bytes from its socket. */
        boolean isFrozen();

        /** Whether its network delays all packets. */
        boolean isCutOff();
    }

    private record Unwritten(ByteBuffer bytes, Runnable written) {}

    private final VirtualTime time;
    private final SplittableRandom random;
    private final Owner owner;
    private final Dialer.Events events;
    private final SimulatedNode node;
    private final long delayNanos;
    private final Deque<ByteBuffer> up = new ArrayDeque<>();
    private final Deque<Unwritten> down = new ArrayDeque<>();
    private final Deque<byte[]> buffered = new ArrayDeque<>();
    private @Nullable RelayConnection relay;
    private int start;
    private long upBytes;
    private int bufferedBytes;
    private boolean isReadWanted;
    private boolean isScheduled;
    private boolean closedByClient;
    private boolean closedByRelay;

    VirtualSocket(VirtualTime time, SplittableRandom random, Owner owner, SimulatedNode node, Dialer.Events events) {
        this.time = time;
        this.random = random;
        this.owner = owner;
        this.node = node;
        this.events = events;
        delayNanos = random.nextLong(50_000, 3_000_000);
        schedule(3 * delayNanos);
    }

    SimulatedNode node() {
        return node;
    }

    /** The bytes that the client has written, and the relay has not read. */
    long unsentBytes() {
        return upBytes;
    }

    void setRights(ClientRights rights) {
        if (relay != null) {
            relay.setRights(rights);
        }
    }

    private void schedule(long nanos) {
        if (!isScheduled) {
            isScheduled = true;
            time.at(time.now() + nanos, () -> {
                isScheduled = false;
                transfer();
            });
        }
    }

    private void transfer() {
        if (owner.isCutOff()) {
            schedule(RETRY_NANOS);
        } else if (relay == null) {
            connect();
        } else if (!node.isUp() || node.starts() != start) {
            if (random.nextBoolean()) { // otherwise its machine has lost power, and the client must notice the silence
                events.closed("the connection was reset", false);
            }
            isScheduled = true;
        } else {
            transferUp(relay);
            transferDown();
        }
    }

    private void connect() {
        if (closedByClient) {
            return;
        } else if (!node.isUp()) {
            events.closed("the connection was refused", false);
            closedByClient = true;
        } else if (node.isPaused()) {
            schedule(RETRY_NANOS);
        } else {
            start = node.starts();
            relay = node.relay().connect(owner.user(), owner.rights(), this);
            events.reached();
            events.loggedIn();
        }
    }

    private void transferUp(RelayConnection connection) {
        if (isReadWanted && !up.isEmpty()) {
            ByteBuffer chunk = ByteBuffer.allocate(
                    (int) Math.min(upBytes, random.nextInt(8) == 0 ? 1 + random.nextInt(64) : BUFFER_BYTES));
            while (chunk.hasRemaining()) {
                ByteBuffer first = up.element();
                chunk.put(take(first, chunk.remaining()));
                if (!first.hasRemaining()) {
                    up.remove();
                }
            }
            upBytes -= chunk.capacity();
            isReadWanted = false;
            connection.received(chunk.array());
        } else if (closedByClient && !closedByRelay && (isReadWanted || !down.isEmpty())) {
            closedByRelay = true;
            connection.close("the client has closed its socket");
        }
    }

    private static byte[] take(ByteBuffer from, int max) {
        byte[] bytes = new byte[Math.min(max, from.remaining())];
        from.get(bytes);
        return bytes;
    }

    private void transferDown() {
        while (!down.isEmpty() && bufferedBytes < BUFFER_BYTES) {
            byte[] part = take(down.element().bytes, BUFFER_BYTES - bufferedBytes);
            buffered.add(part);
            bufferedBytes += part.length;
            if (!down.element().bytes.hasRemaining()) {
                down.remove().written.run();
            }
        }
        if (closedByRelay) {
            down.clear();
        }
        if (closedByClient) {
            return;
        } else if (owner.isFrozen()) {
            schedule(5 * RETRY_NANOS);
            return;
        }
        for (byte[] part = buffered.poll(); part != null; part = buffered.poll()) {
            events.received(part);
        }
        bufferedBytes = 0;
        if (closedByRelay) {
            closedByClient = true;
            events.closed("the server has closed the connection", false);
        } else if (!down.isEmpty()) {
            schedule(delayNanos);
        }
    }

    @Override
    public void write(byte[] bytes) {
        up.add(ByteBuffer.wrap(bytes));
        upBytes += bytes.length;
        schedule(delayNanos);
    }

    /** The bytes that were written before still arrive. */
    @Override
    public void close() {
        closedByClient = true;
        schedule(delayNanos);
    }

    @Override
    public void read() {
        isReadWanted = true;
        if (!up.isEmpty() || closedByClient) {
            schedule(delayNanos);
        }
    }

    @Override
    public void write(byte[] bytes, Runnable written) {
        down.add(new Unwritten(ByteBuffer.wrap(bytes), written));
        schedule(delayNanos);
    }

    @Override
    public void close(String reason) {
        closedByRelay = true;
        isReadWanted = false;
        schedule(delayNanos);
    }
}
