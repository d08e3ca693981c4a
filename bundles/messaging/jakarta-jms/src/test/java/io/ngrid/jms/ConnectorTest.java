package io.ngrid.jms;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NoQuorumException;
import io.ngrid.runtime.BundleWrites;
import io.ngrid.spi.settings.ConfigFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectorTest {
    /** The services bundle activates a component again only if it finds this cause. */
    @Test
    void aConnectionThatTheServerDoesNotOpenFailsWithNoQuorum() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            LocalServer server = new LocalServer();
            server.started(
                    URI.create("amqp://user:secret@127.0.0.1:" + notListening.getLocalPort()),
                    (user, password) -> true);
            ConnectionPool pool = new ConnectionPool(
                    new Connector(
                            server,
                            JmsSettings.parse(new ConfigFile(Map.of())),
                            "shop",
                            null,
                            BundleWrites.UNATTRIBUTED),
                    0);
            BundleFactory factory = new BundleFactory(pool, Login.NONE, null);
            try {
                assertThatThrownBy(() -> factory.createContext().createTemporaryQueue())
                        .hasRootCauseInstanceOf(NoQuorumException.class);
                assertThatThrownBy(() -> factory.createConnection().createSession())
                        .hasRootCauseInstanceOf(NoQuorumException.class);
                assertThatThrownBy(() -> factory.createConnection().setClientID("shop"))
                        .hasRootCauseInstanceOf(NoQuorumException.class);
            } finally {
                pool.close(listener -> {});
            }
        }
    }
}
