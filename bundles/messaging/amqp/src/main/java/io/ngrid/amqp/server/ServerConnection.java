package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Dialect;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.Loop;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.Policies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.codec.DecodeException;
import org.apache.qpid.protonj2.engine.Connection;
import org.apache.qpid.protonj2.engine.Engine;
import org.apache.qpid.protonj2.engine.EngineFactory;
import org.apache.qpid.protonj2.engine.EventHandler;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import shaded.io.ngrid.amqp.netty.channel.Channel;

/** An AMQP connection from its login to its end. Its state is used only on its loop; see {@link Client} for exceptions. */
final class ServerConnection implements Client, AdmittedConnection, FrameReader.Stage {
    static final byte[] AMQP_HEADER = {'A', 'M', 'Q', 'P', 0, 1, 0, 0};

    /** Applies to the handlers of the links, and again to the cleanups. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(AmqpServer.class);

    private final ServerContext server;
    private final Channel channel;
    private final FrameReader reader;

    private final Runnable handshakeDone;
    private final long id;
    private final ConnectionView view;
    private final GuardedLoop loop;
    private final Memory.Account budget;
    private final Output output;
    private final Engine engine = EngineFactory.PROTON.createNonSaslEngine();
    private final Connection connection = engine.connection();
    private final Sessions sessions;
    private final List<Function<End, CompletionStage<?>>> cleanups = new ArrayList<>();
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private volatile Login login;
    private Runnable onRightsChange = () -> {};
    private boolean headerReceived;
    private Dialect dialect = Dialect.OTHER;
    private boolean dismissed;
    private volatile String containerId = "";
    private Backend.@Nullable Service service;
    private @Nullable IdleWatch idleWatch;
    private @Nullable End end;
    private boolean cleanedUp;

    ServerConnection(
            ServerContext server,
            Channel channel,
            FrameReader reader,
            String address,
            Login login,
            Runnable handshakeDone) {
        this.server = server;
        this.channel = channel;
        this.reader = reader;
        this.login = login;
        this.handshakeDone = handshakeDone;
        id = server.nextId();
        sessions = new Sessions(this);
        view = new ConnectionView(this, channel.eventLoop(), address, sessions::describe);
        loop = newLoop(this::taskFailed);
        budget = server.memory().open(loop);
        output = new Output(
                channel,
                loop,
                budget,
                () -> abort(new Refusal(
                        AmqpError.RESOURCE_LIMIT_EXCEEDED, "The client keeps sending, but does not read the answers")));
        sessions.install(engine);
        engine.outputHandler((frame, written) -> {
            // The close frame of a failed engine would blame the server for the client's mistake.
            if (!engine.isFailed()) {
                output.write(frame);
            }
            if (written != null) {
                // It recycles the frame's envelope, which the engine is still using.
                EventLoops.execute(channel.eventLoop(), written);
            }
        });
        engine.errorHandler(failed -> failed(failed.failureCause()));
        Opening.prepare(connection, server);
        connection.openHandler(opened -> loop.run(this::opened));
        connection.closeHandler(closed -> closedByClient(closed.getRemoteCondition()));
        engine.start();
    }

    /**
     * Qpid JMS opens a connection only when it is first used, so from the login on, it has no timeout and counts against the limit. One that
     * cannot be admitted yet stays a handshake, and its open frame is answered with the reason.
     */
    void loggedIn() {
        try {
            server.admit(this);
        } catch (Refusal notNow) {
            return;
        }
        handshakeDone.run();
        view.show(() -> "");
        Keepalive.start(channel, config().get(AmqpSettings.IDLE_TIMEOUT));
    }

    @Override
    public void header(byte[] header) {
        headerReceived = true;
        if (Arrays.equals(header, AMQP_HEADER)) {
            ingest(header);
        } else {
            server.events().handshakeRefused(view.remoteAddress(), "it does not continue with AMQP 1.0 after SASL");
            ingest(AMQP_HEADER);
            stop(End.LOST);
            reader.closeSoon();
        }
    }

    @Override
    public void frame(byte[] frame, int offset) {
        ingest(frame);
        view.changed();
    }

    private void ingest(byte[] bytes) {
        engine.ingest(ProtonBufferAllocator.defaultAllocator().copy(bytes).convertToReadOnly());
    }

    private void opened() {
        Opening.check(connection);
        containerId = connection.getRemoteContainerId();
        dialect = Dialect.of(connection.getRemoteProperties());
        server.admit(this);
        handshakeDone.run();
        Keepalive.stop(channel);
        service = server.backend().open(this);
        // Frames behind the open frame wait until the connection has been accepted.
        reader.pause();
        Backend.Service claimer = service;
        CompletableFuture<?> claim = Opening.wantsSoleConnection(connection)
                ? Stages.call(() -> claimer.claim(containerId))
                : CompletableFuture.completedFuture(null);
        var _ = claim.whenComplete((result, failure) -> loop.execute(() -> claimed(failure)));
    }

