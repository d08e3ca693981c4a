package io.ngrid.jms.provider;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsResource;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderFutureFactory;
import org.apache.qpid.jms.provider.WrappedAsyncResult;
import org.apache.qpid.jms.provider.amqp.AmqpProvider;
import org.apache.qpid.jms.transports.TransportOptions;
import org.apache.qpid.jms.transports.netty.NettyTcpTransport;
import org.apache.qpid.proton.amqp.transport.ConnectionError;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.EndpointState;

/** One socket to one IP address of a server. Thread-safe. */
final class PhysicalConnection extends AmqpProvider {
    /** An orderly close has been answered before {@link #close}, so that method would only wait for a silent server. */
    private static final long FINAL_CLOSE_MILLIS = 100;

    /** A server accepts 100 levels within a section. Qpid JMS refuses more than 32 by default. */
    private static final int MAX_NESTING = 256;

    private static final class Socket extends NettyTcpTransport {
        private final InetAddress ip;

        /** Belongs to the I/O thread. */
        boolean defersFlushes;

        Socket(URI server, InetAddress ip, TransportOptions options) {
            super(server, options, server.getScheme().equals("amqps"));
            this.ip = ip;
        }

        @Override
        protected String getRemoteHost() {
            return ip.getHostAddress();
        }

        @Override
        protected void addAdditionalHandlers(ChannelPipeline pipeline) {
            if (isSecure()) {
                pipeline.get(SslHandler.class)
                        .setHandshakeTimeoutMillis(getTransportOptions().getConnectTimeout());
            }
        }

        @Override
        public void flush() throws IOException {
            if (!defersFlushes) {
                super.flush();
            }
        }

        void runWithOneFlush(Runnable task) {
            defersFlushes = true;
            try {
                task.run();
            } finally {
                defersFlushes = false;
                channel.flush();
            }
        }
    }

    final SendQueue sendQueue = new SendQueue(this);

    private final Socket socket;
    private volatile boolean loggedIn;
    private volatile boolean closing;
    private volatile boolean resizesBuffers;

    private PhysicalConnection(URI server, Socket socket, ProviderFutureFactory futures) {
        super(server, socket, futures);
        this.socket = socket;
        setMaxDecodeDepth(MAX_NESTING);
    }

    /** @param server has the name against which a certificate is verified */
    static PhysicalConnection to(
            URI server, InetAddress ip, Map<String, String> options, ProviderFutureFactory futures) {
        Socket socket = new Socket(server, ip, ServerOptions.apply(options, "transport.", new TransportOptions()));
        return ServerOptions.apply(options, "amqp.", new PhysicalConnection(server, socket, futures));
    }

    /** Runs a task on the I/O thread. Qpid JMS would flush the socket after each of its sends. */
    void executeWithOneFlush(Runnable task) {
        scheduleExecuteAndPump(() -> socket.runWithOneFlush(task));
    }

    /** The failover provider calls this again after the {@link Dialer}. */
    @Override
    public void connect(JmsConnectionInfo info) throws ProviderException {
        if (!loggedIn) {
            super.connect(info);
            loggedIn = true;
            resizesBuffers = info.getPrefetchPolicy() instanceof DefaultPrefetch;
        }
    }

    @Override
    public void create(JmsResource resource, AsyncResult request) throws ProviderException {
        Request.transmit(request, result -> super.create(resource, resizing(resource, result)));
    }

    private AsyncResult resizing(JmsResource resource, AsyncResult creation) {
        if (!resizesBuffers || !(resource instanceof JmsConsumerInfo consumer)) {
            return creation;
        }
        return new WrappedAsyncResult(creation) {
            @Override
            public void onSuccess() {
                DefaultPrefetch.resize(consumer);
                super.onSuccess();
            }
        };
    }

    @Override
    public void send(JmsOutboundMessageDispatch envelope, AsyncResult request) throws ProviderException {
        Request.transmit(request, result -> super.send(envelope, pendingIfAbandoned(result)));
    }

    /**
     * Qpid JMS fails the sends in flight when the server answers a close. If this connection is only being replaced, they must stay
     * pending, so that the failover provider repeats them. That provider fails them itself if it closes or gives up.
     */
    private AsyncResult pendingIfAbandoned(AsyncResult send) {
        return new WrappedAsyncResult(send) {
            @Override
            public void onFailure(ProviderException cause) {
                if (!closing) {
                    super.onFailure(cause);
                }
            }
        };
    }

    @Override
    public void pull(JmsConsumerId consumer, long timeout, AsyncResult request) throws ProviderException {
        Request.transmit(request, result -> super.pull(consumer, timeout, result));
    }

    @Override
    public void unsubscribe(String subscription, AsyncResult request) throws ProviderException {
        Request.transmit(request, result -> super.unsubscribe(subscription, result));
    }

    /** {@link Closes} limits the other waits. After its own timeout, Qpid JMS would reuse the name of a link that is still attached. */
    @Override
    public long getCloseTimeout() {
        return closing ? FINAL_CLOSE_MILLIS : JmsConnectionInfo.INFINITE;
    }

    @Override
    public void close() {
        closing = true;
        sendQueue.close();
        try {
            if (loggedIn && getTransport().isConnected()) {
                scheduleExecuteAndPump(this::markAsLost);
            }
        } catch (RejectedExecutionException ended) {
            // The socket is closed, which the server treats as a loss too.
        }
        super.close();
    }

    /** Without an error, the server would assume that the application has seen only the messages that it has reported. */
    private void markAsLost() {
        if (getProtonConnection().getLocalState() == EndpointState.ACTIVE) {
            getProtonConnection()
                    .setCondition(new ErrorCondition(
                            ConnectionError.CONNECTION_FORCED, "The client has abandoned the connection"));
        }
    }
}
