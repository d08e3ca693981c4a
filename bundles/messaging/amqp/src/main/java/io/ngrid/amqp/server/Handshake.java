package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.Printable;
import io.ngrid.spi.login.ClientHandshake;
import io.ngrid.spi.login.ClientHandshake.Outcome;
import io.ngrid.spi.login.ClientHandshake.Verdict;
import io.ngrid.spi.login.ShippedLogin;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import javax.net.ssl.SSLException;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.security.SaslChallenge;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.security.SaslInit;
import org.apache.qpid.protonj2.types.security.SaslMechanisms;
import org.apache.qpid.protonj2.types.security.SaslOutcome;
import org.apache.qpid.protonj2.types.security.SaslResponse;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.amqp.netty.buffer.ByteBuf;
import shaded.io.ngrid.amqp.netty.buffer.Unpooled;
import shaded.io.ngrid.amqp.netty.channel.Channel;
import shaded.io.ngrid.amqp.netty.channel.ChannelHandlerContext;
import shaded.io.ngrid.amqp.netty.channel.ChannelInboundHandlerAdapter;
import shaded.io.ngrid.amqp.netty.channel.ChannelOption;
import shaded.io.ngrid.amqp.netty.channel.EventLoop;
import shaded.io.ngrid.amqp.netty.util.NetUtil;

/**
 * Takes a socket through SASL PLAIN or the {@link ClientHandshake}, until it counts against {@code connections.max}. The AMQP engine exists only
 * after the login. Used only on the channel's loop, unless stated.
 */
final class Handshake implements FrameReader.Stage {
    /** Leaves room for a token as the password. */
    static final int MAX_SASL_FRAME = 8 << 10;

    /** A failed login keeps its place among the handshakes for this time, which limits the rate of guesses. */
    static final Duration PENALTY = Duration.ofSeconds(1);

    private static final byte[] SASL_HEADER = {'A', 'M', 'Q', 'P', 3, 1, 0, 0};
    private static final byte TLS_HANDSHAKE = 0x16;
    private static final Symbol PLAIN = Symbol.valueOf("PLAIN");

    /** As with SASL, a client does not learn whether its user or password exists. */
    private static final Outcome REFUSED = new Outcome(
            Verdict.REFUSED,
            "it has refused the login: check the user, the password, and that one of the user's roles has a permission."
                    + " The server's log has the reason");

    private static final Outcome UNCHECKED = new Outcome(Verdict.UNAVAILABLE, "its realm cannot check the login now");

    private final ServerContext server;
    private final Realm realm;
    private final Channel channel;
    private final FrameReader reader;
    private final String address;
    private final long started = System.nanoTime();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private @Nullable Future<?> timer;
    private @Nullable Future<?> check;

    /** Whether the client is {@code ngrid-client}, which a relay will serve. */
    private boolean relayed;

    private boolean challenged;
    private boolean refused;
    private boolean penalized;

    Handshake(ServerContext server, Realm realm, Channel channel) {
        this.server = server;
        this.realm = realm;
        this.channel = channel;
        reader = new FrameReader(channel);
        address = channel.remoteAddress() instanceof InetSocketAddress remote
                ? NetUtil.toSocketAddressString(remote)
                : "an unknown address";
    }

    /** Any thread. Completes when the connection is admitted or its socket is closed. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    /** Any thread. */
    long ageNanos() {
        return System.nanoTime() - started;
    }

    void start(EventLoop loop, @Nullable ServerTls tls) {
        reader.begin(this, FrameReader.SASL, MAX_SASL_FRAME);
        try {
            if (tls != null) {
                channel.pipeline().addLast(new TlsCheck(), tls.newHandler());
            }
            channel.pipeline().addLast(reader);
            channel.config().setOption(ChannelOption.TCP_NODELAY, true);
        } catch (RuntimeException e) {
            server.events().handshakeRefused(address, e.toString());
            channel.unsafe().closeForcibly();
            ended.complete(null);
            return;
        }
        Duration limit = server.config().get(AmqpSettings.HANDSHAKE_TIMEOUT);
        timer = EventLoops.schedule(
                loop,
                limit,
                () -> cancel("it was not admitted within handshake.timeout (" + limit.toMillis() + " ms)"));
        var _ = loop.register(channel).addListener(registered -> {
            if (!registered.isSuccess()) {
                end();
            }
        });
    }

