package io.ngrid.amqp.server;

import org.apache.qpid.protonj2.engine.EngineHandler;
import org.apache.qpid.protonj2.engine.EngineHandlerContext;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.OutgoingAMQPEnvelope;
import org.apache.qpid.protonj2.engine.impl.ProtonConnection;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.jspecify.annotations.Nullable;

/** Adds the rules of flow control that the engine leaves out when a flow frame names a link. Used only on the loop. */
final class Flows implements EngineHandler {
    private final ServerConnection connection;

    /** The state of a link, while the engine writes the frame that is to carry it. */
    private @Nullable LinkState echo;

    private record LinkState(long handle, int deliveryCount, int credit, boolean drain) {}

    Flows(ServerConnection connection) {
        this.connection = connection;
    }

    /** Passes a link's flow frame to the engine. */
    void read(Flow flow, int channel, ServerLink link, Runnable engine) {
        // The window of the session also concerns the links that the frame does not name.
        readSessionPart(flow, channel, false);
        if (flow.getLinkCredit() > Integer.MAX_VALUE) {
            flow.setLinkCredit(Integer.MAX_VALUE); // the engine would take it as negative
        }
        engine.run();
        if (flow.getEcho() && link.isAttached() && connection.isOpen()) {
            echo = state(flow, link);
            try {
                readSessionPart(flow, channel, true);
            } finally {
                echo = null;
            }
        }
    }

    /** The engine hides its delivery count, but a sender's credit is the client's limit minus that count. */
    private static LinkState state(Flow flow, ServerLink served) {
        Link<?> link = served.link();
        long count = flow.getDeliveryCount() + (link.isSender() ? flow.getLinkCredit() - link.getCredit() : 0);
        return new LinkState(served.handle(), (int) count, Math.max(0, link.getCredit()), link.isDraining());
    }

    private void readSessionPart(Flow flow, int channel, boolean answer) {
        Flow part = new Flow()
                .setIncomingWindow(flow.getIncomingWindow())
                .setNextOutgoingId(flow.getNextOutgoingId())
                .setOutgoingWindow(flow.getOutgoingWindow())
                .setEcho(answer);
        if (flow.hasNextIncomingId()) {
            part.setNextIncomingId(flow.getNextIncomingId());
        }
        ProtonConnection engine = (ProtonConnection) connection.connection();
        engine.handleFlow(part, null, channel, engine.getEngine());
    }

    @Override
    public void handleWrite(EngineHandlerContext context, OutgoingAMQPEnvelope envelope) {
        if (echo != null && envelope.getBody() instanceof Flow flow && !flow.hasHandle()) {
            flow.setHandle(echo.handle)
                    .setDeliveryCount(Integer.toUnsignedLong(echo.deliveryCount))
                    .setLinkCredit(echo.credit)
                    .setDrain(echo.drain);
        }
        context.fireWrite(envelope);
    }
}
