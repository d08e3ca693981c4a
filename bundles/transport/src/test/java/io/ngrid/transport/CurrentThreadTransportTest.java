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

/** A transport without a dedicated I/O thread. */
class CurrentThreadTransportTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    /** A thread that starts a transport, runs its I/O loop, and closes it. */
    private static final class Host implements AutoCloseable {
        private final TestTransport endpoint;
        private final CompletableFuture<Transport.IoLoop> ioLoop = new CompletableFuture<>();
        private final Thread thread = new Thread(this::run, "host");
        private volatile boolean stopping;

        Host(TestTransport endpoint) {
            this.endpoint = endpoint;
            thread.start();
            ioLoop.join();
        }

        private void run() {
            try {
                Transport.IoLoop loop = endpoint.transport.startOnCurrentThread();
                ioLoop.complete(loop);
                while (!stopping) {
                    loop.run(TIMEOUT.toNanos());
                }
                endpoint.close();
                loop.wake(); // other threads may wake it after shutdown
            } catch (Throwable e) {
                ioLoop.completeExceptionally(e);
            }
        }

        @Override
        public void close() throws InterruptedException {
            stopping = true;
            ioLoop.join().wake();
            thread.join();
        }
    }

    private final TestTransport other = start();
    private final TestTransport endpoint =
            TestTransport.named("node-1").peer(other.port()).notStarted();
    private final Host host = new Host(endpoint);

    private static TestTransport start() {
        try {
            return TestTransport.named("node-2").start();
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
    void startingThreadPerformsAllIo() throws InterruptedException {
        await().atMost(TIMEOUT).until(() -> endpoint.isConnectedTo(other) && other.isConnectedTo(endpoint));
        Message message = new ClientRequest(new byte[] {1, 2, 3});
        assertThat(endpoint.send(other, message)).isTrue();
        assertThat(other.send(endpoint, message)).isTrue();
        await().atMost(TIMEOUT).until(() -> endpoint.received.size() == 1 && other.received.size() == 1);
        assertThat(endpoint.identityThreads).contains("host");
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("ngrid-node-1-io");

        host.close();
        await().atMost(TIMEOUT).until(() -> !other.disconnected.isEmpty());
        assertThat(endpoint.send(other, message)).isFalse();
    }

    @Test
    void onlyStartingThreadMayClose() {
        assertThatThrownBy(endpoint::close).isInstanceOf(IllegalStateException.class);
    }
}
