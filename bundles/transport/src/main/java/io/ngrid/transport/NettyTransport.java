package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.spi.Member;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.transport.PeerStatus;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.transport.TransportOptions;
import io.ngrid.transport.tls.NodeTls;
import io.ngrid.transport.wire.FrameDecoder;
import io.ngrid.transport.wire.PeerUpdate;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import shaded.io.ngrid.transport.netty.bootstrap.Bootstrap;
import shaded.io.ngrid.transport.netty.bootstrap.ServerBootstrap;
import shaded.io.ngrid.transport.netty.channel.Channel;
import shaded.io.ngrid.transport.netty.channel.ChannelConfig;
import shaded.io.ngrid.transport.netty.channel.ChannelException;
import shaded.io.ngrid.transport.netty.channel.ChannelFactory;
import shaded.io.ngrid.transport.netty.channel.ChannelFuture;
import shaded.io.ngrid.transport.netty.channel.ChannelFutureListener;
import shaded.io.ngrid.transport.netty.channel.ChannelHandlerContext;
import shaded.io.ngrid.transport.netty.channel.ChannelInboundHandlerAdapter;
import shaded.io.ngrid.transport.netty.channel.ChannelInitializer;
import shaded.io.ngrid.transport.netty.channel.ChannelOption;
import shaded.io.ngrid.transport.netty.channel.EventLoop;
import shaded.io.ngrid.transport.netty.channel.SingleThreadIoEventLoop;
import shaded.io.ngrid.transport.netty.channel.nio.NioIoHandler;
import shaded.io.ngrid.transport.netty.channel.socket.nio.NioServerSocketChannel;
import shaded.io.ngrid.transport.netty.channel.socket.nio.NioSocketChannel;
import shaded.io.ngrid.transport.netty.util.NetUtil;
import shaded.io.ngrid.transport.netty.util.concurrent.FastThreadLocalThread;
import shaded.io.ngrid.transport.netty.util.concurrent.Future;

