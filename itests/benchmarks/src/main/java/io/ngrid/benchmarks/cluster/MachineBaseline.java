package io.ngrid.benchmarks.cluster;

import io.ngrid.benchmarks.LoadGenerator;
import io.ngrid.benchmarks.LoadGenerator.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** Measures the baseline costs of this machine: an fsync, and a loopback round trip between two threads. */
final class MachineBaseline {
    private static final int PAGE = 4 << 10;
    private static final int PAGES = 1 << 10;
    private static final int MESSAGE = 100;

    private MachineBaseline() {}

    /** Overwrites a page of a preallocated file and syncs it. */
    static Measurement fsync(Path directory, Duration duration) throws Exception {
        Path path = directory.resolve("fsync");
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(PAGE * PAGES), 0);
            file.force(true);
            Outcome outcome = new LoadGenerator(1, duration).run((thread, number) -> {
                file.write(ByteBuffer.allocate(PAGE), number % PAGES * PAGE);
                file.force(false);
            });
            return Measurement.of(outcome);
        } finally {
            Files.deleteIfExists(path);
        }
    }

    /** Sends 100 bytes over loopback to an echo thread. */
    static Measurement roundTrip(Duration duration) throws Exception {
        try (ServerSocketChannel server =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel one = SocketChannel.open(server.getLocalAddress());
                SocketChannel other = server.accept()) {
            one.setOption(StandardSocketOptions.TCP_NODELAY, true);
            other.setOption(StandardSocketOptions.TCP_NODELAY, true);
            Thread echo = new Thread(() -> echo(other), "echo");
            echo.setDaemon(true);
            echo.start();
            ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE);
            Outcome outcome = new LoadGenerator(1, duration).run((thread, number) -> {
                one.write(message.clear());
                message.clear();
                while (message.hasRemaining()) {
                    one.read(message);
                }
            });
            return Measurement.of(outcome);
        }
    }

    private static void echo(SocketChannel channel) {
        ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE);
        try {
            while (channel.read(message.clear()) >= 0) {
                channel.write(message.flip());
            }
        } catch (IOException e) {
            // The other end has closed.
        }
    }
}
