package io.ngrid.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.client.remote.Dialer;
import io.ngrid.testkit.Timeouts;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;

/** One attempt of a dialer, for which every name has the loopback address. */
final class Attempt implements Dialer.Events, AutoCloseable {
    private record End(String reason, boolean isFinal) {}

    private final CompletableFuture<Void> loggedIn = new CompletableFuture<>();
    private final CompletableFuture<End> end = new CompletableFuture<>();
    private final Dialer.Connection connection;

    Attempt(ClientConfig.Builder config) {
        Dialer dialer = new SocketDialer(config.build(), _ -> new InetAddress[] {InetAddress.getLoopbackAddress()});
        connection = dialer.dial(dialer.addresses().getFirst(), this);
    }

    Dialer.Connection awaitLogin() {
        assertThat(loggedIn).succeedsWithin(Timeouts.HANG);
        return connection;
    }

    void assertRefused(String... reason) {
        assertEnd(true, reason);
    }

    void assertFailedForNow(String reason) {
        assertEnd(false, reason);
    }

    private void assertEnd(boolean isFinal, String... reason) {
        assertThat(end).succeedsWithin(Timeouts.HANG);
        assertThat(end.join().reason()).contains(reason);
        assertThat(end.join().isFinal()).as(end.join().reason()).isEqualTo(isFinal);
    }

    @Override
    public void reached() {}

    @Override
    public void loggedIn() {
        loggedIn.complete(null);
    }

    @Override
    public void received(byte[] chunk) {}

    @Override
    public void closed(String reason, boolean isFinal) {
        loggedIn.completeExceptionally(new AssertionError(reason));
        end.complete(new End(reason, isFinal));
    }

    @Override
    public void close() {
        connection.close();
    }
}
