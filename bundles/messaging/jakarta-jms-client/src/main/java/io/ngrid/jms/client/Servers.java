package io.ngrid.jms.client;

import io.ngrid.jms.provider.NGridProvider;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.qpid.jms.util.PropertyUtil;

/** Creates the providers of a factory, and remembers which servers work, so that new connections avoid a silent one. Thread-safe. */
final class Servers {
    final Addresses addresses;

    private final Map<URI, InetAddress> workingIps = new ConcurrentHashMap<>();
    private final Set<NGridProvider> connected = ConcurrentHashMap.newKeySet();

    /** The position of the server that has last opened a connection. */
    private volatile int latest;

    Servers(Addresses addresses) {
        this.addresses = addresses;
    }

    boolean isConnected() {
        return !connected.isEmpty();
    }

    NGridProvider newProvider() {
        List<URI> rotated = new ArrayList<>(addresses.servers());
        Collections.rotate(rotated, -latest);
        NGridProvider provider = new NGridProvider(rotated, addresses.server(), workingIps) {
            @Override
            protected void connected(URI server) {
                latest = Math.max(0, addresses.servers().indexOf(server));
                connected.add(this);
            }

            @Override
            protected void disconnected() {
                connected.remove(this);
            }
        };
        PropertyUtil.setProperties(provider, addresses.failover());
        return provider;
    }
}