    private void claimed(@Nullable Throwable failure) {
        if (failure != null) {
            Refusal reason = Refusal.of(failure);
            abort(reason, Opening.claimError(reason));
        } else if (isOpen()) {
            connection.open();
            count(Counter.CONNECTIONS_ACCEPTED, 1);
            String product = Opening.product(connection);
            view.show(() -> product);
            LOG.debug("Opened {}", this);
            idleWatch = new IdleWatch(this, reader, output, connection.getRemoteIdleTimeout());
            idleWatch.check();
            reader.resume();
        }
    }

    /** Stops reading while the connection holds too much, because credit that it has given cannot be taken back. */
    void afterTransfer(ServerLink link) {
        if (isOpen() && !budget.mayRead(link.isWithinMessage())) {
            reader.pause();
            Future<?> timer = loop.schedule(
                    config().get(AmqpSettings.IDLE_TIMEOUT),
                    () -> abort(new Refusal(
                            AmqpError.RESOURCE_LIMIT_EXCEEDED,
                            "The server has had no memory for this connection's messages during idle.timeout: consume"
                                    + " from full queues, send fewer messages at once, or raise buffer.max")));
            budget.await(() -> budget.mayRead(link.isWithinMessage()), () -> {
                timer.cancel(false);
                reader.resume();
            });
        }
    }

    /** The client's input has caused the failure. */
    @Override
    public void failed(Throwable cause) {
        Throwable root = cause;
        Symbol condition = AmqpError.NOT_ALLOWED;
        while (root.getCause() != null && !(root instanceof Refusal)) {
            condition = root instanceof DecodeException ? AmqpError.DECODE_ERROR : condition;
            root = root.getCause();
        }
        if (root instanceof Refusal || root instanceof Error) {
            abort(Refusal.of(root));
        } else {
            LOG.debug("Cannot process a frame of {}", this, Printable.trace(cause));
            abort(new Refusal(
                    root instanceof DecodeException ? AmqpError.DECODE_ERROR : condition,
                    "The client has sent an invalid frame: " + root.getMessage()));
        }
    }

    private void taskFailed(Throwable cause) {
        if (isOpen()) {
            abort(Refusal.of(cause));
        } else {
            failedAfterEnd(cause);
        }
    }

    void failedAfterEnd(Throwable cause) {
        if (!Refusal.of(cause).condition().equals(AmqpError.INTERNAL_ERROR) || isServerClosing()) {
            LOG.debug("A cleanup of {} was refused", this, Printable.trace(cause));
        } else {
            server.events().failed("A cleanup of " + this + " has failed", cause);
        }
    }

    /** A client that closes with an error has lost its connection, so it has not reported which messages its application has seen. */
    private void closedByClient(@Nullable ErrorCondition error) {
        if (error == null) {
            stop(End.CONNECTION_CLOSED);
        } else if (isOpen()) {
            // AMQP clients report their idle timeout with this condition. Such a client has not crashed.
            dismissed = AmqpError.RESOURCE_LIMIT_EXCEEDED.equals(error.getCondition());
            sendClose(null);
            stop(End.LOST);
        }
    }

    @Override
    public void disconnected() {
        stop(End.LOST);
        stopHeartbeats();
    }

    @Override
    public void abort(Refusal reason) {
        abort(reason, reason.error());
    }

    private void abort(Refusal reason, ErrorCondition error) {
        if (isOpen()) {
            server.events().ended(toString(), reason);
            if (!connection.isLocallyOpen()) {
                count(Counter.CONNECTIONS_REFUSED, 1);
            }
            sendClose(error);
            stop(End.LOST);
        }
    }

    @Override
    public void dismiss(Refusal reason) {
        loop.execute(() -> {
            if (isOpen()) {
                LOG.debug("Closing {}: {}", this, reason.getMessage());
                dismissed = true;
                sendClose(reason.error());
                stop(End.LOST);
            }
        });
    }

    @Override
    public void expel(Refusal reason) {
        loop.execute(() -> abort(reason));
    }

    private void stop(End how) {
        if (end != null) {
            return;
        }
        end = how;
        view.hide();
        reader.discard();
        budget.stopWaiting();
        Stages.then(sessions.stop(how), loop, CLEANUP_TIMEOUT, failure -> cleanUp(how, failure));
    }

