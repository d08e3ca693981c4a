package io.ngrid.transport;

import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.transport.TransportOptions;
import org.osgi.service.component.annotations.Component;
import shaded.io.ngrid.transport.netty.util.internal.PlatformDependent;

/** Creates TCP transports. */
@Component(service = TransportFactory.class)
public final class NettyTransportFactory implements TransportFactory {
    /** For OSGi and ServiceLoader. */
    public NettyTransportFactory() {}

    @Override
    public Transport create(TransportOptions options, TransportListener listener) {
        initializeNetty();
        return new NettyTransport(options, listener);
    }

    /**
     * From Java 25, Netty does not use Unsafe, and keeps an exception with the reason. Its stack trace would keep the classes of the first caller
     * after an update of that bundle.
     */
    private static void initializeNetty() {
        Thread initializer = Threads.daemon("ngrid-transport-init", PlatformDependent::hasUnsafe);
        initializer.start();
        Uninterruptibly.join(initializer);
    }
}
