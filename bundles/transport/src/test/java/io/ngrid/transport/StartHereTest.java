package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.transport.Transport;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A transport without a thread of its own. */
class StartHereTest {
    private static final Duration SOON = Timeouts.HANG;

    /** A thread that starts a transport, does the work of its sockets, and closes it. */
    private static final class Host implements AutoCloseable {
        private final Mate mate;
        private final CompletableFuture<Transport.IoLoop> sockets = new CompletableFuture<>();
        private final Thread thread = new Thread(this::run, "host");
        private volatile boolean over;

        Host(Mate mate) {
            this.mate = mate;
            thread.start();
            sockets.join();
        }

        private void run() {
            try {
                Transport.IoLoop mine = mate.transport.startOnCurrentThread();
                sockets.complete(mine);
                while (!over) {
                    mine.run(SOON.toNanos());
                }
                mate.close();
                mine.wake(); // late, as other threads may be
            } catch (Throwable e) {
                sockets.completeExceptionally(e);
            }
        }

        @Override
        public void close() throws InterruptedException {
            over = true;
            sockets.join().wake();
            thread.join();
        }
    }

    private final Mate other = start();
    private final Mate mate = Mate.named("node-1").peer(other.port()).notStarted();
    private final Host host = new Host(mate);

    private static Mate start() {
        try {
            return Mate.named("node-2").start();
        } catch (java.io.IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void close() throws InterruptedException {
        host.close();
        other.close();
    }

    @Test
    void theThreadThatStartsItDoesAllOfItsWork() throws InterruptedException {
        await().atMost(SOON).until(() -> mate.isConnectedTo(other) && other.isConnectedTo(mate));
        Message message = new ClientRequest(new byte[] {1, 2, 3});
        assertThat(mate.send(other, message)).isTrue();
        assertThat(other.send(mate, message)).isTrue();
        await().atMost(SOON).until(() -> mate.received.size() == 1 && other.received.size() == 1);
        assertThat(mate.askedBy).contains("host");
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("ngrid-node-1-io");

        host.close();
        await().atMost(SOON).until(() -> !other.disconnected.isEmpty());
        assertThat(mate.send(other, message)).isFalse();
    }

    @Test
    void onlyThatThreadMayCloseIt() {
        assertThatThrownBy(mate::close).isInstanceOf(IllegalStateException.class);
    }
}
