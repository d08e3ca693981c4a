package io.ngrid.jms;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.message.facade.JmsObjectMessageFacade;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderConstants.ACK_TYPE;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderFutureFactory;
import org.apache.qpid.jms.provider.failover.FailoverProvider;

/** Keeps one connection attached to the {@link LocalServer} across its restarts. */
final class LocalProvider extends FailoverProvider {
    private static final long RETRY_MILLIS = 250;

    /** Few, because Qpid JMS also repeats a refusal, such as that of a client ID. Reconnections have no limit. */
    private static final int FIRST_ATTEMPTS = 2;

    private static final int ATTEMPTS_DURING_RESTART = (int) (LocalServer.WAIT.toMillis() / RETRY_MILLIS);

    private final LocalServer server;
    private final ClassLoader application;

    LocalProvider(LocalServer server, ClassLoader application) {
        super(List.of(), Map.of(), ProviderFutureFactory.create(new HashMap<>()));
        this.server = server;
        this.application = application;
        setMaxReconnectDelay(RETRY_MILLIS);
        setStartupMaxReconnectAttempts(FIRST_ATTEMPTS);
        setWarnAfterReconnectAttempts(ATTEMPTS_DURING_RESTART);
        setAmqpOpenServerListAction("IGNORE");
    }

    @Override
    public void start() throws ProviderException {
        super.start();
        if (!server.add(this)) {
            setStartupMaxReconnectAttempts(ATTEMPTS_DURING_RESTART);
        }
    }

    @Override
    public void remove(URI stoppedServer) {
        setStartupMaxReconnectAttempts(ATTEMPTS_DURING_RESTART);
        super.remove(stoppedServer);
    }

    @Override
    public void onInboundMessage(JmsInboundMessageDispatch envelope) {
        JmsMessage message = envelope.getMessage();
        if (message != null && message.getFacade() instanceof JmsObjectMessageFacade body) {
            envelope.setMessage(new BundleObjectMessage(body, application));
        }
        super.onInboundMessage(envelope);
    }

    /** Qpid JMS releases a message whose listener has thrown. That counts no attempt, and would repeat it without a delay or an end. */
    @Override
    public void acknowledge(JmsInboundMessageDispatch envelope, ACK_TYPE type, AsyncResult request)
            throws ProviderException {
        boolean failed = type == ACK_TYPE.RELEASED && envelope.isDelivered();
        super.acknowledge(envelope, failed ? ACK_TYPE.MODIFIED_FAILED : type, request);
    }

    @Override
    public void close() {
        server.remove(this);
        super.close();
    }
}
