package io.ngrid.amqp.server;

import org.apache.qpid.protonj2.engine.EngineHandler;
import org.apache.qpid.protonj2.engine.EngineHandlerContext;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.OutgoingAMQPEnvelope;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.engine.impl.ProtonConnection;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Role;

/**
 * Makes the engine forget deliveries that will never be settled. Its session would keep them, and their links, until it
 * ends, which a pooled session never does. Used only on the loop.
 */
final class Unsettled implements EngineHandler {
    private final ServerConnection connection;
    private boolean muted;

    Unsettled(ServerConnection connection) {
        this.connection = connection;
    }

    /**
     * Forgets the deliveries of a link that is about to be detached, except a message that is still arriving. The client
     * is not told, because it could take a settlement for an acceptance.
     */
    void forgetAll(Link<?> link) {
        muted = true;
        try {
            if (link instanceof Sender sender && sender.hasUnsettled()) {
                sender.settle(delivery -> true);
            } else if (link instanceof Receiver receiver && receiver.hasUnsettled()) {
                receiver.settle(delivery -> !delivery.isPartial());
            }
        } finally {
            muted = false;
        }
    }

    /** Forgets a delivery of the client, as if the client had settled it. */
    void forget(long deliveryId, int channel) {
        ProtonConnection engine = (ProtonConnection) connection.connection();
        Disposition settled =
                new Disposition().setRole(Role.SENDER).setFirst(deliveryId).setSettled(true);
        engine.handleDisposition(settled, null, channel, engine.getEngine());
    }

    @Override
    public void handleWrite(EngineHandlerContext context, OutgoingAMQPEnvelope envelope) {
        if (!muted) {
            context.fireWrite(envelope);
        }
    }
}
