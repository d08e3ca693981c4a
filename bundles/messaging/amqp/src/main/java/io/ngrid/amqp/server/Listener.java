package io.ngrid.amqp.server;

import io.ngrid.amqp.settings.AmqpSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.amqp.netty.channel.Channel;
import shaded.io.ngrid.amqp.netty.channel.ChannelFuture;
import shaded.io.ngrid.amqp.netty.channel.ChannelHandlerContext;
import shaded.io.ngrid.amqp.netty.channel.ChannelInboundHandlerAdapter;
import shaded.io.ngrid.amqp.netty.channel.EventLoop;
import shaded.io.ngrid.amqp.netty.channel.ServerChannelRecvByteBufAllocator;
import shaded.io.ngrid.amqp.netty.channel.socket.nio.NioServerSocketChannel;

/** One listening socket. It stops accepting while too many of its connections have not finished their handshake. */
final class Listener extends ChannelInboundHandlerAdapter {
    private static final int BACKLOG = 1_024;
    private static final Duration RECHECK = Duration.ofMillis(100);

    private final ServerContext server;
    private final EventLoops loops;
    private final EventLoop loop;
    private final Realm realm;
    private final @Nullable ServerTls tls;
    private final NioServerSocketChannel socket = new NioServerSocketChannel();

    /** The oldest comes first. Used only on the listener's loop. */
    private final Map<Handshake, EventLoop> handshakes = new LinkedHashMap<>();

    private boolean recheckScheduled;

    private Listener(ServerContext server, EventLoops loops, Realm realm, @Nullable ServerTls tls) {
        this.server = server;
        this.loops = loops;
        this.loop = loops.next();
        this.realm = realm;
        this.tls = tls;
    }

    /** Blocks until the socket listens. */
    static Listener open(
            InetSocketAddress address, ServerContext server, EventLoops loops, Realm realm, @Nullable ServerTls tls)
            throws IOException {
        Listener listener = new Listener(server, loops, realm, tls);
        NioServerSocketChannel socket = listener.socket;
        socket.config().setBacklog(BACKLOG);
        socket.config().setRecvByteBufAllocator(new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(1));
        socket.pipeline().addLast(listener);
        ChannelFuture result = listener.loop.register(socket).awaitUninterruptibly();
        if (result.isSuccess()) {
            result = socket.bind(address).awaitUninterruptibly();
        }
        if (!result.isSuccess()) {
            if (socket.isRegistered()) {
                listener.close();
            }
            throw new IOException(result.cause().getMessage(), result.cause());
        }
        return listener;
    }

    InetSocketAddress address() {
        return socket.localAddress();
    }

    /** Blocks until the socket is closed, and drops the unfinished handshakes. */
    void close() {
        var _ = socket.close().awaitUninterruptibly();
        EventLoops.execute(loop, () -> handshakes.keySet().forEach(each -> cancel(each, "the server is closing")));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Handshake handshake = new Handshake(server, realm, (Channel) accepted);
        EventLoop owner = loops.next();
        handshakes.put(handshake, owner);
        var _ = handshake
                .ended()
                .thenRun(() -> EventLoops.execute(loop, () -> {
                    handshakes.remove(handshake);
                    regulate();
                }));
        EventLoops.execute(owner, () -> handshake.start(owner, tls));
        regulate();
    }

    private void regulate() {
        boolean full = handshakes.size() >= server.config().get(AmqpSettings.HANDSHAKES_MAX);
        socket.config().setAutoRead(!full);
        if (full) {
            recheck(RECHECK);
        }
    }

    private void recheck(Duration delay) {
        if (!recheckScheduled && socket.isOpen()) {
            recheckScheduled = true;
            var _ = EventLoops.schedule(loop, delay, () -> {
                recheckScheduled = false;
                evictSlowHandshakes();
                regulate();
            });
        }
    }

    /** Clients in the backlog have a timeout too, so silent sockets must not keep their places for the whole of it. */
    private void evictSlowHandshakes() {
        if (handshakes.size() >= server.config().get(AmqpSettings.HANDSHAKES_MAX)) {
            long patience = server.config().get(AmqpSettings.HANDSHAKE_TIMEOUT).toNanos() / 4;
            handshakes.keySet().stream()
                    .takeWhile(handshake -> handshake.ageNanos() > patience)
                    .forEach(slow -> cancel(slow, "its handshake is slow, and handshakes.max has been reached"));
        }
    }

    private void cancel(Handshake handshake, String reason) {
        EventLoops.execute(Objects.requireNonNull(handshakes.get(handshake)), () -> handshake.cancel(reason));
    }

    /** Accepting fails when the process has no file descriptors left, and would then fail in a tight loop. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        server.events().failed("The AMQP server cannot accept a connection, and tries again in a second", cause);
        socket.config().setAutoRead(false);
        recheck(Duration.ofSeconds(1));
    }
}
