package io.ngrid.benchmarks.cluster;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The upper bound on this machine: a replicated log that acknowledges an operation once two of three disks have it, and
 * does nothing else. Operations that arrive during an fsync form the next batch. All kinds of operation cost the same.
 */
final class BareCluster implements Cluster, Client {
    private static final int BUFFER = 8 << 20;
    private static final long RING = 256L << 20;

    /** A preallocated file, written as a ring buffer. */
    private static final class Disk implements AutoCloseable {
        private final FileChannel file;
        private long at;

        Disk(Path path) throws IOException {
            file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            for (long filled = 0; filled < RING; filled += BUFFER) {
                file.write(ByteBuffer.allocate(BUFFER), filled);
            }
            file.force(true);
        }

        void write(ByteBuffer batch) throws IOException {
            at = at + batch.remaining() > RING ? 0 : at;
            while (batch.hasRemaining()) {
                at += file.write(batch, at);
            }
            file.force(false);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** The body of a thread, which runs until its connection closes. */
    @FunctionalInterface
    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final List<AutoCloseable> open = new ArrayList<>();
    private final SocketChannel toLeader;
    private final Deque<CompletableFuture<Boolean>> inFlight = new ArrayDeque<>();
    private ByteBuffer outgoing = ByteBuffer.allocate(BUFFER);

    /** Number of operations on each disk, the leader's first. Guarded by its own monitor. */
    private final long[] onDisk = new long[3];

    private long acknowledged;

    BareCluster(Path directory, int[] ports) throws IOException {
        Files.createDirectories(directory);
        SocketChannel[] caller = pair();
        toLeader = caller[0];
        List<SocketChannel> followers = new ArrayList<>();
        for (int i = 1; i <= 2; i++) {
            SocketChannel[] link = pair();
            int number = i;
            followers.add(link[0]);
            Disk disk = register(new Disk(directory.resolve("follower-" + i)));
            start(() -> follow(link[1], disk));
            start(() -> readCounts(link[0], count -> reached(number, count, caller[1])));
        }
        Disk own = register(new Disk(directory.resolve("leader")));
        start(() -> lead(caller[1], followers, own));
        start(this::send);
        start(() -> readCounts(toLeader, this::completeUpTo));
    }

    private <T extends AutoCloseable> T register(T resource) {
        open.add(resource);
        return resource;
    }

    private SocketChannel[] pair() throws IOException {
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            SocketChannel one = register(SocketChannel.open(server.getLocalAddress()));
            SocketChannel other = register(server.accept());
            one.setOption(StandardSocketOptions.TCP_NODELAY, true);
            other.setOption(StandardSocketOptions.TCP_NODELAY, true);
            return new SocketChannel[] {one, other};
        }
    }

    private static void start(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (EOFException | ClosedChannelException | InterruptedException e) {
                // The cluster was closed.
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static void read(SocketChannel from, ByteBuffer into) throws IOException {
        if (from.read(into) < 0) {
            throw new EOFException();
        }
    }

    private static void write(SocketChannel to, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            to.write(bytes);
        }
    }

    /** Counts the complete length-prefixed operations in a buffer, and sets its limit after the last one. */
    private static int countComplete(ByteBuffer bytes) {
        int count = 0;
        int end = bytes.position();
        while (bytes.limit() - end >= Integer.BYTES && bytes.limit() - end - Integer.BYTES >= bytes.getInt(end)) {
            end += Integer.BYTES + bytes.getInt(end);
            count++;
        }
        bytes.limit(end);
        return count;
    }

    private static void checksum(ByteBuffer batch) {
        new CRC32C().update(batch.duplicate());
    }

    private void lead(SocketChannel caller, List<SocketChannel> followers, Disk disk) throws IOException {
        ByteBuffer in = ByteBuffer.allocateDirect(2 * BUFFER);
        long count = 0;
        while (true) {
            read(caller, in);
            int end = in.position();
            in.flip();
            count += countComplete(in);
            if (in.hasRemaining()) {
                checksum(in);
                for (SocketChannel follower : followers) {
                    write(follower, in.duplicate());
                }
                disk.write(in);
                reached(0, count, caller);
            }
            in.limit(end);
            in.compact();
        }
    }

    private static void follow(SocketChannel leader, Disk disk) throws IOException {
        ByteBuffer in = ByteBuffer.allocateDirect(2 * BUFFER);
        long count = 0;
        while (true) {
            read(leader, in);
            int end = in.position();
            in.flip();
            int more = countComplete(in);
            if (more > 0) {
                checksum(in);
                disk.write(in);
                count += more;
                write(leader, ByteBuffer.allocate(Long.BYTES).putLong(count).flip());
            }
            in.limit(end);
            in.compact();
        }
    }

    /** Receives acknowledged counts. */
    @FunctionalInterface
    private interface CountListener {
        void reached(long count) throws IOException;
    }

    private static void readCounts(SocketChannel from, CountListener listener) throws IOException {
        ByteBuffer in = ByteBuffer.allocateDirect(1 << 13);
        while (true) {
            read(from, in);
            in.flip();
            long last = 0;
            while (in.remaining() >= Long.BYTES) {
                last = in.getLong();
            }
            in.compact();
            if (last > 0) {
                listener.reached(last);
            }
        }
    }

    /** Acknowledges up to the median count, which two of the three disks have reached. */
    private void reached(int disk, long count, SocketChannel caller) throws IOException {
        synchronized (onDisk) {
            onDisk[disk] = count;
            long[] sorted = onDisk.clone();
            java.util.Arrays.sort(sorted);
            if (sorted[1] > acknowledged) {
                acknowledged = sorted[1];
                write(
                        caller,
                        ByteBuffer.allocate(Long.BYTES).putLong(acknowledged).flip());
            }
        }
    }

    private void send() throws IOException, InterruptedException {
        ByteBuffer spare = ByteBuffer.allocate(BUFFER);
        while (true) {
            ByteBuffer full;
            synchronized (inFlight) {
                while (outgoing.position() == 0) {
                    inFlight.wait();
                }
                full = outgoing;
                outgoing = spare;
            }
            write(toLeader, full.flip());
            spare = full.clear();
        }
    }

    private long completed;

    private void completeUpTo(long upTo) {
        List<CompletableFuture<Boolean>> done = new ArrayList<>();
        synchronized (inFlight) {
            for (; completed < upTo; completed++) {
                done.add(inFlight.remove());
            }
        }
        done.forEach(call -> call.complete(true));
    }

    @Override
    public Client follower() {
        return this;
    }

    @Override
    public CompletableFuture<?> offer(byte[] element) {
        CompletableFuture<Boolean> call = new CompletableFuture<>();
        synchronized (inFlight) {
            outgoing.putInt(element.length).put(element);
            inFlight.add(call);
            inFlight.notifyAll();
        }
        return call;
    }

    @Override
    public void offerAll(List<byte[]> elements) throws Exception {
        ByteBuffer all = ByteBuffer.allocate(
                elements.stream().mapToInt(element -> element.length).sum());
        elements.forEach(all::put);
        offer(all.array()).get();
    }

    @Override
    public @Nullable Object poll() throws Exception {
        return offer(new byte[16]).get();
    }

    @Override
    public @Nullable Object put(String key, byte[] value) throws Exception {
        return offer(value).get();
    }

    @Override
    public @Nullable Object get(String key) {
        throw new UnsupportedOperationException("the bare log has no state");
    }

    @Override
    public void clear() {}

    @Override
    public void fill(int count) {}

    @Override
    public void close() throws Exception {
        for (AutoCloseable resource : open) {
            resource.close();
        }
    }
}
