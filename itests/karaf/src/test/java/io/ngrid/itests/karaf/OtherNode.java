package io.ngrid.itests.karaf;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.osgi.framework.BundleContext;

/** A second node in the container's JVM. It uses the installed bundles but registers no service. */
final class OtherNode implements AutoCloseable {
    /** The system property with two free ports. */
    static final String PORTS = "ngrid.ports";

    private static final String[] PORT = System.getProperty(PORTS, ",").split(",", -1);

    /** The address of the container's node in {@link #settings}. */
    static final String CONTAINER_ADDRESS = "127.0.0.1:" + PORT[0];

    /** The address of the second node. */
    static final String ADDRESS = "127.0.0.1:" + PORT[1];

    private final NGridNode node;

    OtherNode(BundleContext context, String id) throws IOException {
        NGridConfig config = NGridConfig.builder()
                .nodeId(id)
                .port(Integer.parseInt(PORT[1]))
                .peers(CONTAINER_ADDRESS, ADDRESS)
                .dataDirectory(emptyDirectory())
                .build();
        node = NGridNodes.start(
                config,
                service(context, TransportFactory.class),
                service(context, ElectionFactory.class),
                service(context, ReplicationFactory.class),
                service(context, StorageFactory.class));
    }

    /**
     * Settings with which the container's node joins this one. It needs a new directory, because its current one holds
     * data.
     */
    static Map<String, String> settings() throws IOException {
        return Map.of(
                "port",
                PORT[0],
                "peers",
                CONTAINER_ADDRESS + "," + ADDRESS,
                "data.directory",
                emptyDirectory().toString());
    }

    private static Path emptyDirectory() throws IOException {
        // Karaf's temporary directory is below karaf.data, where a new node refuses to start.
        return Files.createTempDirectory(Path.of(System.getProperty("karaf.base")), "ngrid");
    }

    private static <T> T service(BundleContext context, Class<T> type) {
        return context.getService(context.getServiceReference(type));
    }

    @Override
    public void close() {
        node.close();
    }
}
