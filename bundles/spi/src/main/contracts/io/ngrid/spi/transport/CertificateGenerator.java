package io.ngrid.spi.transport;

import java.nio.file.Path;
import java.util.List;

/** Generates certificates for the nodes of a cluster. Registered as an OSGi service. */
public interface CertificateGenerator {
    /**
     * Creates a certificate authority unless the directory has one, and issues a new key and certificate for each node.
     * Each node with an ID also gets a {@link io.ngrid.spi.tls.SetupFile}. Takes a few seconds.
     *
     * @param directory the output directory; created with owner-only permissions if missing
     * @param nodes the nodes, each as {@code id@host}, {@code id@host,host} or {@code host}; the first host is its address, and may have a port
     * @return lines that describe the files and how to use them
     * @throws io.ngrid.api.ConfigurationException if a node specification is invalid
     * @throws IllegalStateException if generation fails
     */
    List<String> generate(Path directory, List<String> nodes);
}