    /** Closes the socket, unless the handshake has ended. */
    void cancel(String reason) {
        if (!ended.isDone()) {
            report(reason);
            reader.closeNow();
            end();
        }
    }

    @Override
    public void header(byte[] header) {
        if (Arrays.equals(header, ClientHandshake.header())) {
            relayed = true;
            reader.expect(ClientHandshake.FRAME_TYPE, ClientHandshake.MAX_FRAME);
            send(header);
            return;
        }
        // A server answers every other header with the one that it supports.
        send(SASL_HEADER);
        if (Arrays.equals(header, SASL_HEADER)) {
            send(new SaslMechanisms().setSaslServerMechanisms(PLAIN));
        } else if (header[0] == TLS_HANDSHAKE) {
            refuse("it uses TLS, and this port does not; use amqp:// or set tls.certificate");
        } else if (Arrays.equals(header, ServerConnection.AMQP_HEADER)) {
            refuse("it skips SASL; give the client a user name and password");
        } else {
            refuse("it does not speak AMQP 1.0, but begins with "
                    + HexFormat.of().formatHex(header));
        }
    }

    @Override
    public void frame(byte[] frame, int offset) {
        if (relayed) {
            login(new String(frame, offset, frame.length - offset, StandardCharsets.UTF_8));
            return;
        }
        Decoder decoder = CodecFactory.getSaslDecoder();
        Object body = decoder.readObject(
                ProtonBufferAllocator.defaultAllocator().copy(frame, offset, frame.length - offset),
                decoder.newDecoderState());
        if (!challenged && body instanceof SaslInit init) {
            ProtonBuffer response = init.getInitialResponse();
            if (!PLAIN.equals(init.getMechanism())) {
                answer(SaslCode.AUTH);
                refuse("it asks for the SASL mechanism " + Printable.value(init.getMechanism()) + ", not for PLAIN");
            } else if (response == null || !response.isReadable()) {
                challenged = true;
                send(new SaslChallenge().setChallenge(new Binary(new byte[0])));
            } else {
                login(response.toString(StandardCharsets.UTF_8));
            }
        } else if (challenged && body instanceof SaslResponse response) {
            login(response.getResponse().toString(StandardCharsets.UTF_8));
        } else {
            refuse("it sends an unexpected frame instead of logging in");
        }
    }

    /** The response is the identity to act as, the user and the password, separated by NUL (RFC 4616). */
    private void login(String response) {
        reader.pause();
        String[] parts = response.split("\0", -1);
        if (parts.length != 3 || parts[1].isEmpty() || parts[2].isEmpty()) {
            deny("a client", SaslCode.AUTH, "the user name or password is missing", null);
        } else if (!parts[0].isEmpty() && !parts[0].equals(parts[1])) {
            deny(parts[1], SaslCode.AUTH, "a user cannot act as another one", null);
        } else if (ShippedLogin.isRefused(parts[1], parts[2], ipAddress())) {
            deny(parts[1], SaslCode.AUTH, ShippedLogin.REASON, null);
        } else {
            CompletableFuture<Optional<Login>> result = realm.login(parts[1], parts[2]);
            check = result;
            penalized = true;
            String user = parts[1];
            var _ = result.whenComplete(
                    (login, failure) -> EventLoops.execute(channel.eventLoop(), () -> checked(user, login, failure)));
        }
    }

    private String ipAddress() {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? NetUtil.toAddressString(remote.getAddress())
                : "";
    }

