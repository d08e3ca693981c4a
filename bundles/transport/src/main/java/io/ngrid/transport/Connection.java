package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.transport.wire.AbridgedReplication;
import io.ngrid.transport.wire.Frame;
import io.ngrid.transport.wire.FrameDecoder;
import io.ngrid.transport.wire.FrameException;
import io.ngrid.transport.wire.Frames;
import io.ngrid.transport.wire.Handshake;
import io.ngrid.transport.wire.PeerUpdate;
import io.ngrid.transport.wire.Ready;
import io.ngrid.transport.wire.Refused;
import io.ngrid.transport.wire.RetainedBodies;
import io.ngrid.transport.wire.RetainedRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import shaded.io.ngrid.transport.netty.buffer.ByteBuf;
import shaded.io.ngrid.transport.netty.channel.Channel;
import shaded.io.ngrid.transport.netty.channel.ChannelHandlerContext;
import shaded.io.ngrid.transport.netty.channel.SimpleChannelInboundHandler;
import shaded.io.ngrid.transport.netty.util.concurrent.Future;

/**
 * One TCP connection and its handshake. I/O thread only, except for {@link #send}.
 *
 * <pre>
 *   GREETING  -> AGREED  the peer's HANDSHAKE was accepted; the accepting end replies with its own
 *   AGREED    -> OPEN    the higher ID sends READY and the lower one receives it ({@link ConnectionArbiter})
 *   GREETING  -> OPEN    a snapshot connection ({@link SnapshotConnections}) to an already connected peer is accepted
 *   any       -> CLOSED  rejected, redundant, timed out or broken
 * </pre>
 */
