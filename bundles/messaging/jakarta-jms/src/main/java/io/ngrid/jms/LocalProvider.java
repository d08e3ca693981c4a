package io.ngrid.jms;

import io.ngrid.api.NoQuorumException;
import io.ngrid.jms.provider.NGridProvider;
import io.ngrid.runtime.BundleWrites;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.message.facade.JmsObjectMessageFacade;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderConstants.ACK_TYPE;
import org.apache.qpid.jms.provider.ProviderException;
import org.jspecify.annotations.Nullable;

/** Keeps one connection attached to the {@link LocalServer} across its restarts. */
final class LocalProvider extends NGridProvider {
    private static final long RETRY_MILLIS = 250;

    /** Few, because Qpid JMS also repeats a refusal, such as that of a client ID. Reconnections have no limit. */
    private static final int FIRST_ATTEMPTS = 2;

    private static final int ATTEMPTS_DURING_RESTART = (int) (LocalServer.WAIT.toMillis() / RETRY_MILLIS);

    /** The bundle does not contain Netty's native transports. */
    private static final Map<String, String> OPTIONS =
            Map.of("transport.useEpoll", "false", "transport.useKQueue", "false", "amqp.saslMechanisms", "PLAIN");

    private final LocalServer server;
    private final BundleWrites writes;
    private final @Nullable ClassLoader application;

    LocalProvider(LocalServer server, @Nullable ClassLoader application, BundleWrites writes) {
        super(List.of(), OPTIONS, new ConcurrentHashMap<>());
        this.server = server;
        this.writes = writes;
        this.application = application;
        setMaxReconnectDelay(RETRY_MILLIS);
        setStartupMaxReconnectAttempts(FIRST_ATTEMPTS);
        setWarnAfterReconnectAttempts(ATTEMPTS_DURING_RESTART);
    }

    @Override
    public void start() throws ProviderException {
        super.start();
        if (!server.add(this)) {
            setStartupMaxReconnectAttempts(ATTEMPTS_DURING_RESTART);
        }
    }

    @Override
    protected boolean hasOtherServers() {
        return false;
    }

    /** The type lets the services bundle recognize a component that has failed for this reason. */
    @Override
    protected Throwable unreachable(ProviderException lastFailure) {
        NoQuorumException cause = new NoQuorumException(
                "the AMQP server of this container has not opened the connection, which needs a running node with a quorum; see ngrid:status");
        cause.addSuppressed(lastFailure);
        return cause;
    }

    @Override
    public void send(JmsOutboundMessageDispatch envelope, AsyncResult request) throws ProviderException {
        writes.add();
        super.send(envelope, request);
    }

    @Override
    public void acknowledge(JmsInboundMessageDispatch envelope, ACK_TYPE type, AsyncResult request)
            throws ProviderException {
        writes.add(); // in every session mode, this follows the delivery of a message to the application
        super.acknowledge(envelope, type, request);
    }

    @Override
    public void unsubscribe(String subscription, AsyncResult request) throws ProviderException {
        writes.add();
        super.unsubscribe(subscription, request);
    }

    @Override
    public void remove(URI stoppedServer) {
        setStartupMaxReconnectAttempts(ATTEMPTS_DURING_RESTART);
        super.remove(stoppedServer);
    }

    @Override
    public void onInboundMessage(JmsInboundMessageDispatch envelope) {
        JmsMessage message = envelope.getMessage();
        if (application != null && message != null && message.getFacade() instanceof JmsObjectMessageFacade body) {
            envelope.setMessage(new BundleObjectMessage(body, application));
        }
        super.onInboundMessage(envelope);
    }

    @Override
    public void close() {
        server.remove(this);
        super.close();
    }
}
