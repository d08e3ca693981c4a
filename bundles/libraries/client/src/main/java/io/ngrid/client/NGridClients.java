package io.ngrid.client;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NoQuorumException;
import io.ngrid.node.remote.RemoteGrid;

/**
 * Connects clients to the AMQP ports of a cluster's nodes.
 *
 * {@snippet :
 * try (NGridClient grid = NGridClients.connect("grid-1:5671,grid-2:5671", Login.of("billing", password))) {
 *     grid.queue("orders", Codecs.string()).offer("4711");
 * }
 * }
 *
 * <p>A client uses one address at a time, and moves to another whenever that one fails. One client serves all threads of a process.
 *
 * @since 1.13
 */
public final class NGridClients {
    private NGridClients() {}

    /**
     * Connects with the defaults of {@link ClientConfig}, and blocks until a node serves the client.
     *
     * @param addresses as for {@link ClientConfig.Builder#addresses}, such as {@code grid-1:5671,grid-2:5671}
     * @param login a user of the AMQP server
     * @return the client, which the caller must close
     * @throws ConfigurationException if an address is malformed, or all of them refuse the client
     * @throws NoQuorumException if no node serves the client within 30 s, or the thread is interrupted
     */
    public static NGridClient connect(String addresses, Login login) {
        return connect(ClientConfig.builder().addresses(addresses).login(login).build());
    }

    /**
     * Connects, and blocks until a node serves the client.
     *
     * @param config the addresses, the login and the other settings
     * @return the client, which the caller must close
     * @throws ConfigurationException if another attempt would help at none of the addresses, as with a wrong password or a certificate that is
     *     not trusted. The message has the reason for each address
     * @throws NoQuorumException if no node serves the client within the {@linkplain ClientConfig.Builder#connectTimeout connect timeout}, or the
     *     thread is interrupted
     */
    public static NGridClient connect(ClientConfig config) {
        return RemoteGrid.connect(
                config.login().user(), new SocketDialer(config), config.operationTimeout(), config.connectTimeout());
    }

    /**
     * Like {@link #connect(ClientConfig)}, but an unreachable cluster is no error. After the connect timeout, the client is returned, and keeps
     * trying. Use it in a service that must start during an outage.
     *
     * @param config the addresses, the login and the other settings
     * @return the client, which the caller must close
     * @throws ConfigurationException if all addresses refuse the client within the timeout
     * @throws NoQuorumException if the thread is interrupted
     */
    public static NGridClient start(ClientConfig config) {
        return RemoteGrid.start(
                config.login().user(), new SocketDialer(config), config.operationTimeout(), config.connectTimeout());
    }
}