    private void checked(String user, Optional<Login> login, @Nullable Throwable failure) {
        if (ended.isDone()) {
            return;
        }
        if (failure != null) {
            deny(user, SaslCode.SYS_TEMP, "the authenticator could not check it", failure);
        } else if (login.isEmpty()) {
            deny(user, SaslCode.AUTH, "the user is unknown or the password is wrong", null);
        } else if (!mayConnect(server.access(login.get()))) {
            String reason = "none of the roles " + login.get().roles()
                    + " has a permission that this client can use; for one of them, add the"
                    + " line role.ROLE.send = PATTERNS or role.ROLE.consume = PATTERNS";
            deny(user, SaslCode.AUTH, reason, null);
        } else if (!channel.isActive()) {
            end();
        } else {
            var _ = channel.closeFuture().addListener(closed -> end());
            if (relayed) {
                startRelay(login.get());
            } else {
                startAmqp(login.get());
            }
        }
    }

    private boolean mayConnect(Access access) {
        return relayed ? access.allowsAnything() : access.allowsAmqp();
    }

    private void startAmqp(Login login) {
        answer(SaslCode.OK);
        ServerConnection connection = new ServerConnection(server, channel, reader, address, login, this::end);
        reader.begin(connection, FrameReader.AMQP, server.config().get(AmqpSettings.FRAME_SIZE_MAX));
        connection.loggedIn();
        reader.resume();
    }

    private void startRelay(Login login) {
        try {
            RelayedConnection.open(server, channel, reader, address, login);
        } catch (Refusal notNow) {
            String reason = String.valueOf(notNow.getMessage());
            send(new Outcome(Verdict.UNAVAILABLE, reason).encode());
            refuse(reason);
            return;
        }
        // The relay's bytes come later, because they reach this loop as tasks.
        send(new Outcome(Verdict.ACCEPTED, "").encode());
        end();
    }

    private void deny(String user, SaslCode code, String reason, @Nullable Throwable cause) {
        refused = true;
        penalized = true;
        server.events().loginFailed(user, address, reason, cause);
        var _ = EventLoops.schedule(channel.eventLoop(), PENALTY, () -> {
            penalized = false;
            if (channel.isActive()) {
                if (relayed) {
                    send((code == SaslCode.SYS_TEMP ? UNCHECKED : REFUSED).encode());
                } else {
                    answer(code);
                }
                reader.closeSoon();
            } else {
                end();
            }
        });
    }

    @Override
    public void failed(Throwable cause) {
        Throwable reason = cause.getCause() instanceof SSLException tls ? tls : cause;
        refuse(
                reason instanceof SSLException
                        ? "TLS failed: " + Printable.value(reason.getMessage())
                        : reason instanceof Refusal ? String.valueOf(reason.getMessage()) : Printable.value(reason));
    }

    @Override
    public void disconnected() {
        if (!penalized) {
            end();
        }
    }

    private void refuse(String reason) {
        report(reason);
        reader.closeSoon();
    }

    private void report(String reason) {
        if (!refused && !server.isClosing()) {
            server.events().handshakeRefused(address, reason);
        }
        refused = true;
    }

    private void end() {
        ended.complete(null);
        if (timer != null) {
            timer.cancel(false);
        }
        if (check != null) {
            check.cancel(false);
        }
    }

    /** The TLS handler would take an AMQP header for the start of a long record, and wait for the rest. */
    private final class TlsCheck extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            byte first = bytes.getByte(bytes.readerIndex());
            if (first == TLS_HANDSHAKE) {
                context.pipeline().remove(this);
                context.fireChannelRead(bytes);
            } else {
                bytes.release();
                if (first == ClientHandshake.header()[0]) {
                    var _ = context.writeAndFlush(Unpooled.wrappedBuffer(ClientHandshake.tlsRequired()));
                }
                cancel("it does not use TLS, and this port does; use amqps://");
            }
        }
    }

    private void answer(SaslCode code) {
        send(new SaslOutcome().setCode(code));
    }

    private void send(Object performative) {
        send(Frames.encode(FrameReader.SASL, performative));
    }

    private void send(byte[] bytes) {
        var _ = channel.writeAndFlush(Unpooled.copiedBuffer(bytes));
    }
}
