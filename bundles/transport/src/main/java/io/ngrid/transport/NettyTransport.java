package io.ngrid.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.transport.PeerStatus;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.transport.TransportOptions;
import io.ngrid.transport.tls.NodeTls;
import io.ngrid.transport.wire.FrameDecoder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sockets and the thread that does their work; what is done with them is the {@link Mesh}'s business. */
final class NettyTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(NettyTransport.class);
    private static final int CLOSE_SECONDS = 10;
    private static final int TLS_THREADS = 2;
    private static final String FILE_LIMIT = "the limit of open files (ulimit -n)";

    private final TransportOptions options;
    private final TransportListener listener;
    private final ChannelFactory<NioSocketChannel> sockets;
    private final ThreadFactory threads;
    private final ShortageLog shortages;
    private final Timing timing;
    private @Nullable Running running; // guarded by this
    private boolean closed; // guarded by this
    private @Nullable OwnedLoop owned; // set before anything is started, if at all
    private volatile @Nullable Mesh mesh;
    private volatile @Nullable Security security;

    NettyTransport(TransportOptions options, TransportListener listener) {
        this(options, listener, NioSocketChannel::new, Thread::new);
    }

    /**
     * A transport that is not started.
     *
     * @param sockets makes the sockets from which this node calls
     * @param threads creates the threads for name lookups and TLS
     */
    NettyTransport(
            TransportOptions options,
            TransportListener listener,
            ChannelFactory<NioSocketChannel> sockets,
            ThreadFactory threads) {
        this.options = options;
        this.listener = new GuardedListener(listener);
        this.sockets = sockets;
        this.threads = threads;
        this.shortages = new ShortageLog(options.node().value());
        this.timing = Timing.of(options.electionTimeoutNanos());
    }

    private record Running(EventLoop loop, Thread thread, Lookup lookup, Workers workers, Channel server, int port) {}

    @Override
    public synchronized void start() throws IOException {
        Thread[] thread = new Thread[1];
        // A loop without a group: a group would start Netty's GlobalEventExecutor when it ends.
        EventLoop loop = new SingleThreadIoEventLoop(
                null,
                task -> {
                    thread[0] = new FastThreadLocalThread(task, "ngrid-" + options.node() + "-io");
                    thread[0].setDaemon(true);
                    return thread[0];
                },
                NioIoHandler.newFactory());
        start(loop, () -> thread[0]);
    }

    @Override
    public synchronized IoLoop startOnCurrentThread() throws IOException {
        Thread caller = Thread.currentThread();
        OwnedLoop loop = new OwnedLoop(caller);
        owned = loop;
        start(loop.netty(), () -> caller);
        return loop;
    }

    private void start(EventLoop loop, Supplier<Thread> thread) throws IOException {
        if (running != null || closed) {
            throw new IllegalStateException("the transport of " + options.node() + " was started or closed before");
        }
        InetSocketAddress address = new InetSocketAddress(listenAddress(), options.port());
        Workers workers = new Workers(options.node().value(), "tls", TLS_THREADS, threads);
        NodeTls tls =
                options.tls().isOn() ? NodeTls.open(options.node(), options.host(), options.tls(), workers) : null;
        Lookup lookup = new Lookup(options.node().value(), threads);
        ChannelFuture bound = await(server(loop).bind(address));
        Running started = new Running(
                loop,
                thread.get(),
                lookup,
                workers,
                bound.channel(),
                bound.isSuccess() ? ((InetSocketAddress) bound.channel().localAddress()).getPort() : 0);
        if (!bound.isSuccess()) {
            end(started);
            throw new IOException(
                    "%s cannot listen on %s: %s; stop whatever uses that port, or set another host and port"
                            .formatted(
                                    options.node(),
                                    Dialer.address(options.host(), options.port()),
                                    bound.cause().getMessage()),
                    bound.cause());
        }
        running = started;
        Security protection = Security.of(options, tls);
        security = protection;
        Local local = new Local(options, started.port(), UUID.randomUUID(), timing, loop, protection);
        Mesh made = new Mesh(
                local,
                new SplittableRandom(),
                listener,
                dialer -> dial(started, dialer),
                neighbour -> dialBulk(started, neighbour));
        mesh = made;
        loop.execute(() -> {
            made.start();
            complainOfLoopback(address.getAddress());
            bound.channel().config().setAutoRead(true);
        });
        loop.scheduleWithFixedDelay(
                () -> guardedTick(made), timing.tickNanos(), timing.tickNanos(), TimeUnit.NANOSECONDS);
        if (tls != null) {
            watch(tls, made, started);
        }
        LOG.info("node={} address={}:{} state=listening", options.node(), options.host(), started.port());
        if (protection.plainAllowed() && (tls != null || !address.getAddress().isLoopbackAddress())) {
            LOG.warn(
                    "node={} insecure=true: whoever reaches {} can read and change everything; set up TLS, then remove insecure",
                    options.node(),
                    Dialer.address(options.host(), started.port()));
        }
    }

    /** Reads the files of certificates now and then, off the I/O thread. */
    private void watch(NodeTls tls, Mesh made, Running started) {
        boolean[] changedBefore = new boolean[1]; // a handshake under way may have ended after the first check
        Runnable look = () -> {
            boolean changed = tls.refresh();
            if (changed || changedBefore[0]) {
                made.checkCertificates(tls);
            }
            changedBefore[0] = changed;
        };
        started.loop()
                .scheduleWithFixedDelay(
                        () -> {
                            try {
                                started.workers().execute(look);
                            } catch (RejectedExecutionException e) { // would cancel all later checks
                                LOG.debug("the check of the TLS files is skipped", e);
                            }
                        },
                        timing.certificateNanos(),
                        timing.certificateNanos(),
                        TimeUnit.NANOSECONDS);
    }

    /** On the thread that does the sockets' work, nothing comes of itself. */
    private <F extends Future<?>> F await(F future) {
        OwnedLoop mine = owned;
        if (mine == null) {
            future.awaitUninterruptibly();
        } else {
            mine.runUntil(future::isDone);
        }
        return future;
    }

    private InetAddress listenAddress() throws IOException {
        try {
            return InetAddress.getByName(options.host());
        } catch (UnknownHostException e) {
            throw new IOException(
                    "%s cannot listen on %s: no address is known for that host; set host to one of this machine"
                            .formatted(options.node(), Dialer.address(options.host(), options.port())),
                    e);
        }
    }

    private ServerBootstrap server(EventLoop loop) {
        return new ServerBootstrap()
                .group(loop, loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, 128)
                .option(ChannelOption.AUTO_READ, false) // nobody is accepted before there is a mesh
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.AUTO_READ, true)
                .handler(new AcceptFailures())
                .childHandler(new Opening(null, null));
    }

    /** Pauses accepting after a failure, as Netty does, but without a stack trace in the log for each attempt. */
    private final class AcceptFailures extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            shortages.warn("accept a connection", cause, FILE_LIMIT);
            ChannelConfig server = context.channel().config();
            server.setAutoRead(false);
            var unused = context.executor()
                    .schedule(() -> server.setAutoRead(true), timing.tickNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void dial(Running run, Dialer dialer) {
        run.lookup()
                .find(dialer.host(), dialer.port())
                .whenComplete((address, failure) -> run.loop().execute(() -> {
                    if (failure == null) {
                        connect(run, address, new Opening(dialer, null), dialer::ended);
                    } else {
                        if (failure instanceof UnknownHostException && hasDescriptors()) {
                            complain(
                                    dialer.address(),
                                    "the host name %s is not known here; correct peers, or make the name known"
                                            .formatted(dialer.host()));
                        }
                        dialer.ended();
                    }
                }));
    }

    /** Without a file descriptor, the resolver reports every name as unknown. */
    private boolean hasDescriptors() {
        try {
            SocketChannel.open().close();
            return true;
        } catch (IOException e) {
            shortages.warn("look up a host name", e, FILE_LIMIT);
            return false;
        }
    }

    /** Debian and Ubuntu give a machine's own name the address 127.0.1.1. */
    private void complainOfLoopback(InetAddress address) {
        String host = options.host();
        boolean named = !host.equalsIgnoreCase("localhost")
                && !NetUtil.isValidIpV4Address(host)
                && !NetUtil.isValidIpV6Address(host);
        if (named && address.isLoopbackAddress() && !options.peers().isEmpty()) {
            complain(
                    host,
                    "host = %s is %s here, which other machines cannot reach; set host to an address that they reach"
                            .formatted(host, address.getHostAddress()));
        }
    }

    private void complain(String address, String sentence) {
        Mesh known = mesh;
        if (known != null) {
            known.refused(address, new Refusal(Refusal.Kind.HOST_NAME, address, null, null, List.of(), sentence));
        }
    }

    /** At the address at which the open connection found it, or, if it called, at the one that it told. */
    private void dialBulk(Running run, Neighbour neighbour) {
        Connection open = neighbour.open();
        Dialer dialer = open == null ? null : open.dialer();
        String host = dialer == null ? neighbour.info().host() : dialer.host();
        int port = dialer == null ? neighbour.info().port() : dialer.port();
        Runnable failed = () -> {
            Mesh known = mesh;
            if (known != null) {
                known.bulkFailed(neighbour);
            }
        };
        run.lookup()
                .find(host, port)
                .whenComplete((address, failure) -> run.loop().execute(() -> {
                    if (failure == null) {
                        connect(run, address, new Opening(null, neighbour), failed);
                    } else {
                        failed.run();
                    }
                }));
    }

    private void connect(Running run, InetSocketAddress address, Opening opening, Runnable failed) {
        NioSocketChannel socket;
        try {
            socket = sockets.newChannel();
        } catch (ChannelException e) { // no descriptor left; from a Bootstrap that would come on another thread
            shortages.warn("open a socket", e, FILE_LIMIT);
            failed.run();
            return;
        }
        new Bootstrap()
                .group(run.loop())
                .disableResolver() // it would start the GlobalEventExecutor, and resolve on the I/O thread
                .channelFactory(() -> socket)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        TimeUnit.NANOSECONDS.toMillis(timing.handshakeNanos()))
                .handler(opening)
                .connect(address)
                .addListener((ChannelFutureListener) future -> {
                    if (!future.isSuccess()) {
                        LOG.debug(
                                "cannot connect to {}: {}",
                                address,
                                future.cause().getMessage());
                        failed.run();
                    }
                });
    }

    /** Puts a connection's handlers in place. */
    private final class Opening extends ChannelInitializer<Channel> {
        private final @Nullable Dialer dialer;
        private final @Nullable Neighbour bulkTo;

        Opening(@Nullable Dialer dialer, @Nullable Neighbour bulkTo) {
            this.dialer = dialer;
            this.bulkTo = bulkTo;
        }

        @Override
        protected void initChannel(Channel channel) {
            Mesh owner = mesh;
            if (owner == null) {
                throw new IllegalStateException("a connection before there is a mesh");
            }
            FrameDecoder decoder = new FrameDecoder();
            Door door = door(owner.security());
            channel.pipeline()
                    .addLast(
                            door,
                            decoder,
                            new Connection(owner, channel, decoder, dialer, bulkTo, door.callsWithTls()));
        }

        private Door door(Security protection) {
            if (dialer != null) {
                return protection.calling(dialer.takesTls());
            }
            if (bulkTo != null) { // as the connection beside which it is
                Connection open = bulkTo.open();
                return protection.calling(open != null && open.proof() != null);
            }
            return protection.accepting();
        }
    }

    @SuppressWarnings("CatchAndPrintStackTrace")
    private static void guardedTick(Mesh mesh) {
        try {
            mesh.tick();
        } catch (RuntimeException e) { // a periodic task that throws is never run again [H21]
            LOG.error("the transport's tick failed", e);
        }
    }

    @Override
    public synchronized int port() {
        if (running == null) {
            throw new IllegalStateException("the transport of " + options.node() + " is not started");
        }
        return running.port();
    }

    @Override
    public boolean send(NodeId to, Message message) {
        Mesh known = mesh;
        return known != null && known.send(to, message);
    }

    @Override
    public List<PeerStatus> peers() {
        List<PeerStatus> peers = new ArrayList<>();
        Mesh known = mesh;
        if (known != null) {
            known.neighbours().forEach(neighbour -> peers.add(neighbour.status()));
        }
        return peers;
    }

    @Override
    public void reconnect() {
        onLoop(Mesh::reconnect);
    }

    @Override
    public void disconnect(Member peer) {
        onLoop(running -> running.disconnect(peer));
    }

    @Override
    public String refusedCredentials() {
        Security known = security;
        NodeTls tls = known == null ? null : known.tls();
        return tls == null ? "" : tls.refusal();
    }

    @Override
    public long failedHandshakes() {
        Security known = security;
        return known == null ? 0 : known.callers().failures();
    }

    /** For tests. */
    @Nullable
    Neighbour neighbour(NodeId node) {
        Mesh known = mesh;
        return known == null ? null : known.neighbour(node);
    }

    /** Number of TCP connections, whatever their stage; for tests. */
    int connections() {
        Mesh known = mesh;
        Running run;
        synchronized (this) {
            run = running;
        }
        return known == null || run == null
                ? 0
                : run.loop().submit(known::connections).awaitUninterruptibly().getNow();
    }

    private synchronized void onLoop(java.util.function.Consumer<Mesh> action) {
        Mesh known = mesh;
        if (running != null && known != null && !closed) {
            running.loop().execute(() -> action.accept(known));
        }
    }

    @Override
    public void close() {
        Running run;
        synchronized (this) {
            run = closed ? null : running;
            closed = true;
        }
        Mesh known = mesh;
        if (run == null) {
            return;
        }
        if (run.loop().inEventLoop() != (owned != null)) {
            throw new IllegalStateException(
                    "a transport with a thread of its own cannot be closed on that, and one without"
                            + " only on the one that started it");
        }
        if (known != null && owned != null) {
            known.close();
        } else if (known != null) {
            try {
                run.loop().submit(known::close).awaitUninterruptibly();
            } catch (RejectedExecutionException e) {
                LOG.debug("the I/O thread has ended already", e);
            }
        }
        end(run);
        LOG.info("node={} state=closed", options.node());
    }

    private void end(Running run) {
        await(run.server().close()); // left to the loop's own end, it now and then stayed open
        OwnedLoop mine = owned;
        if (mine != null) {
            mine.end();
            run.lookup().close();
            run.workers().close();
            return;
        }
        run.loop().shutdownGracefully(0, CLOSE_SECONDS / 2, TimeUnit.SECONDS);
        run.lookup().close();
        run.workers().close();
        if (!Threads.ended(run.thread(), CLOSE_SECONDS)) {
            LOG.warn("thread {} has not ended within {} s", run.thread().getName(), CLOSE_SECONDS);
        }
    }
}
