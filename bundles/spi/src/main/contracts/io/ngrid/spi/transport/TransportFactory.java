package io.ngrid.spi.transport;

/** Creates transports. Registered as an OSGi service, and found by ServiceLoader in plain Java. */
public interface TransportFactory {
    /**
     * Creates a transport without starting it.
     *
     * @param options its settings
     * @param listener receives messages and connection events
     * @return the transport
     */
    Transport create(TransportOptions options, TransportListener listener);
}
