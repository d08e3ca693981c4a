package io.ngrid.jms.provider;

import java.net.URI;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsResource;
import org.apache.qpid.jms.provider.Provider;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderListener;
import org.apache.qpid.jms.provider.exceptions.ProviderClosedException;
import org.apache.qpid.jms.provider.exceptions.ProviderConnectionRemotelyClosedException;
import org.apache.qpid.jms.provider.exceptions.ProviderConnectionSecurityException;
import org.apache.qpid.jms.provider.exceptions.ProviderIOException;

/** Passes the events of a {@link NGridProvider} to its JMS connection, and lets the provider act on those of a failover first. */
record ConnectionEvents(ProviderListener connection, NGridProvider provider) implements ProviderListener {
    /** Qpid JMS reports only the symptom of the last attempt. */
    static ProviderException explained(ProviderException cause, NGridProvider provider) {
        if (Dialer.isRefusedLogin(cause)) {
            return new ProviderConnectionSecurityException(
                    "NGrid has refused the login. Pass a valid user and password to the factory or to createConnection. "
                            + cause.getMessage(),
                    cause);
        } else if (cause instanceof ProviderIOException
                && !(cause instanceof ProviderClosedException)
                && !(cause instanceof ProviderConnectionRemotelyClosedException)) {
            return new ProviderIOException(
                    "No address of NGrid works. Check their hosts and AMQP ports, and amqps for TLS. The last failed with: "
                            + cause.getMessage(),
                    provider.unreachable(cause));
        }
        return cause;
    }

    private interface Phase {
        void run(Provider server) throws Exception;
    }

    @Override
    public void onConnectionInterrupted(URI server) {
        provider.interrupted();
        provider.completionListeners.interrupt((JmsConnection) connection, server);
    }

    @Override
    public void onConnectionRecovery(Provider server) throws Exception {
        provider.restored(recover(server, connection::onConnectionRecovery).handled);
    }

    @Override
    public void onConnectionRecovered(Provider server) throws Exception {
        recover(server, connection::onConnectionRecovered);
    }

    private Recovery recover(Provider server, Phase phase) throws Exception {
        try {
            Recovery recovery = provider.recovery(server, connection);
            phase.run(recovery.provider());
            return recovery;
        } catch (Recovery.Failed failed) {
            // Requests that have waited for the recovery must not reach a connection that lacks their sessions.
            provider.recoveryFailed(server.getRemoteURI(), failed.reason);
            server.close();
            throw failed.reason;
        }
    }

    @Override
    public void onConnectionFailure(ProviderException cause) {
        provider.completionListeners.failAll(connection);
        connection.onConnectionFailure(explained(cause, provider));
        provider.ended(cause);
    }

    @Override
    public void onInboundMessage(JmsInboundMessageDispatch envelope) {
        connection.onInboundMessage(envelope);
    }

    @Override
    public void onCompletedMessageSend(JmsOutboundMessageDispatch envelope) {
        connection.onCompletedMessageSend(envelope);
    }

    @Override
    public void onFailedMessageSend(JmsOutboundMessageDispatch envelope, ProviderException cause) {
        connection.onFailedMessageSend(envelope, cause);
    }

    @Override
    public void onConnectionRestored(URI server) {
        provider.opened(server);
        connection.onConnectionRestored(server);
    }

    @Override
    public void onConnectionEstablished(URI server) {
        provider.established();
        provider.opened(server);
        connection.onConnectionEstablished(server);
    }

    @Override
    public void onResourceClosed(JmsResource resource, ProviderException cause) {
        if (!provider.detach(resource, cause)) {
            connection.onResourceClosed(resource, cause);
            provider.forget(resource);
        }
    }

    @Override
    public void onProviderException(ProviderException cause) {
        connection.onProviderException(cause);
    }
}
