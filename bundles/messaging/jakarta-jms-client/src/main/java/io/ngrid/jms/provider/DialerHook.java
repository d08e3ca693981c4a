package io.ngrid.jms.provider;

import java.net.URI;
import java.util.HashMap;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderFuture;
import org.apache.qpid.jms.provider.ProviderFutureFactory;
import org.apache.qpid.jms.provider.ProviderSynchronization;
import org.apache.qpid.jms.provider.amqp.AmqpProvider;
import org.apache.qpid.jms.provider.amqp.AmqpProviderFactory;
import org.apache.qpid.jms.util.FactoryFinder;

/**
 * Makes the failover provider of Qpid JMS connect through a {@link Dialer}. That provider finds a factory by the scheme of an
 * address, and passes it nothing but the address and its own factory of futures. So this class is that argument.
 */
final class DialerHook extends ProviderFutureFactory {
    private static final String SCHEME_PREFIX = "ngrid+";

    static {
        FactoryFinder.ObjectFactory standard = FactoryFinder.getObjectFactory();
        FactoryFinder.setObjectFactory(
                path -> path.contains("/" + SCHEME_PREFIX) ? new Providers() : standard.create(path));
    }

    private final ProviderFutureFactory futures = ProviderFutureFactory.create(new HashMap<>());
    private final Dialer dialer;

    DialerHook(Dialer dialer) {
        this.dialer = dialer;
    }

    /** Returns the form of an address that the failover provider must get. */
    static URI address(URI server) {
        return URI.create(SCHEME_PREFIX + server);
    }

    @Override
    public ProviderFuture createFuture() {
        return futures.createFuture();
    }

    @Override
    public ProviderFuture createFuture(ProviderSynchronization synchronization) {
        return futures.createFuture(synchronization);
    }

    @Override
    public ProviderFuture createUnfailableFuture() {
        return futures.createUnfailableFuture();
    }

    private static final class Providers extends AmqpProviderFactory {
        @Override
        public AmqpProvider createProvider(URI address, ProviderFutureFactory hook) {
            URI server = URI.create(address.toString().substring(SCHEME_PREFIX.length()));
            try {
                return ((DialerHook) hook).dialer.connect(server, hook);
            } catch (ProviderException e) {
                // Qpid JMS would log a stack trace for each exception of this method.
                return new AmqpProvider(server, null, hook) {
                    @Override
                    public void connect(JmsConnectionInfo info) throws ProviderException {
                        throw e;
                    }
                };
            }
        }
    }
}
