package io.ngrid.transport;

import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.transport.AddressKind;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.TransportListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wraps the node's listener so that its exceptions cannot reach the I/O thread [H21]. */
final class GuardedListener implements TransportListener {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedListener.class);

    private final TransportListener listener;

    GuardedListener(TransportListener listener) {
        this.listener = listener;
    }

    @Override
    public void connected(Peer peer) {
        guarded(() -> listener.connected(peer));
    }

    @Override
    public void disconnected(Member peer) {
        guarded(() -> listener.disconnected(peer));
    }

    @Override
    public void received(Member from, Message message) {
        guarded(() -> listener.received(from, message));
    }

    @Override
    public void receiving(Member from) {
        guarded(() -> listener.receiving(from));
    }

    @Override
    public void resolved(PeerAddress address, Member member, AddressKind kind) {
        guarded(() -> listener.resolved(address, member, kind));
    }

    @Override
    public void refused(Refusal refusal) {
        LOG.warn(
                "connection refused kind={} address={} node={}: {}",
                refusal.kind(),
                refusal.address(),
                refusal.node(),
                refusal.message());
        guarded(() -> listener.refused(refusal));
    }

    @Override
    public void outOfMemory(Error error) {
        listener.outOfMemory(error);
    }

    private void guarded(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | Error e) {
            if (e instanceof Error error && OutOfMemory.caused(error)) {
                outOfMemory(error);
                return;
            }
            LOG.error("the transport's listener failed; it must not throw", e);
        }
    }
}
