package io.ngrid.jms;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.message.facade.JmsObjectMessageFacade;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderFutureFactory;
import org.apache.qpid.jms.provider.failover.FailoverProvider;

/** Keeps one connection attached to the {@link LocalServer} across its restarts. */
final class LocalProvider extends FailoverProvider {
    private static final long RETRY_MILLIS = 250;

    /** A new connection waits for about 30 s, and an established one without limit. */
    private static final int FIRST_ATTEMPTS = 120;

    private final LocalServer server;
    private final ClassLoader application;

    LocalProvider(LocalServer server, ClassLoader application) {
        super(List.of(), Map.of(), ProviderFutureFactory.create(new HashMap<>()));
        this.server = server;
        this.application = application;
        setMaxReconnectDelay(RETRY_MILLIS);
        setStartupMaxReconnectAttempts(FIRST_ATTEMPTS);
        setWarnAfterReconnectAttempts(2 * FIRST_ATTEMPTS);
        setAmqpOpenServerListAction("IGNORE");
    }

    @Override
    public void start() throws ProviderException {
        super.start();
        server.add(this);
    }

    @Override
    public void onInboundMessage(JmsInboundMessageDispatch envelope) {
        JmsMessage message = envelope.getMessage();
        if (message != null && message.getFacade() instanceof JmsObjectMessageFacade body) {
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