final class Connection extends SimpleChannelInboundHandler<Frame.Received> {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);
    private static final NodeId ANONYMOUS = new NodeId("-");

    private enum Stage {
        GREETING,
        AGREED,
        OPEN,
        CLOSED
    }

    private final Mesh mesh;
    private final Channel channel;
    private final FrameDecoder decoder;
    private final @Nullable Dialer dialer;
    private final @Nullable PeerState snapshotPeer;
    private final boolean awaitsTls;
    private final PeerVerifier verifier;
    private final RetainedBodies retained = new RetainedBodies();

    private Stage stage = Stage.GREETING;
    private @Nullable Handshake remoteHandshake;
    private @Nullable Future<?> deadline;
    private long decision;
    private volatile @Nullable OutboundQueue outbound;
    private @Nullable TrafficStats traffic;

    /**
     * @param dialer the dialer, or null for an inbound or snapshot connection
     * @param snapshotPeer the peer of an outbound snapshot connection, or null
     * @param awaitsTls whether this is an outbound TLS connection, which sends nothing until the peer has
     *     authenticated
     */
    Connection(
            Mesh mesh,
            Channel channel,
            FrameDecoder decoder,
            @Nullable Dialer dialer,
            @Nullable PeerState snapshotPeer,
            boolean awaitsTls) {
        this.mesh = mesh;
        this.channel = channel;
        this.decoder = decoder;
        this.dialer = dialer;
        this.snapshotPeer = snapshotPeer;
        this.awaitsTls = awaitsTls;
        this.verifier = new PeerVerifier(mesh.security(), dialer, snapshotPeer);
    }

    @Nullable
    Dialer dialer() {
        return dialer;
    }

    /** The peer of an outbound snapshot connection, or null. */
    @Nullable
    PeerState snapshotPeer() {
        return snapshotPeer;
    }

    /** Whether the peer opened this connection. */
    boolean isInbound() {
        return dialer == null && snapshotPeer == null;
    }

    /** Whether the connection has ever been open for messages. */
    boolean wasOpened() {
        return outbound != null;
    }

    boolean isGreeting() {
        return stage == Stage.GREETING;
    }

    boolean isAgreed() {
        return stage == Stage.AGREED;
    }

    /** The peer's handshake. Available only once it has been received. */
    Handshake remoteHandshake() {
        if (remoteHandshake == null) {
            throw new IllegalStateException("no handshake yet: stage " + stage);
        }
        return remoteHandshake;
    }

    NodeId node() {
        return remoteHandshake().node().id();
    }

    Member member() {
        return remoteHandshake().member();
    }

    /** Whether both connections lead to the same run of the same node, with the same storage. */
    boolean sameInstance(Connection other) {
        return remoteHandshake().instance().equals(other.remoteHandshake().instance())
                && member().equals(other.member());
    }

    /** The number of the decision that opened this connection. */
    long decision() {
        return decision;
    }

    long outboundBytes() {
        OutboundQueue out = outbound;
        return out == null ? 0 : out.bytes();
    }

    long lastReadNanos() {
        return decoder.lastReadNanos();
    }

    long lastSentNanos() {
        OutboundQueue out = outbound;
        return out == null ? 0 : out.lastSentNanos();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (!mesh.admit(this)) {
            close("too many pending handshakes");
            return;
        }
        deadline = channel.eventLoop()
                .schedule(
                        this::onHandshakeTimeout, mesh.security().handshakeNanos(mesh.timing()), TimeUnit.NANOSECONDS);
        if (!awaitsTls) {
            sendHandshake();
        }
    }

    private void sendHandshake() {
        if (snapshotPeer != null) {
            write(mesh.handshake().forBulk());
        } else if (dialer != null) {
            write(mesh.handshake());
        }
    }

    private void onHandshakeTimeout() {
        if (stage == Stage.GREETING && peerCertificates() == null) {
            authenticationFailed(false);
        }
        close("handshake timed out");
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof TlsDetector.PeerCertificates shown) {
            String mismatch = verifier.verifyDialed(shown);
            if (mismatch != null) {
                refuseUnauthenticated(Refusal.Kind.TLS, mismatch);
            } else if (awaitsTls) {
                sendHandshake();
            }
        } else if (event instanceof TlsDetector.Failure failure && stage != Stage.CLOSED) {
            failed(failure);
        } else {
            super.userEventTriggered(context, event);
        }
    }

    private void failed(TlsDetector.Failure failure) {
        boolean expected = !isInbound() && failure.isPlain() && mesh.security().plainAllowed();
        if (stage == Stage.OPEN || failure.reason() == null || expected) {
            authenticationFailed(false);
            close("TLS failed: " + failure.reason());
        } else if (isInbound() && failure.isPlain()) {
            refuseUnauthenticated(Refusal.Kind.MAGIC, failure.reason()); // the only kind that every version knows
        } else {
            authenticationFailed(true);
            reportRefusal(failure.reason());
            close(failure.reason());
        }
    }

    /** Rejects an unauthenticated peer, revealing nothing but the reason. */
    private void refuseUnauthenticated(Refusal.Kind kind, String reason) {
        write(new Refused(kind, ANONYMOUS, null, List.of(), reason));
        stage = Stage.CLOSED;
        authenticationFailed(true);
        reportRefusal(reason);
    }

    private void reportRefusal(String reason) {
        mesh.refused(source() + " here", new Refusal(Refusal.Kind.TLS, address(), null, null, List.of(), reason));
    }

    private void authenticationFailed(boolean isRefused) {
        verifier.failed(isInbound() ? remoteAddress() : null, isRefused);
    }

    /** The peer's certificate chain, or null without TLS. */
    TlsDetector.@Nullable PeerCertificates peerCertificates() {
        return verifier.peerCertificates();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Frame.Received received) {
        if (stage == Stage.CLOSED) {
            return;
        }
        if (traffic != null) {
            traffic.received(received.bytes(), System.nanoTime());
        }
        Frame frame = retained.receive(received.frame());
        switch (frame) {
            case Frame.Payload payload
            when stage == Stage.OPEN && isAllowed(payload.message()) -> mesh.received(this, payload.message());
            case PeerUpdate update when stage == Stage.OPEN && !isBulk() -> mesh.onPeerUpdate(update);
            case Handshake handshake when stage == Stage.GREETING -> onHandshake(handshake);
            case Ready ready when stage == Stage.AGREED -> mesh.ready(this, ready.decision());
            case Refused refused
            when stage != Stage.OPEN -> {
                if (snapshotPeer == null) {
                    mesh.refused(
                            source() + " there",
                            new Refusal(
                                    refused.kind(),
                                    address(),
                                    refused.node().equals(ANONYMOUS) ? null : refused.node(),
                                    refused.cluster(),
                                    refused.voters(),
                                    refused.reason()));
                }
                close("refused by the other end");
            }
            case Frame.Payload _,
                    PeerUpdate _,
                    Handshake _,
                    Ready _,
                    Refused _,
                    RetainedRequest _,
                    AbridgedReplication _ ->
                throw new FrameException(
                        "a " + frame.getClass().getSimpleName() + " frame is not allowed at stage " + stage);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (decoder.pollPartialMessage() && stage == Stage.OPEN && !isBulk()) {
            mesh.receiving(this);
        }
        context.fireChannelReadComplete();
    }

    /** Whether this is a snapshot connection. Available only after the handshake. */
    private boolean isBulk() {
        return remoteHandshake().bulk();
    }

    private boolean isAllowed(Message message) {
        return !isBulk() || isSnapshotMessage(message);
    }

    static boolean isSnapshotMessage(Message message) {
        return message instanceof SnapshotChunk || message instanceof SnapshotAck;
    }

    private void onHandshake(Handshake handshake) {
        Handshake ours = mesh.handshake();
        NodeId expected = dialer == null ? null : dialer.expected();
        boolean self = handshake.instance().equals(ours.instance());
        HandshakeCheck.Rejection verdict = self
                ? HandshakeCheck.checkSelf(ours, expected)
                : HandshakeCheck.check(
                        ours,
                        handshake,
                        expected,
                        mesh.handshakeOf(handshake.node().id()),
                        mesh.isAlive(handshake.node().id()),
                        isPrivate());
        remoteHandshake = handshake;
        String mismatch = verifier.verifyClaimed(Mesh.reachable(this));
        if (mismatch != null) {
            refuseUnauthenticated(Refusal.Kind.TLS, mismatch);
            return;
        }
        if (isInbound()) {
            verifier.succeeded(remoteAddress());
        }
        if (snapshotPeer != null) {
            if (verdict == null && handshake.bulk()) {
                mesh.agreedOnBulk(this);
            } else {
                close("the peer does not accept snapshot connections");
            }
            return;
        }
        if (verdict != null) {
            refuse(ours, verdict);
            return;
        }
        if (isInbound() && handshake.bulk()) {
            mesh.agreedOnBulk(this);
            return;
        }
        if (!self && !mesh.makeRoomFor(node())) {
            refuse(ours, HandshakeCheck.tooMany(ours, handshake));
            return;
        }
        if (isInbound()) {
            write(ours);
        }
        stage = Stage.AGREED;
        if (!self) {
            mesh.agreed(this);
        } else if (dialer != null) {
            mesh.connectedToSelf(dialer, this);
            close("connected to self");
        }
    }

    /** Whether the peer must have this node's cluster ID, and must therefore not learn it from a refusal. */
    private boolean isPrivate() {
        return (dialer == null || dialer.configured() == null) && mesh.isPrivate();
    }

    private void refuse(Handshake ours, HandshakeCheck.Rejection verdict) {
        Handshake other = remoteHandshake;
        write(new Refused(
                verdict.kind(),
                ours.node().id(),
                isPrivate() ? null : ours.identity().cluster(),
                ours.voterIds(),
                verdict.reason()));
        stage = Stage.CLOSED; // the peer closes on REFUSED; the deadline covers a peer that never reads it
        if (verdict.kind() == Refusal.Kind.REMOVED) {
            LOG.info("refused: {}", verdict.reason());
            return; // only the removed node needs to report this
        }
        mesh.refused(
                source() + " here",
                new Refusal(
                        verdict.kind(),
                        address(),
                        other == null ? null : other.node().id(),
                        other == null ? null : other.identity().cluster(),
                        other == null ? List.of() : other.voterIds(),
                        verdict.reason()));
    }

    /**
     * Opens the connection for messages.
     *
     * @param number the decision number
     * @param confirm whether this end made the decision and must notify the peer
     */
    void open(PeerState peer, long number, boolean confirm) {
        if (stage != Stage.AGREED) {
            throw new IllegalStateException("a connection at stage " + stage + " cannot become OPEN");
        }
        if (confirm) {
            write(new Ready(number));
        }
        decision = number;
        peer.traffic().connections.increment();
        allowMessages(peer);
    }

    void openBulk(PeerState peer) {
        if (stage != Stage.GREETING) {
            throw new IllegalStateException("a connection at stage " + stage + " cannot become a snapshot connection");
        }
        if (snapshotPeer == null) {
            write(mesh.handshake().forBulk());
        }
        allowMessages(peer);
    }

    private void allowMessages(PeerState peer) {
        stage = Stage.OPEN;
        traffic = peer.traffic();
        outbound = new OutboundQueue(channel, traffic, mesh.options().maxOutboundBytes());
        decoder.allowMessages(mesh.options().maxFrameBytes());
        cancelDeadline();
    }

    /** Asks the node with the higher ID to select this connection. */
    void requestSelection(long decisionSeen) {
        write(new Ready(decisionSeen));
    }

    /** Sends a message. Thread-safe. */
    boolean send(Message message) {
        OutboundQueue out = outbound;
        if (out == null || out.isFullFor(message)) {
            return false;
        }
        int limit = mesh.options().maxFrameBytes();
        boolean large = ClientResponse.isLarge(message);
        return retained.send(message, frame -> out.offer(Frames.encode(channel.alloc(), frame, limit), large));
    }

    void update(PeerUpdate update) {
        OutboundQueue out = outbound;
        if (out != null) {
            // if the buffer is full, the next update replaces this one
            out.offer(Frames.encode(channel.alloc(), update), false);
        }
    }

    void close(String reason) {
        LOG.debug(
                "closing connection to {}: {}",
                remoteHandshake == null ? channel.remoteAddress() : remoteHandshake.node(),
                reason);
        stage = Stage.CLOSED;
        channel.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stage = Stage.CLOSED;
        cancelDeadline();
        mesh.closed(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (mesh.reportIfOutOfMemory(cause)) {
            close("out of memory");
        }
        if (stage == Stage.CLOSED) {
            return;
        }
        if (cause instanceof FrameException && stage == Stage.GREETING) {
            Handshake ours = mesh.handshake();
            refuse(
                    ours,
                    new HandshakeCheck.Rejection(
                            Refusal.Kind.MAGIC,
                            "%s received an invalid handshake: %s".formatted(ours.node(), cause.getMessage())));
        } else if (cause instanceof IOException || cause.getCause() instanceof RejectedExecutionException) {
            close(String.valueOf(cause.getMessage()));
        } else {
            Object other = remoteHandshake == null ? channel.remoteAddress() : remoteHandshake.node();
            if (cause instanceof FrameException) {
                LOG.error("closing connection to {}, which sent a malformed frame: {}", other, cause.getMessage());
            } else {
                LOG.error("closing connection to {}", other, Printable.trace(cause));
            }
            close("malformed frame");
        }
    }

    private void write(Frame frame) {
        ByteBuf bytes = Frames.encode(channel.alloc(), frame);
        channel.writeAndFlush(bytes);
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    @Nullable
    InetAddress remoteAddress() {
        return channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getAddress() : null;
    }

    Route route(Dialer by) {
        return new Route(
                ((InetSocketAddress) channel.localAddress()).getAddress(),
                ((InetSocketAddress) channel.remoteAddress()).getAddress(),
                by.isOneOfSeveral());
    }

    String remoteHost() {
        InetAddress remote = remoteAddress();
        return remote == null ? "unknown" : remote.getHostAddress();
    }

    private String source() {
        if (dialer != null) {
            return "to " + dialer.address();
        }
        return "from "
                + (remoteHandshake == null
                        ? remoteHost()
                        : remoteHandshake.node().id().value());
    }

    private String address() {
        if (dialer != null) {
            return dialer.address();
        }
        if (remoteHandshake != null) {
            return Dialer.address(
                    remoteHandshake.node().host(), remoteHandshake.node().port());
        }
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? Dialer.address(remoteHost(), remote.getPort())
                : "unknown:0";
    }
}
