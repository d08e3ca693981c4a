package io.ngrid.transport;

import io.ngrid.transport.tls.NodeTls;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.transport.netty.buffer.ByteBuf;
import shaded.io.ngrid.transport.netty.channel.ChannelHandlerContext;
import shaded.io.ngrid.transport.netty.channel.ChannelInboundHandlerAdapter;
import shaded.io.ngrid.transport.netty.handler.ssl.NotSslRecordException;
import shaded.io.ngrid.transport.netty.handler.ssl.SslHandler;
import shaded.io.ngrid.transport.netty.handler.ssl.SslHandshakeCompletionEvent;

/**
 * The first handler in a connection's pipeline. Detects whether the peer speaks TLS and installs the TLS handler.
 * Reports the result to the {@link Connection} as a {@link PeerCertificates} or {@link Failure} event.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {
    /**
     * The first byte of a TLS connection. A plaintext connection starts with 0, because its first frame is smaller than
     * 16 MiB.
     */
    private static final int TLS_HANDSHAKE = 22;

    private final @Nullable NodeTls tls;
    private final boolean plainAllowed;
    private final boolean client;
    private @Nullable SslHandler handler;
    private boolean decided;

    /**
     * The peer has authenticated.
     *
     * @param chain its certificate, followed by the issuers
     */
    record PeerCertificates(List<X509Certificate> chain) {
        X509Certificate certificate() {
            return chain.getFirst();
        }
    }

    /**
     * TLS could not be established.
     *
     * @param reason the reason, or null if the peer simply disconnected
     * @param isPlain whether the connection carries plaintext frames, so that the reason can be sent
     */
    record Failure(@Nullable String reason, boolean isPlain) {}

    /**
     * @param tls the credentials, or null for plaintext only
     * @param client whether the connection is outbound
     */
    TlsDetector(@Nullable NodeTls tls, boolean plainAllowed, boolean client) {
        this.tls = tls;
        this.plainAllowed = plainAllowed;
        this.client = client;
    }

    /** Whether this is an outbound TLS connection, which waits for {@link PeerCertificates}. */
    boolean isTlsClient() {
        return client && tls != null;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (client) {
            decided = true;
            if (tls != null) {
                installTls(context, tls);
            }
        }
    }

    private void installTls(ChannelHandlerContext context, NodeTls nodeTls) {
        handler = nodeTls.handler(client);
        context.pipeline().addFirst(handler);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (decided || !(message instanceof ByteBuf bytes) || !bytes.isReadable()) {
            context.fireChannelRead(message);
            return;
        }
        decided = true;
        boolean speaksTls = bytes.getUnsignedByte(bytes.readerIndex()) == TLS_HANDSHAKE;
        if (speaksTls && tls != null) {
            installTls(context, tls);
            context.pipeline().fireChannelRead(message);
        } else if (speaksTls) {
            bytes.release();
            fail(
                    context,
                    "the peer connects with TLS, but this node has no certificate: set tls.certificate on this node too",
                    true);
        } else if (plainAllowed) {
            context.fireChannelRead(message);
        } else {
            bytes.release();
            fail(context, "TLS is required: set tls.certificate on the connecting node too", true);
        }
    }

    private static void fail(ChannelHandlerContext context, @Nullable String reason, boolean isPlain) {
        context.fireUserEventTriggered(new Failure(reason, isPlain));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws SSLException {
        if (!(event instanceof SslHandshakeCompletionEvent completion) || handler == null || tls == null) {
            context.fireUserEventTriggered(event);
        } else if (completion.isSuccess()) {
            context.fireUserEventTriggered(new PeerCertificates(chain(handler)));
        } else {
            fail(context, tls.reason(completion.cause()), completion.cause() instanceof NotSslRecordException);
        }
    }

    private static List<X509Certificate> chain(SslHandler handler) throws SSLPeerUnverifiedException {
        return Arrays.stream(handler.engine().getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
    }

    /** In TLS 1.3 the server rejects a client certificate after the client considers the handshake complete. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (tls != null && handler != null && cause.getCause() instanceof SSLException) {
            fail(context, tls.reason(cause), false);
        } else {
            context.fireExceptionCaught(cause);
        }
    }
}
