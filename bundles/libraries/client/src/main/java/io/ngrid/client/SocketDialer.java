package io.ngrid.client;

import io.ngrid.node.client.remote.Dialer;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Opens a client's connections on the JDK's blocking sockets, which need less memory and start faster than a network library. */
final class SocketDialer implements Dialer {
    private final ClientConfig config;
    private final Map<String, Endpoint> endpoints = new LinkedHashMap<>();

    SocketDialer(ClientConfig config) {
        this(config, InetAddress::getAllByName);
    }

    SocketDialer(ClientConfig config, Endpoint.Resolver resolver) {
        this.config = config;
        config.addresses().forEach(address -> endpoints.put(address.toString(), new Endpoint(address, resolver)));
    }

    @Override
    public List<String> addresses() {
        return List.copyOf(endpoints.keySet());
    }

    @Override
    public Connection dial(String address, Events events) {
        SocketConnection connection =
                new SocketConnection(config, Objects.requireNonNull(endpoints.get(address)), events);
        connection.start();
        return connection;
    }
}