/** Owns the sockets and the I/O thread. The connection logic is in {@link Mesh}. */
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
    private @Nullable ManualLoop manualLoop; // set before anything starts, or never
    private volatile @Nullable Mesh mesh;

    NettyTransport(TransportOptions options, TransportListener listener) {
        this(options, listener, NioSocketChannel::new, Thread::new);
    }

    /**
     * @param sockets creates the outbound sockets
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

    private record Running(
            EventLoop loop, Thread thread, HostResolver lookup, WorkerPool workers, Channel server, int port) {}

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
        ManualLoop loop = new ManualLoop(caller);
        manualLoop = loop;
        start(loop.netty(), () -> caller);
        return loop;
    }

    private void start(EventLoop loop, Supplier<Thread> thread) throws IOException {
        if (running != null || closed) {
            throw new IllegalStateException(
                    "the transport of " + options.node() + " has already been started or closed");
        }
        InetSocketAddress address = new InetSocketAddress(listenAddress(), options.port());
        WorkerPool workers = new WorkerPool(options.node().value(), "tls", TLS_THREADS, threads);
        NodeTls tls =
                options.tls().isOn() ? NodeTls.open(options.node(), options.host(), options.tls(), workers) : null;
        HostResolver lookup = new HostResolver(options.node().value(), threads);
        ChannelFuture bound = await(server(loop).bind(address));
        Running started = new Running(
                loop,
                thread.get(),
                lookup,
                workers,
                bound.channel(),
                bound.isSuccess() ? ((InetSocketAddress) bound.channel().localAddress()).getPort() : 0);
        if (!bound.isSuccess()) {
            shutdown(started);
            throw new IOException(
                    "%s cannot listen on %s: %s; stop whatever uses that port, or set another host and port"
                            .formatted(
                                    options.node(),
                                    Dialer.address(options.host(), options.port()),
                                    bound.cause().getMessage()),
                    bound.cause());
        }
        running = started;
        SecurityPolicy policy = SecurityPolicy.of(options, tls);

        LocalEndpoint local = new LocalEndpoint(
                options, address.getAddress(), started.port(), UUID.randomUUID(), timing, loop, policy);
        Mesh created = new Mesh(
                local,
                new SplittableRandom(),
                listener,
                dialer -> guarded(() -> dial(started, dialer)).run(),
                peer -> dialBulk(started, peer));
        mesh = created;
        loop.execute(guarded(() -> {
            created.start();
            checkLoopbackHost(address.getAddress());
            bound.channel().config().setAutoRead(true);
        }));
        loop.scheduleWithFixedDelay(
                guarded(created::tick), timing.tickNanos(), timing.tickNanos(), TimeUnit.NANOSECONDS);
        if (tls != null) {
            scheduleReload(tls, created, started);
        }
        LOG.info("node={} address={}:{} state=listening", options.node(), options.host(), started.port());
        if (policy.plainAllowed() && (tls != null || !address.getAddress().isLoopbackAddress())) {
            LOG.warn(
                    "node={} insecure=true: anyone who can reach {} can read and modify all data; set up TLS, then remove insecure",
                    options.node(),
                    Dialer.address(options.host(), started.port()));
        }
    }

    /** Periodically reloads the certificate files, off the I/O thread. */
    private void scheduleReload(NodeTls tls, Mesh created, Running started) {
        boolean[] changedBefore = new boolean[1]; // a handshake in flight may have completed after the first check
        Runnable reload = () -> {
            boolean changed = tls.refresh();
            if (changed || changedBefore[0]) {
                created.checkCertificates(tls);
            }
            changedBefore[0] = changed;
        };
        started.loop()
                .scheduleWithFixedDelay(
                        guarded(() -> {
                            try {
                                started.workers().execute(reload);
                            } catch (RejectedExecutionException e) {
                                LOG.debug("the check of the TLS files is skipped", e);
                            }
                        }),
                        timing.certificateNanos(),
                        timing.certificateNanos(),
                        TimeUnit.NANOSECONDS);
    }

    /** Waits for a future. A caller that owns the loop must run it, or the future would never complete. */
    private <F extends Future<?>> F await(F future) {
        ManualLoop manual = manualLoop;
        if (manual == null) {
            future.awaitUninterruptibly();
        } else {
            manual.runUntil(future::isDone);
        }
        return future;
    }

    private InetAddress listenAddress() throws IOException {
        try {
            return InetAddress.getByName(options.host());
        } catch (UnknownHostException e) {
            throw new IOException(
                    "%s cannot listen on %s: the host name cannot be resolved; set host to an address of this machine"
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
                .option(ChannelOption.AUTO_READ, false) // accept nothing until the mesh exists
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.AUTO_READ, true)
                .handler(new AcceptFailures())
                .childHandler(new PipelineInitializer(null, null));
    }

    /** Pauses accepting after a failure, as Netty does, but without a stack trace in the log for each attempt. */
    private final class AcceptFailures extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (reportIfOutOfMemory(cause)) { // Netty closes the port after an error
                return;
            }
            shortages.warn("accept a connection", cause, FILE_LIMIT);
            ChannelConfig server = context.channel().config();
            server.setAutoRead(false);
            var _ = context.executor()
                    .schedule(() -> server.setAutoRead(true), timing.tickNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void dial(Running run, Dialer dialer) {
        resolve(run, dialer.host(), (addresses, failure) -> {
            if (failure == null) {
                connect(run, dialer.choose(addresses), new PipelineInitializer(dialer, null), dialer::ended);
            } else {
                if (failure instanceof UnknownHostException && hasDescriptors()) {
                    reportHostProblem(
                            dialer.address(),
                            "the host name %s cannot be resolved; correct peers or the DNS entry"
                                    .formatted(dialer.host()));
                }
                dialer.ended();
            }
        });
    }

    /** Looks a host up, and continues on the I/O thread. */
    private void resolve(Running run, String host, BiConsumer<List<InetAddress>, @Nullable Throwable> next) {
        var _ = run.lookup().resolve(host).whenComplete((addresses, failure) -> {
            try {
                run.loop().execute(guarded(() -> next.accept(addresses, failure)));
            } catch (Error e) { // the future would swallow it
                reportIfOutOfMemory(e);
            }
        });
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

    /** Debian and Ubuntu map a machine's own name to 127.0.1.1. */
    private void checkLoopbackHost(InetAddress address) {
        String host = options.host();
        boolean named = !host.equalsIgnoreCase("localhost")
                && !NetUtil.isValidIpV4Address(host)
                && !NetUtil.isValidIpV6Address(host);
        if (named && address.isLoopbackAddress() && !options.peers().isEmpty()) {
            reportHostProblem(
                    host,
                    "host = %s is %s here, which other machines cannot reach; set host to an address that they can reach"
                            .formatted(host, address.getHostAddress()));
        }
    }

    private void reportHostProblem(String address, String reason) {
        Mesh current = mesh;
        if (current != null) {
            current.refused(address, new Refusal(Refusal.Kind.HOST_NAME, address, null, null, List.of(), reason));
        }
    }

    /** Dials the address of the primary connection or, if that is inbound, the peer's advertised address. */
    private void dialBulk(Running run, PeerState peer) {
        Connection open = peer.open();
        Dialer dialer = open == null ? null : open.dialer();
        // Another lookup of the dialer's name could give the address of another node.
        String host = open == null || dialer == null ? peer.info().host() : open.remoteHost();
        int port = dialer == null ? peer.info().port() : dialer.port();
        Runnable failed = () -> {
            Mesh current = mesh;
            if (current != null) {
                current.bulkFailed(peer);
            }
        };
        resolve(run, host, (addresses, failure) -> {
            if (failure == null) {
                connect(
                        run,
                        new InetSocketAddress(addresses.getFirst(), port),
                        new PipelineInitializer(null, peer),
                        failed);
            } else {
                failed.run();
            }
        });
    }

    private void connect(Running run, InetSocketAddress address, PipelineInitializer initializer, Runnable failed) {
        NioSocketChannel socket;
        try {
            socket = sockets.newChannel();
        } catch (ChannelException e) { // out of descriptors; Bootstrap would report this on another thread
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
                .handler(initializer)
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

    /** Builds a connection's pipeline. */
    private final class PipelineInitializer extends ChannelInitializer<Channel> {
        private final @Nullable Dialer dialer;
        private final @Nullable PeerState bulkTo;

        PipelineInitializer(@Nullable Dialer dialer, @Nullable PeerState bulkTo) {
            this.dialer = dialer;
            this.bulkTo = bulkTo;
        }

        @Override
        protected void initChannel(Channel channel) {
            Mesh owner = mesh;
            if (owner == null) { // accepted while the transport is aborted; the peer dials again
                channel.close();
                return;
            }
            FrameDecoder decoder = new FrameDecoder();
            TlsDetector detector = detector(owner.security());
            channel.pipeline()
                    .addLast(
                            detector,
                            decoder,
                            new Connection(owner, channel, decoder, dialer, bulkTo, detector.isTlsClient()));
        }

        private TlsDetector detector(SecurityPolicy policy) {
            if (dialer != null) {
                return policy.outbound(dialer.nextAttemptUsesTls());
            }
            if (bulkTo != null) { // use TLS only if the primary connection does
                Connection open = bulkTo.open();
                return policy.outbound(open != null && open.peerCertificates() != null);
            }
            return policy.inbound();
        }
    }

    /** Netty only logs what a task throws, and never runs a periodic one again [H21]. */
    private Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                if (!reportIfOutOfMemory(e)) {
                    LOG.error("a task of the transport failed", e);
                }
            }
        };
    }

    private boolean reportIfOutOfMemory(Throwable failure) {
        Mesh current = mesh;
        return current != null && current.reportIfOutOfMemory(failure);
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
        Mesh current = mesh;
        return current != null && current.send(to, message);
    }

    @Override
    public List<PeerStatus> peers() {
        List<PeerStatus> peers = new ArrayList<>();
        Mesh current = mesh;
        if (current != null) {
            current.peers().forEach(peer -> peers.add(peer.status()));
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
    public void learn(List<NodeInfo> nodes) {
        onLoop(running -> running.onPeerUpdate(new PeerUpdate(nodes)));
    }

    @Override
    public void forget(NodeId node) {
        onLoop(running -> running.forget(node));
    }

    @Override
    public String refusedCredentials() {
        Mesh current = mesh;
        NodeTls tls = current == null ? null : current.security().tls();
        return tls == null ? "" : tls.refusal();
    }

    @Override
    public long certificateExpiryMillis() {
        Mesh current = mesh;
        NodeTls tls = current == null ? null : current.security().tls();
        return tls == null ? 0 : tls.expires().toEpochMilli();
    }

    @Override
    public long failedHandshakes() {
        Mesh current = mesh;
        return current == null ? 0 : current.security().throttle().failures();
    }

    /** For tests. */
    @Nullable
    PeerState peer(NodeId node) {
        Mesh current = mesh;
        return current == null ? null : current.peer(node);
    }

    /** The number of TCP connections in any stage. For tests. */
    int connections() {
        Mesh current = mesh;
        Running run;
        synchronized (this) {
            run = running;
        }
        return current == null || run == null
                ? 0
                : run.loop().submit(current::connections).awaitUninterruptibly().getNow();
    }

    private synchronized void onLoop(Consumer<Mesh> action) {
        Mesh current = mesh;
        if (running != null && current != null && !closed) {
            running.loop().execute(guarded(() -> action.accept(current)));
        }
    }

    @Override
    public void abort() {
        ManualLoop manual = manualLoop;
        if (manual == null) {
            close();
            return;
        }
        Running run;
        synchronized (this) {
            run = running;
            closed = true;
        }
        Mesh current = mesh;
        mesh = null; // if closing it fails, the next call skips that
        try {
            if (current != null) { // releases the buffers
                current.close();
                manual.run(0);
            }
        } catch (RuntimeException e) {
            LOG.debug("a half-changed connection failed to close", e);
        }
        try {
            manual.abort();
        } catch (IOException e) {
            throw new UncheckedIOException("the transport of " + options.node() + " cannot close its sockets", e);
        }
        if (run != null) {
            run.lookup().close();
            run.workers().close();
        }
    }

    @Override
    public void close() {
        Running run;
        synchronized (this) {
            run = closed ? null : running;
            closed = true;
        }
        Mesh current = mesh;
        if (run == null) {
            return;
        }
        if (run.loop().inEventLoop() != (manualLoop != null)) {
            throw new IllegalStateException(
                    "a transport with a dedicated thread cannot be closed from that thread, and one without"
                            + " must be closed by the thread that started it");
        }
        if (current != null && manualLoop != null) {
            current.close();
        } else if (current != null) {
            try {
                run.loop().submit(current::close).awaitUninterruptibly();
            } catch (RejectedExecutionException e) {
                LOG.debug("the I/O thread has already ended", e);
            }
        }
        shutdown(run);
        LOG.info("node={} state=closed", options.node());
    }

    private void shutdown(Running run) {
        await(run.server().close()); // if left to the loop's shutdown, the port occasionally stayed open
        ManualLoop manual = manualLoop;
        if (manual != null) {
            manual.shutdown();
        } else {
            run.loop().shutdownGracefully(0, CLOSE_SECONDS / 2, TimeUnit.SECONDS);
        }
        run.lookup().close();
        run.workers().close();
        if (manual == null && !Uninterruptibly.join(run.thread(), CLOSE_SECONDS, TimeUnit.SECONDS)) {
            LOG.warn("thread {} has not ended within {} s", run.thread().getName(), CLOSE_SECONDS);
        }
    }
}