    private void cleanUp(End how, @Nullable Throwable linkFailure) {
        cleanedUp = true;
        List<CompletableFuture<?>> running = new ArrayList<>();
        cleanups.forEach(cleanup -> running.add(Stages.call(() -> cleanup.apply(how))));
        cleanups.clear();
        Stages.then(Stages.all(running), loop, CLEANUP_TIMEOUT, failure -> {
            Throwable first = linkFailure != null ? linkFailure : failure;
            if (first != null) {
                failedAfterEnd(first);
            }
            if (how == End.CONNECTION_CLOSED) {
                server.remove(this);
                sendClose(linkFailure == null ? null : Refusal.of(linkFailure).error());
            }
            var _ = channel.closeFuture().addListener(closed -> finish());
        });
    }

    private void finish() {
        budget.close();
        server.remove(this);
        finished.complete(null);
        LOG.debug("Closed {}", this);
    }

    private void sendClose(@Nullable ErrorCondition error) {
        stopHeartbeats();
        if (!headerReceived) {
            output.write(AMQP_HEADER);
        }
        if (!connection.isLocallyOpen()) {
            output.write(Opening.refusedOpenFrame(connection));
        }
        output.write(Opening.closeFrame(connection, error));
        output.seal();
        reader.closeSoon();
    }

    private void stopHeartbeats() {
        if (idleWatch != null) {
            idleWatch.stop();
        }
    }

    /** Uses the engine, unless the connection has ended. A frame that cannot be written ends it. */
    void write(Runnable action) {
        if (isOpen()) {
            loop.run(action);
        }
    }

    void linkRefused(Link<?> link, Refusal reason) {
        server.events().ended("the link " + Printable.value(link.getName()) + " of " + this, reason);
    }

    GuardedLoop newLoop(Consumer<Throwable> onFailure) {
        return new GuardedLoop(channel.eventLoop(), view::changed, onFailure);
    }

    Backend.Service service() {
        return Objects.requireNonNull(service);
    }

    @Override
    public Login login() {
        return login;
    }

    @Override
    public void changeLogin(Login changed) {
        login = changed;
        recheck();
    }

    @Override
    public void recheck() {
        loop.execute(() -> {
            if (rights().allowsAmqp()) {
                onRightsChange.run();
            } else {
                abort(rights().noneLeft());
            }
        });
    }

    @Override
    public ConnectionView view() {
        return view;
    }

    @Override
    public CompletableFuture<Void> finished() {
        return finished;
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public String containerId() {
        return containerId;
    }

    @Override
    public String user() {
        return login.user();
    }

    @Override
    public AmqpConfig config() {
        return server.config();
    }

    @Override
    public Policies policies() {
        return server.policies();
    }

    @Override
    public Connection connection() {
        return connection;
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public Loop loop(Link<?> link) {
        return ServerLink.of(link).loop();
    }

    @Override
    public <T> EventHandler<T> guarded(Link<?> link, EventHandler<T> handler) {
        GuardedLoop guard = ServerLink.of(link).loop();
        return event -> guard.run(() -> handler.handle(event));
    }

    @Override
    public void onMessage(Receiver link, BiConsumer<IncomingDelivery, byte[]> handler) {
        ServerLink.of(link).onMessage(handler);
    }

    @Override
    public void onDiscarded(Receiver link, Consumer<IncomingDelivery> handler) {
        ServerLink.of(link).onDiscarded(handler);
    }

    @Override
    public void onOversized(Receiver link, BiConsumer<IncomingDelivery, Refusal> handler) {
        ServerLink.of(link).onOversized(handler);
    }

    @Override
    public Dialect dialect() {
        return dialect;
    }

    @Override
    public boolean isDismissed() {
        return dismissed;
    }

    @Override
    public Access rights() {
        return server.access(login);
    }

    @Override
    public void onRightsChange(Runnable task) {
        onRightsChange = task;
    }

    @Override
    public boolean isOpen() {
        return end == null;
    }

    @Override
    public boolean isWritable() {
        return isOpen() && output.isWritable();
    }

    @Override
    public void onWritable(Runnable task) {
        output.onWritable(() -> {
            if (isOpen()) {
                task.run();
            }
        });
    }

    @Override
    public Memory.Account budget() {
        return budget;
    }

    @Override
    public void refuse(Link<?> link, Refusal reason) {
        ServerLink.of(link).refuse(reason);
    }

    @Override
    public void onClose(Function<End, CompletionStage<?>> cleanup) {
        if (cleanedUp) {
            var _ = cleanup.apply(Objects.requireNonNull(end));
        } else {
            cleanups.add(cleanup);
        }
    }

    @Override
    public boolean isServerClosing() {
        return server.isClosing();
    }

    @Override
    public void count(Counter counter, long amount) {
        server.events().add(counter, amount);
    }

    @Override
    public void missed(String address, long count) {
        server.events().missed().add(toString(), address, count);
    }

    @Override
    public void openTransactions(int count) {
        view.setOpenTransactions(count);
    }

    @Override
    public String toString() {
        return "AMQP connection " + id + " of " + Printable.value(user()) + " from " + view.remoteAddress();
    }
}
