package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientLink;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import shaded.io.ngrid.amqp.netty.channel.EventLoop;

/** What operators see of a connection. Its loop publishes the state, so that readers never wait for it. */
final class ConnectionView implements ClientConnection {
    private static final Duration REFRESH = Duration.ofMillis(200);

    private final AdmittedConnection connection;
    private final EventLoop loop;
    private final String remoteAddress;
    private final Supplier<List<ClientLink>> source;
    private final long started = System.nanoTime();
    private volatile boolean shown;
    private volatile Supplier<String> product = () -> "";
    private volatile int openTransactions;
    private volatile List<ClientLink> links = List.of();
    private boolean refreshScheduled;

    ConnectionView(
            AdmittedConnection connection, EventLoop loop, String remoteAddress, Supplier<List<ClientLink>> source) {
        this.connection = connection;
        this.loop = loop;
        this.remoteAddress = remoteAddress;
        this.source = source;
    }

    void show(Supplier<String> clientProduct) {
        product = clientProduct;
        shown = true;
    }

    void hide() {
        shown = false;
        links = List.of();
    }

    boolean isShown() {
        return shown;
    }

    /** Called after everything that may have changed a link, so that an idle connection costs nothing. */
    void changed() {
        if (shown && !refreshScheduled) {
            refreshScheduled = true;
            var _ = EventLoops.schedule(loop, REFRESH, () -> {
                links = shown ? source.get() : List.of();
                refreshScheduled = false;
            });
        }
    }

    void setOpenTransactions(int count) {
        openTransactions = count;
    }

    @Override
    public long id() {
        return connection.id();
    }

    @Override
    public String clientId() {
        return connection.containerId();
    }

    @Override
    public String user() {
        return connection.login().user();
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public String product() {
        return product.get();
    }

    @Override
    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - started);
    }

    @Override
    public int openTransactions() {
        return openTransactions;
    }

    @Override
    public List<ClientLink> links() {
        return links;
    }

    @Override
    public void close(String reason) {
        connection.dismiss(new Refusal(ConnectionError.CONNECTION_FORCED, reason));
    }
}
