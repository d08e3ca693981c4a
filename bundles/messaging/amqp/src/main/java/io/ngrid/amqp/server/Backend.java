package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.concurrent.CompletionStage;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Sender;
import org.jspecify.annotations.Nullable;

/** What serves the links of a server's connections. */
interface Backend {
    void bind(NGridNode node);

    void unbind(NGridNode node);

    /** The current node, or null. Does not block. */
    @Nullable
    GatewayNode node();

    /** Whether there is a node, and it can commit. Does not block. */
    boolean canServe();

    /** Called on the client's loop, as are the methods of the result. */
    Service open(Client client);

    /** Called after the connections have ended. It may block. */
    void close();

    /** Serves one connection. */
    interface Service {
        /** Makes the connection the only one with its container ID. The stage may complete on any thread. */
        CompletionStage<?> claim(String containerId);

        LinkHandler attach(Sender link);

        LinkHandler attach(Receiver link);
    }
}
